"""The kinds of moment. Each is declared here, with everything that depends on its kind."""

from collections.abc import Mapping
from typing import Literal

from raftviz.engine.interface import event_data as ev
from raftviz.utils.immutable import Immutable

BeatKind = Literal[
    "violation",
    "lost",
    "step_down",
    "elected",
    "crash",
    "chosen",
    "commit",
    "campaign",
    "refused",
    "agreed",
    "discovery",
    "append",
    "learn",
    "read",
    "redirect",
    "replaced",
    "snapshot",
    "members",
    "cut",
    "heal",
    "restart",
    "rejoin",
    "backtrack",
    "caught_up",
    "event",
    "action",
    "carried",
    "role",
    "vote",
]
"""The kinds of moment, and four more that only inform later steps."""

ORDINARY = 6
"""The rank of most kinds. Among equal ranks, the earliest beat gives the moment its kind."""


class MomentKind(Immutable):
    """The properties of one kind of moment, and of the beats that have this kind."""

    rank: int = ORDINARY
    """The beat with the lowest rank gives a moment its kind, and comes first in its `ranked` text."""
    pace: Literal["slow", "hold"] | None = None
    """Whether narrated playback continues in slow motion, or holds."""
    max_new: int | None = None
    """How many beats of this kind are new after one action. The rest are mere repeats."""
    is_always_told: bool = False
    """Whether the beat's main sentence is told however often it repeats."""
    summary: str | None = "series"
    """The claim that stands for a series of repeats, or None if an election's summary covers them."""
    is_outcome: bool = False
    """Whether the moment tells an action's result. A handout selects these moments by default."""
    is_fault: bool = False
    """Whether the beat begins or ends a fault, after which repeated beats are told again."""
    is_aside: bool = False
    """Whether the beat's nodes are left out of a moment that takes its kind from another beat."""
    covers: tuple[str, ...] = ()
    """The kinds of event that the beat tells for its node, which a step's narration then omits."""


_ROLE = (ev.ROLE_CHANGED, ev.PHASE_CHANGED)

KINDS: Mapping[BeatKind, MomentKind] = {
    "violation": MomentKind(0, is_outcome=True, is_always_told=True),
    "lost": MomentKind(
        1, "hold", 3, is_outcome=True, covers=(ev.LOG_TRUNCATED,), is_always_told=True
    ),
    "step_down": MomentKind(2, "hold", 3, is_outcome=True, covers=(ev.ROLE_CHANGED,), summary=None),
    "elected": MomentKind(3, "hold", 3, is_outcome=True, covers=_ROLE, is_always_told=True),
    "crash": MomentKind(4, is_fault=True),
    "chosen": MomentKind(5, "hold", is_outcome=True, is_always_told=True),
    "commit": MomentKind(
        5, "hold", is_outcome=True, covers=(ev.INDEX_CHANGED, ev.CHOSEN), is_always_told=True
    ),
    "campaign": MomentKind(pace="slow", covers=(*_ROLE, ev.VOTE_CHANGED), summary="stuck"),
    "refused": MomentKind(pace="slow", max_new=2, summary=None),
    "agreed": MomentKind(pace="slow", max_new=3, summary=None),
    "discovery": MomentKind(
        ORDINARY + 3, "slow", 3, is_aside=True, covers=(ev.PHASE_CHANGED,), summary=None
    ),
    "append": MomentKind(pace="slow", summary="series.write"),
    "learn": MomentKind(),
    "read": MomentKind(pace="slow", is_outcome=True),
    "redirect": MomentKind(pace="hold", is_outcome=True),
    "replaced": MomentKind(
        pace="hold", max_new=3, is_outcome=True, covers=(ev.LOG_TRUNCATED,), is_always_told=True
    ),
    "snapshot": MomentKind(covers=(ev.SNAPSHOT_TAKEN, ev.SNAPSHOT_INSTALLED)),
    "members": MomentKind(pace="slow", covers=(ev.LOG_APPENDED, ev.CONFIGURATION_CHANGED)),
    "cut": MomentKind(is_fault=True),
    "heal": MomentKind(pace="slow", is_fault=True),
    "restart": MomentKind(pace="slow", is_fault=True),
    "rejoin": MomentKind(is_aside=True, summary=None),
    "backtrack": MomentKind(max_new=2, summary=None),
    "caught_up": MomentKind(ORDINARY + 1, "hold", is_outcome=True, is_aside=True, summary=None),
    "event": MomentKind(ORDINARY + 2),
}

FAULTS = tuple(name for name, kind in KINDS.items() if kind.is_fault)
FRESH_STARTS: tuple[BeatKind, ...] = ("action", "elected")
"""The kinds of beat after which an election is news again."""
