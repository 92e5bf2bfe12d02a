"""Divides test classes among JVMs, and decides which of these may run at the same time."""

import random
import re
from dataclasses import dataclass, replace

from .checkout import Checkout, TestClass

SYSTEM_MODULE = "test"
HOST_CLASS = "io.dbfs.test.harness.NetworkHost"
# Every system of several processes is started through one of these classes.
SYSTEM_CLASSES = ("io.dbfs.test.harness.Deployment", HOST_CLASS)
# The classes that use one of these systems run in one JVM.
SHARED_SYSTEM_CLASSES = ("io.dbfs.test.harness.DefaultSystem", "io.dbfs.test.harness.TwoClusterSystem")
ARCHITECTURE_PACKAGE = "io.dbfs.test.architecture."
ISOLATED_ANNOTATION = re.compile(r"^@(\w+\.)*Isolated\b", re.MULTILINE)
# A JVM needs seconds to load and compile the libraries. Still, a large module must not outlast all others.
CLASSES_PER_JVM = 40


@dataclass(frozen=True)
class Job:
    """Test classes of one module, which run one after the other in one JVM with namespaces of its own."""

    classes: tuple[TestClass, ...]

    @property
    def module(self) -> str:
        return self.classes[0].module

    def without(self, names: set[str]) -> "Job":
        return replace(self, classes=tuple(test for test in self.classes if test.name not in names))


@dataclass(frozen=True)
class Plan:
    # These run before the modules, beside the first systems.
    architecture: list[Job]
    # These start systems of several processes, so few of them run at a time.
    systems: list[Job]
    # These run their servers in a single process, beside the systems.
    modules: list[Job]
    # These run first and beside the modules only, because they would delay another system beyond its timeouts.
    isolated: list[Job]


def is_end_to_end(test: TestClass) -> bool:
    return test.module == SYSTEM_MODULE and not test.name.startswith(ARCHITECTURE_PACKAGE)


def make_plan(checkout: Checkout, classes: list[TestClass], shuffler: random.Random | None) -> Plan:
    if shuffler:
        classes = shuffler.sample(classes, len(classes))
    architecture = [test for test in classes if test.name.startswith(ARCHITECTURE_PACKAGE)]
    isolated = [test for test in classes if ISOLATED_ANNOTATION.search(test.source.read_text(encoding="utf-8"))]
    classes = [test for test in classes if test not in architecture + isolated]
    starters = checkout.users_of(SYSTEM_MODULE, *SYSTEM_CLASSES)
    of_systems = [test for test in classes if test.name in starters]
    systems = system_jobs(checkout, of_systems)
    modules = []
    for module in dict.fromkeys(test.module for test in classes):
        modules += divide([test for test in classes if test.module == module and test not in of_systems])
    isolated_jobs = [Job((test,)) for test in isolated]
    if shuffler:
        shuffler.shuffle(systems)
        # Such a run has one system at a time, and usually a time limit, which these classes would use up.
        return Plan(together(architecture), systems + isolated_jobs, modules, [])
    # Modules that come later in the build start whole systems in their tests, and take longest.
    return Plan(together(architecture), systems, modules[::-1], isolated_jobs)


def system_jobs(checkout: Checkout, classes: list[TestClass]) -> list[Job]:
    """Puts the jobs that leave most CPU time to the modules first, because the modules end before the systems do."""
    shared = []
    for system in SHARED_SYSTEM_CLASSES:
        sharers = checkout.users_of(SYSTEM_MODULE, system)
        shared += together([test for test in classes if test.name in sharers])
        classes = [test for test in classes if test.name not in sharers]
    # These run one command after the other.
    users_of_hosts = checkout.users_of(SYSTEM_MODULE, HOST_CLASS)
    on_hosts = [test for test in classes if test.name in users_of_hosts]
    return divide(on_hosts) + shared + divide([test for test in classes if test not in on_hosts])


def together(classes: list[TestClass]) -> list[Job]:
    return [Job(tuple(classes))] if classes else []


def divide(classes: list[TestClass]) -> list[Job]:
    """Gives each class named *IT a JVM of its own, and distributes the others evenly."""
    alone = [test for test in classes if test.name.endswith("IT")]
    others = [test for test in classes if test not in alone]
    count = -(-len(others) // CLASSES_PER_JVM)
    return [Job(tuple(others[first::count])) for first in range(count)] + [Job((test,)) for test in alone]
