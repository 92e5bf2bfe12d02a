"""The command scripts/verify."""

import argparse
import fcntl
import os
import shutil
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from . import explore, summary
from .checkout import Checkout
from .explore import SYSTEM_TESTS
from .options import Parser, UsageError
from .processes import isolation
from .record import Record, Result
from .steps import print_outcome, run_step

SUITE = "verify"


@dataclass(frozen=True)
class Step:
    description: str
    commands: list[str]
    # Whether its servers listen on this host's loopback interface, because it needs the network for downloads.
    uses_host_ports: bool = False
    # The steps that also run when this one is named.
    includes: tuple[str, ...] = ()

    def help(self) -> str:
        return self.description + "".join(f"; also runs the step {name}" for name in self.includes)


def scripts(*commands: str) -> list[str]:
    return [f"{SYSTEM_TESTS}/{command}" for command in commands]


# The longest step comes first, then those that use the ports of the host and therefore run in turn. The others follow
# from long to short, so that no CPU is left idle at the end.
STEPS = {
    "systemd": Step("the commands of the README and the manual, on Debian machines with systemd",
                    scripts("systemd-test from_init from_release boots restarts encrypted_restore many_disks"),
                    includes=("clusters",)),
    "packages": Step("installation, upgrade, removal and purge on fresh Debian 12 and 13 systems",
                     scripts("packages-test"), uses_host_ports=True),
    "s3": Step("the AWS CLI and SDKs, rclone, restic, s3cmd, s5cmd and OpenTofu; needs micromamba",
               scripts("s3"), uses_host_ports=True),
    "backups": Step("content backups with two restic versions and remote targets; needs micromamba",
                    scripts("backups"), uses_host_ports=True, includes=("site",)),
    "sdks": Step("the Java example project, and the Python wheel with fsspec and pandas; needs micromamba",
                 scripts("sdks"), uses_host_ports=True),
    "maven": Step("a Maven build on a mount",
                  scripts("programs --no-compare --only maven"), uses_host_ports=True),
    "programs": Step("git, SQLite, PostgreSQL, rsync and others on a mount",
                     scripts("programs --no-compare --offline"), includes=("maven",)),
    "clusters": Step("three Debian machines that lose power in turn, run file servers, and get a second cluster",
                     scripts("systemd-test three_hosts file_servers second_cluster")),
    "browser": Step("the web console in Chromium, with screenshots in test/target", ["scripts/test --tag browser"]),
    "site": Step("the loss of a site and its restore from content backups, on Debian machines with systemd",
                 scripts("systemd-test site_loss")),
    "machines": Step("an installation on three Debian machines, one of which is lost and replaced",
                     scripts("machines")),
    "container": Step("three hosts in containers with memory limits and read-only filesystems",
                      scripts("container-test")),
    "migration": Step("a parallel copy of a GlusterFS volume that is in use", scripts("migration")),
    "samba": Step("a mount shared with Samba: locks, ACLs, streams, quotas and Previous Versions",
                  scripts("samba"), includes=("clusters",)),
    "hosts": Step("four hosts in network namespaces, with each server host partitioned in turn", scripts("hosts")),
    "nfs": Step("a mount exported over NFS: locks, and a server that is killed during a copy", scripts("nfs")),
    "upgrade": Step("a rolling upgrade from each earlier release, a rollback, a second upgrade, and finalization",
                    scripts("upgrade 0.1.0", "upgrade 0.2.0", "upgrade 0.3.0")),
    "quickstart": Step("the quick start of the README, in a new clone of the current commit",
                       [f"nice -n 19 {SYSTEM_TESTS}/systemd-test from_readme"], uses_host_ports=True),
    "kubernetes": Step("a three-host Kubernetes cluster; needs Kubernetes or micromamba",
                       scripts("kubernetes-test")),
    "helm": Step("helm install, upgrade and uninstall in such a cluster", scripts("kubernetes-test helm")),
}
# The steps spend much of their time waiting for timeouts, downloads and single threads.
STEPS_AT_ONCE = 3
# This builds DBFS and its class archives for all steps.
BUILD = "scripts/lib/archive-classes"

# The parts of scripts/explore can also be named here. They then run to completion, in a size for this many minutes.
FULL_MINUTES = {"thrasher": 126, "histories": 240, "takeover": 34, "catchup": 54}
UNLIMITED_MINUTES = 24 * 60

