"""Summarizes the test reports below the current directory, and exits with the status of the whole run."""

import argparse
import shlex
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

REPORTS = "*/target/*-reports/TEST-*.xml"
SLOWEST_CLASSES = 10
BUILD_ERRORS = 10
ASSUMPTION_PREFIXES = ("org.opentest4j.TestAbortedException", "Assumption failed")


@dataclass(frozen=True)
class Case:
    """The result of one test."""

    module: str
    class_name: str
    name: str
    seconds: float
    failed: bool
    skip_reason: str | None


def skip_reason(skipped: ElementTree.Element) -> str:
    """A disabled test has its reason in an attribute, and a failed assumption has it in a stack trace."""
    reason = (skipped.get("message") or skipped.text or "").strip().partition("\n")[0]
    for prefix in ASSUMPTION_PREFIXES:
        reason = reason.removeprefix(prefix).lstrip(": ")
    return reason or "no reason given"


def read_cases() -> Iterator[Case]:
    for report in sorted(report for parent in (".", "lib", "sdk") for report in Path(parent).glob(REPORTS)):
        for case in ElementTree.parse(report).iter("testcase"):
            skipped = case.find("skipped")
            yield Case(
                module=str(report.parents[2]),
                class_name=case.get("classname", "").partition("[")[0],
                name=case.get("name", ""),
                seconds=float(case.get("time", "0").replace(",", "")),
                failed=case.find("failure") is not None or case.find("error") is not None,
                skip_reason=None if skipped is None else skip_reason(skipped),
            )


def counts(cases: list[Case]) -> str:
    failed = sum(case.failed for case in cases)
    skipped = sum(case.skip_reason is not None for case in cases)
    return f"{len(cases) - failed - skipped} passed, {failed} failed, {skipped} skipped"


def print_modules(cases: list[Case]) -> None:
    for module in sorted({case.module for case in cases}):
        print(f"{module:<12} {counts([case for case in cases if case.module == module])}")


def print_slowest(cases: list[Case]) -> None:
    seconds: dict[str, float] = {}
    for case in cases:
        seconds[case.class_name] = seconds.get(case.class_name, 0) + case.seconds
    print("\nSlowest classes:")
    for name in sorted(seconds, key=seconds.__getitem__, reverse=True)[:SLOWEST_CLASSES]:
        print(f"{seconds[name]:7.1f} s  {name}")


def print_skipped(cases: list[Case]) -> None:
    reasons = Counter(case.skip_reason for case in cases if case.skip_reason is not None)
    if reasons:
        print("\nSkipped tests:")
    for reason, count in reasons.most_common():
        print(f"{count:7}  {reason}")


def print_failures(cases: list[Case], command: list[str]) -> None:
    failures = [case for case in cases if case.failed]
    for class_name in sorted({case.class_name for case in failures}):
        print()
        for case in failures:
            if case.class_name == class_name:
                print(f"FAILED {class_name} {case.name}")
        print("  To repeat it: " + shlex.join([*command, "--only", class_name.partition("$")[0]]))


def print_build_errors(log: Path) -> None:
    """Repeats the errors that no report contains, such as those of the compiler or of a JVM that has crashed."""
    lines = log.read_text(errors="replace").splitlines()
    # Maven's final explanation is the most useful, and follows the messages about single tests.
    start = next((number for number, line in enumerate(lines) if "BUILD FAILURE" in line), 0)
    print("\nErrors of the build:")
    for line in [line for line in lines[start:] if line.startswith("[ERROR] ") and line[8:].strip()][:BUILD_ERRORS]:
        print(line[:400])


def verdict(cases: list[Case], build_status: int) -> tuple[int, str]:
    if any(case.failed for case in cases):
        return 1, "FAILED"
    if build_status != 0:
        return 1, "FAILED (the build failed; see the errors above)"
    if all(case.skip_reason is not None for case in cases):
        return 1, "FAILED (no test ran)"
    if any(case.skip_reason is not None for case in cases):
        return 0, "no test failed, but some were skipped"
    return 0, "all tests passed"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build-status", type=int, required=True, help="the exit status of the build")
    parser.add_argument("--build-log", type=Path, required=True, help="the output of Maven")
    parser.add_argument("--seconds", type=int, required=True, help="the duration of the run")
    parser.add_argument("command", nargs="+", help="the command that repeats the run")
    arguments = parser.parse_args()
    cases = list(read_cases())
    if cases:
        print_modules(cases)
        print_slowest(cases)
        print_skipped(cases)
        print_failures(cases, arguments.command)
    if arguments.build_status != 0:
        print_build_errors(arguments.build_log)
    status, text = verdict(cases, arguments.build_status)
    print(f"\n{text}: {counts(cases)} in {arguments.seconds} s")
    return status


if __name__ == "__main__":
    sys.exit(main())
