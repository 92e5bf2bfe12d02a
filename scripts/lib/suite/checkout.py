"""The checkout under test: its files, its Maven modules and its test classes."""

import hashlib
import os
import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

POM_NAMESPACE = {"": "http://maven.apache.org/POM/4.0.0"}
GENERATED_DIRECTORIES = ("target", "__pycache__")
TEST_SOURCES = "src/test/java"
COMMENT = re.compile(r"^\s*(/\*|\*|//).*", re.MULTILINE)


@dataclass(frozen=True)
class TestClass:
    module: str
    name: str
    source: Path

    @property
    def simple_name(self) -> str:
        return self.name.rpartition(".")[2]


class Checkout:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.output = root / "target" / "tests"

    def files(self) -> list[str]:
        """Returns the relative paths of all files that git does not ignore, whether or not they are committed."""
        if (self.root / ".git").exists():
            command = ["git", "-c", f"safe.directory={self.root}", "ls-files", "-z", "-co", "--exclude-standard"]
            names = os.fsdecode(subprocess.check_output(command, cwd=self.root)).split("\0")
        else:
            names = []
            for directory, children, files in os.walk(self.root):
                children[:] = [child for child in children if child not in GENERATED_DIRECTORIES]
                names += [os.path.relpath(os.path.join(directory, file), self.root) for file in files]
        return sorted({name for name in names if os.path.isfile(os.path.join(self.root, name))})

    def digest(self, files: Iterable[str]) -> str:
        """Returns a hash of the names, the contents and the execute permissions of these files."""
        digest = hashlib.sha256()
        for name in files:
            path = self.root / name
            contents = path.read_bytes()
            digest.update(b"%s\0%d %d\0" % (os.fsencode(name), path.stat().st_mode & 0o100, len(contents)))
            digest.update(contents)
        return digest.hexdigest()[:16]

    def tree(self) -> str:
        """Identifies the current contents. It is the same in every clone, and a commit does not change it."""
        return self.digest(self.files())

    def modules(self) -> list[str]:
        pom = ElementTree.parse(self.root / "pom.xml")
        return [module.text or "" for module in pom.iterfind("modules/module", POM_NAMESPACE)]

    def maven_property(self, module: str, name: str) -> str:
        """Returns a property of a module or of its parent, with the references to other properties expanded."""
        for directory in (self.root / module, self.root):
            value = ElementTree.parse(directory / "pom.xml").findtext(f"properties/{name}", None, POM_NAMESPACE)
            if value is not None:
                return re.sub(r"\$\{(.+?)}", lambda reference: self.maven_property(module, reference[1]), value)
        raise KeyError(name)

    def users_of(self, module: str, *names: str) -> set[str]:
        """Returns the classes among a module's test sources that refer to these classes, also through other ones."""
        sources = self.root / module / TEST_SOURCES
        references = {class_name(sources, source): referenced_classes(source) for source in sources.rglob("*.java")}
        users = set(names)
        while more := {name for name in references.keys() - users if references[name] & users}:
            users |= more
        return users

    def test_classes(self) -> list[TestClass]:
        classes = []
        for module in self.modules():
            sources = self.root / module / TEST_SOURCES
            for source in sorted([*sources.rglob("*Test.java"), *sources.rglob("*IT.java")]):
                classes.append(TestClass(module, class_name(sources, source), source))
        return classes


def class_name(sources: Path, source: Path) -> str:
    return ".".join(source.relative_to(sources).with_suffix("").parts)


def referenced_classes(source: Path) -> set[str]:
    """Returns the qualified names in a Java source, and its capitalized words as classes of its own package."""
    code = COMMENT.sub("", source.read_text(encoding="utf-8"))
    package = "".join(re.findall(r"^package (.+);", code, re.MULTILINE))
    qualified = re.findall(r"\b(?:[a-z]\w*\.)+[A-Z]\w*", code)
    return {*qualified, *(f"{package}.{word}" for word in re.findall(r"\b[A-Z]\w*", code))}
