"""The oracle's rules for what only a run's history can tell: disks, late messages, repairs and series."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from raftviz.engine.core.events import Event
from raftviz.explain.narrate import describe_event
from raftviz.explain.story import StoryMoment
from raftviz.i18n.narration import Sentence, text
from tests.story.oracle_causes import LOOK_BACK, Omissions, rest_after
from tests.story.oracle_clauses import Clause, checks, listed, named
from tests.story.oracle_decree import first_choice
from tests.story.oracle_facts import Entry, Step, log, write_label
from tests.story.oracle_heartbeats import is_told_twice, since_action
from tests.story.oracle_nodes import campaigns, rank

RECEIPTS = ("received", "received.lost", "received.plain", "received.too")
SMALL_PROTOCOLS = ("voted_yes", "voted_no", "voted_no.locked", "gave_up", "held", "stale.role")
"""The sentences of two-phase commit and primary-backup, which ordinary tests check."""


def history_omissions(
    step: Step, clauses: list[Clause], moment: StoryMoment | None, told: list[Clause]
) -> Omissions:
    """Yield what a step's sentences leave out or misstate about the run's history."""
    if step.number:
        yield from _restarts(step, clauses)
        yield from _late_messages(step, told, moment)
        yield from _favorites(step, clauses)
        if not is_told_twice(step, told, "chosen.waits"):
            yield from _gaps(step, clauses)


# Disks.


def _restarts(step: Step, clauses: list[Clause]) -> Omissions:
    """Yield each sentence in which a node recovers data of its own from a replaced disk."""
    events = step.run.sim.event_log
    for restart in step.find("restarted"):
        kinds = ("persisted", "disk_restored", "crashed")
        past = (each for kind in kinds for each in step.so_far(kind, restart.node))
        changes = (each for each in past if each.kind != "crashed" or each.data.get("wiped"))
        last = max((e for e in changes if e.seq < restart.seq), key=lambda e: e.seq, default=None)
        narration = describe_event(restart, lambda seq: events[seq - 1])
        for said in (narration, *(each.sentence for each in clauses)):
            claims = {
                "persisted": "recovers its" in text(said) or "saved to disk" in text(said),
                "disk_restored": said.key.endswith("restarted.backup"),
                "crashed": "restarted.empty" in said.key,
            }
            truth = last.kind if last else "crashed"
            if any(is_claimed and kind != truth for kind, is_claimed in claims.items()):
                yield "false restart", f"{text(said)} The disk last changed in: {truth}"


def _receipts(c: Clause, node: str) -> list[tuple[Step, Entry]]:
    """Return the entries that a sentence says a node has received, with the step of each."""
    steps = (each for each in (c.step, *c.step.earlier()) if node in each.after["nodes"])
    gains = [(each, entry) for each in steps if each.number for entry in each.caught_up(node)]
    first = c.entries[0]
    if count := isinstance(first, Sentence) and first.params.get("count"):
        return gains[:count] if count <= len(gains) else []
    latest_last = [entry for _, entry in reversed(gains)]
    entries = named(c.entries, latest_last)
    return [next(each for each in gains if each[1] is entry) for entry in entries]


@checks(*RECEIPTS)
def received(c):
    has_arrival = any(map(c.step.gained, c.step.after["nodes"]))
    yield has_arrival or c.step.find("snapshot_installed"), "nothing arrives now"
    for node in c.nodes:
        receipts = _receipts(c, node)
        yield receipts, f"{node} has received no such entries"
        had = [next(step.earlier()).has_stored(node, entry) for step, entry in receipts]
        yield c.name != "received" or not any(had), f"{node} had stored one"
        yield c.name != "received.lost" or all(had), f"{node} never had one"


# Late messages.


def _sent(step: Step, arrival: Event) -> Event:
    events = step.run.sim.event_log
    start = events[arrival.cause - 1]
    while start.kind == "message_duplicated":
        number = start.data["message"]
        copies = step.so_far("message_duplicated", copy=number)
        start = next(step.so_far("message_sent", message=number), None) or next(copies)
    return start


def _fault_since_sent(step: Step, arrival: Event) -> str | None:
    sender, receiver = arrival.data["from"], arrival.data["to"]
    sent = _sent(step, arrival).seq
    steps = [*takewhile(lambda each: each.seq > sent, (step, *step.earlier()))]
    if any(sent < e.seq < arrival.seq for each in steps for e in each.find("crashed", sender)):
        return "crash"
    cuts = (e for each in steps for e in each.find("link_changed", from_=sender, to=receiver))
    return "cut" if step.is_cut(sender, receiver) and any(e.seq > sent for e in cuts) else None


def _late_messages(step: Step, told: list[Clause], moment: StoryMoment | None) -> Omissions:
    """Yield a message whose effect is a moment's subject, if the fault since it was sent is untold."""
    arrival, *others = step.find("message_delivered") or [None]
    if not moment or not arrival or others or moment.about < arrival.seq:
        return
    fault = _fault_since_sent(step, arrival)
    if fault and _sent(step, arrival).seq > step.seq - LOOK_BACK:
        sender = arrival.data["from"]
        numbers = {each.number for each in (step, *since_action(step))}
        recent = (each for each in told if each.step.number in numbers)
        remarks = (c for c in recent if c.name.startswith(("sent_before", "replied_before")))
        if not any(sender in listed(each.recall("sender", "peers")) for each in remarks):
            yield "untold late message", f"{sender} sent it before a {fault}"


