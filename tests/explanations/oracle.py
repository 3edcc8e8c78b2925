"""Checks of `sim.waiting()` against what the simulator really does."""

import random
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from raftviz import Simulation
from raftviz.engine.core import loop
from raftviz.explain.diagnosis.answers import WaitAnswer
from raftviz.explain.diagnosis.situation import situation
from tests.explanations.claims import FLAGS, Said, find_claim, table_for
from tests.explanations.cluster_claims import (
    CLAIMS,
    PREDICTIONS,
    cuts,
    elects,
    has_new_members,
    is_lossy,
    stays_blocked,
)
from tests.explanations.continuations import Future, continuations
from tests.explanations.facts import Entry, Facts, entry_at
from tests.explanations.scenarios import SETTLE, Command
from tests.explanations.summary_claims import omissions, summary_faults

HORIZON_US = 10_000_000
"""How long a wait that is said to end by itself may last."""

_CHANGING = ("changing", "deposed", "disrupted")


@dataclass(frozen=True)
class Fault:
    """A false statement in `answer`. `future` holds the commands that refute it, if it takes any."""

    kind: str
    answer: WaitAnswer
    detail: str = ""
    future: tuple[Command, ...] = ()


def find_faults(sim: Simulation, seed: int = 0, futures: int = 12) -> list[Fault]:
    """Check every explanation of a simulation's latest moment, trying `futures` continuations."""
    facts = Facts(sim, sim.waiting())
    return [
        *check_verdicts(facts),
        *check_futures(facts, random.Random(seed), futures),
        *check_resolutions(facts),
        *check_claims(facts),
        *check_situation(facts),
    ]


def find_faults_inside_step(sim: Simulation, seed: int = 0, futures: int = 6) -> list[Fault]:
    """Check the verdicts after one of the latest command's events, as a viewer who rewinds sees them."""
    rng, at = random.Random(seed), len(sim.events)
    first = next(seq for seq in range(at, 0, -1) if sim.events[seq - 1].kind == "command") + 1
    if first >= at:
        return []
    at = rng.randrange(first, at)
    facts = Facts(sim.fork(at), sim.waiting(at))
    return [
        replace(fault, kind=f"{fault.kind} inside a step", detail=f"{fault.detail} at event {at}")
        for fault in (*check_verdicts(facts), *check_futures(facts, rng, futures))
    ]


def judged_entries(facts: Facts) -> Iterator[tuple[WaitAnswer, Entry]]:
    """Yield each entry in the range of each answer about entries."""
    for answer in facts.answers:
        if answer.about[0] == "entry":
            _, node, first, last = answer.about
            entries = (facts.entry(node, index) for index in range(first, last + 1))
            yield from ((answer, entry) for entry in entries if entry)


def check_verdicts(facts: Facts) -> Iterator[Fault]:
    """Check the verdicts against what has already happened in the run."""
    for answer in facts.answers:
        is_entry = answer.about[0] == "entry"
        if (answer.verdict is None) == is_entry:
            yield Fault("verdict on the wrong topic", answer)
        elif is_entry and facts.voided:
            if answer.verdict != "open":
                yield Fault("certain although voided", answer)
            if not any(each.key.startswith("waits.voided.") for each in answer.reason.phrases):
                yield Fault("silent although voided", answer)
    for answer, entry in () if facts.voided else judged_entries(facts):
        index = entry["index"]
        if facts.conflicts(answer.about[1], index):
            if answer.verdict != "lost":
                yield Fault(f"conflicting entry called {answer.verdict}", answer, f"index {index}")
        elif index in facts.committed and answer.verdict != "committed":
            yield Fault(f"committed entry called {answer.verdict}", answer, f"index {index}")


