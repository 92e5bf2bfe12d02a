"""The command scripts/explore."""

import argparse
import random
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from . import summary
from .checkout import Checkout
from .options import Parser, UsageError, minutes_number, seed_number
from .steps import print_outcome, run_step

SYSTEM_TESTS = "scripts/system-tests"
# A part plans to use this share of its time. The rest is for its start and its final checks.
PLANNED_SHARE = 0.6
MAIN_PART = "thrasher"
# The thrasher needs this long for its last action and its final checks.
THRASHER_END_MINUTES = 6


@dataclass(frozen=True)
class Part:
    description: str
    # The least time in which it can find something. The parts share the time in these proportions.
    minutes: int
    # Returns the commands for a seed and a number of minutes.
    commands: Callable[[int, float], list[str]]
    busy_loops: int = 0
    # It may exceed its time by this much, to recognize that the system is stuck and save the logs.
    grace_minutes: int = 0


def tests(selection: str) -> Callable[[int, float], list[str]]:
    """The tests stop a little early, so that they can print their summary."""
    return lambda seed, minutes: [
        f"scripts/test --all --shuffle --seed {seed} {selection} --minutes {minutes * 0.95:.2f}"]


def scaled(minutes: float, per_minute: float) -> int:
    return max(1, int(minutes * PLANNED_SHARE * per_minute))


def takeover(seed: int, minutes: float) -> list[str]:
    command = f"{SYSTEM_TESTS}/takeover --seed {seed}"
    kills = scaled(minutes, 10)
    return [f"{command} --kills {kills} --reloads {kills // 10} --oom {kills // 20}",
            f"{command} --up --kills {kills // 5} --reloads {kills // 50}"]


def catch_up(_seed: int, minutes: float) -> list[str]:
    mebibytes = min(2048, scaled(minutes, 64))
    return [f"{SYSTEM_TESTS}/catch-up {mebibytes} {max(60, mebibytes * 300 // 2048)}"]


def fuzz(_seed: int, minutes: float) -> list[str]:
    targets = len([*Path().glob("*/src/test/java/**/*FuzzTest.java"), *Path().glob("lib/*/src/**/*FuzzTest.java")])
    return [f"{SYSTEM_TESTS}/fuzz --seconds {scaled(minutes, 60 / max(1, targets))}"]


POSIX_TESTS = "-DexcludedGroups=long --only io.dbfs.test.posix.*Test"
PARTS = {
    MAIN_PART: Part(
        "all features together, under faults (docs/testing.md)", 10,
        lambda seed, minutes: [
            f"{SYSTEM_TESTS}/thrash --seed {seed} --minutes {max(1, int(minutes) - THRASHER_END_MINUTES)}"],
        grace_minutes=10),
    "histories": Part(
        "histories of concurrent calls under all kinds of faults (docs/history-checking.md)", 5,
        lambda seed, minutes: [f"{SYSTEM_TESTS}/history --seed {seed} --runs {scaled(minutes, 0.7)} --seconds 60"]),
    "soak": Part(
        "random system calls, compared with the local disk", 8,
        lambda seed, minutes: [f"{SYSTEM_TESTS}/soak {scaled(minutes, 0.5)} {seed}"]),
    "fuzz": Part("the parsers under Jazzer", 3, fuzz),
    "long": Part('the tests tagged "long", which kill many processes or run many rounds', 10, tests("--tag long")),
    "takeover": Part("kills and reloads of the daemons of two busy mounts, and of dbfs up", 8, takeover),
    "aging": Part("twelve years on three hosts, with outages and wrong clocks", 20, tests("--tag aging")),
    "catchup": Part(
        "a node and a supernode process copy the metadata over a slow link, with an interruption", 8,
        catch_up),
    "unleased": Part(
        "the POSIX and differential tests without directory leases", 5,
        tests(f"-Ddbfs.leases=false {POSIX_TESTS},io.dbfs.test.differential.*Test")),
    "ipv6": Part(
        "the tests of mounts, and a backup and restore, with all servers on [::1]", 5,
        tests(f"-Ddbfs.test.ipv6=true {POSIX_TESTS},io.dbfs.test.mount.*Test,ScheduledBackupsIT")),
    "suite": Part("scripts/test --all in random order, beside two busy loops", 10, tests(""), busy_loops=2),
}

