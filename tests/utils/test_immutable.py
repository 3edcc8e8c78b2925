"""Fast copies of immutable values behave like `dataclasses.replace`."""

from __future__ import annotations

from dataclasses import dataclass, field

import pytest

from raftviz.utils.immutable import copy_json, copy_with, immutable, replace


@immutable
class Point:
    x: int
    y: int = 0
    tags: list[str] = field(default_factory=list)

    with_yx = copy_with[int, int]("y", "x")


def test_replace_changes_only_the_named_fields_of_a_copy():
    old = Point(1, 2, ["a"])
    new = replace(old, y=5)
    assert (old, new) == (Point(1, 2, ["a"]), Point(1, 5, ["a"]))
    assert new.tags is old.tags


def test_generated_method_takes_its_arguments_in_the_declared_order():
    old = Point(1, 2, ["a"])
    assert old.with_yx(7, 8) == Point(8, 7, ["a"])
    assert old == Point(1, 2, ["a"])


@pytest.mark.parametrize("slots", [False, True])
@pytest.mark.parametrize("frozen", [False, True])
def test_replace_accepts_any_dataclass_and_rejects_unknown_fields(slots, frozen):
    @dataclass(slots=slots, frozen=frozen)
    class Box:
        size: int

    assert replace(Box(1), size=2) == Box(2)
    with pytest.raises((TypeError, AttributeError), match="sise"):
        replace(Box(1), sise=2)


def test_replace_recomputes_derived_fields():
    @immutable
    class Square:
        side: int
        area: int = field(init=False)

        def __post_init__(self):
            self.area = self.side**2

    assert replace(Square(2), side=3).area == 9


def test_json_copy_shares_no_container():
    old = {"a": [{"b": [1]}], "c": {"d": True}}
    new = copy_json(old)
    assert new == old
    new["a"][0]["b"].clear()
    new["c"].clear()
    assert old == {"a": [{"b": [1]}], "c": {"d": True}}


@pytest.mark.parametrize("names", ["", "a", "ab"])
def test_values_compare_hash_and_print_like_frozen_dataclasses(names):
    def define(decorate):
        body = dict.fromkeys(names, 0) | {"note": field(default="", compare=False, repr=False)}
        return decorate(type("Value", (), {**body, "__annotations__": dict.fromkeys(body, int)}))

    ours, frozen = define(immutable), define(dataclass(frozen=True))
    values = [1, 2][: len(names)]
    assert ours(*values, note="x") == ours(*values) != frozen(*values)
    assert (ours(*values) == ours()) == (not names)
    assert hash(ours(*values, note="x")) == hash(frozen(*values))
    assert repr(ours(*values, note="x")) == repr(frozen(*values))


def test_a_class_keeps_its_own_methods():
    @immutable
    class Name:
        text: str

        def __repr__(self):
            return self.text

    assert repr(Name("node1")) == "node1"
