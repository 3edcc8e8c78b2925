"""The pace of narrated playback: slow motion while a vote or an entry travels, and a hold on an outcome."""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.i18n.narration import Sentence, text
from raftviz.protocols import event_data as ev
from raftviz.story.moment import Beat, Pace
from raftviz.story.scene import Scene

SLOW_MOTION = Pace(rate=1 / 100, seconds=4.0)
"""Long enough for a round trip at the default latency."""

MIN_HOLD, MAX_HOLD = 1.5, 3.0
_CHARACTERS_PER_SECOND = 25

_OPENINGS = {"campaign", "refused", "agreed", "append", "read", "members", "heal", "restart"}
_OUTCOMES = {"elected", "commit", "step_down", "lost", "redirect", "caught_up"}

_MAX_REPEATS = {"elected": 3, "step_down": 3, "lost": 3, "refused": 2}
"""How many beats of a kind set the pace after one action."""


def pace_of(scene: Scene, told: Sequence[Beat], sentence: Sentence) -> Pace | None:
    """Return the pace of the moment that tells some beats, or None if playback just continues."""
    kinds = {beat.kind for beat in told if not _is_repeat(scene, beat)}
    if kinds & _OUTCOMES or ("read" in kinds and scene.has(ev.CLIENT_REPLY)):
        # A class has one pace in all its languages.
        seconds = len(text(sentence, "en")) / _CHARACTERS_PER_SECOND
        return Pace(0, round(min(MAX_HOLD, max(MIN_HOLD, seconds)), 1))
    return SLOW_MOTION if kinds & _OPENINGS else None


def _is_repeat(scene: Scene, beat: Beat) -> bool:
    """Return whether a beat only continues what the user has already been shown."""
    if beat.is_repeat or beat.kind not in _MAX_REPEATS:
        return beat.is_repeat
    # The step's own beats are remembered too.
    return len([*scene.earlier(beat.kind)]) > _MAX_REPEATS[beat.kind]