@checks("sent_before_cut", "sent_before_crash", "sent_before_crash.entries")
def sent_earlier(c):
    arrivals = c.step.find("message_delivered", c.receiver, from_=c.sender)
    faults = {_fault_since_sent(c.step, each) for each in arrivals}
    yield ("cut" if c.name.endswith("cut") else "crash") in faults, f"since then: {faults}"
    if c.name.endswith(".entries"):
        kinds = ("log_appended", "accepted", "learned")
        stored = [each.data["entry"] for kind in kinds for each in c.step.find(kind, c.receiver)]
        yield named(c.entries, stored), f"it stores {stored}"


@checks("in_flight", "in_flight.copies")
def other_late_messages(c):
    step, sender = c.step, c.recall("sender")
    yield c.previous and c.previous[-1].name.startswith("sent_before"), "no message is late"
    delivered = [each.data for each in step.find("message_delivered", from_=sender)]
    first = next(
        each for each in delivered if each["to"] == c.recall("receiver") and each.get("entries")
    )
    pending = (each for each in _pending(step) if each["from"] == sender and not each["lost"])
    others = [
        each for each in (*delivered[delivered.index(first) + 1 :], *pending) if each.get("entries")
    ]
    if c.previous[-1].name == "sent_before_cut":
        others = [each for each in others if step.is_cut(sender, each["to"])]
    yield set(c.nodes) == {each["to"] for each in others}, f"the messages are {others}"
    if c.name == "in_flight.copies":
        yield all(each["entries"][-1] == first["entries"][-1] for each in others), "they differ"


@checks("arrived")
def arrived(c):
    yield c.previous[0].name == "sent_before_crash.entries", "no entry is late"
    for node in c.nodes:
        is_compacted = c.step.node(node)["snapshot"]
        yield is_compacted or named(c.entries, log(c.step.after, node)), f"{node} lacks it"


@checks("queued")
def queued(c):
    step = c.step
    queue = [each for each in _pending(step) if each["to"] == c.node]
    arrived = (each for each in queue if each["arrives"] <= step.all_events[-1].time)
    by_index = {entry["index"]: entry for each in arrived for entry in each.get("entries", ())}
    entries = [each for each in by_index.values() if c.node not in step.holders(each)]
    yield len(named(c.entries, entries)) == len(entries) > 0, f"its queue holds {entries}"


def _pending(step: Step) -> list[dict]:
    return list(step.run.sim.view_at(step.seq)["messages"].values())


@checks("replied_before_crash")
def replied_before_crash(c):
    for peer in c.peers:
        yield c.step.node(peer)["crashed"], f"{peer} is running"
        yield any(c.step.so_far("message_delivered", c.recall("node"), from_=peer)), "no reply"


# What decided an election or a ballot.


def _favorite(step: Step, nodes: list[str]) -> str:
    return (max if step.after["options"].get("tie_break") == "highest_id" else min)(nodes)


def _favorites(step: Step, clauses: list[Clause]) -> Omissions:
    """Yield the backer that would have won a ZAB election on its id, unless its defeat is explained."""
    for clause in (each for each in clauses if each.name.startswith("outranks")):
        node = clause.recall("node")
        voters = step.voter_sets(node)[0]
        backers = [each for each in voters if step.node(each)["vote"] == step.node(node)["vote"]]
        favorite = _favorite(step, [node, *backers])
        is_explained = any(each.name.endswith(".id") for each in clauses)
        if rank(step, favorite) < rank(step, node) and not is_explained:
            yield "untold defeat", favorite


