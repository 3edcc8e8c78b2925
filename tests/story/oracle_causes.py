"""The oracle's rules for the causes and the endings that a story must tell, and only once."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from raftviz.i18n.narration import Sentence
from tests.story.oracle_clauses import Clause, listed, named
from tests.story.oracle_entries import (
    lacks_majority,
    lacks_own_entry,
    open_entries,
    told_commits,
    unknown_commits,
)
from tests.story.oracle_facts import TIME_COMMANDS, Entry, Step, leaders
from tests.story.oracle_heartbeats import (
    is_told_twice,
    summed_up_leader,
    told_since_change,
    untold_heartbeats,
)
from tests.story.oracle_nodes import campaigns, tally

LOOK_BACK = 3000
"""A cause that is more events back than this may be left out."""

ASKS = (
    "campaign",
    *(f"campaign.{each}" for each in ("retry", "also", "plain", "after_pre_vote", "untold")),
)
Omissions = Iterator[tuple[str, str]]


def missing_causes(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    """Yield what a step's `clauses` leave out. `told` has all clauses so far, including these."""
    if step.number:
        yield from _step_downs(step, clauses)
        yield from _abandoned_elections(step, clauses, told)
        yield from _winners(step, clauses, told)
        yield from _retries(step, clauses, told)
        yield from _dashed_commits(step, clauses)
        yield from _holders_and_no_ops(step, clauses, told)
        yield from untold_heartbeats(step, clauses, told)
        yield from _inheritances(step, told)
        yield from _commit_counts(step, clauses)
        yield from _cut_off_peers(step, clauses)
        yield from _repeats(step, clauses, told)


