"""Rendering of automatic titles and captions, without spaces between Chinese words.

A Chinese template puts spaces around a placeholder, because most names are Latin, as in "追加 A".
Some names are Chinese themselves, and "追加 空操作" must become "追加空操作".
"""

import re
from collections.abc import Iterator

from raftviz.i18n.narration import Sentence, Value, text

#: A Chinese character or a full-width punctuation mark.
_CHINESE = r"[\u3001-\u303f\u4e00-\u9fff\uff01-\uff5e]"
# Wide character ranges compile slowly, so `re` compiles this pattern on first use.
_STRAY_SPACE = rf"(?<={_CHINESE}) (?={_CHINESE})"


def render_text(sentence: Sentence, lang: str) -> str:
    """Render a sentence in `lang` without stray spaces. An author's value keeps its own spaces."""
    kept = {each for each in _literals(sentence) if re.search(_STRAY_SPACE, each)}
    patterns = [*map(re.escape, sorted(kept, key=len, reverse=True)), _STRAY_SPACE]
    return re.sub(
        "|".join(patterns), lambda match: match[0] if match[0] in kept else "", text(sentence, lang)
    )


def _literals(value: Value) -> Iterator[str]:
    """Yield the untranslated texts in a placeholder's value."""
    if isinstance(value, str):
        yield value
    elif not isinstance(value, int):
        for each in value.params.values() if isinstance(value, Sentence) else value:
            yield from _literals(each)
