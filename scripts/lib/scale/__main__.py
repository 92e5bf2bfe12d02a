"""Measures what operations cost as a system grows, and draws it; see `scripts/benchmarks/scale --help`."""

import argparse
import contextlib
import datetime
import json
import os
import pathlib
import signal
import statistics
import sys
import tempfile
import time

import events
import figures
import operations
from system import System

USAGE = """scripts/benchmarks/scale [--quick] [--only DIMENSION]... [--files N]
       scripts/benchmarks/scale --draw"""
ABOUT = """Measures create, stat, list, write and fsync in systems of separate processes with the default settings: time and CPU of an operation, and memory of the processes,
against each of these dimensions:

  files      files in the system, up to N; at that size also disk space, a backup, failovers, restarts and new members
  directory  files in one directory, up to N or 100000
  nodes      3 to 9 nodes in one cluster
  clusters   1 to 3 clusters of three nodes
  mounts     2 to 16 mounts; all but the two that work have listed the directories

Writes the figures to docs/figures/scale.json, draws them beside it, and prints a table for docs/scalability.md. What is not measured keeps
its older figures. A million files take some minutes to create. DBFS=LAUNCHER measures another build."""
DIMENSIONS = ("files", "directory", "nodes", "clusters", "mounts")


def options(arguments):
    """Parses the command line."""
    parser = argparse.ArgumentParser("scripts/benchmarks/scale", USAGE, description=ABOUT, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figures", type=pathlib.Path, help=argparse.SUPPRESS)
    parser.add_argument("--quick", action="store_true", help="fewer points and rounds, and N = 10000: some minutes")
    parser.add_argument("--only", action="append", choices=DIMENSIONS, metavar="DIMENSION", help="measure this one; may be repeated")
    parser.add_argument("--files", type=int, metavar="N", help="the largest number of files (default: 1000000)")
    parser.add_argument("--draw", action="store_true", help="draw the figures that are there, measure nothing")
    chosen = parser.parse_args(arguments)
    chosen.files = chosen.files or (10_000 if chosen.quick else 1_000_000)
    least = 10 * first_files(chosen.quick)
    if chosen.files < least:
        parser.error(f"--files {chosen.files}: expected at least {least}")
    return chosen


def first_files(quick):
    """Files in the system at its first point: more than measuring creates."""
    return 1_000 if quick else 10_000


def points(dimension, files, quick):
    """Values of a dimension that are measured, in ascending order."""
    if dimension == "files":
        return powers(first_files(quick), files)
    if dimension == "directory":
        return powers(100, min(files, 100_000))
    values = {"nodes": [3, 5, 7, 9], "clusters": [1, 2, 3], "mounts": [2, 4, 8, 16]}[dimension]
    return [values[0], values[-1]] if quick else values


def powers(first, last):
    """Powers of ten from the first to the last value, and the last one."""
    values = []
    while first < last:
        values.append(first)
        first *= 10
    return [*values, last]


def measure(dimension, values, quick):
    """Returns the figures of each value of a dimension."""
    measured = []
    with contextlib.ExitStack() as stack:
        system = None
        for value in values:
            if system is None or dimension in ("nodes", "clusters"):
                stack.close()
                home = stack.enter_context(tempfile.TemporaryDirectory(dir=os.environ["DBFS_SCALE"]))
                shape = {dimension: value} if dimension in ("nodes", "clusters") else {}
                system = stack.enter_context(System(os.environ["DBFS"], home, **shape))
                # Its JVMs have compiled the code then. The more there are, the less work does each of them get.
                for _ in range(value if shape else 1):
                    measure_point(system, None, quick)
            if dimension == "files":
                missing, start = max(0, value - system.files()), time.monotonic()
                operations.fill_system(system, missing)
                fill = {"files": missing, "seconds": round(time.monotonic() - start)}
                system.settle()
                before = system.files()
            while dimension == "mounts" and len(system.mounts) < value:
                system.add_mount()
            measured.append({"value": value, **measure_point(system, value if dimension == "directory" else None, quick)})
            if dimension == "files":
                # Measuring creates files as well.
                measured[-1].update(value=(before + system.files()) // 2, fill=fill)
            print(f"{dimension} {value}: {json.dumps(measured[-1])}", file=sys.stderr)
        if dimension == "files":
            measured[-1]["events"] = events.measure(system)
            print(f"events: {json.dumps(measured[-1]['events'])}", file=sys.stderr)
    return measured


def measure_point(system, size, quick):
    """Medians of several rounds in directories of this size (None: small ones), and the processors used while nothing happens."""
    count, rounds = (200, 2) if quick else (500, 5)
    # Each round fills new directories, which takes long if they are large.
    rounds = 1 if size and size > 5_000 else rounds
    results = [operations.measure(system, size or 2 * count, count) for _ in range(rounds)]
    medians = {
        name: {key: round(statistics.median(result[name][key] for result in results), 7) for key in ("seconds", "cpu_seconds")}
        for name in results[0]
    }
    return {"operations": medians, "memory_mib": system.memory_mib(), "idle_cpus": system.used_cpus()}


def main():
    """Measures unless told otherwise, and draws."""
    chosen = options(sys.argv[1:])
    file = chosen.figures / "scale.json"
    results = json.loads(file.read_text()) if file.exists() else {}
    # Processes and mounts end on the way out.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    for dimension in [] if chosen.draw else chosen.only or DIMENSIONS:
        values = points(dimension, chosen.files, chosen.quick)
        results[dimension] = {"date": str(datetime.date.today()), "points": measure(dimension, values, chosen.quick)}
        file.parent.mkdir(exist_ok=True)
        file.write_text(json.dumps(results, indent=1) + "\n")
    results = {dimension: results[dimension] for dimension in DIMENSIONS if dimension in results}
    for dimension, result in results.items():
        (chosen.figures / f"scale-{dimension}.svg").write_text(figures.draw(dimension, result["points"]))
    print(figures.table(results))


if __name__ == "__main__":
    main()
