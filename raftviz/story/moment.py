"""A moment of the story, and the beats that it is made of."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

from raftviz.i18n.narration import Sentence, text
from raftviz.narrate.spoken import require_language
from raftviz.story.kinds import KINDS


@dataclass(frozen=True, slots=True)
class Pace:
    """How narrated playback continues from a moment, until its time is up or another pace begins."""

    rate: float
    """Virtual seconds per real second. A hold has the rate 0."""
    seconds: float
    """The longest duration, in real time."""


@dataclass(frozen=True, slots=True)
class Label:
    """An event that the diagram of a whole run names in a few words."""

    kind: Literal["leader", "step_down", "commit"]
    about: int


@dataclass(frozen=True, slots=True)
class StoryMoment:
    """A point of a run at which a teacher would speak."""

    seq: int
    """The last event of its step. A step has at most one moment, which may tell several things."""
    time: int
    """The virtual time in microseconds."""
    kind: str
    """Such as "elected", "commit" or "lost". For "event", the text is an event's own narration."""
    nodes: tuple[str, ...]
    sentence: Sentence
    about: int
    """The event that *Why?* explains for it."""
    verdict: bool = False
    """Whether it states a conclusion that no node has drawn, which could answer a question."""
    loss: Sentence | None = None
    """If entries were lost, a very short form to keep beside later moments."""
    pace: Pace | None = None
    """The slow motion or the hold that follows it at the speed *Narrated*."""
    ranked: Sentence | None = None
    """The same sentences with the most important one first, unless `sentence` starts with it."""
    covers: tuple[int, ...] = ()
    """The events of its step that it tells, besides `about`."""
    is_direction: bool = False
    """Whether it only confirms a stage direction, such as a forced heartbeat."""
    labels: tuple[Label, ...] = ()
    """The new leaders, step-downs and commits of its step."""
    reading: float | None = None
    """The seconds for which narrated playback keeps it in view. A mere repeat has none."""
    messages: tuple[int, ...] = ()
    """The ids of the messages that it is about, such as a quorum's replies. Some may be in flight."""

    @property
    def is_outcome(self) -> bool:
        """Whether it tells what came of an action."""
        return KINDS[self.kind].is_outcome

    def localize(self, lang: str = "en") -> str:
        """Return the moment's text in `lang`. Raise `raftviz.Error` for an unknown language."""
        return text(self.sentence, require_language(lang))

    @property
    def text(self) -> str:
        """The moment's text in English."""
        return self.localize()


@dataclass(slots=True)
class Beat:
    """One thing that happens in a step. Without sentences, it is only remembered.

    What later steps read of it, such as its kind and `topic`, must not depend on earlier beats:
    otherwise a moment would depend on where its teller started.
    """

    kind: str
    about: int
    nodes: tuple[str, ...] = ()
    said: tuple[Sentence, ...] = ()
    topic: Any = None
    """The value that two beats of one kind share if the second repeats the first."""
    loss: Sentence | None = None
    is_repeat: bool = False
    """Whether it is one of a series, which playback does not slow down or hold for."""
    holds: bool = False
    """Whether playback holds for it, whatever the pace of its kind."""
    is_fleeting: bool = False
    """Whether it only continues a burst or an endless election, and needs no time to be read."""
