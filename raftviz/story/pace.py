"""The pace of narrated playback: slow motion while a vote or an entry travels, and a hold on an outcome."""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.i18n.narration import Sentence, text
from raftviz.story.kinds import KINDS
from raftviz.story.moment import Beat, Pace
from raftviz.story.scene import Scene

SLOW_MOTION = Pace(rate=1 / 100, seconds=4.0)
"""Long enough for a round trip at the default latency."""

MIN_HOLD, MAX_HOLD = 1.5, 3.0
_CHARACTERS_PER_SECOND = 25


def pace_of(scene: Scene, told: Sequence[Beat], sentence: Sentence) -> Pace | None:
    """Return the pace of the moment that tells some beats, or None if playback just continues."""
    fresh = (beat for beat in told if not _is_repeat(scene, beat))
    paces = {"hold" if beat.holds else KINDS[beat.kind].pace for beat in fresh}
    if "hold" in paces:
        # A class has one pace in all its languages.
        seconds = len(text(sentence, "en")) / _CHARACTERS_PER_SECOND
        return Pace(0, round(min(MAX_HOLD, max(MIN_HOLD, seconds)), 1))
    return SLOW_MOTION if "slow" in paces else None


def _is_repeat(scene: Scene, beat: Beat) -> bool:
    """Return whether a beat only continues what the user has already been shown."""
    most = KINDS[beat.kind].max_paced
    # The step's own beats are remembered too.
    return beat.is_repeat or (most is not None and len([*scene.earlier(beat.kind)]) > most)
