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

Other options are passed to Maven. A run is not recorded if it has a selection, a nonzero seed, a random order, a time
limit, a system property, or a Maven option that can leave a module unbuilt, such as -pl.

Example: scripts/test --seed 7 --only NamesModelTest

Exit status: 0 no test failed, 1 the build or a test failed, 2 wrong usage. With --status, 0 means that --all and
scripts/verify are complete, and that nothing has failed on this tree.
"""

# scripts/verify and scripts/explore run these.
TAGS_OUTSIDE_ALL = ["long", "aging", "browser"]

SEED_VARIABLE = "DBFS_TEST_SEED"
# After a build with one of these Maven options, the tests can run on the classes of an earlier tree.
PARTIAL_BUILD = re.compile(r"-(pl|rf|N|fn).*|-f|--(projects|resume-from|non-recursive|fail-never|file)(=.*)?")
# Maven's options are less similar than this to those of scripts/test.
MISTYPED_SIMILARITY = 0.8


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
        return not self.deviations()

    def deviations(self) -> list[str]:
        """Returns the options that make this run differ from the gate or the complete suite."""
        used = {
            "--only": self.only,
            "--tag": self.tag,
            SEED_VARIABLE if os.environ.get(SEED_VARIABLE) == str(self.seed) else "--seed": self.seed,
            "--shuffle": self.shuffle,
            "--no-systems": self.no_systems,
            "--minutes": self.minutes,
        }
        partial = [option for option in self.maven if PARTIAL_BUILD.fullmatch(option)]
        return [*self.properties, *(name for name, value in used.items() if value), *partial]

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
        methods: dict[str, list[str]] = {}
        for selection in self.only.split(","):
            pattern, _, method = selection.replace("/", ".").partition("#")
            if not pattern:
                raise UsageError(f"--only {self.only}: a class name is missing; expected CLASS[#METHOD][,...]")
            found = {test.name for test in classes if fnmatch.fnmatchcase("." + test.name, "*." + pattern)}
            if not found:
                similar = difflib.get_close_matches(pattern, [test.name.rpartition(".")[2] for test in classes], 1)
                example = similar[0] if similar else "NamesModelTest"
                raise UsageError(f"{pattern}: no such test class; expected a name such as {example}")
            for name in found:
                methods.setdefault(name, []).append(method.replace("*", ".*").replace("+", "|"))
        partial = {name: "|".join(patterns) for name, patterns in methods.items() if all(patterns)}
        return [test for test in classes if test.name in methods], partial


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
        raise argparse.ArgumentTypeError(f"{text} is not a positive number below 1000000")
    return float(text)


def default_seed() -> int:
    try:
        return seed_number(os.environ.get(SEED_VARIABLE) or "0")
    except argparse.ArgumentTypeError as error:
        raise UsageError(f"{SEED_VARIABLE}: {error}") from None


def check_maven_options(options: Options, own_options: list[str]) -> None:
    """Rejects the words that were meant for scripts/test, which Maven would only report after a slow start."""
    for number, word in enumerate(options.maven):
        if PARTIAL_BUILD.fullmatch(word) or not (number == 0 or word.startswith("--")):
            continue
        if similar := difflib.get_close_matches(word.lstrip("-"), own_options, 1, MISTYPED_SIMILARITY):
            raise UsageError(f"{word}: not an option; use --{similar[0]}")
        if not word.startswith("-"):
            classes = ",".join(filter(None, [options.only, word]))
            raise UsageError(f"{word}: not an option; to run a class, use --only {classes}")


def parse(arguments: list[str]) -> Options:
    parser = Parser(add_help=False, allow_abbrev=False)
    for flag in ("--all", "--restart", "--failed", "--status", "--shuffle", "--no-systems"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--only", default="")
    parser.add_argument("--tag", default="")
    parser.add_argument("--seed", type=seed_number)
    parser.add_argument("--minutes", type=minutes_number)
    known, others = parser.parse_known_args(arguments)
    known.seed = default_seed() if known.seed is None else known.seed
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
        raise UsageError(f"--failed repeats a recorded run, and cannot be combined with {options.deviations()[0]}")
    check_maven_options(options, [name.replace("_", "-") for name in vars(known)])
    return options
