"""Prints the public API of the Python clients as "SUBJECT: FACT" lines."""

import dataclasses
import dis
import importlib
import inspect
from typing import Any


def describe_function(name: str, function: Any) -> None:
    print(f"{name}: callable")
    parameters = inspect.signature(function).parameters.values()
    explicit = [one for one in parameters if one.name != "self"]
    for position, parameter in enumerate(explicit, start=1):
        subject = f"{name}({parameter.name})"
        kind = parameter.kind
        if kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            print(f"{name}: {kind.description} arguments")
            continue
        if kind != parameter.KEYWORD_ONLY:
            print(f"{subject}: position {position}")
        if kind != parameter.POSITIONAL_ONLY:
            print(f"{subject}: keyword")
        if parameter.default is parameter.empty:
            print(f"{name}: requires {parameter.name}")
        else:
            print(f"{subject}: default {parameter.default!r}")


def describe_class(name: str, cls: Any) -> None:
    print(f"{name}: class")
    for base in cls.__mro__[1:]:
        if base.__module__ == "builtins" and base is not object:
            print(f"{name}: subclass of {base.__name__}")
    for position, field in enumerate(getattr(cls, "_fields", ()), start=1):
        print(f"{name}.{field}: tuple field {position}")
    if dataclasses.is_dataclass(cls):
        for attribute in dataclasses.fields(cls):
            print(f"{name}.{attribute.name}: attribute")
    for member, value in inspect.getmembers(cls):
        if isinstance(value, property) and not member.startswith("_"):
            print(f"{name}.{member}: attribute")
    for member, value in inspect.getmembers(cls, inspect.isroutine):
        private = member.startswith("_") and not member.endswith("__")
        # The other methods that a data class gets depend on the version of Python.
        if dataclasses.is_dataclass(cls) and member != "__init__":
            private = member.startswith("_")
        if not private and getattr(value, "__module__", "") == cls.__module__:
            describe_function(f"{name}.{member}", value)
    if inspect.isfunction(cls.__init__):
        for step in dis.get_instructions(cls.__init__):
            if step.opname == "STORE_ATTR" and step.argval[0] != "_":
                print(f"{name}.{step.argval}: attribute")


def main() -> None:
    module = importlib.import_module("dbfs_files")
    for name, value in vars(module).items():
        origin = getattr(value, "__module__", "")
        if name.startswith("_") or not origin.startswith(module.__name__):
            continue
        if inspect.isclass(value):
            describe_class(name, value)
        elif inspect.isfunction(value):
            describe_function(name, value)
    package = importlib.import_module("dbfs")
    for name in package.__all__:
        describe_class(f"dbfs.{name}", getattr(package, name))


if __name__ == "__main__":
    main()
