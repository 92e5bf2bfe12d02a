"""The command scripts/verify."""

import argparse
import os
from dataclasses import dataclass
from pathlib import Path

from . import explore, summary
from .checkout import Checkout
from .explore import SYSTEM_TESTS
from .options import Parser, UsageError
from .record import Record, Result
from .steps import run_step

SUITE = "verify"


@dataclass(frozen=True)
class Step:
    description: str
    commands: list[str]


def script(description: str, *commands: str) -> Step:
    return Step(description, [f"{SYSTEM_TESTS}/{command}" for command in commands])


STEPS = {
    "s3": script("the AWS CLI, boto3, rclone, restic and s3cmd, with a killed gateway; needs micromamba", "s3"),
    "sdks": script("the Java example project, and the Python wheel with fsspec and pandas; needs micromamba", "sdks"),
    "programs": script("git, SQLite, PostgreSQL, rsync, Maven and others, on DBFS and on the local disk", "programs"),
    "browser": Step("the web console in Chromium, with screenshots in test/target", ["scripts/test --tag browser"]),
    "nfs": script("a mount exported over NFS, with the NFS server killed during a copy", "nfs"),
    "hosts": script("four hosts in network namespaces, with each server host partitioned in turn", "hosts"),
    "upgrade": script("a rolling upgrade from each earlier release, a rollback, a second upgrade, and finalization",
                      "upgrade 0.1.0", "upgrade 0.2.0", "upgrade 0.3.0"),
    "packages": script("installation, upgrade, removal and purge on fresh Debian 12 and 13 systems", "packages-test"),
    "machines": script("an installation on three Debian machines, one of which is lost and replaced", "machines"),
    "systemd": script("the commands of the README and the manual, on Debian machines with systemd", "systemd-test"),
    "container": script("three hosts in containers with memory limits and read-only filesystems", "container-test"),
    "kubernetes": script("a three-host Kubernetes cluster; skipped if Kubernetes is not installed", "kubernetes-test"),
}

# The parts of scripts/explore can also be named here. They then run to completion, in a size for this many minutes.
FULL_MINUTES = {"histories": 240, "takeover": 34, "catchup": 54}
UNLIMITED_MINUTES = 24 * 60

HELP = """\
usage: scripts/verify [--restart | --failed | STEP...]

Tests the installation of DBFS and its use by outside programs. Without an argument, it runs all of the following steps,
and continues an interrupted run on the same tree. The output of each step goes to target/verify/STEP.log, and
scripts/test --status shows the results.

""" + "".join(f"  {name:<11}{step.description}\n" for name, step in STEPS.items()) + f"""
  --restart  do not continue an interrupted run
  --failed   run only the steps that have failed on this tree

The parts of scripts/explore run only if they are named, with a fresh seed and in full size:
{" ".join(explore.PARTS)}
DBFS_FUZZ_SECONDS (default: 30 for each parser) and DBFS_SOAK_MINUTES (default: 30) set the size of two of them.

Exit status: 0 all passed or were skipped, 1 a step failed, 2 wrong usage.
"""


def run(name: str) -> Result:
    log = Path(f"target/verify/{name}.log")
    if name in STEPS:
        return run_step(name, STEPS[name].commands, log)
    part, seed = explore.PARTS[name], explore.fresh_seed()
    commands = {
        "fuzz": [f"{SYSTEM_TESTS}/fuzz"],
        "soak": [f"{SYSTEM_TESTS}/soak {os.environ.get('DBFS_SOAK_MINUTES', '30')} {seed}"],
    }.get(name) or part.commands(seed, FULL_MINUTES.get(name, UNLIMITED_MINUTES))
    return run_step(name, commands, log, busy_loops=part.busy_loops)


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = Parser(add_help=False, allow_abbrev=False)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--restart", action="store_true")
    choice.add_argument("--failed", action="store_true")
    choice.add_argument("steps", nargs="*", default=[])
    options = parser.parse_args(arguments)
    for name in options.steps:
        if name not in STEPS and name not in explore.PARTS:
            raise UsageError(f"{name}: no such step (expected: {' '.join([*STEPS, *explore.PARTS])})")
    return options


def main(checkout: Checkout, arguments: list[str]) -> int:
    options = parse(arguments)
    record = Record(checkout.tree(), SUITE)
    names = record.failed() if options.failed else options.steps
    if options.failed and not names:
        print("no step has failed on this tree; see: scripts/test --status")
        return 0
    if not record.plan or options.restart or not (names or record.not_run()):
        record.begin(list(STEPS))
    if not names and record.results:
        print(f"continuing; these steps have finished on this tree: {' '.join(record.results)}", flush=True)
    for name in names or record.not_run():
        record.add(run(name))
    return summary.conclude_steps([record.results[name] for name in names or record.plan])