HELP = """\
usage: scripts/explore --minutes N [--seed N] [PART...]

Searches for new bugs with fresh seeds, random order and load, and stops after N minutes. The thrasher gets at least
half of the time, and the other parts share the rest. If it is too short for all of them, the seed selects some. The
output of each part goes to target/explore/PART.log. Turn each failure into a regression test with a fixed seed.

  --minutes N  the total time; the thrasher may take up to 10 more to finish its checks
  --seed N     the seed of the selection and of all parts except fuzz and catchup (default: a fresh one)

It installs missing packages first. The parts, with the least number of minutes in which each is useful:

""" + "".join(f"  {name:<10}{part.minutes:3}  {part.description}\n" for name, part in PARTS.items()) + """
Exit status: 0 nothing was found, 1 a part failed, 2 wrong usage.
"""


def fresh_seed() -> int:
    return random.SystemRandom().randrange(1 << 30)


def choose(minutes: float, seed: int) -> list[str]:
    """Returns the main part, and others that fit into the time, in random order."""
    chosen = [MAIN_PART]
    for name in random.Random(seed).sample(list(PARTS), len(PARTS)):
        if name != MAIN_PART and sum(shares([*chosen, name])) <= minutes:
            chosen.append(name)
    return chosen


def shares(names: list[str]) -> list[int]:
    """Returns the proportions in which these parts share the time."""
    others = sum(PARTS[name].minutes for name in names if name != MAIN_PART)
    return [max(PARTS[name].minutes, others if name == MAIN_PART else 0) for name in names]


def has_passed(deadline: float) -> Callable[[], bool]:
    return lambda: time.monotonic() > deadline


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = Parser(add_help=False, allow_abbrev=False)
    parser.add_argument("--minutes", type=minutes_number)
    parser.add_argument("--seed", type=seed_number, default=fresh_seed())
    parser.add_argument("parts", nargs="*")
    options = parser.parse_intermixed_args(arguments)
    if options.minutes is None:
        raise UsageError("--minutes is required; for example: scripts/explore --minutes 30")
    for name in options.parts:
        if name not in PARTS:
            raise UsageError(f"{name}: no such part; expected one of: {' '.join(PARTS)}")
    if options.seed < 0:
        raise UsageError(f"--seed {options.seed}: the seed must not be negative")
    return options


def main(_checkout: Checkout, arguments: list[str]) -> int:
    options = parse(arguments)
    names = options.parts or choose(options.minutes, options.seed)
    print(f"exploring for {options.minutes:g} min with seed {options.seed}: {' '.join(names)}", flush=True)
    if (needed := sum(shares(names))) > options.minutes:
        print(f"these parts may not finish in less than {needed} minutes", flush=True)
    start = time.monotonic()
    end = start + options.minutes * 60
    results = []
    for number, name in enumerate(names):
        part, now = PARTS[name], time.monotonic()
        # The time that a part leaves unused goes to those after it.
        seconds = max(1, (end - now) * shares(names)[number] / sum(shares(names)[number:]))
        commands = part.commands(options.seed, seconds / 60)
        log = Path(f"target/explore/{name}.log")
        deadline = now + seconds + part.grace_minutes * 60
        results.append(run_step(name, commands, log, has_passed(deadline), part.busy_loops))
        print_outcome(results[-1], log)
        # An overrun extends the run, so that the later parts keep their time.
        end += max(0, time.monotonic() - (now + seconds))
    return summary.conclude_steps(results, time.monotonic() - start)
