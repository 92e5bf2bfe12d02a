"""Compiles the product and the tests with Maven, unless the sources have not changed."""

import os
import re
import subprocess
from pathlib import Path

from .checkout import Checkout
from .options import UsageError

OUTPUT = "target/unchecked"
CLASS_PATH_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:build-classpath"
INPUT = re.compile(r"(^|/)(src/|pom\.xml$)|^\.mvn/")
ERRORS_SHOWN = 15


class BuildFailed(Exception):
    """The message has the errors of the build, one on each line."""


def class_archive(checkout: Checkout) -> Path:
    """Returns the file in which the first test that starts a server leaves the JVM's archive of loaded classes."""
    return checkout.output / "classes.jsa"


def build(checkout: Checkout, maven_options: list[str]) -> None:
    stamp = checkout.output / "built"
    inputs = checkout.digest(name for name in checkout.files() if INPUT.search(name))
    if stamp.exists() and stamp.read_text() == describe(checkout, inputs, maven_options):
        return
    stamp.unlink(missing_ok=True)
    class_archive(checkout).unlink(missing_ok=True)
    log = checkout.output / "build.log"
    print(f"building; the first build fetches libraries (output: {log.relative_to(checkout.root)})", flush=True)
    command = ["mvn", "-B", "-T2", "-Punchecked", "-DskipTests", "package", CLASS_PATH_GOAL]
    command += [f"-Dmdep.outputFile={OUTPUT}/test-classpath", *maven_options]
    with log.open("wb") as output:
        status = subprocess.call(command, cwd=checkout.root, stdout=output, stderr=subprocess.STDOUT)
    if status != 0:
        text = log.read_text(errors="replace").replace(f"{checkout.root}/", "")
        if unknown := re.search(r"Unable to parse command line options: Unrecognized option: (\S+)", text):
            raise UsageError(f"{unknown[1]}: not an option of scripts/test or of Maven")
        raise BuildFailed("\n".join(errors(text)))
    stamp.write_text(describe(checkout, inputs, maven_options))


def describe(checkout: Checkout, inputs: str, maven_options: list[str]) -> str:
    """Describes the inputs and the outputs of a build. Other scripts can replace or remove the jars."""
    jars = [jar for module in checkout.modules() for jar in sorted((checkout.root / module / OUTPUT).glob("*.jar"))]
    outputs = [f"{jar} {jar.stat().st_mtime_ns}" for jar in jars]
    return "\n".join([inputs, os.environ.get("JAVA_HOME", ""), *maven_options, *outputs])


def errors(log: str) -> list[str]:
    """Returns the errors of the compiler, or else Maven's own, or else the end of the log."""
    lines = list(dict.fromkeys(line[:400] for line in log.splitlines()))
    of_maven = [line for line in lines if line.startswith("[ERROR] ") and line[8:].strip()]
    of_compiler = [line for line in of_maven if re.search(r"\.(java|proto):", line)]
    return (of_compiler or of_maven)[:ERRORS_SHOWN] or lines[-ERRORS_SHOWN:]


def class_path(checkout: Checkout, module: str) -> list[str]:
    """Returns the class path of a module's tests, which includes the test runner."""
    entries: list[str] = []
    for part in (module, "testing"):
        output = checkout.root / part / OUTPUT
        entries += [str(output / "test-classes"), str(output / "classes")]
        entries += (output / "test-classpath").read_text().strip().split(os.pathsep)
    return list(dict.fromkeys(entries))