def check_futures(facts: Facts, rng: random.Random, count: int) -> Iterator[Fault]:
    """Check that no continuation applies a lost entry, or another in place of a committed one.

    The run's own history already decides the entries that some node has committed, so most of the
    effort goes to moments with a verdict that looks further ahead.
    """
    certain = [pair for pair in judged_entries(facts) if pair[0].verdict != "open"]
    if not certain or facts.voided:
        return
    if all(
        entry["index"] in facts.committed or facts.conflicts(answer.about[1], entry["index"])
        for answer, entry in certain
    ):
        count = min(count, 2)
    last = max(entry["index"] for _, entry in certain)
    for future in continuations(facts.sim, rng, last, count):
        applied = {entry["index"]: entry for entry in future.applied()}
        for answer, entry in certain:
            winner = applied.get(entry["index"])
            if winner and facts.same(winner, entry) != (answer.verdict == "committed"):
                outcome = "applied" if answer.verdict == "lost" else "replaced"
                kind = f"{answer.verdict} entry is {outcome}"
                yield Fault(kind, answer, f"index {entry['index']}", tuple(future.commands))
                return


def undecided_doubts(facts: Facts, rng: random.Random, count: int) -> Iterator[Fault]:
    """Yield open entries for which no continuation found one of the two fates.

    The search is incomplete, so these are hints for a developer and not proven faults.
    """
    pairs = [pair for pair in judged_entries(facts) if pair[0].verdict == "open"]
    if not pairs or facts.voided:
        return
    last = max(entry["index"] for _, entry in pairs)
    applied = [e for each in continuations(facts.sim, rng, last, count) for e in each.applied()]
    for answer, entry in pairs:
        fates = {facts.same(each, entry) for each in applied if each["index"] == entry["index"]}
        if len(fates) == 1:
            fate = "applied" if True in fates else "replaced"
            yield Fault(f"open entry was always {fate}", answer, f"index {entry['index']}")


def check_situation(facts: Facts) -> Iterator[Fault]:
    """Check that the answer about the cluster names the main lasting fault, and predicts writes."""
    answer = next(each for each in facts.answers if each.about == ("cluster",))
    said = answer.reason.phrases
    if words := _lasting_fault(facts):
        if answer.advice[0]:
            yield Fault("lasting fault passes", answer)
        if not any(words.intersection(each.key.split(".")) for each in said):
            yield Fault("lasting fault is not named", answer, str(sorted(words)))
    if facts.sim.protocol in ("raft", "multipaxos", "zab"):
        if len(said) > 3 + any(each.key.startswith("waits.unstable.") for each in said):
            yield Fault("too long", answer)
        if _lacks_quorum(facts) and said[0].key != "waits.cluster.no_quorum":
            yield Fault("missing quorum does not come first", answer)
    yield from (Fault(kind, answer) for kind in summary_faults(facts, answer))
    yield from (Fault(kind, answer) for kind in omissions(facts, answer))
    if answer.advice[1] != (answer.helps or answer.shortcut) and not _repairs_suffice(
        facts, answer
    ):
        yield Fault("advice does not help", answer, str(answer.advice[1]))
    for each in (*said, *(each for each in facts.sim.summary().said if each not in said)):
        claim = find_claim(CLAIMS | PREDICTIONS, each.key)
        if claim and not claim(Said(each.key, each.params, answer, facts)):
            yield Fault(f"false prediction {each.key}", answer)


def _repairs_suffice(facts: Facts, answer: WaitAnswer) -> bool:
    """Return whether a write commits after the advice, or a leader is elected, with timers alone."""
    sim = facts.sim.fork()
    for command in answer.advice[1]:
        sim.do(command)
    later = Facts(sim, ())
    return sim.timers == "auto" and (not stays_blocked(later) or elects(later, sim.summary().side))


def _lasting_fault(facts: Facts) -> set[str]:
    """Return the words by which a catalog key can name the simulator's most important fault."""
    if cuts(facts):
        # If a node is both down and cut off, its crash is the greater fault.
        down = {name for name, node in facts.nodes.items() if node["crashed"]}
        is_moot = any(all(facts.is_cut(a, b) for b in facts.nodes.keys() - down) for a in down)
        return {"cut", "cuts", "back", *(["down"] if is_moot else [])}
    for word, flag in FLAGS.items():
        if any(node[flag] for node in facts.nodes.values()):
            return {word}
    return {"loss"} if is_lossy(facts) else set()


