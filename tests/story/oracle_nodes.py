"""Checks of the sentences about elections, faults and recoveries."""

from __future__ import annotations

from itertools import takewhile

from tests.story.oracle_clauses import checks, listed, named
from tests.story.oracle_facts import Step, leaders, log, snapshot_index

NOT_STANDARD = "a bug, a changed rule or custom quorums may void this reason"
SUPPORT = {
    "raft": {"type": "RequestVote", "voteGranted": True},
    "multipaxos": {"type": "Prepare", "promised": True},
    "zab": {"type": "NewLeader"},
}
"""The fields of a reply that counts toward a new leader's quorum."""


def campaigns(step: Step, node: str | None = None) -> list:
    """Return the events in which a node begins to run for leader. A pre-vote counts too."""
    return [
        *step.find("voted", node, why="self"),
        *step.find("pre_voted", node, why="self"),
        *step.find("role_changed", node, to="preparing"),
        *(each for each in step.find("promised", node) if each.data["by"] == each.node),
        *(each for each in step.find("ballot_seen", node) if each.data["by"] == each.node),
        *step.find("vote_changed", node, why="own"),
    ]


def _campaigns_since_election(step: Step, node: str | None = None) -> int:
    """Count the earlier campaigns since `node`, or any node, last won an election."""
    steps = takewhile(lambda each: not each.find("role_changed", node, to="leader"), step.earlier())
    return sum(bool(campaigns(each, node)) for each in steps)


def _is_the_leader(view, node) -> bool:
    """Return whether a node leads, and no other one leads a later term."""
    terms = {each: view["nodes"][each]["term"] for each in leaders(view)}
    return node in terms and terms[node] == max(terms.values())


@checks("campaign", "campaign.pre_vote", "stuck.pre_vote", "stuck.plain")
def times_out(c):
    yield c.step.find("timer_fired", c.node), "no timer fired"


@checks("campaign", "campaign.plain", "campaign.after_pre_vote")
def campaign(c):
    yield campaigns(c.step, c.node), "it does not campaign"
    if c.step.run.sim.protocol != "zab":
        kind = "Prepare" if c.step.run.is_paxos else "RequestVote"
        asks = c.step.find("message_sent", c.node, type=kind, term=c.term, reply=False)
        waits = c.step.node(c.node)["stalled"] and c.step.node(c.node)["term"] == c.term
        yield asks or waits, "it asks no node in that term"


@checks("campaign.pre_vote", "stuck.pre_vote")
def pre_vote(c):
    yield c.step.find("pre_voted", c.node, why="self"), "it starts no pre-vote"
    yield not c.step.find("term_changed", c.node), "its term changes"


@checks("campaign.after_pre_vote")
def wins_pre_vote(c):
    yield c.step.find("role_changed", c.node, why="pre_vote_majority"), "it wins no pre-vote"


@checks("campaign.minority", "stuck", "minority")
def lacks_majority(c):
    yield not c.step.reaches_majority(c.recall("node")), "it reaches a majority"


@checks("campaign.again", "campaign.failing")
def no_winner(c):
    least = 1 if c.name == "campaign.again" else 2
    yield _campaigns_since_election(c.step) >= least, "the previous campaigns did not fail"
    yield not c.step.find("role_changed", to="leader"), "a candidate wins"


@checks("stuck", "stuck.pre_vote", "stuck.plain")
def keeps_trying(c):
    yield campaigns(c.step, c.node), "it does not campaign"
    yield _campaigns_since_election(c.step, c.node), "this is its first try"
    yield not c.step.find("role_changed", c.node, to="leader"), "it wins"


@checks("stuck", "append.minority", "append.alone", "read")
def standard(c):
    yield c.step.run.is_standard, NOT_STANDARD


@checks("refused")
def refused(c):
    fields = {"for_": c.candidate, "granted": False}
    yield (
        c.step.find("voted", c.node, **fields) or c.step.find("pre_voted", c.node, **fields),
        "it refuses nothing",
    )
    state, entries = c.step.node(c.node), log(c.step.after, c.node)
    own = entries[-1] if entries else state["snapshot"] or {"term": 0, "index": 0}
    request = c.step.find("message_delivered", c.node, candidateId=c.candidate)[-1].data
    is_behind = (request["lastLogTerm"], request["lastLogIndex"]) < (own["term"], own["index"])
    yield is_behind, "the candidate's log is as up to date"