HELP = """\
usage: scripts/verify [--restart | --failed | STEP...]

Tests the installation of DBFS and its use by third-party programs. Without an argument, it runs the following steps,
up to three at a time, and continues an interrupted run on the same tree. The output of each step goes to
target/verify/STEP.log, and scripts/test --status shows the results. Most steps need root. Missing Debian packages are
installed first, but micromamba is not.

""" + "".join(f"  {name:<11}{step.help()}\n" for name, step in STEPS.items()) + f"""
  --restart  do not continue an interrupted run
  --failed   run only the steps that have failed on this tree

The parts of scripts/explore run only if they are named, with a fresh seed and in full size:
{" ".join(explore.PARTS)}
DBFS_FUZZ_SECONDS (default: 30 for each parser) and DBFS_SOAK_MINUTES (default: 30) set the size of two of them.

Exit status: 0 all passed or were skipped, 1 a step failed, 2 wrong usage.
"""


def log_of(name: str) -> Path:
    return Path(f"target/verify/{name}.log")


def run(name: str, is_over: Callable[[], bool]) -> Result:
    if name in STEPS:
        return run_step(name, STEPS[name].commands, log_of(name), is_over)
    part, seed = explore.PARTS[name], explore.fresh_seed()
    commands = {
        "fuzz": [f"{SYSTEM_TESTS}/fuzz"],
        "soak": [f"{SYSTEM_TESTS}/soak {os.environ.get('DBFS_SOAK_MINUTES', '30')} {seed}"],
    }.get(name) or part.commands(seed, FULL_MINUTES.get(name, UNLIMITED_MINUTES))
    return run_step(name, commands, log_of(name), is_over, part.busy_loops)


def may_overlap(first: str, second: str) -> bool:
    """Kubernetes and the parts of scripts/explore need the whole host.

    The upgrade measures stalls, so only the quick start runs beside it. That is mostly a build, at the lowest priority.
    """
    if {first, second} == {"upgrade", "quickstart"}:
        return True
    if not {first, second} <= STEPS.keys() - {"kubernetes", "helm", "upgrade", "quickstart"}:
        return False
    return not (STEPS[first].uses_host_ports and STEPS[second].uses_host_ports)


def run_all(names: list[str], record: Record) -> None:
    waiting = list(names)
    running: dict[Future[Result], str] = {}
    stopped = threading.Event()
    # Without namespaces, the steps would see each other's systems.
    limit = STEPS_AT_ONCE if isolation() else 1
    with ThreadPoolExecutor(limit) as threads:
        try:
            while waiting or running:
                for name in list(waiting):
                    if len(running) < limit and all(may_overlap(name, other) for other in running.values()):
                        waiting.remove(name)
                        running[threads.submit(run, name, stopped.is_set)] = name
                for finished in wait(running, return_when=FIRST_COMPLETED).done:
                    record.add(finished.result())
                    print_outcome(finished.result(), log_of(running.pop(finished)))
        finally:
            stopped.set()


@contextmanager
def shared_directory() -> Iterator[str]:
    """In this directory, the first step that needs the package or an installed machine leaves it for the others."""
    parent = log_of("build").parent.resolve()
    with (parent / "lock").open("w") as lock:
        # Each run holds a shared lock. Without another run, the existing directories are from runs that were killed.
        with suppress(BlockingIOError):
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            for abandoned in parent.glob("shared.*"):
                shutil.rmtree(abandoned)
        fcntl.flock(lock, fcntl.LOCK_SH)
        with TemporaryDirectory(prefix="shared.", dir=parent) as directory:
            yield directory


def parse(arguments: list[str]) -> argparse.Namespace:
    if "--status" in arguments:
        raise UsageError("--status: no such option; scripts/test --status shows the results of the steps")
    parser = Parser(add_help=False, allow_abbrev=False)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--restart", action="store_true")
    choice.add_argument("--failed", action="store_true")
    choice.add_argument("steps", nargs="*", default=[], metavar="STEP")
    options = parser.parse_args(arguments)
    for name in options.steps:
        if name not in STEPS and name not in explore.PARTS:
            raise UsageError(f"{name}: no such step; expected one of: {' '.join([*STEPS, *explore.PARTS])}")
    included = [other for name in options.steps if name in STEPS for other in STEPS[name].includes]
    options.steps = list(dict.fromkeys(options.steps + included))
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
    start = time.monotonic()
    build = run_step("build", [BUILD], log_of("build"), lambda: False)
    print_outcome(build, log_of("build"))
    if build.failures:
        return summary.conclude_steps([build], build.seconds)
    with shared_directory() as shared:
        os.environ["DBFS_VERIFY_SHARED"] = shared
        run_all(names or record.not_run(), record)
    return summary.conclude_steps([record.results[name] for name in names or record.plan], time.monotonic() - start)
