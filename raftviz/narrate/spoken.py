"""The language that a person asks for by name."""

from __future__ import annotations

from raftviz.errors import Error
from raftviz.i18n.narration import language, languages


def spoken(lang: str) -> str:
    """The language of a tag. Raises Error, which names those that there are."""
    found = language(lang)
    if found is None:
        raise Error(kind="language", lang=repr(lang), known=languages())
    return found
