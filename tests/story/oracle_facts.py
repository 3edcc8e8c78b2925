"""The facts of each step of a run, read from the engine and not from the story's code."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise
from typing import Any
from unittest import mock

from raftviz import Simulation
from raftviz.engine.changes import empty_view, put
from raftviz.engine.core.cluster import Cluster
from raftviz.engine.core.events import Event
from raftviz.engine.interface.bugs import INVARIANT_SAFE
from raftviz.engine.interface.fixes import fixed_bugs
from raftviz.engine.interface.quorums import Quorums
from tests.explanations.facts import Facts

Entry = dict[str, Any]
View = dict[str, Any]
TIME_COMMANDS = {"advance", "step", "settle", "run_until"}
TRAFFIC = {"message_sent", "timer_set", "timer_cancelled"}


def record(play: Callable[[], Simulation]) -> tuple[Simulation, list[Step]]:
    """Call `play`, and return its run with its steps, which end where the engine ended them."""
    ends, boundary = {0}, Cluster.boundary

    def note(cluster: Cluster) -> None:
        ends.add(cluster.last_seq)
        boundary(cluster)

    with mock.patch.object(Cluster, "boundary", note):
        sim = play()
    return sim, list(_steps(sim, ends))


def _steps(sim: Simulation, ends: set[int]) -> Iterator[Step]:
    events, view, run = list(sim.event_log), empty_view(), Run(sim)
    ends |= {event.seq - 1 for event in events if event.kind == "command"}
    # The engine can stop between the links of a partition, but a command is one action.
    commands = [event for event in events if event.kind == "command"]
    for command, end in zip(commands, [*(each.seq - 1 for each in commands[1:]), len(events)]):
        if "duel" in command.data["command"]:
            ends.add(command.seq)
        elif not TIME_COMMANDS.intersection(command.data["command"]):
            ends -= set(range(command.seq, end))
    pending: dict[str, Any] = {}
    for first, last in pairwise(sorted({min(end, len(events)) for end in (*ends, len(events))})):
        before, own = view, [event for event in events[first:last] if event.kind not in TRAFFIC]
        for event in own:
            view = _changed(view, event)
        step = Step(run, len(run.steps), last, own, events[first:last], before, view)
        step.pending = pending = _pending(pending, step.all_events)
        run.add(step)
        yield step


def _pending(before: dict[str, Any], events: list[Event]) -> dict[str, Any]:
    """Return the undelivered messages after some events, by id."""
    changes = (each for event in events for each in event.changes if each[0][0] == "messages")
    after = before | {path[1]: new for path, _, new in changes if len(path) == 2}
    return {id: message for id, message in after.items() if message}


def _changed(view: View, event: Event) -> View:
    """Return the view after an event, without messages and timers. The old view stays valid."""
    if event.kind.startswith(("message_", "timer_")):
        return view
    for path, _, new in event.changes:
        if path[0] != "messages" and path[2:3] != ("timers",):
            container = view = dict(view)
            for key in path[:-1]:
                container[key] = container[key].copy()
                container = container[key]
            put(view, path, new)
    return view


class Run:
    """A run's steps, and the number of the first step at which each fact about an entry held."""

    def __init__(self, sim: Simulation) -> None:
        self.sim, self.steps = sim, []
        self.is_paxos = sim.protocol == "multipaxos"
        self.committed: dict[str, int] = {}
        """When a node first regarded an entry as committed or chosen."""
        self.chosen: dict[str, int] = {}
        """When a quorum had accepted a Paxos value in one ballot, even if no node knew."""
        self.first_commits: dict[int, tuple[int, str]] = {}
        """When each index was first committed or chosen, and with which entry."""
        self.stored: dict[tuple[str, str], int] = {}
        self._acceptors: dict[tuple[str, int], set[str]] = defaultdict(set)
        harmless = {*INVARIANT_SAFE, *fixed_bugs(sim.protocol)}
        self.keeps_rules = harmless >= {*sim.options.get("bugs", ())} and not sim.options.get(
            "rules"
        )
        self.is_standard = self.keeps_rules and sim.quorums.are_majorities
        """Whether the run follows its paper's rules, with majorities as quorums."""

    def add(self, step: Step) -> None:
        """Record the next step."""
        step.compacted = self._compacted(step)
        self.steps.append(step)
        for _, entry in step.commits:
            self.committed.setdefault(self.identity(entry), step.number)
            self.first_commits.setdefault(entry["index"], (step.number, self.identity(entry)))
        for event in step.events:
            if event.kind in ("log_appended", "accepted", "proposed", "learned"):
                name = self.identity(event.data["entry"])
                self.stored.setdefault((event.node, name), step.number)
                if event.kind == "accepted":
                    acceptors = self._acceptors[name, event.data["term"]]
                    acceptors.add(event.node)
                    if len(acceptors) >= self.sim.quorums.commit:
                        self.chosen.setdefault(name, step.number)
                        self.first_commits.setdefault(event.data["index"], (step.number, name))

    def _compacted(self, step: Step) -> dict[str, dict[int, str]]:
        found = self.steps[-1].compacted if self.steps else {}
        for event in step.events:
            if event.kind in ("snapshot_taken", "snapshot_installed"):
                source = event.data.get("from", event.node)
                applied = [each.data["entry"] for each in step.find("applied", source)]
                entries = {e["index"]: self.identity(e) for e in log(step.before, source) + applied}
                found = {**found, event.node: entries | found.get(source, {})}
                found[event.node] = {
                    index: name
                    for index, name in found[event.node].items()
                    if index <= event.data["index"]
                }
        return found

    def identity(self, entry: Entry) -> str:
        """Return what tells an entry from others. A Paxos no-op stays the same across ballots."""
        position = str(entry["index"]) + ("" if self.is_paxos else f"@{entry['term']}")
        if "set" not in entry:
            return f"{'no-op' if 'noop' in entry else 'members'} {position}"
        label = write_label(entry)
        return f"{label} {position}" if len(self.appends[label]) > 1 else label

    @cached_property
    def appends(self) -> dict[str, list[Event]]:
        """The events in which leaders take each write. Only a retry repeats a write's value."""
        found = defaultdict(list)
        for event in self.sim.event_log:
            is_store = event.kind in ("log_appended", "accepted", "proposed")
            if is_store and event.data["why"] == "client" and "set" in event.data["entry"]:
                found[write_label(event.data["entry"])].append(event)
        return found