@checks("outranks.epoch.id", "outranks.history.id")
def would_have_won(c):
    node, other = c.recall("node"), c.step.node(c.other)
    yield _favorite(c.step, [node, c.other]) == c.other, "its id would have lost too"
    takes_part = other["round"] == c.step.node(node)["round"] or other["vote"] == node
    yield takes_part and not other["crashed"], "it takes no part in the election"


@checks("decree.chosen.earlier")
def chosen_earlier(c):
    choice = first_choice(c.step)
    yield choice and choice.data["term"] == c.old, "it was chosen in another ballot"
    yield write_label(choice.data["entry"]) == c.entry, "another value was chosen"
    yield c.step.find("chosen")[0].data["term"] > c.old, "that is this ballot"


# Gaps.


def _waiting(step: Step, node: str) -> list[Entry]:
    """Return the values that a node marks as chosen in a step, but cannot apply."""
    slots = {each.data["index"] for each in step.find("chosen", node)}
    applied = step.node(node)["commitIndex"]
    return [
        each for each in log(step.after, node) if each["index"] in slots - {*range(applied + 2)}
    ]


def _gaps(step: Step, clauses: list[Clause]) -> Omissions:
    for node in {each.node for each in step.find("chosen")}:
        if _waiting(step, node) and not any(each.name == "chosen.waits" for each in clauses):
            yield "untold gap", f"{node} cannot apply {_waiting(step, node)}"


@checks("chosen.waits")
def waits_for_a_slot(c):
    entries = named(c.entries, _waiting(c.step, c.node))
    yield entries, f"the waiting values are {_waiting(c.step, c.node)}"
    yield c.index == c.step.node(c.node)["commitIndex"] + 1, "it waits for another slot"


@checks("chosen.released")
def gap_is_closed(c):
    marked = {each.data["index"] for each in c.step.find("chosen", c.node)}
    applied = (each.data["entry"] for each in c.step.find("applied", c.node))
    waited = [each for each in applied if each["index"] not in marked]
    yield marked and named(c.entries, waited), f"the values that waited are {waited}"


@checks(*SMALL_PROTOCOLS)
def is_small_protocol(c):
    yield c.step.run.sim.protocol in ("2pc", "primary-backup"), "this protocol has no such sentence"


# Repairs and series.


def unfinished_repairs(told: Sequence[Clause]) -> Iterator[tuple[Step, str]]:
    """Yield each step that ends a told search for a follower's log, if no sentence says so."""
    for start in (each for each in told if each.name.startswith("backtrack")):
        node, later = start.peer, start.step.run.steps[start.step.number + 1 :]
        gain = next((each for each in later if each.gained(node)), None)
        if not gain or not (rest := rest_after(start.step)) or gain.seq > rest.seq:
            continue
        endings = (each for each in told if start.step.seq <= each.step.seq <= rest.seq)
        names = (*RECEIPTS, "replace", "snapshot.installed")
        if not any(c.name in names and node in listed(c.recall("nodes", "node")) for c in endings):
            yield gain, f"{node} stores {gain.gained(node)}"


def restarted_series(told: Sequence[Clause]) -> Iterator[tuple[Step, str]]:
    """Yield each retry that is told after its summary, although its node has been cut off all along."""
    summaries: dict[str, Step] = {}
    for clause in told:
        is_retry = clause.name.startswith(("stuck", "campaign", "decree.retry"))
        node = clause.sentence.params.get("node")
        if not is_retry or not node or clause.step.find("command"):
            continue
        if (summary := summaries.get(node)) and _stays_cut_off(summary, clause.step, node):
            yield clause.step, text(clause.sentence)
        if clause.name.startswith("stuck"):
            summaries[node] = clause.step


def _stays_cut_off(first: Step, last: Step, node: str) -> bool:
    """Return whether a node has retried by itself without a majority, from one step to another."""
    steps = first.run.steps[first.number : last.number + 1]
    if last.seq - first.seq > LOOK_BACK // 2 or not first.run.is_standard:
        return False
    for step in steps:
        state, is_forced = step.node(node), step.find("command") and step.find("promised", node)
        if state["crashed"] or is_forced or (step.find("command") and campaigns(step, node)):
            return False
        running = (n for n, each in step.after["nodes"].items() if not each["crashed"])
        linked = {n for n in running if not (step.is_cut(node, n) and step.is_cut(n, node))}
        is_new_start = step.find("leader_known", node) or step.find("restarted", node)
        if step.is_majority(node, linked) or is_new_start:
            return False
    return True
