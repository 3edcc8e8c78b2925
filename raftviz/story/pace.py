"""The pace of narrated playback: slow motion while a vote or an entry travels, a hold on an outcome,
and the time to read each moment.
"""

from __future__ import annotations

from collections.abc import Sequence

from raftviz.i18n.narration import Sentence, text
from raftviz.story.kinds import KINDS
from raftviz.story.moment import Beat, Pace
from raftviz.story.scene import Scene

SLOW_MOTION = Pace(rate=1 / 100, seconds=4.0)
"""The pace while a message travels. It lasts for a round trip at the default latency."""

MIN_HOLD, MAX_HOLD = 1.5, 3.0
_CHARACTERS_PER_SECOND = 25

MIN_SENTENCE, MAX_SENTENCE, MAX_READING = 1.0, 4.0, 6.0
_WORDS_PER_SECOND = 5


def pace_of(scene: Scene, told: Sequence[Beat], sentence: Sentence) -> Pace | None:
    """Return the pace of the moment that tells some beats, or None if playback just continues."""
    fresh = (beat for beat in told if not (beat.is_repeat or _is_endless(scene, beat)))
    paces = {"hold" if beat.holds else KINDS[beat.kind].pace for beat in fresh}
    if "hold" in paces:
        # Measure the English text, so that a class has the same pace in every language.
        seconds = len(text(sentence, "en")) / _CHARACTERS_PER_SECOND
        return Pace(0, round(min(MAX_HOLD, max(MIN_HOLD, seconds)), 1))
    return SLOW_MOTION if "slow" in paces else None


def reading_time(scene: Scene, told: Sequence[Beat], sentence: Sentence) -> float | None:
    """Return the seconds that a moment needs to be read, or None if it only repeats itself."""
    is_fleeting = all(beat.is_fleeting or _is_endless(scene, beat) for beat in told)
    if is_fleeting or not scene.protocol.has_story:
        return None
    lengths = (len(each.split()) for each in text(sentence, "en").split(". "))
    times = (min(MAX_SENTENCE, max(MIN_SENTENCE, n / _WORDS_PER_SECOND)) for n in lengths)
    return round(min(MAX_READING, sum(times)), 1)


def _is_endless(scene: Scene, beat: Beat) -> bool:
    """Return whether a beat's kind has recurred too often since the user's last action."""
    most = KINDS[beat.kind].max_paced
    # The count includes this beat, because the teller has already remembered the step's beats.
    return most is not None and len([*scene.earlier(beat.kind)]) > most
