"""Runs the jobs of a plan."""

import os
import queue
import shutil
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from pathlib import Path

from . import build
from .checkout import Checkout
from .jvm import Limits, Transcript, run_jvm
from .plan import SYSTEM_MODULE, Job, Plan
from .processes import has_scratch_disks, isolation, scratch_disk
from .record import Result


@dataclass(frozen=True)
class Settings:
    # A JUnit tag expression.
    tags: str
    # The system properties of each JVM.
    properties: dict[str, str]
    # How many systems of several processes run at the same time. Without namespaces, it is always one.
    system_jvms: int
    # How many JVMs run the tests of modules beside them.
    module_jvms: int
    # How many of these continue with systems when the modules have finished.
    late_system_jvms: int
    # The nice value of the modules.
    module_nice: int
    hang_seconds: float
    # The value of time.monotonic() at which the run stops.
    deadline: float
    # Whether the output of the tests also goes to the terminal.
    echo: bool
    # For the classes of which only some methods run, a regular expression that selects these.
    methods: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Source:
    """Jobs that a lane shares with others, and the nice value at which it runs them."""

    jobs: "queue.SimpleQueue[Job | None]"
    nice: int = 0
    # No job starts before this is set.
    after: threading.Event | None = None
    # This is set when a lane has found no further job.
    finished: threading.Event = field(default_factory=threading.Event)


class Runner:
    def __init__(self, checkout: Checkout, settings: Settings, report: Callable[[Result], None]) -> None:
        self.checkout, self.settings, self.unlocked_report = checkout, settings, report
        self.logs = checkout.output / "logs"
        self.lock = threading.Lock()
        self.stopped = threading.Event()
        self.isolation = isolation()
        self.has_disks = has_scratch_disks()

    def run(self, plan: Plan) -> None:
        if not self.isolation:
            print("the tests share the network and the mount table of this host: namespaces need root")
        elif not self.has_disks:
            print("the tests wait for the disk of this host, because no loop device can be mounted")
        self.logs.mkdir(exist_ok=True)
        # A run that is killed cannot remove its files, so the next one does.
        link = self.checkout.output / "scratch"
        remove_scratch(link)
        link.symlink_to(tempfile.mkdtemp(prefix="dbfs-test-"))
        link.chmod(0o755)
        try:
            self.run_lanes(plan)
        finally:
            remove_scratch(link)

    def run_lanes(self, plan: Plan) -> None:
        settings = self.settings
        isolated, modules = Source(as_queue(plan.isolated)), Source(as_queue(plan.architecture + plan.modules))
        systems = Source(as_queue(plan.systems), after=isolated.finished)
        more_systems, late_systems = (settings.system_jvms - 1, settings.late_system_jvms) if self.isolation else (0, 0)
        lanes = [[isolated, systems, modules]] + [[systems, modules]] * more_systems
        for lane in range(settings.module_jvms):
            lanes.append([replace(modules, nice=settings.module_nice), *([systems] if lane < late_systems else [])])
        with ThreadPoolExecutor(len(lanes)) as threads:
            try:
                for running in [threads.submit(self.run_lane, *lane) for lane in enumerate(lanes)]:
                    running.result()
            finally:
                self.stopped.set()
                isolated.finished.set()

    def run_lane(self, lane: int, sources: list[Source]) -> None:
        for source in sources:
            if source.after:
                source.after.wait()
            while not self.is_over() and (job := source.jobs.get()):
                # After a crash, a new JVM runs the remaining classes.
                while job.classes and not self.is_over():
                    job = job.without(self.run_job(job, lane, source.nice))
            source.jobs.put(None)
            source.finished.set()

    def run_job(self, job: Job, lane: int, nice: int) -> set[str]:
        """Returns the names of the classes that have a result."""
        scratch = (self.checkout.output / "scratch").resolve() / str(lane)
        scratch.mkdir()
        scratch.chmod(0o1777)
        transcript = Transcript(job.classes[0].name, self.logs, self.settings.echo, self.report)
        variables = {} if self.isolation else {"DBFS_RUN": str(scratch / "run")}
        limits = Limits(self.settings.hang_seconds, self.is_over)
        command = ["nice", f"--adjustment={nice}", *self.command(job, lane, scratch)]
        run_jvm(command, self.checkout.root / job.module, variables, transcript, limits, len(job.classes))
        remove_tree(scratch)
        return transcript.finished

    def command(self, job: Job, lane: int, scratch: Path) -> list[str]:
        properties = {
            "java.io.tmpdir": str(scratch),
            "dbfs.test.fork": str(lane),
            "dbfs.test.archive": str(build.class_archive(self.checkout)),
        } | ({"dbfs.test.disk": str(scratch)} if self.has_disks else {}) | self.settings.properties
        methods = self.settings.methods
        return [
            *self.isolation,
            *(scratch_disk(scratch) if self.has_disks else []),
            str(Path(os.environ["JAVA_HOME"], "bin/java")),
            "-ea",
            "-XX:+ExitOnOutOfMemoryError",
            f"-XX:ErrorFile={self.logs}/crash-of-{job.classes[0].name}.log",
            *self.checkout.maven_property(job.module, "surefire.argLine").split(),
            *(f"-D{name}={value}" for name, value in properties.items()),
            *self.class_options(job.module),
            "io.dbfs.testing.TestRunner",
            self.settings.tags,
            *(test.name + (f"#{methods[test.name]}" if test.name in methods else "") for test in job.classes),
        ]

    def class_options(self, module: str) -> list[str]:
        entries = build.class_path(self.checkout, module)
        archive = build.class_archive(self.checkout)
        if module != SYSTEM_MODULE or not archive.exists():
            return ["-cp", os.pathsep.join(entries)]
        # The JVM uses the archive only if its jars are at the start of the class path.
        entries.sort(key=lambda entry: not entry.endswith(".jar"))
        return [f"-XX:SharedArchiveFile={archive}", "-Xlog:cds=off", "-cp", os.pathsep.join(entries)]

    def report(self, result: Result) -> None:
        with self.lock:
            self.unlocked_report(result)

    def is_over(self) -> bool:
        return self.stopped.is_set() or time.monotonic() > self.settings.deadline


def as_queue(jobs: list[Job]) -> "queue.SimpleQueue[Job | None]":
    """None marks the end. A lane that takes it puts it back for the others."""
    result: queue.SimpleQueue[Job | None] = queue.SimpleQueue()
    for job in [*jobs, None]:
        result.put(job)
    return result


def remove_scratch(link: Path) -> None:
    if link.exists():
        remove_tree(link.resolve())
    link.unlink(missing_ok=True)


def remove_tree(directory: Path) -> None:
    """Without namespaces, a failed test can leave a mount behind, whose files must stay."""
    if subprocess.call(["rm", "-rf", "--one-file-system", str(directory)]) != 0:
        elsewhere = tempfile.mkdtemp(prefix="dbfs-test-")
        print(f"files of a test remain in {shutil.move(directory, elsewhere)}")
