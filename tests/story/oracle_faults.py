"""The oracle's rule that a fault's consequence is told, and the checks of those sentences."""

from collections.abc import Iterator

from tests.explanations.cluster_claims import changes_configuration
from tests.story.oracle_clauses import Clause, checks
from tests.story.oracle_facts import Step, View

LOST_LEADER = ("crash.leader", "crash.pending", "crash.was_leader", "minority")
OBSTACLES = {
    "blocked": "no_quorum",
    "blocked.election": "no_election_quorum",
    "blocked.winner": "no_winner",
    "blocked.held": "held",
}


def _acceptors_reached(step: Step, view: View) -> dict[str, int]:
    """Count the acceptors that can answer each working proposer."""
    states = view["nodes"].items()
    working = {n for n, s in states if not (s["crashed"] or s["paused"] or s["stalled"])}
    cuts = [set(n.split(">")) for n, s in view["links"].items() if s["cut"] or s["loss"] == 1]
    acceptors = working.intersection(step.run.sim.quorums.voters)
    proposers = working.intersection(view["options"].get("proposers") or working)
    return {node: sum({node, each} not in cuts for each in acceptors) for node in proposers}


def _quorum_size(step: Step) -> int:
    return max(step.run.sim.quorums.election, step.run.sim.quorums.commit)


def untold_consequences(step: Step, clauses: list[Clause]) -> Iterator[str]:
    """Yield each consequence of a step's fault that its `clauses` leave out."""
    is_fault = any(map(step.find, ("crashed", "paused", "link_changed")))
    if not (step.number and is_fault and step.find("command")):
        return
    if step.run.sim.protocol == "paxos":
        yield from _untold_proposers(step, clauses)
        return
    before, after = step.summaries
    lost = {each.node for each in clauses if each.name.startswith(LOST_LEADER)}
    if (before.outlook, after.outlook) == ("commits", "electing") and before.leader not in lost:
        yield f"{before.leader} can no longer commit"
    has_reason = any(each.name in OBSTACLES for each in clauses)
    if before.outlook != after.outlook == "blocked" and not has_reason:
        yield "nothing can commit"


def _untold_proposers(step: Step, clauses: list[Clause]) -> Iterator[str]:
    before, after = (_acceptors_reached(step, view) for view in (step.before, step.after))
    told = {node for each in clauses if each.name == "decree.reach" for node in each.nodes}
    for node in after.keys() - told if step.run.keeps_rules else ():
        if after[node] < _quorum_size(step) <= before.get(node, 0):
            yield f"{node} reaches only {after[node]} acceptors"


@checks("crash.was_leader", "minority.paused", "minority.unanswered", "minority.quorum")
def was_working_leader(c):
    yield c.step.summaries[0].leader == c.node, "it was not the working leader"
    states = c.step.after["nodes"].items()
    answering = {n for n, s in states if not s["stalled"] and not c.step.is_cut(n, c.node)}
    answering &= c.step.receivers(c.node)
    if c.name == "crash.was_leader":
        yield c.step.find("crashed", c.node), "it does not crash"
    elif c.name == "minority.paused":
        yield c.step.node(c.node)["paused"], "it is not paused"
    elif not any(link["loss"] == 1 for link in c.step.after["links"].values()):
        if c.step.run.is_standard:
            yield not c.step.is_majority(c.node, answering), f"{answering} answer it"
        else:
            yield c.step.summaries[1].leader != c.node, "it still leads a quorum"


@checks("configuration_in_flight")
def has_configuration_in_flight(c):
    yield changes_configuration(c.step.run.sim.fork(c.step.seq)), "no message changes one"


@checks(*OBSTACLES)
def is_blocked(c):
    summary = c.step.summaries[1]
    reasons = {each.key: each.params for each in summary.said}
    yield summary.outlook == "blocked", f"the outlook is {summary.outlook}"
    yield reasons.get(f"waits.cluster.{OBSTACLES[c.name]}") == c.sentence.params, str(reasons)


@checks("decree.reach", "decree.blocked")
def reaches_too_few(c):
    counts, needed = _acceptors_reached(c.step, c.step.after), _quorum_size(c.step)
    if c.name == "decree.blocked":
        yield all(count < needed for count in counts.values()), f"they reach {counts}"
    else:
        yield {counts.get(node) for node in c.nodes} == {c.count}, f"they reach {counts}"
        yield c.count < c.needed == needed, f"a proposer needs {needed}"


@checks("retry.refused")
def could_have_won(c):
    votes = ("voted", "pre_voted")
    asked = [s for s in c.step.earlier() if any(s.find(k, c.candidate, why="self") for k in votes)]
    linked = {n for n in asked[0].after["nodes"] if not asked[0].is_cut(c.candidate, n)}
    is_pre_vote = not asked[0].find("voted", c.candidate)
    yield is_pre_vote or asked[0].is_majority(c.candidate, linked), "a partition had doomed it"
