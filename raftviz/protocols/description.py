"""A protocol's description: its words, as data, and how a cluster of it is made.

Whoever must know what a protocol calls its roles, messages or options reads it here, and so serves every
protocol alike.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any

from raftviz.protocols.base import NodeId
from raftviz.protocols.bugs import Mistakes
from raftviz.protocols.fields import Field
from raftviz.protocols.rules import Rules

LEADER = "leader"
"""The one role that has the same name in every protocol that has it: its node takes writes."""


class RoleKind(Enum):
    """What a node in a role does, whatever the protocol calls it."""

    LISTENING = "listening"
    ASKING = "asking"
    """It asks the others for something that it needs to lead, or to have its value chosen."""
    LEADING = "leading"


@dataclass(frozen=True, slots=True)
class Role:
    """A role, by its name on the wire.

    `only_with` is the option without which no node gets it. A role that is `tentative` only sounds out
    what it might ask. `counts` is the field that tells who has agreed to what the node asks.
    """

    name: str
    kind: RoleKind
    only_with: str | None = None
    tentative: bool = False
    counts: str | None = None


class Purpose(Enum):
    """What a message is for, whatever the protocol calls it."""

    ASKS = "asks"
    """For what its sender needs to lead, or to have its value chosen."""
    SOUNDS_OUT = "sounds out"
    """Whether asking would succeed."""
    TELLS = "tells"
    """Entries, or just that its sender is there."""
    REPAIRS = "repairs"
    """It brings all at once what its receiver lacks."""
    HANDS_OVER = "hands over"
    """The leadership."""


@dataclass(frozen=True, slots=True)
class Timing:
    """How long a node waits, in microseconds of virtual time."""

    election_timeout_us_min: int
    election_timeout_us_max: int
    heartbeat_us: int


class Moment(Enum):
    """What a person may go to in a run, in the order in which it is offered."""

    ROLE = "role"
    """An election, or its end."""
    VOTE = "vote"
    TERM = "term"
    BALLOT = "ballot"
    COMMIT = "commit"
    CLIENT = "client"
    COMMAND = "command"
    VIOLATION = "violation"


COMMON_MOMENTS = (Moment.COMMIT, Moment.CLIENT, Moment.COMMAND, Moment.VIOLATION)
"""Those of every protocol."""


MakeRules = Callable[
    [tuple[NodeId, ...], Mapping[NodeId, int | str], Mapping[str, Any], Timing], Rules
]
"""Makes the rules of a cluster: of its members, the numbers by which votes show them, its options in wire
form, and its timing. Raises raftviz.errors.OptionError."""


@dataclass(frozen=True, slots=True)
class Description:
    """What there is to know of a protocol, whatever cluster runs it."""

    name: str
    """As commands, lessons and saved runs have it."""
    roles: Sequence[Role]
    messages: Mapping[str, Purpose]
    """Types of messages that are no answers (protocols.message_types)."""
    answers: Sequence[str]
    """Those of them to which there is an answer, of the same type."""
    timers: Sequence[str]
    """Timers that a person may fire; passive ones are not among them."""
    orders: Sequence[str]
    """What an administrator may order of a node: names of commands (Node.order)."""
    read_modes: Sequence[str]
    """How a client may read; the first is usual where no option says it."""
    options: Sequence[str]
    """The names of all its options."""
    fields: Sequence[Field]
    """What is visible of a node, in the order in which it is shown."""
    disk: Sequence[Field]
    """What is visible of a node's disk."""
    mistakes: Mistakes
    """Deliberate mistakes, by name: the promise that each breaks, and what is done wrong."""
    corrected: Sequence[str]
    """Mistakes that its rules once made without being asked to."""
    explains: bool
    """Whether its rules tell why something waits (Rules.waits)."""
    moments: Sequence[Moment]
    """What there is to go to in its runs."""
    judged_by: str
    """The rule book that judges its runs (raftviz.checks.RULE_BOOKS)."""
    rules: MakeRules
    owned_terms: bool = False
    """Whether each term belongs to one node, whose place in the ring is its last digit."""
    shared_rounds: bool = False
    """Whether an election has a number of its own, which all who take part share, and not that of a term."""
    log_matching: bool = False
    """Whether two logs that have the same term at an index are equal up to there (Raft §5.3)."""
    heartbeat: str = ""
    """The type of message that, without entries, just tells that its sender leads; empty where there is none."""
    one_decision: bool = False
    """Whether its logs have one place: a cluster decides once."""
    phrases: str = ""
    """What the keys of its own phrases begin with, of those that every protocol has."""
    offered: Sequence[str] = ()
    """Options that are offered to whoever begins, by switches: each has words in the page's catalogue."""

    def __call__(
        self,
        members: tuple[NodeId, ...],
        ordinals: Mapping[NodeId, int | str],
        options: Any,
        timing: Timing,
    ) -> Rules:
        """Its rules for a cluster: programs may call what `simulation.PROTOCOLS` holds."""
        return self.rules(members, ordinals, options, timing)

    @property
    def requests(self) -> tuple[str, ...]:
        """Types of messages that are no answers."""
        return tuple(self.messages)

    @property
    def has_leader(self) -> bool:
        """Whether one node serves all clients."""
        return any(role.kind is RoleKind.LEADING for role in self.roles)

    @property
    def role_names(self) -> tuple[str, ...]:
        """Its roles, as they are written."""
        return tuple(role.name for role in self.roles)

    def role(self, name: str) -> Role:
        """The role of this name."""
        return next(role for role in self.roles if role.name == name)
