"""Suggestions for unknown keys, by meaning before spelling."""

from __future__ import annotations

from collections.abc import Iterable

from raftviz.errors import nearest

#: Lesson keys and the words that authors use for them.
_KEY_SYNONYMS = {
    "say": ("text", "body", "content", "description", "narration"),
    "do": ("action", "actions", "command", "commands", "run"),
    "ask": ("question", "quiz", "poll"),
    "choices": ("options", "answers"),
    "answer": ("correct", "solution"),
    "why": ("explanation", "feedback", "reason"),
}


def nearest_key(word: object, known: Iterable[object]) -> str:
    """Return the known key that `word` is a synonym or misspelling of, or "" if there is none."""
    keys = [str(key) for key in known]
    return next((key for key in keys if word in _KEY_SYNONYMS.get(key, ())), nearest(word, keys))
