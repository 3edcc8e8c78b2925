"""The inputs of a moment: one step, the cluster after it, and the beats shortly before it."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from math import inf
from operator import attrgetter
from typing import Any, NotRequired, TypedDict, cast

from raftviz.checks.monitor import CommittedEntries
from raftviz.engine.bare_entries import mark_bare
from raftviz.engine.changes import View
from raftviz.engine.core.events import Event
from raftviz.engine.event_log import EventLog
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.bugs import KEEPS_STORY_TRUE
from raftviz.engine.interface.description import LEADER, Description
from raftviz.engine.interface.quorums import has_custom_sizes, majority
from raftviz.engine.past import cluster_at
from raftviz.explain.diagnosis.situation import situation
from raftviz.explain.diagnosis.summary import Summary, summarize
from raftviz.explain.narrate.context import Lookup
from raftviz.explain.narrate.formatting import clip_nested, format_write, name_bare_entry
from raftviz.explain.story.copies import find_copies, find_retried
from raftviz.explain.story.kinds import BeatKind
from raftviz.explain.story.moment import Beat
from raftviz.i18n.narration import Sentence, Value, catalog, sentence, text
from raftviz.utils.yielding import yield_point

PREFIX = "story.moment."
MAX_NAMED_ENTRIES = 2
_RECENT_EVENTS = 5000
_MAX_CLIENT_EVENTS = 1000


class NodeView(TypedDict):
    """The fields of a node's visible state that the story reads."""

    state: str
    term: int
    leader: str | None
    log: list[ev.Entry]
    snapshot: ev.Position | None
    commitIndex: int
    lastApplied: int
    crashed: bool
    paused: bool
    stalled: bool
    options: NotRequired[dict[str, object]]
    members: NotRequired[list[str]]
    oldMembers: NotRequired[list[str]]
    matchIndex: NotRequired[dict[str, int]]
    learners: NotRequired[list[str]]
    vote: NotRequired[int | str | None]
    round: NotRequired[int]


