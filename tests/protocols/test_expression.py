"""The language of changed rules: its values, its errors, and that no text escapes its parser."""

from __future__ import annotations

import random
from collections.abc import Callable
from typing import Any

import pytest

from raftviz.errors import OptionError
from raftviz.protocols.expression import MAX_DEPTH, MAX_LENGTH, Expression, parse
from tests.errors import is_error
from tests.tables import for_each

NAMES = ("a", "b", "none")
VALUES = {"a": 3, "b": 0, "none": None}
ATOMS = (*NAMES, "a", "b", "0", "1", "7", "1000", "True", "False", "None")
INFIXES = ("+", "-", "*", "/", "//", "<", "<=", ">", ">=", "==", "!=", "and", "or")
NOISE = (
    *ATOMS, *INFIXES, *"()(),,.[]{}:=!&|%~^@#'\"\\\n\t\0;_", "not", "min", "max", "**", "&&", "||",
    "≥", "（", "１", "٣", "²", "\ud800", "\u200b", "if", "else", "in", "is", "lambda", "__import__",
    "1e9", "0x1", "1_0", "007", "9" * 150,
)  # fmt: skip


def parsed(text: str) -> Expression:
    return parse(text, NAMES, "here")


def outcome(compute: Callable[[], Any]) -> object:
    try:
        return repr(compute())
    except (ArithmeticError, TypeError) as error:
        return type(error)


def random_text(rng: random.Random, depth: int) -> str:
    """Return an expression that is usually valid, and that Python can evaluate too."""
    if depth == 0 or rng.random() < 0.2:
        return rng.choice(ATOMS)
    first, second, third = (random_text(rng, depth - 1) for _ in range(3))
    return rng.choice(
        [
            f"{first} {rng.choice(INFIXES)} {second}",
            f"({first} {rng.choice(INFIXES)} {second} {rng.choice(INFIXES)} {third})",
            f"{rng.choice(['min', 'max'])}({first}, {second})",
            f"({rng.choice(['not ', '-', '+'])}{first})",
        ]
    )


def check_value(rng: random.Random) -> None:
    text = random_text(rng, 3)
    if len(text) <= MAX_LENGTH:
        expression = parsed(text)
        expected = outcome(lambda: eval(text, {}, VALUES))  # The test wrote this text itself.
        assert outcome(lambda: expression.evaluate(VALUES)) == expected, text


def check_noise(rng: random.Random) -> None:
    pieces = random_text(rng, 2).split(" ") if rng.random() < 0.7 else []
    for _ in range(rng.randint(1, 4)):
        pieces.insert(rng.randint(0, len(pieces)), rng.choice(NOISE) * rng.choice([1, 1, 1, 90]))
    text = rng.choice([" ", ""]).join(pieces)
    try:
        expression = parsed(text)
    except OptionError as error:
        column, message = error.params["column"], error.localize("zh")
    else:
        outcome(lambda: expression.evaluate(VALUES))
        assert parsed(expression.text).text == expression.text
        return
    assert 1 <= column <= len(text) + 1, text
    assert message.encode(), text


@for_each("check", [check_value, check_noise])
def test_random_text_has_pythons_value_or_an_option_error(
    check: Callable[[random.Random], None],
) -> None:
    rng = random.Random(1)
    for _ in range(500):
        check(rng)


@for_each(
    ("text", "value"),
    [
        ("a ≥ 3 && !(b ≤ -1) || false", True),
        ("none == null and true", True),
        ("max（a，４）", 4),
        ("a / 2", 1.5),
        ("a // 2", 1),
        ("b < a < 2", False),
        ("b == 0 or a / b > 1", True),
    ],
)
def test_value(text: str, value: object) -> None:
    assert repr(parsed(text).evaluate(VALUES)) == repr(value)


@for_each(
    ("text", "problem", "column"),
    [
        (" ", "empty", 1),
        ("a ≥ 1 && c", "name", 10),
        ("  a = 1", "equals", 5),
        ("a >=", "incomplete", 5),
        ("a && && b", "syntax", 6),
        ("a ** 2", "syntax", 4),
        ("a.real", "syntax", 2),
        ("a(1)", "syntax", 1),
        ("min(*a, b)", "syntax", 5),
        ("1 + min", "syntax", 5),
        ("a)", "syntax", 2),
        ("a or (a == 1 b >= 2)", "syntax", 14),
        ("(a > 1 !b)", "syntax", 8),
        ("(a > 1) (b > 1)", "syntax", 9),
        ("min(a b)", "syntax", 7),
        ("1 + (a", "unclosed", 5),
        ("1 + min(a)", "arguments", 5),
        ("a + 1001", "number", 5),
        ("(" * 50 + "a" + ")" * 50, "deep", MAX_DEPTH + 1),
        ("-" * 150 + "a", "deep", MAX_DEPTH + 1),
        ("a" + " " * MAX_LENGTH, "long", MAX_LENGTH + 1),
    ],
)
def test_error_points_at_the_place_and_lists_the_names(
    text: str, problem: str, column: int
) -> None:
    check = is_error(f"expression.{problem}", where="here", column=column, names=NAMES)
    with pytest.raises(OptionError, check=check):
        parsed(text)


@for_each(
    ("typed", "word"),
    [
        ("=>", ">="), ("=<", "<="), ("===", "=="), ("!==", "!="), ("<>", "!="), ("&", "and"),
        ("|", "or"), ("is", "=="), ("is  not", "!="), ("AND", "and"), ("Or", "or"), ("NOT", "not"),
        ("NONE", "None"), ("NULL", "None"), ("TRUE", "True"), ("MIN", "min"),
    ],
)  # fmt: skip
def test_error_suggests_the_right_spelling(typed: str, word: str) -> None:
    with pytest.raises(OptionError, check=is_error("expression.spelling", column=3, word=word)):
        parsed(f"a {typed} b")


def test_error_gives_the_number_of_a_named_node() -> None:
    with pytest.raises(OptionError, check=is_error("expression.node", column=6, number="2")):
        parsed("a == node2")


def test_nested_chains_read_each_name_once() -> None:
    reads = []

    class Values(dict[str, int]):
        def __missing__(self, name: str) -> int:
            reads.append(name)
            return 1

    assert parsed("0<(" * 12 + "a" + ")<2" * 12).evaluate(Values())
    assert reads == ["a"]


def test_fill_replaces_only_whole_names() -> None:
    assert parsed("a  ≥ max(b, 1) and none").fill(VALUES) == "3 ≥ max(0, 1) and None"
