"""Stores the results of runs for each tree, in a directory that all clones of a user share."""

import json
import os
import shutil
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path

TREES_KEPT = 100


@dataclass
class Result:
    """The result of a test class, or of a step of scripts/verify."""

    name: str
    seconds: float = 0
    passed: int = 0
    # The reason for each skipped test.
    skipped: list[str] = field(default_factory=list)
    # The name and the first line of the message of each failed test.
    failures: list[list[str]] = field(default_factory=list)


def results_directory() -> Path:
    chosen = os.environ.get("DBFS_TEST_RESULTS")
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return Path(chosen) if chosen else cache / "dbfs-test-results"


class Record:
    """The runs of one suite on one tree.

    The file has one JSON object on each line, and is only appended to, so that a killed run loses nothing. A line with
    a plan begins a run, and the lines after it are results.
    """

    def __init__(self, tree: str, suite: str) -> None:
        self.path = results_directory() / tree / f"{suite}.jsonl"
        self.plan: list[str] = []
        self.results: dict[str, Result] = {}
        self.ever_failed: set[str] = set()
        for line in self.path.read_text(encoding="utf-8").splitlines() if self.path.exists() else []:
            # A power loss or a full disk can leave an incomplete line. What it describes then counts as not run.
            with suppress(json.JSONDecodeError):
                self._apply(line)

    def begin(self, plan: list[str]) -> None:
        self._append(json.dumps({"plan": plan}))
        trees = sorted(self.path.parent.parent.glob("[0-9a-f]" * 16), key=lambda tree: tree.stat().st_mtime)
        for tree in trees[:-TREES_KEPT]:
            shutil.rmtree(tree)

    def add(self, result: Result) -> None:
        self._append(json.dumps(asdict(result)))

    def not_run(self) -> list[str]:
        return [name for name in self.plan if name not in self.results]

    def failed(self) -> list[str]:
        return [name for name, result in self.results.items() if result.failures]

    def unstable(self) -> list[str]:
        """Returns what has passed, but has also failed on the same tree."""
        return sorted(self.ever_failed.intersection(self.results).difference(self.failed()))

    def _append(self, line: str) -> None:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with self.path.open("a", encoding="utf-8") as file:
            file.write("\n" + line)
        self._apply(line)

    def _apply(self, line: str) -> None:
        entry = json.loads(line)
        if "plan" in entry:
            self.plan, self.results = entry["plan"], {}
            return
        result = Result(**entry)
        self.results[result.name] = result
        if result.failures:
            self.ever_failed.add(result.name)
