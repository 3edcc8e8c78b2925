"""Lecture plans: sequences of lessons, each with a question for the class."""

from __future__ import annotations

import importlib.resources
from functools import cache
from typing import Any, NotRequired, TypedDict

import yaml


class PlannedLesson(TypedDict):
    """A lesson id, a question for the class, and a common first answer."""

    lesson: str
    ask: str
    first_answer: str


class Lecture(TypedDict):
    """The lessons of one lecture."""

    title: NotRequired[str]
    lessons: list[PlannedLesson]


class Plan(TypedDict):
    """A series of lectures. `homework` holds the ids of "exercises" and "lessons"."""

    title: str
    lectures: list[Lecture]
    homework: dict[str, list[str]]


def lecture_plans(language: str) -> list[Plan]:
    """Return the plans from `lectures.yaml`, translated into `language` if a translation exists."""
    plans: list[Plan] = _read("lectures.yaml")
    texts = f"lectures.{language}.yaml"
    return _translate(plans, _read(texts)) if (_FOLDER / texts).is_file() else plans


_FOLDER = importlib.resources.files("raftviz.lessons")


@cache
def _read(name: str) -> Any:
    return yaml.safe_load((_FOLDER / name).read_text("utf-8"))


def _translate(value: Any, texts: Any) -> Any:
    """Return a copy of the nested `value` with the translations in `texts` merged into it."""
    if isinstance(texts, dict):
        return value | {name: _translate(value[name], text) for name, text in texts.items()}
    if isinstance(texts, list):
        return [_translate(each, text) for each, text in zip(value, texts, strict=True)]
    return texts
