"""A protocol's record: its names and facts, a factory for its rules, and where its other parts are.

Code that reads a `Description`, instead of testing a protocol's name, works with every protocol.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from enum import Enum
from functools import cache
from pkgutil import resolve_name
from typing import Any, Literal

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.bugs import BugTable
from raftviz.engine.interface.fields import Field, ValueType
from raftviz.engine.interface.fixes import fixed_bugs
from raftviz.engine.interface.option_spec import OptionSpecs
from raftviz.engine.interface.rules import Rules
from raftviz.registry import REGISTERED
from raftviz.utils.immutable import Immutable
from raftviz.utils.validation import Schema

LEADER = "leader"
"""Name of the leading role in the consensus protocols. See `leading_roles` for all such names."""


class RoleKind(Enum):
    """Protocol-independent category of a role."""

    PASSIVE = "listening"
    CAMPAIGNING = "asking"
    """The node is seeking the support it needs to become leader or to get its value chosen."""
    LEADING = "leading"


class Role(Immutable):
    """A node role, identified by its wire name.

    `required_option` is the option that enables the role. A `tentative` role only tests whether a
    real request would succeed. `tally_field` is the node field that lists who has granted the
    node's request. `unused_fields` stay empty in this role, so cards leave them out.
    """

    name: str
    kind: RoleKind
    required_option: str | None = None
    tentative: bool = False
    tally_field: str | None = None
    unused_fields: tuple[str, ...] = ()


class Purpose(Enum):
    """Protocol-independent category of a message type."""

    CAMPAIGN = "asks"
    """Requests the support the sender needs to become leader or to get its value chosen."""
    PROBE = "sounds out"
    """Tests whether such a request would succeed."""
    REPLICATE = "tells"
    """Carries entries, or serves as a heartbeat."""
    CATCH_UP = "repairs"
    """Transfers everything the receiver is missing in one message."""
    TRANSFER = "hands over"
    """Transfers leadership."""
    READ = "reads"
    """Asks the leader how far a follower must catch up before it serves a read."""


MAX_TIMING_MS = 60_000

NodeTimeouts = tuple[tuple[NodeId, float, float], ...]
"""Per-node election timeouts, as (node, minimum, maximum) in milliseconds."""


class Timing(Immutable):
    """Election timeout range and heartbeat interval, in microseconds of virtual time."""

    election_timeout_us_min: int
    election_timeout_us_max: int
    heartbeat_us: int

    def for_node(self, node_id: NodeId, timeouts: NodeTimeouts) -> Timing:
        """Return this timing with the election timeout that `timeouts` gives the node, if any."""
        for node, low, high in timeouts:
            if node == node_id:
                return Timing(round(low * 1000), round(high * 1000), self.heartbeat_us)
        return self

    def with_heartbeat(self, interval_ms: float | None) -> Timing:
        """Return this timing with the option `heartbeat_interval` applied, if it is set."""
        if interval_ms is None:
            return self
        low, high = self.election_timeout_us_min, self.election_timeout_us_max
        return Timing(low, high, round(interval_ms * 1000))

    def shortest_timeout_us(self, timeouts: NodeTimeouts) -> int:
        """Return the shortest election timeout of any node, including one that joins later."""
        return min([self.election_timeout_us_min, *(round(low * 1000) for _, low, _ in timeouts)])


class JumpKind(Enum):
    """Kinds of event that a user can jump to in a run, in the order they are offered."""

    ROLE = "role"
    """The start or end of an election."""
    VOTE = "vote"
    TERM = "term"
    BALLOT = "ballot"
    COMMIT = "commit"
    CLIENT = "client"
    COMMAND = "command"
    VIOLATION = "violation"


COMMON_JUMP_KINDS = (JumpKind.COMMIT, JumpKind.CLIENT, JumpKind.COMMAND, JumpKind.VIOLATION)
"""The kinds of event that every protocol with a log has."""


Category = Literal["message", "selector", "field", "role", "command", "expectation", "proposal"]
Terms = Mapping[Category, Mapping[str, str]]
"""For each category, what to write and the terms, separated by spaces, that it replaces."""


class Vocabulary(Immutable):
    """Terms that papers and other implementations use for a protocol (see `engine.interface.vocabulary`)."""

    tables: Sequence[Terms] = ()
    """The most specific table comes first."""
    narrower: str = ""
    """Names for only some of the messages of a type. Accepting them would select too many."""


class Question(Immutable):
    """A decision about a request, which a "be the node" challenge can ask for.

    The answer is yes if the node replies, with a true `verdict_field` if there is one. `answer`
    replaces that test with a function of the delivery's events. `wording` is the question's key
    under `challenge.ask` in the error catalog, if it is not the question's name.
    """

    request: str
    verdict_field: str = ""
    answer: Callable[[Sequence[Any]], bool] | None = None
    wording: str = ""


class EditableRule(Immutable):
    """A rule that a user can rewrite as an expression.

    `names` are its own inputs, `original` is the protocol's version, and `suggestions` are other
    versions by id.
    """

    group: str
    names: Sequence[str]
    original: str
    suggestions: Mapping[str, str]


class Rulebook(Immutable):
    """The rules that the option `rules` can change.

    Every rule can use `common_names`. While one is changed, the options in `fixed_options` must
    have the values given there.
    """

    rules: Mapping[str, EditableRule]
    common_names: Sequence[str]
    fixed_options: Mapping[str, object]


RulesFactory = Callable[
    [tuple[NodeId, ...], Mapping[NodeId, int | str], Mapping[str, object], Timing], Rules
]
"""Factory for a cluster's rules.