class Scene:
    """A step and its context. `removed` has the entries that its events took out of a log."""

    def __init__(
        self,
        protocol: Description,
        step: Sequence[Event],
        view: View,
        removed: Sequence[tuple[Event, ev.Entry]],
        beats: Sequence[Beat],
        lookup: Lookup,
        committed: Callable[[int], CommittedEntries],
        log: EventLog,
        view_at: Callable[[int], View],
        horizon: int,
    ) -> None:
        self.protocol, self.step, self.view, self.removed = protocol, step, view, removed
        self.lookup, self.committed, self.journal = lookup, committed, log.journal
        self.nodes: Mapping[str, NodeView] = view["nodes"]
        self.covered: set[int] = set()
        """The events that need no narration of their own, because a beat accounts for them."""
        self.told: set[int] = set()
        """The events that a sentence tells, besides its beat's own event and its kind's `covers`."""
        self.found: list[Beat] = []
        """The step's own beats so far."""
        self._copies: dict[str, list[list[ev.Entry]]] = {}
        self._log, self._beats, self._view_at, self._horizon = log, beats, view_at, horizon

    # Sentences.

    def say(self, claim: str, /, **facts: Value) -> Sentence:
        """Return the sentence for a claim, in the protocol's own terms if it has a version of it."""
        clipped = {name: clip_nested(fact) for name, fact in facts.items()}
        return sentence(self.key(claim), **clipped)

    def key(self, claim: str) -> str:
        """Return the catalog key of a claim's sentence."""
        own = f"{PREFIX}{claim}.{self.protocol.story}"
        return own if own in catalog() else PREFIX + claim

    def label(self, entry: ev.Entry) -> Value:
        """Name a log entry, as in "x=1" or "the retry of x=1"."""
        if "configuration" in entry:
            return self.say("entry.joint" if entry["configuration"]["old"] else "entry.members")
        if "noop" in entry:
            return name_bare_entry(mark_bare(entry, self.lookup(1))) or self.say("entry.noop")
        if not self.other_copies(entry):
            return format_write(entry)
        original, *retries = self.copies(entry)
        if not self.is_same(original, entry):
            return self.say("entry.retry", entry=format_write(entry))
        if self.is_among(entry, retries):  # In Paxos, a retry can take the original's slot.
            return format_write(entry)
        return self.say("entry.original", entry=format_write(entry))

    def labels(self, entries: Sequence[ev.Entry]) -> list[Value]:
        """Name a few log entries, or count them."""
        copies = self.copies(entries[0]) if len(entries) > 1 else []
        if copies and all(self.is_among(entry, copies) for entry in entries):
            return [self.say("entry.copies", count=len(entries), entry=format_write(copies[0]))]
        labels = [self.label(entry) for entry in entries[: MAX_NAMED_ENTRIES + 1]]
        names = {text(each) if isinstance(each, Sentence) else str(each) for each in labels}
        if len(labels) > MAX_NAMED_ENTRIES or len(names) < len(labels):
            return [self.say("entry.count", count=len(entries))]
        return labels

    # The step and its past.

    def find[D: ev.Data](self, kind: ev.Kind[D], node: str | None) -> list[tuple[Event, D]]:
        """Return a node's events of one kind in this step, with their data."""
        found = (event for event in self.step if event.kind == kind and event.node == node)
        return [(event, event.data_as(kind)) for event in found]

    def has(self, *kinds: str) -> bool:
        """Return whether the step has an event of one of these kinds."""
        return any(event.kind in kinds for event in self.step)

    def earlier(
        self,
        kind: BeatKind | tuple[BeatKind, ...],
        since: Sequence[BeatKind] = ("action",),
        before: float = inf,
    ) -> Iterator[Beat]:
        """Yield the remembered beats of some kinds, from event `before` back to a kind in `since`."""
        kinds = (kind,) if isinstance(kind, str) else kind
        return self._search_back(lambda beat: beat.kind in kinds, since, before)

    def topics[Topic](
        self, topic: type[Topic], since: Sequence[BeatKind] = ("action",), before: float = inf
    ) -> Iterator[Topic]:
        """Yield the remembered topics of one type, from event `before` back to a kind in `since`."""
        beats = self._search_back(lambda beat: isinstance(beat.topic, topic), since, before)
        return (cast("Topic", beat.topic) for beat in beats)

    def _search_back(
        self, matches: Callable[[Beat], bool], since: Sequence[BeatKind], before: float
    ) -> Iterator[Beat]:
        for beat in reversed(self._beats):
            if beat.about >= before:
                continue
            if matches(beat):
                yield beat
            elif beat.kind in since:
                return

    def remembers(self, seq: int) -> bool:
        """Return whether an event is recent enough for its beats to be remembered."""
        return seq > self._horizon

    # Clients.

    @cached_property
    def client_events(self) -> Sequence[Event]:
        """The latest requests and replies, through the end of the step."""
        events = self.journal.client_events
        end = bisect_right(events, self.step[-1].seq, key=attrgetter("seq"))
        return events[max(0, end - _MAX_CLIENT_EVENTS) : end]

    @cached_property
    def _retried(self) -> dict[str, list[list[Event]]]:
        return find_retried(self.client_events)

    def copies(self, entry: ev.Entry) -> list[ev.Entry]:
        """Return all entries of an entry's request, the original first, or none without a retry."""
        if "noop" in entry or "configuration" in entry:
            return []
        write = format_write(entry)
        if write not in self._copies:
            self._copies[write] = [
                find_copies(attempts, self._recent_events(), self.lookup, self.step[-1].seq)
                for attempts in self._retried.get(write, ())
            ]
        return next((each for each in self._copies[write] if self.is_among(entry, each)), [])

    def other_copies(self, entry: ev.Entry) -> list[ev.Entry]:
        """Return the entries that other attempts of an entry's request have created."""
        return [each for each in self.copies(entry) if not self.is_same(each, entry)]

    def _recent_events(self) -> list[Event]:
        """Return the step's events and the remembered appends."""
        return [*self.step, *(self.lookup(beat.about) for beat in self.earlier("append", ()))]

    # The cluster.

    @cached_property
    def view_before(self) -> View:
        """The whole view before the step. It takes a replay, so use it only for rare events."""
        return self._view_at(self.step[0].seq - 1)

    def summary_at(self, seq: int) -> Summary | None:
        """Return the summary that *Now* shows after an event. This takes a replay too."""
        if self.protocol.program is not None or not self.protocol.explains_waits:
            return None
        cluster, then = cluster_at(self.journal, seq)
        return summarize(cluster.rules, situation(cluster, self.committed(seq), then))

    @cached_property
    def is_faithful(self) -> bool:
        """Whether all nodes follow the protocol's own rules, so that the usual explanations hold."""
        options: list[Mapping[str, Any]] = [self.view["options"]]
        options += (state.get("options", {}) for state in self.nodes.values())
        bugs = {name for each in options for name in each.get("bugs", ())}
        return not self.step[-1].mistaken and bugs <= KEEPS_STORY_TRUE

    @cached_property
    def bug_properties(self) -> set[str]:
        """The properties that the cluster's injected bugs are documented to break."""
        # The teller keeps no view of a protocol without a story.
        view = self.view if self.protocol.has_story else self._view_at(self.step[-1].seq)
        injected = view["options"].get("bugs", ())
        return {broken for name, (broken, _) in self.protocol.bugs.items() if name in injected}

    @cached_property
    def is_safe(self) -> bool:
        """Whether the run is faithful and without a violation, so that all nodes commit alike."""
        last, verdicts = self.step[-1].seq, self.journal.verdicts.values()
        return self.is_faithful and not any(
            each.kind == ev.INVARIANT_VIOLATED and each.seq <= last for each in verdicts
        )

    @cached_property
    def has_guarantees(self) -> bool:
        """Whether *Why?* gives verdicts: nothing, such as a wiped disk, has voided the guarantees."""
        if not self.is_safe or not self._log.cluster.voided:
            return self.is_safe
        # The cause may lie after this step, and must not change its moment.
        seq = self.step[-1].seq
        keyframes = self.journal.until(seq)
        cluster, _ = self.journal.restore(len(keyframes) - 1)
        self.journal.replay(keyframes[-1], cluster, seq)
        cluster.observe = cluster.run_check = None  # Break the reference cycle.
        return not cluster.voided

    def needs_majority(self, node: str) -> bool:
        """Return whether a node is a voter whose quorum is a plain majority of the voters."""
        return (
            self.is_faithful
            and not has_custom_sizes(self.view["options"])
            and not self.nodes[node].get("oldMembers")
            and node in self.voters(node)
        )

    def is_adding_members(self, node: str) -> bool:
        """Return whether a Raft leader is bringing new members up to date, who may give it a quorum."""
        return bool(self.nodes[node].get("learners"))

    def voters(self, node: str) -> list[str]:
        """Return the nodes that count toward a quorum, as far as `node` knows."""
        options = self.view["options"]
        members = self.nodes[node].get("members", options.get("acceptors") or self.nodes)
        return [each for each in members if each not in options.get(self.protocol.non_voters, ())]

    def is_cut(self, source: str, target: str) -> bool:
        """Return whether the one-way link between two nodes is cut."""
        return bool(self.view["links"].get(f"{source}>{target}", {}).get("cut"))

    def peers(self, node: str) -> list[str]:
        """Return the other nodes that have not crashed, and are linked to `node` both ways."""
        return [
            other
            for other, state in self.nodes.items()
            if other != node
            and not (state["crashed"] or self.is_cut(node, other) or self.is_cut(other, node))
        ]

    def reachable_voters(self, node: str) -> set[str]:
        """Return the voters among a node and its peers."""
        return {node, *self.peers(node)}.intersection(self.voters(node))

    def is_blocked(self, node: str) -> bool:
        """Return whether a node is paused or its disk is stalled."""
        return self.nodes[node]["paused"] or self.nodes[node]["stalled"]

    def reaches_majority(self, node: str) -> bool | None:
        """Return whether a node reaches a majority, or None if that is unclear or does not matter."""
        if (
            not self.needs_majority(node)
            or any(map(self.is_blocked, (node, *self.peers(node))))
            or any(link["loss"] >= 1 for link in self.view["links"].values())
            or any(self.is_cut(node, other) != self.is_cut(other, node) for other in self.nodes)
        ):
            return None
        if len(self.reachable_voters(node)) < majority(len(self.voters(node))):
            return None if self.is_adding_members(node) else False
        return None if any(map(self.is_blocked, self.nodes)) else True

    @cached_property
    def leaders(self) -> list[str]:
        """The running nodes that act as the leader, the one with the highest term first."""
        found = [n for n, s in self.nodes.items() if s["state"] == LEADER and not s["crashed"]]
        return sorted(found, key=lambda node: -self.nodes[node]["term"])

    @cached_property
    def followed_leader(self) -> str | None:
        """The leader that a majority follows and can hear from, if there is one."""
        for leader in self.leaders:
            own, voters = self.nodes[leader], self.voters(leader)
            states = (self.nodes[each] for each in voters if not self.is_cut(leader, each))
            count = sum((s["leader"], s["term"]) == (leader, own["term"]) for s in states)
            if count >= majority(len(voters)) and not own["paused"]:
                return leader
        return None

    def last_index(self, node: str) -> int:
        """Return the index of a node's last entry."""
        return self.snapshot_index(node) + len(self.nodes[node]["log"])

    def snapshot_index(self, node: str) -> int:
        """Return the last index that a node's snapshot covers, or 0."""
        snapshot = self.nodes[node]["snapshot"]
        return int(snapshot["index"]) if snapshot else 0

    @cached_property
    def snapshot_entries(self) -> dict[str | None, dict[int, ev.Entry]]:
        """The entry that each node's snapshot would have at an index, if recent events show it."""
        found: dict[str | None, dict[int, ev.Entry]] = defaultdict(dict)
        last = self.step[-1].seq
        for event in map(self.lookup, range(max(0, last - _RECENT_EVENTS) + 1, last + 1)):
            yield_point()
            if event.kind in (ev.LOG_APPENDED, ev.ACCEPTED, ev.PROPOSED, ev.LEARNED, ev.APPLIED):
                found[event.node][event.data["index"]] = event.data["entry"]
            elif snapshot := event.data_if(ev.SNAPSHOT_INSTALLED):
                found[event.node] = dict(found[snapshot["from"]])
        return found

    def entry(self, node: str, index: int) -> ev.Entry | None:
        """Return the entry at an index of a node's log, or None if it has none there."""
        log, position = self.nodes[node]["log"], index - self.snapshot_index(node) - 1
        return log[position] if 0 <= position < len(log) and "term" in log[position] else None

    def entries_after(self, node: str, index: int) -> list[ev.Entry]:
        """Return the entries of a node's log after an index, without empty Paxos slots."""
        start = max(0, index - self.snapshot_index(node))
        return [entry for entry in self.nodes[node]["log"][start:] if "term" in entry]

    def is_same(self, own: ev.Entry | None, entry: ev.Entry) -> bool:
        """Return whether two entries are copies. A Paxos value stays the same in a higher ballot."""
        if own and self.protocol.has_acceptors:
            return {**own, "term": 0} == {**entry, "term": 0}
        return own == entry

    def is_among(self, entry: ev.Entry, entries: Sequence[ev.Entry]) -> bool:
        """Return whether one of `entries` is the same as an entry."""
        return any(self.is_same(each, entry) for each in entries)

    def holders(self, entry: ev.Entry) -> list[str]:
        """Return the nodes that have an entry."""
        return [node for node in self.nodes if self.has_entry(node, entry)]

    def has_entry(self, node: str, entry: ev.Entry) -> bool:
        """Return whether a node has an entry in its log or its snapshot."""
        index = entry["index"]
        if index > self.snapshot_index(node):
            return self.is_same(self.entry(node, index), entry)
        if not self.is_safe:
            # In an unsafe run, snapshots may differ. Assume that an unknown one has the entry.
            return self.is_same(self.snapshot_entries[node].get(index, entry), entry)
        committed = self.committed(self.step[-1].seq)
        return not committed(index) or committed.is_copy(index, entry["term"])

    @cached_property
    def messages(self) -> list[Mapping[str, Any]]:
        """The pending messages. They are rarely needed, so the teller does not track them."""
        return list(self._view_at(self.step[-1].seq)["messages"].values())

    def timer(self, node: str, name: str) -> Mapping[str, Any] | None:
        """Return a node's timer before the step. It is looked up, because the teller omits timers."""
        timers: Mapping[str, Any] = self.view_before["nodes"][node]["timers"]
        return timers.get(name)

    def uncommitted(self, node: str) -> list[ev.Entry]:
        """Return the entries at the end of a node's log whose indexes no node has committed."""
        committed, found = self.committed(self.step[-1].seq), []
        for entry in reversed(self.nodes[node]["log"]):
            if committed(entry["index"]) or entry["index"] <= self.nodes[node]["commitIndex"]:
                break
            if "term" in entry:
                found.append(entry)
        return found[::-1]
