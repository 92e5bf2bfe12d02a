"""Prints results for people. The last lines of a run always name what has failed."""

from collections import Counter

from .record import Record, Result

SLOWEST_CLASSES = 10
# With the verdict and the advice that follow, the failures fit into the last 20 lines.
FAILURE_LINES_MAX = 16
UNSTABLE = "passed, but has also failed on this tree"
# The verdict of scripts/test if its time limit left no result.
NOTHING_FINISHED = "no class finished"


def short(name: str) -> str:
    return name.rpartition(".")[2]


def counts(results: list[Result]) -> str:
    passed = sum(result.passed for result in results)
    failed = sum(len(result.failures) for result in results)
    skipped = sum(len(result.skipped) for result in results)
    return f"{passed} passed, {failed} failed, {skipped} skipped"


def print_progress(result: Result, number: int, total: int) -> None:
    if result.passed or result.failures or result.skipped:
        print(f"[{number:3}/{total}] {result.seconds:6.1f} s  {short(result.name)}: {counts([result])}", flush=True)
    for line in failure_lines([result]):
        print(line, flush=True)


def print_details(results: list[Result]) -> None:
    if len(results) > SLOWEST_CLASSES:
        print("\nSlowest classes:")
        for result in sorted(results, key=lambda result: -result.seconds)[:SLOWEST_CLASSES]:
            print(f"{result.seconds:7.1f} s  {result.name}")
    reasons = Counter(reason for result in results for reason in result.skipped)
    if reasons:
        print("\nSkipped tests:")
    for reason, count in reasons.most_common():
        print(f"{count:7}  {reason}")
    print()


def failure_lines(results: list[Result], lines_max: int = FAILURE_LINES_MAX) -> list[str]:
    """Returns a line for each failed test. If there are too many, the tests of a class share a line."""
    failed = [result for result in results if result.failures]
    lines = [f"FAILED {short(result.name)} {test}: {text}" for result in failed for test, text in result.failures]
    if len(lines) > lines_max:
        lines = [f"FAILED {short(result.name)} {grouped(result.failures)}" for result in failed]
    if len(lines) > lines_max:
        lines[lines_max - 1:] = ["FAILED " + ", ".join(short(result.name) for result in failed[lines_max - 1:])]
    return lines


def grouped(failures: list[list[str]]) -> str:
    tests_by_message: dict[str, list[str]] = {}
    for test, text in failures:
        tests_by_message.setdefault(text, []).append(test)
    return "; ".join(f"{', '.join(tests)}: {text}" for text, tests in tests_by_message.items())


def print_suite_status(command: str, record: Record) -> bool:
    """Prints the state of a suite of test classes, and returns whether all of them have passed."""
    results = list(record.results.values())
    missing = len(record.not_run())
    if not results:
        state = "not run"
    elif missing:
        state = f"{'FAILED' if record.failed() else 'incomplete'}: {counts(results)}; {missing} classes not run"
    else:
        state = f"{'FAILED' if record.failed() else 'passed'}: {counts(results)}"
    print(f"{command:<19} {state}")
    for line in failure_lines(results):
        print(f"  {line}")
    for name in record.unstable():
        print(f"  {short(name)} {UNSTABLE}")
    return state.startswith("passed") and not record.unstable()


def print_steps_status(steps: list[str], record: Record) -> bool:
    """Prints the state of the steps of scripts/verify, and returns whether none has failed or is missing."""
    results = list(record.results.values())
    groups = {
        "passed": [result.name for result in results if result.passed],
        "skipped": [result.name for result in results if result.skipped],
        "FAILED": record.failed(),
        "not run": [step for step in steps if step not in record.results],
    }
    states = [f"{state}: {' '.join(names)}" for state, names in groups.items() if names]
    print(f"{'scripts/verify':<19} " + f"\n{'':<20}".join(states))
    for line in failure_lines(results):
        print(f"  {line}")
    for name in record.unstable():
        print(f"  {name} {UNSTABLE}")
    return not (groups["FAILED"] or groups["not run"] or record.unstable())


def conclude_steps(results: list[Result], seconds: float) -> int:
    """Prints the end of scripts/verify or scripts/explore, and returns the exit status."""
    print()
    for line in failure_lines(results):
        print(line)
    failed = sum(bool(result.failures) for result in results)
    passed = sum(result.passed for result in results)
    print(f"{passed} passed, {failed} failed, {len(results) - passed - failed} unfinished or skipped"
          f" in {seconds / 60:.0f} min")
    return 1 if failed else 0