@checks("agreed", "agreed.plain")
def agreed(c):
    yield c.step.find("phase_changed", c.node, to="discovery", leader=c.node), "it wins no vote"
    if c.name == "agreed":
        voters = {each.node for each in c.step.so_far("vote_changed", to=c.node)}
        yield c.step.is_majority(c.node, voters), f"only {voters} voted for it"
        tally = next(c.step.so_far("vote_seen", c.node), None)
        size = len(c.step.voter_sets(c.node)[0])
        yield 2 * (tally.data["votes"] if tally else 1) > size, "it counted no majority"


@checks("elected", "elected.plain", "elected.changing")
def elected(c):
    yield (
        c.step.find("role_changed", c.node, to="leader", term=c.term),
        "it does not take that term",
    )


@checks("elected")
def has_votes(c):
    step, (voters, *old) = c.step, c.step.voter_sets(c.node, c.step.before)
    yield c.size == len(voters) and not old, f"the voters are {voters, *old}"
    yield 2 * c.count > c.size, "that is not a majority"
    won = step.find("role_changed", c.node, to="leader")[0].seq
    replies = step.so_far(
        "message_delivered", c.node, term=c.term, reply=True, **SUPPORT[step.run.sim.protocol]
    )
    backers = voters & {c.node, *(each.data["from"] for each in replies if each.seq < won)}
    yield c.count == len(backers), f"its supporters are {backers}"
    if step.run.sim.protocol == "zab":
        for entry in log(step.before, c.node):
            lacking = {
                each for each in backers - step.holders(entry) if not step.has_stored(each, entry)
            }
            yield not lacking, f"{lacking} never had {entry}"


@checks("elected.changing")
def keeps_changing(c):
    winners = [each.node for each in c.step.so_far("role_changed", to="leader")]
    yield len(winners) >= 3, "there were fewer than three leaders"
    yield len(set(winners[:3])) > 1, "the same node won the last three elections"


@checks("stale")
def stale(c):
    term = c.step.node(c.recall("node"))["term"]
    older = {node for node in leaders(c.step.after) if c.step.node(node)["term"] < term}
    yield set(listed(c.nodes)) == older, f"the leaders of earlier terms are {older}"


@checks("leaders", "leaders.two")
def several_leaders(c):
    yield set(c.nodes) == leaders(c.step.after), f"the leaders are {leaders(c.step.after)}"
    yield (len(c.nodes) == 2) == (c.name == "leaders.two"), "both means two"


@checks("inherited")
def inherited(c):
    node = c.recall("node")
    state, entries = c.step.node(node), log(c.step.after, node)
    if c.step.run.is_paxos:
        events = (*c.step.find("accepted", node), *c.step.find("proposed", node))
        pool = [each.data["entry"] for each in events if each.data["why"] == "reported"]
    else:
        yield c.step.run.keeps_rules, NOT_STANDARD
        yield c.term == state["term"] and c.step.run.sim.protocol == "raft", "wrong term"
        pool = [e for e in entries if e["index"] > state["commitIndex"] and e["term"] < c.term]
    doubtful = [each for each in pool if not c.step.was_committed(each)]
    yield named(c.entries, pool) or named(c.entries, doubtful), f"it inherits {pool}"


@checks("step_down", "step_down.minority", "step_down.removed", "step_down.plain")
def step_down(c):
    events = c.step.find("role_changed", c.node, from_="leader")
    yield events, "it does not step down"
    why = events[0].data["why"]
    if c.name == "step_down":
        yield why in ("higher_term", "higher_ballot", "unpromised", "newer_epoch"), f"why is {why}"
        if "term" in c.sentence.params:
            seen = [each.data for each in c.step.find("message_delivered", c.node)]
            terms = {c.step.node(c.node)["term"], *(each["term"] for each in seen)}
            yield c.term in terms, f"it sees {terms}"
            yield c.term > c.step.before["nodes"][c.node]["term"] or not seen, "that is not later"
    elif c.name == "step_down.minority":
        yield why in ("check_quorum", "no_quorum"), f"why is {why}"
        yield c.step.run.sim.quorums.are_majorities, NOT_STANDARD
    elif c.name == "step_down.removed":
        yield why == "removed" and c.node not in c.step.node(c.node)["members"], "it is a member"


