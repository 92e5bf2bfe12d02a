"""The command line of scripts/test."""

import argparse
import difflib
import fnmatch
import os
import re
from dataclasses import dataclass
from typing import NoReturn

from .checkout import TestClass
from .plan import is_end_to_end

HELP = """\
usage: scripts/test [--all] [OPTION...]
       scripts/test --only CLASS[#METHOD][,...] [OPTION...]
       scripts/test --failed | --status

Installs missing packages, compiles, and runs the tests in a fixed order with fixed seeds. Failed tests are not retried.
Without --all, it runs the gate, which every change must pass. docs/testing.md describes the suites.

  --all         run every regression test; continues an interrupted run on the same tree
  --restart     with --all, do not continue an interrupted run
  --failed      run only the classes that failed on this tree, or else in the last run of this checkout
  --status      print what has passed, failed and not run on this tree, including scripts/verify
  --only CLASS  run only these classes, of any suite, and show their output; * matches any characters
  --tag TAG     run only the tests with this tag, such as long or browser
  --no-systems  omit the end-to-end tests, which include all that start a system of several processes
  --seed N      the seed of all random tests (default: $DBFS_TEST_SEED, or 0)
  --shuffle     run the classes and methods in a random order, which the seed determines
  --minutes N   stop after this time; classes that have not finished by then do not count as failed
  -DNAME=VALUE  set a system property of the tests

Other options are passed to Maven. A run with a selection, a seed, a random order, a time limit or a system property is
not recorded.

Example: scripts/test --seed 7 --only NamesModelTest

Exit status: 0 no test failed, 1 the build or a test failed, 2 wrong usage. With --status, 1 also means that a
suite has not run.
"""

# scripts/verify and scripts/explore run these.
TAGS_OUTSIDE_ALL = ["long", "aging", "browser"]


class UsageError(Exception):
    """The message names the wrong argument and what was expected."""


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise UsageError(message)


@dataclass(frozen=True)
class Options:
    all: bool = False
    restart: bool = False
    failed: bool = False
    status: bool = False
    only: str = ""
    tag: str = ""
    excluded_tags: str | None = None
    seed: int = 0
    shuffle: bool = False
    no_systems: bool = False
    minutes: float | None = None
    properties: tuple[str, ...] = ()
    maven: tuple[str, ...] = ()

    def is_standard(self) -> bool:
        """Returns whether this run is the gate or the complete suite as they are defined."""
        return self == Options(all=self.all, restart=self.restart, failed=self.failed, maven=self.maven)

    def tag_expression(self) -> str:
        if self.excluded_tags is not None:
            excluded = [tag for tag in self.excluded_tags.split(",") if tag]
        elif self.only or self.tag:
            excluded = []
        else:
            excluded = TAGS_OUTSIDE_ALL + ([] if self.all else ["slow"])
        included = self.tag.replace(",", "|") or "any()|none()"
        return "&".join([f"({included})", *(f"!{tag}" for tag in excluded)])

    def system_properties(self) -> dict[str, str]:
        order = "Random" if self.shuffle else "MethodName"
        return {
            "dbfs.test.all": str(self.all).lower(),
            "dbfs.test.seed": str(self.seed),
            "junit.jupiter.testmethod.order.default": f"org.junit.jupiter.api.MethodOrderer${order}",
            "junit.jupiter.execution.order.random.seed": str(self.seed),
        } | split_properties(self.properties)

    def select(self, classes: list[TestClass]) -> tuple[list[TestClass], dict[str, str]]:
        """Returns the classes to run, and a regular expression for each of which only some methods run."""
        if not self.only:
            chosen = [test for test in classes if self.all or self.tag or not test.name.endswith("IT")]
            chosen = [test for test in chosen if not (self.no_systems and is_end_to_end(test))]
            marks = [f'@Tag("{tag}")' for tag in self.tag.split(",")]
            return [test for test in chosen if not self.tag or has_any(test, marks)], {}
        names: set[str] = set()
        methods: dict[str, str] = {}
        for selection in self.only.split(","):
            pattern, _, method = selection.replace("/", ".").partition("#")
            found = {test.name for test in classes if fnmatch.fnmatchcase("." + test.name, "*." + pattern)}
            if not found:
                similar = difflib.get_close_matches(pattern, [test.name.rpartition(".")[2] for test in classes], 1)
                example = similar[0] if similar else "NamesModelTest"
                raise UsageError(f"{pattern}: no such test class; expected a name such as {example}")
            names |= found
            methods |= {name: method.replace("*", ".*").replace("+", "|") for name in found if method}
        return [test for test in classes if test.name in names], methods


def has_any(test: TestClass, texts: list[str]) -> bool:
    source = test.source.read_text(encoding="utf-8")
    return any(text in source for text in texts)


def split_properties(options: tuple[str, ...]) -> dict[str, str]:
    pairs = [option.removeprefix("-D").partition("=") for option in options]
    return {name: value if has_value else "true" for name, has_value, value in pairs}


def seed_number(text: str) -> int:
    if not re.fullmatch(r"-?[0-9]{1,18}", text):
        raise argparse.ArgumentTypeError(f"{text} is not an integer of at most 18 digits")
    return int(text)


def minutes_number(text: str) -> float:
    if not re.fullmatch(r"[0-9]{1,6}(\.[0-9]+)?", text) or float(text) == 0:
        raise argparse.ArgumentTypeError(f"{text} is not a positive number")
    return float(text)


def parse(arguments: list[str]) -> Options:
    parser = Parser(add_help=False, allow_abbrev=False)
    for flag in ("--all", "--restart", "--failed", "--status", "--shuffle", "--no-systems"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--only", default="")
    parser.add_argument("--tag", default="")
    parser.add_argument("--seed", type=seed_number, default=os.environ.get("DBFS_TEST_SEED") or "0")
    parser.add_argument("--minutes", type=minutes_number)
    known, others = parser.parse_known_args(arguments)
    properties = tuple(other for other in others if other.startswith("-D"))
    # Surefire's properties that select tests have the same meaning here.
    surefire = split_properties(properties)
    known.only = known.only or surefire.get("test", "")
    known.tag = known.tag or surefire.get("groups", "")
    # Those of the tests do not affect the build, and would cause a new one.
    maven = tuple(other for other in others if not re.match(r"-D(dbfs\.|test=|groups=|excludedGroups=)", other))
    options = Options(**vars(known), excluded_tags=surefire.get("excludedGroups"), properties=properties, maven=maven)
    if options.status and len(arguments) > 1:
        raise UsageError("--status takes no other option")
    if options.failed and not options.is_standard():
        raise UsageError("--failed repeats a recorded run, and cannot be combined with a selection or a seed")
    if maven and not maven[0].startswith("-"):
        raise UsageError(f"{maven[0]}: not an option; to run a class, use --only {maven[0]}")
    return options
