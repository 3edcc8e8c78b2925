"""The stored outlines describe the built-in lessons and challenges as they are now."""

from raftviz.course import challenges, lessons
from raftviz.server.content.outlines import FILE, Outline, builtin_outlines, outlines_json


def test_stored_outlines_are_up_to_date() -> None:
    is_current = FILE.read_text("utf-8") == outlines_json()
    assert is_current, "outlines.json is stale: run `make generate`"


def test_stored_outlines_equal_those_of_loaded_lessons() -> None:
    for kind, loaded in (
        ("lessons", lessons.library()),
        ("challenges", challenges.builtin().values()),
    ):
        assert list(builtin_outlines(kind).values()) == [Outline.of(each) for each in loaded]
