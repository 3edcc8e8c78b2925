"""A fast alternative to frozen dataclasses for states, messages and events.

Only the type checker enforces immutability. A frozen dataclass takes three times as long to
instantiate, which slows every run, and to define, which slows startup.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import cache
from operator import attrgetter
from typing import TYPE_CHECKING, Any, Generic, TypeVar, TypeVarTuple, dataclass_transform

__all__ = ["allocate", "copy_json", "copy_with", "immutable", "replace"]

Class = TypeVar("Class")
Values = TypeVarTuple("Values")

allocate: Callable[[type], Any] = object.__new__
"""Create an object without calling `__init__`. The caller must assign every field.

This is twice as fast as a constructor, which matters for events, effects, messages and timers.
"""


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def immutable(of: type[Class]) -> type[Class]:
    """Turn a class into a hashable, slotted dataclass that type checkers treat as frozen."""
    cls = dataclass(slots=True, eq=False, repr=False)(of)
    for name, method in _value_methods(dataclasses.fields(cls)).items():  # type: ignore[arg-type]
        if vars(of).get(name) is None:
            setattr(cls, name, method)
    for name, value in vars(of).items():
        if type(value) is copy_with:
            setattr(cls, name, _compile_copier(cls, value.names))
    return cls


def _value_methods(fields: Sequence[dataclasses.Field[Any]]) -> dict[str, Callable[..., Any]]:
    """Return a dataclass's `__eq__`, `__hash__` and `__repr__`, without compiling any code."""
    compared = [each.name for each in fields if each.compare]
    shown = [each.name for each in fields if each.repr]
    values: Callable[[object], object] = (
        attrgetter(*compared)
        if len(compared) > 1
        else lambda self: tuple([getattr(self, name) for name in compared])
    )

    def equals(self: object, other: object) -> Any:
        return values(self) == values(other) if type(other) is type(self) else NotImplemented

    def describe(self: object) -> str:
        arguments = ", ".join(f"{name}={getattr(self, name)!r}" for name in shown)
        return f"{type(self).__qualname__}({arguments})"

    return {"__eq__": equals, "__hash__": lambda self: hash(values(self)), "__repr__": describe}


class copy_with(Generic[*Values]):
    """A method of an `immutable` class that returns a copy with new values for the named fields.

        with_role = copy_with[Role]("role")

    It is five times as fast as `replace`, so it suits the changes that most messages make.
    """

    def __init__(self, *names: str) -> None:
        self.names = names

    if TYPE_CHECKING:  # At run time, `immutable` puts a generated function in its place.

        def __get__(self, instance: Class, owner: type) -> Callable[[*Values], Class]: ...

        def __call__(self, *values: *Values) -> Any:
            """Return the copy. mypy ignores `__get__` when it matches a class to a protocol."""


def _compile_copier(of: Any, changed: Sequence[str] = ()) -> Callable[..., Any]:
    """Generate a function that copies a dataclass instance, with the `changed` fields as arguments."""
    kept = [each.name for each in dataclasses.fields(of) if each.name not in changed]
    lines = [
        f"def copy(self, {', '.join(changed)}):",
        "_new = _allocate(_class)",
        *(f"_new.{name} = self.{name}" for name in kept),
        *(f"_new.{name} = {name}" for name in changed),
        "return _new",
    ]
    scope: dict[str, Any] = {"_allocate": allocate, "_class": of}
    exec("\n    ".join(lines), scope)
    copy: Callable[..., Any] = scope["copy"]
    return copy


@cache
def _copier(of: Any) -> Callable[[Any], Any] | None:
    """Return a function that makes a modifiable copy of a dataclass instance.

    Return None if the class is frozen, accepts any attribute, or computes fields when initialized.
    """
    if of.__dataclass_params__.frozen or of.__dictoffset__ or hasattr(of, "__post_init__"):
        return None
    return _compile_copier(of)


if TYPE_CHECKING:
    from dataclasses import replace  # mypy checks the field names and types only for this one.
else:

    def replace(old, /, **changes):
        """Return a copy of a dataclass instance with some fields changed.

        This is `dataclasses.replace`, but three times as fast for `immutable` classes.
        """
        copy = _copier(type(old))
        if copy is None:
            return dataclasses.replace(old, **changes)
        new = copy(old)
        for name, value in changes.items():
            setattr(new, name, value)
        return new


def copy_json(value: Any) -> Any:
    """Return a deep copy of nested dicts and lists, so that a caller cannot modify shared data."""
    if type(value) is list:
        return [copy_json(item) for item in value]
    if type(value) is not dict:
        return value
    copy = value.copy()
    for name, item in value.items():
        if type(item) is dict or type(item) is list:
            copy[name] = copy_json(item)
    return copy