def _abandoned_elections(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    """Yield each Raft candidate that silently adopts the term of a reply."""
    is_raft = step.run.sim.protocol == "raft"
    for event in step.find("role_changed", from_="candidate", why="higher_term") if is_raft else ():
        is_told = any(each.name == "abandoned" for each in clauses)
        is_repeat = is_told_twice(step, told, "abandoned", node=event.node)
        if step.find("message_delivered", event.node, reply=True) and not (is_told or is_repeat):
            yield "untold abandoned election", event.node


def _cut_off_peers(step: Step, clauses: list[Clause]) -> Omissions:
    """Yield each node that confirms an entry across a cut link without an explanation."""
    explained = [peer for c in clauses if c.name == "replied_before_cut" for peer in c.peers]
    for clause in (each for each in clauses if each.name in ("commit", "commit.ok")):
        for peer in clause.peers:
            if step.is_cut(peer, clause.node) and peer not in explained:
                yield "untold early reply", peer


def _repeats(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    """Yield each cause of an election that is told again under the same conditions."""
    for cause in filter(None, map(_cause, clauses)):
        for each in told_since_change(step, told):
            is_recent = step.seq - LOOK_BACK < each.step.all_events[0].seq and each.step is not step
            # A summary of elections does not stand in for the timeout's own explanation.
            if is_recent and _cause(each) == cause and ".earlier" not in each.name:
                yield "repeated cause", cause


def _cause(clause: Clause) -> str | None:
    if clause.name == "retry.split":
        return f"split of term {clause.term}"
    if clause.name == "cause.removed":
        return f"removal of {clause.node}"
    if clause.name.startswith("heartbeats"):
        return "heartbeats"
    return clause.name if clause.name.startswith("cause.") else None


def _recent(step: Step) -> Iterator[Step]:
    return takewhile(lambda each: each.all_events[0].seq > step.seq - LOOK_BACK, step.earlier())


def untold_catch_ups(steps: Sequence[Step], told: list[Clause]) -> Iterator[tuple[Step, str]]:
    """Yield each gain of missed entries that is still untold when the cluster has come to rest."""
    received = [each for each in told if each.name.startswith("received") and each.nodes_named]
    for step in steps[1:]:
        for node in step.after["nodes"]:
            if not (missed := _missed(step, node)) or not (rest := rest_after(step)):
                continue
            if not any(node in c.nodes and step.seq <= c.step.seq <= rest.seq for c in received):
                yield step, f"{node} gains {missed}"


def _missed(step: Step, node: str) -> list[Entry]:
    gained, since = step.caught_up(node), step.number
    if not gained or any(step.so_far("invariant_violated")):
        return []
    if step.find("accepted", node, why="reported") or not _lost_a_message(step, node, gained[0]):
        return []
    if step.run.sim.protocol != "raft" and node not in step.run.sim.quorums.voters:
        # Such a node is sent only committed entries, so it misses one only during a fault.
        since = next((each.number for each in _recent(step) if _is_repair(each)), 0)
    return [e for e in gained if step.run.committed.get(step.run.identity(e), since) < since]


def _lost_a_message(step: Step, node: str, entry: Entry) -> bool:
    """Return whether a node was more than slow since an entry's last proposal."""
    for each in (step, *step.earlier()):
        if each.find("message_dropped", to=node):
            return True
        if any(each.find(kind, node) for kind in ("restarted", "resumed", "role_changed")):
            return True
        stores = (each.find(kind, entry=entry) for kind in ("log_appended", "accepted", "proposed"))
        if any(event.node in leaders(each.after) for events in stores for event in events):
            return node not in each.after["nodes"]
    return True


def rest_after(step: Step) -> Step | None:
    """Return a later step by which any repair is over, unless the user acts before then."""
    is_slow = any("network" in each.data["command"] for each in step.so_far("command"))
    end = step.all_events[-1].time + (1_500_000 if is_slow else 250_000)
    for later in step.run.steps[step.number + 1 :]:
        if any(TIME_COMMANDS.isdisjoint(each.data["command"]) for each in later.find("command")):
            return None
        if later.all_events[-1].time > end:
            return later
    return None


def _is_repair(step: Step) -> bool:
    names = (name for each in step.find("command") for name in each.data["command"])
    return not {"heal", "restart", "resume"}.isdisjoint(names)


def _step_downs(step: Step, clauses: list[Clause]) -> Omissions:
    log = step.run.sim.event_log
    for event in step.find("role_changed", from_="leader"):
        cause = log[event.cause - 1]
        # A removed leader steps down because of its commit, whichever reply completes that.
        if cause.kind == "message_delivered" and event.data["why"] != "removed":
            senders = [each.sentence.params.get("sender") for each in clauses]
            if cause.data["from"] not in senders and not summed_up_leader(step):
                yield "untold sender", cause.data["from"]


def _winners(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    for event in step.find("role_changed", to="leader"):
        if summed_up_leader(step):
            continue
        node, term = event.node, event.data["term"]
        own = [each for each in told if each.recall("node") == node]
        names = {each.name for each in clauses if each in own}
        if step.run.sim.protocol == "zab":
            wins = (s.number for s in step.earlier() if s.find("role_changed", node, to="leader"))
            last_win = next(wins, 0)
            is_told = any(c.name.startswith("outranks") and c.step.number > last_win for c in own)
            is_told = is_told or any(
                c.name == "agreed.outdated" and c.step.number > last_win for c in own
            )
            is_told = is_told or is_told_twice(step, told, "agreed", node=node)
            if not is_told and not step.find("phase_changed", node, why="majority"):
                yield "untold reason for a winner", node
        elif names.isdisjoint(("elected.changing", "elected.again")) and not campaigns(step, node):
            terms = [each.term for each in own if each.name in ASKS]
            if term not in terms:
                yield "untold campaign", node
        if "elected.plain" in names and tally(step, node) and len(step.voter_sets(node)) == 1:
            yield "untold count", node


def _retries(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    """Yield each told campaign that does not say why its node's previous one has not succeeded."""
    if any(each.name.startswith("retry.") or each.name.endswith(".minority") for each in clauses):
        return
    for clause in clauses:
        if not clause.name.startswith("stuck") and clause.name not in ASKS[:-1]:
            continue
        if any(each.name == "cause.removed" and each.node == clause.node for each in told):
            continue
        if any(each.name == "cause.latency" for each in told_since_change(step, told)):
            continue
        if is_told_twice(step, told, "retry.", candidate=clause.node):
            continue
        for earlier in _recent(step):
            news = [
                *earlier.find("leader_known", clause.node),
                *earlier.find("restarted", clause.node),
                *earlier.find("role_changed", clause.node, to="leader"),
                *earlier.find("term_changed", clause.node, why="higher_term"),
            ]
            if any(each.data.get("leader", True) for each in news):
                break
            if any(each.kind != "pre_voted" for each in campaigns(earlier, clause.node)):
                splits = {each.term for each in told if each.name == "retry.split"}
                is_old_news = earlier.node(clause.node)["term"] in splits
                if earlier.reaches_majority(clause.node) and not is_old_news:
                    yield "untold reason for a retry", clause.node
                break


def _dashed_commits(step: Step, clauses: list[Clause]) -> Omissions:
    """Yield each new Raft leader that is not said to have the commits which it does not know of."""
    for event in step.find("role_changed", to="leader") if step.run.sim.protocol == "raft" else ():
        terms = {each["term"] for each in open_entries(step, event.node)}
        if unknown_commits(step, event.node) and event.data["term"] not in terms:
            claim = "inherited.safe" if step.has_guarantees else "inherited.unaware"
            if not any(each.name == claim for each in clauses):
                yield "untold dashed commit", event.node


def _holders_and_no_ops(step: Step, clauses: list[Clause], told: list[Clause]) -> Omissions:
    """Yield each inherited entry without its holders, and each wait without its missing no-op."""
    waits = any(each.name.startswith(("inherited", "read.waits")) for each in clauses)
    if not (waits and step.has_guarantees):  # The latter replays the run, so it is asked last.
        return
    names = [each.name for each in clauses]
    for clause in clauses:
        node, is_inherited = clause.recall("node"), clause.name.startswith("inherited")
        is_repeat = is_inherited and is_told_twice(step, told, "inherited", node=node)
        lacks_holders = is_inherited and {"stored", "stored.all"}.isdisjoint(names)
        if lacks_holders and not is_repeat:
            # Two refused votes may just have named the holders of the same entries.
            entries = clause.recall("entries")
            if not is_told_twice(step, told, "stored", entries=entries):
                yield "untold holders", node
        is_waiting = clause.name in ("inherited", "inherited.safe") or (
            clause.name == "read.waits" and "campaign.minority" not in names
        )
        is_told = "no_noop" in names or is_told_twice(step, told, "no_noop", node=node)
        has_bugs = step.after["options"].get("bugs")  # Then the story explains no rule.
        is_only_cause = (
            is_waiting and lacks_own_entry(step, node) and not lacks_majority(step, node)
        )
        if is_only_cause and not is_told and not has_bugs:
            yield "untold missing no-op", node


def _inheritances(step: Step, told: list[Clause]) -> Omissions:
    """Yield each entry of an earlier leader that commits before the story has said who has it."""
    run = step.run
    for node, entry in step.commits:
        if run.committed[run.identity(entry)] != step.number or not step.is_deciding(node):
            continue
        if run.is_paxos:
            stores = (*step.so_far("accepted", node, entry=entry), *step.so_far("proposed", node))
            is_old = any(e.data["why"] == "reported" and e.data["entry"] == entry for e in stores)
        else:
            is_old = entry["term"] < step.node(node)["term"] and len(step.voter_sets(node)[0]) > 1
        own = (c for c in told if c.name.startswith("inherited") and c.recall("node") == node)
        if is_old and not any(_includes(each.entries, entry) for each in own):
            yield "untold inheritance", f"{node} commits {entry}"


def _includes(phrases: object, entry: Entry) -> bool:
    return any(
        named(each, [entry]) or (isinstance(each, Sentence) and "count" in each.params)
        for each in listed(phrases)
    )


def _commit_counts(step: Step, clauses: list[Clause]) -> Omissions:
    for clause in (each for each in clauses if each.name.startswith("commit.plain")):
        voters, *old = step.voter_sets(clause.node, step.before)
        entries = told_commits(clause)
        is_simple = len(voters) > 1 and not old and not step.find("configuration_changed")
        if step.run.is_paxos:  # Slots with different acceptors have no common count.
            chosen = {each.data["index"]: each.data["acceptors"] for each in step.find("chosen")}
            tallies = {frozenset(chosen.get(entry["index"], ())) for entry in entries}
            is_simple = is_simple and len(tallies) == 1 and all(tallies)
        if is_simple and all("set" in entry for entry in entries):
            yield "untold count", clause.node