def _lacks_quorum(facts: Facts) -> bool:
    """Return whether no node is linked to a commit quorum, in a cluster with its original members."""
    if facts.voided or has_new_members(facts):
        return False
    quorums = facts.sim.quorums
    up = [name for name, node in facts.nodes.items() if not (node["crashed"] or node["paused"])]
    voters = [node for node in up if node in quorums.voters]
    return all(
        sum(not (facts.is_cut(a, b) or facts.is_cut(b, a)) for b in voters) < quorums.commit
        for a in up
    )


def check_resolutions(facts: Facts) -> Iterator[Fault]:
    """Check that a wait ends as time passes if it `passes`, and after the commands in `helps`."""
    sim = facts.sim
    waits = list(
        sim._cluster.rules.waits(situation(sim._cluster, sim._monitor.committed(len(sim.events))))
    )
    pending = []
    for position, answer in enumerate(facts.answers):
        if any(
            each.key.removeprefix("waits.unstable.") in _CHANGING for each in answer.reason.phrases
        ):
            continue  # No single moment shows that this has ended (see test_instability.py).
        over = _ending(facts, answer, waits[position].over if position < len(waits) else None)
        if answer.passes:
            pending.append((answer, over))
        if helps := answer.helps or answer.shortcut:
            future = Future(sim)
            future.do(SETTLE, *(each for command in helps for each in (command, SETTLE)))
            if len(future.commands) <= 2 * len(helps):
                yield Fault("helps is rejected", answer, str(helps))
            elif not over(future):
                yield Fault("helps does not help", answer, str(helps))
    future = Future(sim)
    while pending := [(answer, over) for answer, over in pending if not over(future)]:
        is_bounded = len(future.cluster.events) < 10_000
        if not (is_bounded and loop.run_next(future.cluster, sim.now_us + HORIZON_US)):
            yield from (Fault("does not pass", answer) for answer, _ in pending)
            return


def _ending(facts: Facts, answer: WaitAnswer, own: Callable | None) -> Callable[[Future], bool]:
    """Return the test of whether an answer's wait has ended.

    What a node or the cluster waits for depends on the protocol, so `own`, the protocol's test, is
    used for those topics.
    """
    kind, *parts = answer.about
    if kind == "client":
        return lambda future: future.cluster.clients[parts[0]].outcome != "waiting"
    if kind == "link":
        return lambda future: not future.cluster.network.link(tuple(parts)).cut
    if kind == "entry":
        return lambda future: _is_decided(facts, answer, future)
    if own is None:
        flags = ("crashed", "paused", "stalled")
        return lambda future: not any(future.node(parts[0])[flag] for flag in flags)
    known = facts.sim._monitor.committed(len(facts.sim.events))
    return lambda future: own(situation(future.cluster, known))


def _is_decided(facts: Facts, answer: WaitAnswer, future: Future) -> bool:
    """Return whether a node has committed an answer's entries or, unless they are safe, lost them."""
    _, node, _, last = answer.about
    later = future.node(node)
    if later["commitIndex"] >= last:
        return True
    held, now = facts.entry(node, last), entry_at(later, last)
    return answer.verdict != "committed" and bool(held) and not (now and facts.same(held, now))


def check_claims(facts: Facts, only: Sequence[WaitAnswer] | None = None) -> Iterator[Fault]:
    """Check each sentence, or `only` some answers', against the protocol's table of claims."""
    table = table_for(facts.sim.protocol)
    for answer in facts.answers if only is None else only:
        for each in answer.reason.phrases:
            claim = find_claim(table, each.key)
            if claim and not claim(Said(each.key, each.params, answer, facts)):
                yield Fault(f"false sentence {each.key}", answer, str(dict(each.params)))