@dataclass
class Step:
    """One step, with the views `before` and `after` it. `events` leaves out sends and timers."""

    run: Run
    number: int
    seq: int
    events: list[Event]
    all_events: list[Event]
    before: View
    after: View
    compacted: dict[str, dict[int, str]] = field(default_factory=dict)
    """The identities of the entries in each node's latest snapshot, by index."""
    pending: dict[str, Any] = field(default_factory=dict)
    """The messages that are neither delivered nor dropped after the step."""

    def find(self, kind: str, node: str | None = None, **fields: object) -> list[Event]:
        """Return the step's events of a kind, at `node` if given, whose data has these fields."""
        return [
            event
            for event in (self.all_events if kind in TRAFFIC else self.events)
            if event.kind == kind
            and node in (None, event.node)
            and all(event.data.get(name.rstrip("_")) == value for name, value in fields.items())
        ]

    def earlier(self) -> Iterator[Step]:
        """Yield the steps before this one, latest first."""
        return (self.run.steps[number] for number in range(self.number - 1, -1, -1))

    def so_far(self, kind: str, node: str | None = None, **fields: object) -> Iterator[Event]:
        """Yield what `find` finds in this step and the earlier ones, latest first."""
        for step in self.run.steps[self.number :: -1]:
            yield from reversed(step.find(kind, node, **fields))

    @cached_property
    def is_action(self) -> bool:
        """Whether the user does something other than let time pass."""
        return any(TIME_COMMANDS.isdisjoint(each.data["command"]) for each in self.find("command"))

    @cached_property
    def commits(self) -> list[tuple[str, Entry]]:
        """Each entry that a node came to regard as committed or chosen, with that node."""
        found = {}
        for event in self.events:
            if event.kind in ("chosen", "learned"):
                indexes = [event.data["index"]]
            elif event.kind == "index_changed" and event.data["what"] == "commitIndex":
                indexes = range(event.data["from"] + 1, event.data["to"] + 1)
            else:
                continue
            entries = (self.entry(event.node, index) for index in indexes)
            found |= {(event.node, entry["index"]): entry for entry in entries if entry}
        return [(node, entry) for (node, _), entry in sorted(found.items())]

    def is_deciding(self, node: str) -> bool:
        """Return whether a node commits as a leader, instead of learning of a commit."""
        indexes = self.find("index_changed", node, what="commitIndex")
        reasons = {event.data["why"] for event in indexes}
        return bool(self.find("chosen", node) or reasons & {"majority", "new_leader", "chosen"})

    def entry(self, node: str, index: int) -> Entry | None:
        """Return a node's entry at `index` after the step, or the one that it has compacted."""
        applied = [event.data["entry"] for event in self.find("applied", node)]
        entries = (*log(self.after, node), *applied)
        return next((entry for entry in entries if entry["index"] == index), None)

    def was_committed(self, entry: Entry) -> bool:
        """Return whether an entry has been committed or chosen by the end of the step."""
        name, never = self.run.identity(entry), self.number + 1
        return min(self.run.committed.get(name, never), self.run.chosen.get(name, never)) < never

    def has_stored(self, node: str, entry: Entry) -> bool:
        """Return whether a node has had an entry in its log at any time so far."""
        return self.run.stored.get((node, self.run.identity(entry)), self.number + 1) <= self.number

    def holders(self, entry: Entry) -> set[str]:
        """Return the nodes that have an entry after the step, in their log or their snapshot."""
        name = self.run.identity(entry)
        return {
            node
            for node, state in self.after["nodes"].items()
            if name in map(self.run.identity, log(self.after, node))
            or (state["snapshot"] and name in self.compacted[node].values())
        }

    def removed(self, node: str) -> list[Entry]:
        """Return the entries that a node had before the step, and no longer has."""
        old, new = self.before["nodes"].get(node), self.after["nodes"][node]
        if old is None or old["log"] is new["log"]:
            return []
        kept = set(map(self.run.identity, log(self.after, node)))
        gone = [each for each in log(self.before, node) if self.run.identity(each) not in kept]
        return [entry for entry in gone if node not in self.holders(entry)]

    def is_carried(self, entry: Entry) -> bool:
        """Return whether a pending message has an entry, possibly in a snapshot."""
        name = self.run.identity(entry)
        return any(
            name in map(self.run.identity, message.get("entries", ()))
            or (self.was_committed(entry) and entry["index"] <= _snapshot_sent(message))
            for message in self.pending.values()
        )

    @cached_property
    def released(self) -> list[Entry]:
        """The entries in the messages that the step delivers or drops."""
        ends = (*self.find("message_delivered"), *self.find("message_dropped"))
        found = (entry for each in ends for entry in each.data.get("entries", ()))
        return list({self.run.identity(entry): entry for entry in found}.values())

    @cached_property
    def has_guarantees(self) -> bool:
        """Whether *Why?* gives verdicts after the step."""
        return not Facts(self.run.sim.fork(self.seq), ()).voided and self.run.keeps_rules

    @cached_property
    def summaries(self) -> tuple:
        """The cluster's summaries before and after the step."""
        return self.run.sim.summary(self.all_events[0].seq - 1), self.run.sim.summary(self.seq)

    def is_superseded(self, entry: Entry) -> bool:
        """Return whether another entry is committed for good at an entry's index."""
        number, name = self.run.first_commits.get(entry["index"], (self.number + 1, ""))
        return number <= self.number and name != self.run.identity(entry) and self.has_guarantees

    def is_lost(self, entry: Entry) -> bool:
        """Return whether no node has an entry, and no message could get it committed."""
        return not self.holders(entry) and (not self.is_carried(entry) or self.is_superseded(entry))

    @cached_property
    def lost(self) -> list[Entry]:
        """The entries that are lost in this step, for the first time."""
        gone = [*self.released]
        if self.after is not self.before:
            gone += (entry for node in self.after["nodes"] for entry in self.removed(node))
            gone += (entry for each in self.pending.values() for entry in each.get("entries", ()))
        found = {self.run.identity(entry): entry for entry in gone}
        return [e for e in found.values() if self.is_lost(e) and not self.was_lost(e)]

    def copies(self, label: str) -> list[Entry]:
        """Return the entries that the attempts at a write have created so far, in order."""
        return [each.data["entry"] for each in self.run.appends[label] if each.seq <= self.seq]

    @cached_property
    def discarded(self) -> list[Entry]:
        """The lost, uncommitted entries whose write survives as another attempt."""
        writes = (each for each in self.lost if "set" in each and not self.was_committed(each))
        return [each for each in writes if any(map(self.holders, self.copies(write_label(each))))]

    @cached_property
    def lost_outright(self) -> list[Entry]:
        """The lost entries that are not merely discarded attempts."""
        return [entry for entry in self.lost if entry not in self.discarded]

    def was_lost(self, entry: Entry) -> bool:
        """Return whether an earlier step has lost an entry that a message still carried."""
        return any(each.is_carried(entry) and each.is_lost(entry) for each in self.earlier())

    def gained(self, node: str) -> list[Entry]:
        """Return the entries that a node stores in this step, and did not have before it."""
        stores = (self.find(kind, node) for kind in ("log_appended", "accepted", "learned"))
        entries = {e.data["index"]: e.data["entry"] for events in stores for e in events}.values()
        previous = next(self.earlier(), None)
        is_new = previous and node in previous.after["nodes"]
        return [each for each in entries if not is_new or node not in previous.holders(each)]

    def caught_up(self, node: str) -> list[Entry]:
        """Return the entries that a node gains, except those that replace one of its own."""
        replaced = {entry["index"] for entry in self.removed(node)}
        return [entry for entry in self.gained(node) if entry["index"] not in replaced]

    def node(self, name: str) -> dict[str, Any]:
        return self.after["nodes"][name]

    @cached_property
    def quorums(self) -> Quorums:
        """The voters and the quorum sizes, as the latest leader or the best log has them."""
        sim = self.run.sim

        def rank(node: str) -> tuple[int, list[tuple[int, int]]]:
            term = self.node(node)["term"] if node in leaders(self.after) else 0
            return term, [(each["term"], each["index"]) for each in log(self.after, node)[-1:]]

        members = self.node(max(self.after["nodes"], key=rank)).get("members")
        return Quorums.of(sim.protocol, members, sim.options) if members else sim.quorums

    def voter_sets(self, node: str, view: View | None = None) -> list[set[str]]:
        """Return the sets of voters of which a node needs a quorum: two in joint consensus."""
        state = (view or self.after)["nodes"][node]
        if "members" not in state:
            return [set(self.run.sim.quorums.voters)]
        learners = set(self.after["options"].get("learners", ()))
        return [set(each) - learners for each in (state["members"], state["oldMembers"]) if each]

    def is_majority(self, node: str, nodes: Collection[str], view: View | None = None) -> bool:
        """Return whether `nodes` are a majority in the configuration of `node`."""
        sets = self.voter_sets(node, view)
        return all(2 * len(voters.intersection(nodes)) > len(voters) for voters in sets)

    def is_cut(self, source: str, target: str) -> bool:
        return self.after["links"].get(f"{source}>{target}", {}).get("cut", False)

    def receivers(self, node: str) -> set[str]:
        """Return the running nodes that a node's messages get to, including itself."""
        return {
            other
            for other, state in self.after["nodes"].items()
            if not (state["crashed"] or state["paused"] or self.is_cut(node, other))
        }

    def reaches_majority(self, node: str) -> bool:
        """Return whether a node can exchange messages with a majority."""
        linked = {other for other in self.receivers(node) if not self.is_cut(other, node)}
        return self.is_majority(node, linked | {node})


def _snapshot_sent(message: dict[str, Any]) -> int:
    return message.get("lastIncludedIndex") or message.get("snapshot", {}).get("index", 0)


def write_label(entry: Entry) -> str:
    ((key, value),) = entry["set"].items()
    return f"{key}={value}"


def log(view: View, node: str) -> list[Entry]:
    """Return a node's entries, without empty Paxos slots."""
    return [entry for entry in view["nodes"][node]["log"] if "term" in entry]


def snapshot_index(state: dict[str, Any]) -> int:
    return state["snapshot"]["index"] if state["snapshot"] else 0


def leaders(view: View) -> set[str]:
    """Return the nodes that act as a leader."""
    nodes = view["nodes"].items()
    return {node for node, state in nodes if state["state"] == "leader" and not state["crashed"]}
