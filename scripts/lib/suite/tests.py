"""The command scripts/test."""

import fcntl
import math
import random
import shlex
import time
from dataclasses import replace
from pathlib import Path

from . import build, summary, verify
from .checkout import Checkout
from .options import Options, UsageError, parse
from .plan import make_plan
from .record import Record, Result
from .runner import Runner, Settings

GATE, ALL = "gate", "all"
# Longer than any single wait of a test, so that the test can report what it was waiting for.
HANG_SECONDS = 15 * 60
# Tests spend about as much time waiting for elections and leases as computing. In the complete suite, the systems take
# longest, so two of them run at a time. Fewer other tests compete with them, and at a lower priority. When those have
# finished, a third system takes their place.
SYSTEM_JVMS = {GATE: 1, ALL: 2}
MODULE_JVMS = {GATE: 3, ALL: 2}
LATE_SYSTEM_JVMS = {GATE: 0, ALL: 1}
MODULE_NICE = {GATE: 0, ALL: 5}


def check(arguments: list[str]) -> None:
    """Rejects wrong options, and classes that the checkout in the current directory does not have."""
    options = parse(arguments)
    if options.only:
        options.select(Checkout(Path.cwd()).test_classes())


def main(checkout: Checkout, arguments: list[str]) -> int:
    options = parse(arguments)
    if options.status:
        return print_status(checkout.tree())
    checkout.output.mkdir(parents=True, exist_ok=True)
    with (checkout.output / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise UsageError("tests are already running in this checkout; wait for them, or use a clone") from None
        return repeat_failures(checkout, options) if options.failed else Run(checkout, options).execute(set())


def print_status(tree: str) -> int:
    gate, complete = Record(tree, GATE), Record(tree, ALL)
    print(f"Results for tree {tree}:")
    passed = []
    if complete.results and not gate.results:
        print(f"{'scripts/test':<19} included in --all")
    else:
        passed.append(summary.print_suite_status("scripts/test", gate))
    passed.append(summary.print_suite_status("scripts/test --all", complete))
    passed.append(summary.print_steps_status(list(verify.STEPS), Record(tree, verify.SUITE)))
    return 0 if all(passed) else 1


def repeat_failures(checkout: Checkout, options: Options) -> int:
    """Repeats the failures on this tree, or else those of the last run in this checkout, before the latest change."""
    suites = [ALL] if options.all else [ALL, GATE]
    candidates = [(checkout.tree(), suite) for suite in suites]
    last_run = checkout.output / "last-run"
    if last_run.exists():
        tree, suite = last_run.read_text().split()
        candidates.append((tree, suite))
    existing = {test.name for test in checkout.test_classes()}
    for tree, suite in candidates:
        if failed := existing.intersection(Record(tree, suite).failed()):
            return Run(checkout, replace(options, all=suite == ALL)).execute(failed)
    print("no failures are recorded for this tree or for the last run; see: scripts/test --status")
    return 0


class Run:
    def __init__(self, checkout: Checkout, options: Options) -> None:
        self.checkout, self.options = checkout, options
        self.start = time.monotonic()
        self.tree = checkout.tree()
        self.suite = ALL if options.all else GATE
        self.record = Record(self.tree, self.suite) if options.is_standard() else None
        self.classes, self.methods = options.select(checkout.test_classes())
        self.results: dict[str, Result] = {}

    def execute(self, repeated: set[str]) -> int:
        """Runs the given classes, or all that the options select if there are none."""
        try:
            build.build(self.checkout, list(self.options.maven))
        except build.BuildFailed as failure:
            print(f"\n{failure}\nFAILED: the build failed, and no test ran; its output is in target/tests/build.log")
            return 1
        print(f"built after {self.seconds():.0f} s; the output of each class goes to target/tests/logs", flush=True)
        if self.record:
            self.begin(self.record, repeated)
        if repeated:
            self.classes = [test for test in self.classes if test.name in repeated]
        remaining = [test for test in self.classes if test.name not in self.results]
        shuffler = random.Random(self.options.seed) if self.options.shuffle else None
        Runner(self.checkout, self.settings(), self.report).run(make_plan(self.checkout, remaining, shuffler))
        return self.conclude()

    def begin(self, record: Record, repeated: set[str]) -> None:
        if self.options.all and record.results and record.not_run() and not (repeated or self.options.restart):
            self.results = dict(record.results)
            print(f"continuing a run in which {len(self.results)} of {len(record.plan)} classes have finished")
        elif not (repeated and record.plan):
            record.begin([test.name for test in self.classes])
        (self.checkout.output / "last-run").write_text(f"{self.tree} {self.suite}")

    def settings(self) -> Settings:
        options = self.options
        return Settings(
            tags=options.tag_expression(),
            properties=options.system_properties(),
            system_jvms=SYSTEM_JVMS[self.suite] if options.is_standard() else 1,
            # Output on the terminal is only readable if one JVM runs at a time.
            module_jvms=0 if options.only else MODULE_JVMS[self.suite],
            late_system_jvms=LATE_SYSTEM_JVMS[self.suite] if options.is_standard() else 0,
            module_nice=MODULE_NICE[self.suite],
            # Single tests outside the two suites can run for hours.
            hang_seconds=math.inf if options.only or options.tag or options.properties else HANG_SECONDS,
            deadline=self.start + options.minutes * 60 if options.minutes else math.inf,
            echo=bool(options.only),
            methods=self.methods,
        )

    def report(self, result: Result) -> None:
        self.results[result.name] = result
        if self.record:
            self.record.add(result)
        summary.print_progress(result, len(self.results), len(self.classes))

    def conclude(self) -> int:
        results = list(self.results.values())
        failed = [result.name for result in results if result.failures]
        summary.print_details(results)
        if self.record and self.checkout.tree() != self.tree:
            print("files were changed during the run; the results are recorded for the earlier tree")
        unfinished = len(self.classes) - len(results)
        if unfinished:
            print(f"time limit reached; {unfinished} of {len(self.classes)} classes did not finish")
        for line in summary.failure_lines(results):
            print(line)
        status, verdict = 0, "all tests passed"
        if failed:
            print(f"  To repeat it: {self.repeat_command(failed)}")
            status, verdict = 1, "FAILED (the logs are in target/tests/logs)"
        elif not any(result.passed for result in results):
            if not unfinished and not any(result.skipped for result in results):
                selection = " with the tag ".join(filter(None, [self.options.only, self.options.tag]))
                print(f"no test matches {selection}; check the spelling of the methods and tags")
            status, verdict = (0, summary.NOTHING_FINISHED) if unfinished else (1, "FAILED (no test ran)")
        elif any(result.skipped for result in results):
            verdict = "no test failed, but some were skipped"
        print(f"{verdict}, after {self.seconds():.0f} s\n{summary.counts(results)}")
        return status

    def repeat_command(self, failed: list[str]) -> str:
        options = self.options
        if self.record:
            return "scripts/test --failed"
        words = ["scripts/test", *(["--all"] if options.all else []), *(["--shuffle"] if options.shuffle else [])]
        return shlex.join([*words, "--seed", str(options.seed), *options.properties, "--only", ",".join(failed)])

    def seconds(self) -> float:
        return time.monotonic() - self.start