@checks("rejoin")
def rejoin(c):
    state = c.step.node(c.node)
    yield c.step.find("message_delivered", c.node, from_=c.leader), "it hears nothing from it"
    yield state["leader"] == c.leader and state["state"] != "leader", "it does not follow it"
    yield c.sentence.params.get("term", state["term"]) == state["term"], "wrong term"


@checks("caught_up")
def caught_up(c):
    step, state = c.step, c.step.node(c.node)
    entries = [each for each in log(step.after, c.leader) if each["index"] <= c.index]
    lacks = [
        each
        for each in entries
        if c.node not in step.holders(each) and each["index"] > snapshot_index(state)
    ]
    yield not lacks, f"it lacks {lacks}"
    last = max([snapshot_index(state), *(each["index"] for each in log(step.after, c.node))])
    yield c.index <= last, f"its log ends at {last}"
    yield any(step.so_far("role_changed", c.leader, to="leader")), "that node never led"


@checks("snapshot", "snapshot.installed")
def snapshot(c):
    if c.name == "snapshot":
        yield c.step.find("snapshot_taken", c.node, index=c.index), "it takes no such snapshot"
    else:
        found = c.step.find("snapshot_installed", c.node, index=c.index, from_=c.sender)
        yield found, "it installs no such snapshot"


@checks("members", "members.joint")
def members(c):
    changes = [each.data for each in c.step.find("configuration_changed", c.node, why="appended")]
    if c.name == "members":
        fits = [each for each in changes if set(each["members"]) == set(listed(c.nodes))]
        yield any(not each["old"] for each in fits), f"it appends {changes}"
    else:
        yield any(each["old"] for each in changes), f"it appends {changes}"
        yield c.step.run.is_standard, NOT_STANDARD


@checks("crash", "crash.leader", "crash.pending")
def crash(c):
    yield c.step.find("crashed", c.node), "it does not crash"
    if c.name != "crash":
        yield _is_the_leader(c.step.before, c.node), "it is not the latest leader"
    if c.name == "crash.pending":
        commit = c.step.before["nodes"][c.node]["commitIndex"]
        pool = [each for each in log(c.step.before, c.node) if each["index"] > commit]
        doubtful = [
            each
            for each in pool
            if c.step.run.committed.get(c.step.run.identity(each), c.step.number) >= c.step.number
        ]
        yield named(c.entries, pool) or named(c.entries, doubtful), f"it waits on {pool}"


@checks("restart")
def restart(c):
    step, state = c.step, c.step.node(c.node)
    yield step.find("restarted", c.node) and not state["crashed"], "it does not restart"
    role = "looking" if step.run.sim.protocol == "zab" else "follower"
    yield state["state"] == role, f"it is a {state['state']}"
    old = next(each for each in step.earlier() if each.find("crashed", c.node)).before
    if not old["nodes"][c.node]["stalled"]:
        yield state["term"] == old["nodes"][c.node]["term"], "its term changed"
        if c.node in step.run.sim.quorums.voters:
            yield log(step.after, c.node) == log(old, c.node), "its log changed"


@checks("restart.empty")
def restart_empty(c):
    yield c.step.find("restarted", c.node), "it does not restart"
    yield not (log(c.step.after, c.node) or c.step.node(c.node)["snapshot"]), "it has entries"


def _groups(step: Step) -> set[frozenset[str]]:
    """Return the groups of a clean partition, or none if the cuts do not form one."""
    nodes = step.after["nodes"]
    groups = {frozenset(b for b in nodes if not step.is_cut(a, b)) for a in nodes}
    return groups if sum(map(len, groups)) == len(nodes) else set()


@checks("cut", "cut.groups", "heal")
def network(c):
    yield c.step.find("link_changed"), "no link changes"
    groups = _groups(c.step)
    if c.name == "cut":
        yield len(groups) > 1 and frozenset(listed(c.nodes)) in groups, f"the groups are {groups}"
    else:
        yield len(groups) == c.sentence.params.get("count", 1), f"the groups are {groups}"


@checks("majority", "minority")
def the_leader(c):
    yield _is_the_leader(c.step.after, c.node), "it is not the latest leader"
    if c.name == "majority":
        yield c.step.reaches_majority(c.node), "it reaches no majority"
        yield not c.step.node(c.node)["paused"], "it is paused"