It takes the members, the number shown for each node in a vote, the options in wire format and the
timing. It raises `raftviz.errors.OptionError` for invalid options.
"""


@dataclass(frozen=True, slots=True)
class Description:
    """Everything about a protocol that does not depend on the cluster running it.

    `checks`, `narration` and `search` belong to higher layers, so they are given as "module:name"
    and imported on first use. Each has a plain default.
    """

    name: str
    """Protocol name used in commands, lessons and saved runs."""
    roles: Sequence[Role]
    messages: Mapping[str, Purpose]
    """Request message types and their purposes. Other protocols may use the same names."""
    _: KW_ONLY
    replies: Sequence[str] = ()
    """Request types that have a reply, which uses the same type name."""
    timers: Sequence[str] = ()
    """Timers that a user can fire manually. Passive timers are excluded."""
    admin_commands: Sequence[str] = ()
    """Names of the admin commands that a node accepts (see `Node.order`)."""
    read_modes: Sequence[str] = ("linearizable",)
    """Read modes available to clients. The first is the default unless an option overrides it."""
    option_specs: OptionSpecs = field(default_factory=dict)
    """The declarations of all the protocol's options, by name."""
    fields: Sequence[Field]
    """Visible node fields, in display order. The only required one is `state`, the node's role."""
    disk: Sequence[Field] = ()
    """Visible fields of a node's disk."""
    bugs: BugTable = field(default_factory=dict)
    """Injectable bugs by name, each with the property it violates and a description."""
    expected_violations: Sequence[str] = ()
    """Names of the properties that the design does not guarantee, even without an injected bug."""
    explains_waits: bool = False
    """Whether the rules can explain why something is blocked (see `Rules.waits`)."""
    moments: Sequence[JumpKind] = (JumpKind.CLIENT, JumpKind.COMMAND, JumpKind.VIOLATION)
    """Kinds of event that a user can jump to in this protocol's runs."""
    rules: RulesFactory
    checks: str = ""
    """The protocol's `CheckSuite`."""
    check_suite: str = ""
    """The key of `checks` in `raftviz.checks.CHECK_SUITES`, by default the protocol's name."""
    narration: str = ""
    """The function that narrates the protocol's events, as `raftviz.explain.narrate.describe_event` does."""
    story: str = ""
    """The suffix of the protocol's own versions of the `story.moment.*` sentences, if it has a
    leader and a log, or is `single_decree`, and these sentences are true of it. Otherwise its events'
    narration is its story.
    """
    search: str = ""
    """The protocol's `SearchPlan` (see `raftviz.explore.plan`)."""
    state_modules: Sequence[str] = ()
    """The modules whose classes hold its nodes' state, its messages and its checks' history.

    A room's snapshot may contain only these. Without them, a room reopens by replaying its commands.
    """
    event_kinds: Sequence[str] = ()
    """Kinds of event that its nodes emit besides those in `engine.interface.event_data`."""
    vocabulary: Vocabulary = field(default_factory=Vocabulary)
    questions: Mapping[str, Question] = field(default_factory=dict)
    """The questions that a "be the node" challenge can ask about requests, by name."""
    verdict_fields: Mapping[str, str] = field(default_factory=dict)
    """Flags in replies that a message selector can test, each with its message type."""
    implied_verdicts: bool = False
    """Whether a reply with no `Question.verdict_field` means yes, unless its term is later than its
    request's. Otherwise such a reply is drawn as neither yes nor no.
    """
    inject_form: Mapping[str, Mapping[str, int | str | None]] = field(default_factory=dict)
    """The messages that the page's form can inject, each with its fields and their initial values.

    None stands for an optional integer, and "a.b" is the field `b` of the object `a`.
    """
    has_quorums: bool = False
    """Whether progress needs a quorum of the nodes, by default a majority."""
    pseudocode: str = ""
    """The `module:name` of the algorithm's `Page` (see `engine.interface.pseudocode`), if it has one."""
    non_voters: str = ""
    """The option that lists the members that do not vote."""
    has_acceptors: bool = False
    """Whether options list proposers, acceptors and learners, and the acceptors choose values."""
    shared_terms: bool = False
    """Whether several candidates can compete for the same term."""
    has_outlook: bool = False
    """Whether `Simulation.outlook` can tell who could win the next election."""
    owned_terms: bool = False
    """Whether each term belongs to one node, whose position in the ring is the term's last digit.
    """
    shared_rounds: bool = False
    """Whether elections have round numbers, shared by all participants and separate from terms."""
    log_matching: bool = False
    """Whether two logs with the same term at an index are identical up to that index (Raft §5.3).
    """
    heartbeat: str = ""
    """Message type that serves as a heartbeat when it carries no entries, or "" if there is none.
    """
    single_decree: bool = False
    """Whether the log has a single slot, so that the cluster decides only once."""
    supports_sync: bool = False
    """Whether clients can send `sync`, which makes a node catch up with its leader."""
    phrase_prefix: str = ""
    """Catalog key prefix for this protocol's versions of the phrases common to all protocols."""
    shared_sources: bool = False
    """Whether the common phrases keep their citations, which are mostly of the Raft paper."""
    rulebook: Rulebook | None = None
    """The rules that a user can rewrite, or None if there are none."""
    program: Mapping[str, Any] | None = None
    """The settings of a run whose nodes are an external program, or None (see `raftviz.simulation.programs`).

    `ordered` means that links neither duplicate nor reorder messages.
    """
    given_fields: Mapping[str, Schema] = field(default_factory=dict)
    """The schema of each key of a node's initial state, other than the `fields` marked as `given`."""
    unsupported: Sequence[str] = ()
    """Commands that are rejected because the protocol, or the program, cannot take them."""

    def __post_init__(self) -> None:
        """Name the check suite, and put every field in the one-line summary if none is marked."""
        object.__setattr__(self, "check_suite", self.check_suite or self.name)
        if not any(each.line for each in self.fields):
            fields = tuple(replace(each, line="always") for each in self.fields)
            object.__setattr__(self, "fields", fields)

    def __call__(
        self,
        members: tuple[NodeId, ...],
        ordinals: Mapping[NodeId, int | str],
        options: Any,
        timing: Timing,
    ) -> Rules:
        """Create this protocol's `Rules` for a cluster with the given members, options and timing.

        This makes the values of `simulation.PROTOCOLS` callable.
        """
        return self.rules(members, ordinals, options, timing)

    @property
    def fixed_bugs(self) -> tuple[str, ...]:
        """The bugs that earlier versions of the rules had unintentionally. A program has none."""
        return () if self.program is not None else fixed_bugs(self.name)

    @property
    def requests(self) -> tuple[str, ...]:
        """Return the names of the protocol's request message types."""
        return tuple(self.messages)

    @property
    def options(self) -> tuple[str, ...]:
        """The names of all the protocol's options."""
        return tuple(self.option_specs)

    @property
    def options_with_rules(self) -> tuple[str, ...]:
        """The options that can be combined with the option `rules`, if the protocol has it."""
        return tuple(name for name, spec in self.option_specs.items() if spec.with_rules)

    @property
    def option_defaults(self) -> dict[str, Any]:
        """The default of each flag, choice and count, which a view of the options may omit."""
        return {name: spec.default for name, spec in self.option_specs.items() if spec.is_simple}

    @property
    def has_leader(self) -> bool:
        """Whether the protocol has a leader that serves all clients."""
        return any(role.kind is RoleKind.LEADING for role in self.roles)

    @property
    def has_story(self) -> bool:
        """Whether the story has sentences of its own. A program's reasons are unknown."""
        return bool(self.story) and self.program is None

    @property
    def cited_prefix(self) -> str:
        """The prefix of the catalog keys whose citations apply to this protocol; "" for all keys."""
        return "" if self.shared_sources else self.phrase_prefix or f"{self.name}."

    @property
    def has_log(self) -> bool:
        """Whether the nodes show a log, and with it a `term` and a `commitIndex`."""
        return any(each.type is ValueType.LOG for each in self.fields)

    @property
    def role_names(self) -> tuple[str, ...]:
        """The wire names of the protocol's roles."""
        return tuple(role.name for role in self.roles)

    def label(self, name: str) -> str:
        """Return the display name of the node field `name`, such as "ballot" for "term"."""
        return next((each.display_name for each in self.fields if each.name == name), name)

    def role(self, name: str) -> Role:
        """Return the description of the protocol's node role called `name`, such as "leader"."""
        return next(role for role in self.roles if role.name == name)


@cache
def registered() -> Mapping[str, Description]:
    """Import the registered protocols, and return them by name."""
    return {protocol.name: protocol for protocol in map(resolve_name, REGISTERED)}


@cache
def leading_roles() -> frozenset[str]:
    """Return the names of the roles that "leader" stands for in commands and expectations.

    A role name has the same kind in every protocol, so the name alone decides.
    """
    roles = (role for protocol in registered().values() for role in protocol.roles)
    return frozenset(role.name for role in roles if role.kind is RoleKind.LEADING)
