"""Liveness properties, which must hold once all faults are healed and time has passed.

The caller checks them once, after healing all links, restarting or resuming all nodes, and waiting
several election timeouts without new requests. Raft guarantees nothing before that (Raft §5.6), or
while too few voters are up for a quorum. Without PreVote or leader stickiness, it also guarantees nothing while a
removed node keeps starting elections (dissertation §4.2.3).
"""

from collections.abc import Mapping, Sequence
from typing import Any, TypedDict

from raftviz.checks.common.base import Expectation, Property, Violation
from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.errors import ClusterError
from raftviz.i18n.narration import Sentence, chained, sentence
from raftviz.utils.immutable import Immutable

View = Mapping[str, Any]
"""The visible state of a cluster."""


class NodeView(TypedDict):
    """The fields of a node's visible state that the liveness checks read."""

    crashed: bool
    paused: bool
    state: str
    term: int
    log: list[ev.Entry]
    snapshot: ev.Position | None
    members: list[str]
    oldMembers: list[str]
    commitIndex: int
    lastApplied: int
    stateMachine: dict[str, ev.Value]


Nodes = Mapping[str, NodeView]


ONE_LEADER = Property(
    "One leader in the end",
    Expectation.EVENTUALLY,
    "Exactly one running node is the leader, and it is in the highest term.",
    "Raft §5.2, §5.6",
)
ANSWERED_WRITES_STAY = Property(
    "Answered writes stay",
    Expectation.EVENTUALLY,
    "Every acknowledged write is in the leader's committed log.",
    "Raft §5.3, §5.4, §8",
)
EVERYONE_CATCHES_UP = Property(
    "Everyone catches up",
    Expectation.EVENTUALLY,
    "Every running member has applied all of the leader's committed entries, with the same result.",
    "Raft §5.3",
)

PROPERTIES: Sequence[Property] = (ONE_LEADER, ANSWERED_WRITES_STAY, EVERYONE_CATCHES_UP)


class Write(Immutable):
    """An acknowledged write: the event of its reply, and its log entry."""

    seq: int
    client: str
    serial: int
    index: int
    entry: ev.Entry


def eventually(view: View, events: Sequence[Event]) -> list[Violation]:
    """Return the liveness violations of a Raft run whose faults have all been healed.

    `events` are all events of the run, and `view` is its final state. This scans the whole run.
    Raise ClusterError if the run uses another protocol.
    """
    nodes: Nodes = view["nodes"]
    # A view does not name its protocol, but only Raft's nodes have joint configurations.
    if not any("oldMembers" in node for node in nodes.values()):
        raise ClusterError(kind="protocol.liveness", where="eventually")
    up = [name for name, node in nodes.items() if not node["crashed"] and not node["paused"]]
    member_sets = _configuration(nodes)
    members = [name for name in up if any(name in voters for voters in member_sets)]
    options = view.get("options", {})
    if not all(_has_both_quorums(up, voters, options) for voters in member_sets):
        return []
    members += [name for name in options.get("learners", ()) if name in up]
    leaders = [name for name in up if nodes[name]["state"] == "leader"]
    highest = max(nodes[name]["term"] for name in members)
    last = len(events)
    if len(leaders) != 1 or nodes[leaders[0]]["term"] != highest:
        return [_no_single_leader(nodes, leaders, highest, events)]
    leader = leaders[0]
    found = [
        Violation.of(ANSWERED_WRITES_STAY, _lost(write, leader), leader, (write.seq, last))
        for write in answered_writes(events)
        if not _is_committed(write, nodes[leader])
    ]
    for name in members:
        if name != leader:
            behind = _behind(name, nodes[name], leader, nodes[leader])
            if behind is not None:
                seq = _latest(events, "commitIndex", leader)
                found.append(Violation.of(EVERYONE_CATCHES_UP, behind, name, (seq, last)))
    return found


def _has_both_quorums(up: Sequence[str], voters: Sequence[str], options: View) -> bool:
    """Return whether enough of `voters` are `up` to elect a leader and to commit an entry."""
    running = sum(each in up for each in voters)
    sizes = (options.get("election_quorum"), options.get("commit_quorum"))
    return all(running >= (size or len(voters) // 2 + 1) for size in sizes)


def answered_writes(events: Sequence[Event]) -> list[Write]:
    """Return the writes that were executed and acknowledged, in order of their replies.

    A reply is normally caused by applying the write's entry. A reply from the session cache is
    matched to the entry that was originally applied.
    """
    in_session: dict[tuple[str, int], ev.Applied] = {}
    found = []
    for event in events:
        if data := event.data_if(ev.APPLIED):
            if "client" in data["entry"] and not data.get("duplicate"):
                in_session[data["entry"]["client"], data["entry"]["serial"]] = data
        elif reply := event.data_if(ev.CLIENT_REPLY):
            if reply["outcome"] != "ok" or reply["index"] is not None or event.cause is None:
                continue
            client, serial = reply["client"], reply["serial"]
            cause = events[event.cause - 1].data_if(ev.APPLIED)
            done = in_session.get((client, serial))
            if cause and not cause.get("duplicate"):
                done = cause
            if done is not None:
                found.append(Write(event.seq, client, serial, done["index"], done["entry"]))
    return found


def _configuration(nodes: Nodes) -> Sequence[Sequence[str]]:
    """Return the member sets of the most up-to-date log: two during joint consensus, else one."""

    def last_entry(node: NodeView) -> tuple[int, int]:
        end = node["log"][-1] if node["log"] else node["snapshot"]
        return (end["term"], end["index"]) if end else (0, 0)

    latest = max(nodes.values(), key=last_entry)
    return (
        (latest["members"], latest["oldMembers"]) if latest["oldMembers"] else (latest["members"],)
    )


def _no_single_leader(
    nodes: Nodes,
    leaders: Sequence[str],
    highest: int,
    events: Sequence[Event],
) -> Violation:
    if not leaders:
        phrase = sentence("broken.leaders.none", term=highest)
    else:
        lead = [sentence("broken.leads", node=name, term=nodes[name]["term"]) for name in leaders]
        phrase = sentence("broken.leaders", leaders=chained("listed.more", lead), term=highest)
    node = leaders[0] if leaders else None
    return Violation.of(ONE_LEADER, phrase, node, (_latest(events, "role_changed"), len(events)))


def _is_committed(write: Write, leader: NodeView) -> bool:
    if write.index > leader["commitIndex"]:
        return False
    snapshot = leader["snapshot"]
    covered = snapshot["index"] if snapshot else 0
    return write.index <= covered or leader["log"][write.index - covered - 1] == write.entry


def _lost(write: Write, leader: str) -> Sentence:
    return sentence(
        "broken.lost", serial=write.serial, client=write.client, index=write.index, node=leader
    )


def _behind(name: str, node: NodeView, leader: str, leader_state: NodeView) -> Sentence | None:
    applied, committed = node["lastApplied"], leader_state["commitIndex"]
    if applied < committed:
        return sentence("broken.behind", node=name, index=applied, other=leader, last=committed)
    same = applied == leader_state["lastApplied"]
    if same and node["stateMachine"] != leader_state["stateMachine"]:
        return sentence("broken.differs", node=name, other=leader)
    return None


def _latest(events: Sequence[Event], subject: str, node: str | None = None) -> int:
    """Return the number of the latest event of the kind `subject`, or 1 if there is none.

    `subject` may also name an index that changed, such as commitIndex. `node` limits the search to
    that node's events.
    """
    for event in reversed(events):
        if node is not None and event.node != node:
            continue
        if event.kind == subject:
            return event.seq
        if (change := event.data_if(ev.INDEX_CHANGED)) and change["what"] == subject:
            return event.seq
    return 1
