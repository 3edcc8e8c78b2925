"""Checks of the sentences about elections, faults and recoveries."""

from itertools import takewhile

from tests.story.oracle_clauses import checks, listed, named
from tests.story.oracle_facts import Step, leaders, log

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


@checks("campaign", "campaign.retry", "campaign.pre_vote", "stuck.pre_vote", "stuck.plain")
def times_out(c):
    yield c.step.find("timer_fired", c.node), "no timer fired"


@checks("campaign", "campaign.retry", "campaign.also", "campaign.plain", "campaign.after_pre_vote")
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


@checks("campaign.minority", "stuck.minority", "minority")
def lacks_majority(c):
    yield not c.step.reaches_majority(c.recall("node")), "it reaches a majority"


@checks("campaign.failing")
def no_winner(c):
    yield _campaigns_since_election(c.step) >= 2, "the previous campaigns did not fail"
    yield not c.step.find("role_changed", to="leader"), "a candidate wins"
    for node in leaders(c.step.after):
        own, states = c.step.node(node), c.step.after["nodes"].items()
        following = {n for n, s in states if (s["leader"], s["term"]) == (node, own["term"])}
        has_majority = c.step.is_majority(node, following & c.step.receivers(node))
        yield own["paused"] or not has_majority, f"{node} leads a majority"


@checks("stuck")
def term_rises(c):
    if c.step.run.sim.protocol != "zab":
        old = c.step.before["nodes"][c.node]["term"]
        yield c.step.node(c.node)["term"] > old, "its term does not rise"


@checks("campaign.untold")
def has_campaigned(c):
    step = next(each for each in (c.step, *c.step.earlier()) if campaigns(each, c.node))
    yield step.node(c.node)["term"] == c.term, "it asked in another term"


@checks("campaign.rival")
def competes(c):
    own = c.step.node(c.recall("node"))
    for state in map(c.step.node, c.nodes):
        yield state["state"] == own["state"] and not state["crashed"], "it is not a candidate"
        yield c.step.run.is_paxos or state["term"] == own["term"], "it has another term"


@checks("campaign.also")
def has_rival(c):
    states = (state for node, state in c.step.after["nodes"].items() if node != c.node)
    yield any(each["state"] == c.step.node(c.node)["state"] for each in states), "it is alone"


@checks("campaign.unheard")
def unheard(c):
    yield c.leader in leaders(c.step.after), "that node does not lead"
    yield c.step.is_cut(c.leader, c.recall("node")), "the link is not cut"


def _last_attempt(c) -> tuple[Step, list[Step]]:
    """Return the step in which a sentence's candidate last campaigned, and the steps since."""
    since = [*takewhile(lambda each: not _asks(each, c), c.step.earlier())]
    return c.step.run.steps[max(0, c.step.number - len(since) - 1)], since


def _asks(step: Step, c) -> bool:
    is_pre_vote = c.step.find("pre_voted", why="self") and not c.step.find("voted", why="self")
    return any(is_pre_vote or e.kind != "pre_voted" for e in campaigns(step, c.candidate))


RETRIES = tuple(
    f"retry.{each}"
    for each in (
        "few",
        "few.pre_vote",
        "refused",
        "refused.plain",
        "unlinked",
        "unlinked.old",
        "unlinked.new",
        "outbid",
        "unsynchronized",
    )
)


@checks(*RETRIES)
def has_not_won(c):
    attempt, since = _last_attempt(c)
    yield campaigns(attempt, c.candidate), "it never campaigned"
    yield not any(each.find("role_changed", c.candidate, to="leader") for each in since), "it won"
    if c.name.startswith("retry.few"):
        yield campaigns(c.step, c.candidate), "it has not given up"
    if c.name.startswith("retry.unlinked"):
        linked = {n for n, s in c.step.after["nodes"].items() if not s["crashed"]}
        linked -= {
            n for n in linked if c.step.is_cut(n, c.candidate) or c.step.is_cut(c.candidate, n)
        }
        yield not c.step.is_majority(c.candidate, linked), "it reaches a majority"
        if c.name != "retry.unlinked":
            new, old = c.step.voter_sets(c.candidate)
            half = old if c.name.endswith(".old") else new
            yield 2 * len(half & linked) <= len(half), "it reaches a majority of that half"
    elif c.name.startswith("retry.refused"):
        fields = {"for_": c.candidate, "granted": False}
        found = {e.node for s in since for k in ("voted", "pre_voted") for e in s.find(k, **fields)}
        yield set(c.nodes) <= found, f"only {found} refused"
    elif c.name == "retry.outbid":
        yield attempt.node(c.candidate)["term"] == c.term, "that was not its ballot"
        yield any(s.find("role_changed", c.candidate, why="higher_ballot") for s in since), "none"
    elif c.name == "retry.unsynchronized":
        phase = c.step.before["nodes"][c.candidate]["phase"]
        yield phase in ("discovery", "synchronization"), f"its phase was {phase}"
    elif c.step.run.sim.protocol == "zab":
        yield c.step.before["nodes"][c.candidate]["phase"] == "election", "it had chosen a leader"


@checks("retry.split")
def split_vote(c):
    votes = [*c.step.so_far("voted", term=c.term, granted=True)]
    yield not any(c.step.so_far("role_changed", to="leader", term=c.term)), "that term had a winner"
    voters = c.step.voter_sets(c.nodes[0])[0]
    refusers = ({e.node for e in c.step.so_far("voted", term=c.term, for_=n)} for n in c.nodes)
    abstainers = set.intersection(*refusers) - {each.node for each in votes}
    yield c.step.is_majority(c.nodes[0], voters - abstainers), f"{abstainers} refused them all"
    starts = [
        each
        for node in c.nodes
        for each in c.step.earlier()
        if each.find("voted", node, term=c.term, why="self")
    ]
    last = max(starts, key=lambda each: each.number, default=c.step)
    rivals = [node for node in c.nodes if last.node(node)["term"] <= c.term]
    yield len(rivals) > 1, "the others had left that term before the last one campaigned"
    for node in c.nodes:
        backers = {each.node for each in votes if each.data["for"] == node}
        yield node in backers, f"{node} was not a candidate"
        yield not c.step.is_majority(node, backers), f"{node} had the votes"
        others = (_electorate(c, each) for each in c.nodes if each != node)
        yield any(_electorate(c, node) & each for each in others), f"{node} asked other voters"


def _electorate(c, candidate: str) -> set[str]:
    """Return the nodes that a candidate could reach when it asked, or that have answered it."""
    asked = next(s for s in c.step.earlier() if s.find("voted", candidate, term=c.term, why="self"))
    answered = {each.node for each in c.step.so_far("voted", term=c.term, for_=candidate)}
    return asked.receivers(candidate) | answered


@checks("stuck", "stuck.pre_vote", "stuck.plain", "campaign.retry")
def keeps_trying(c):
    yield campaigns(c.step, c.node), "it does not campaign"
    yield _campaigns_since_election(c.step, c.node), "this is its first try"
    yield not c.step.find("role_changed", c.node, to="leader"), "it wins"


@checks("stuck.minority", "retry.split", "append.minority", "append.alone", "read")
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


@checks("refused.term")
def refused_for_its_term(c):
    yield c.step.find("voted", c.node, for_=c.candidate, granted=False), "it refuses nothing"
    yield c.step.before["nodes"][c.node]["term"] == c.term, "that was not its term"
    request = c.step.find("message_delivered", c.node, candidateId=c.candidate)[-1].data
    yield request["term"] < c.term, "the request's term is not older"


@checks("abandoned")
def abandons_its_election(c):
    changes = c.step.find("role_changed", c.node, from_="candidate", to="follower")
    yield changes, "it abandons no election"
    yield c.step.find("term_changed", c.node, to=c.term, by=c.sender), "it adopts no such term"


@checks("outvoted")
def has_lost_its_election(c):
    wins = c.step.find("role_changed", c.leader, to="leader")
    yield wins, "it has not just won"
    rivals = [
        name
        for name, each in c.step.after["nodes"].items()
        if (each["state"], each["term"], each["crashed"])
        == ("candidate", wins[0].data["term"], False)
    ]
    yield list(c.nodes) == rivals, f"the term's other candidates are {rivals}"
    yield c.step.has_guarantees, "another candidate may win too"


@checks("agreed", "agreed.plain")
def agreed(c):
    yield c.step.find("phase_changed", c.node, to="discovery", leader=c.node), "it wins no vote"
    if c.name == "agreed":
        voters = {each.node for each in c.step.so_far("vote_changed", to=c.node)}
        yield c.step.is_majority(c.node, voters), f"only {voters} voted for it"
        tally = next(c.step.so_far("vote_seen", c.node), None)
        size = len(c.step.voter_sets(c.node)[0])
        yield 2 * (tally.data["votes"] if tally else 1) > size, "it counted no majority"


@checks("agreed", "agreed.outdated")
def is_still_backed(c):
    own, states = c.step.node(c.node)["vote"], c.step.after["nodes"].items()
    backers = {node for node, state in states if state["vote"] == own}
    yield c.step.find("phase_changed", c.node, to="discovery", leader=c.node), "it wins no vote"
    yield c.step.is_majority(c.node, backers) == (c.name == "agreed"), f"{backers} vote for it now"


@checks("agreed.next")
def has_yet_to_lead(c):
    yield c.recall("node") not in leaders(c.step.after), "it leads already"


def rank(step: Step, node: str) -> tuple[int, int, int]:
    """Return the epoch and the last zxid that a ZAB election compares."""
    state, entries = step.node(node), log(step.after, node)
    last = entries[-1] if entries else state["snapshot"] or {"term": 0, "index": 0}
    return state["term"], last["term"], last["index"]


@checks("outranks.lower", "outranks.higher")
def wins_a_tie(c):
    node = c.recall("node")
    tied = [each for each in c.step.after["nodes"] if rank(c.step, each) == rank(c.step, node)]
    is_lower = c.name == "outranks.lower"
    prefers_highest = c.step.after["options"].get("tie_break") == "highest_id"
    yield is_lower != prefers_highest, "ties go the other way"
    yield node != (max(tied) if is_lower else min(tied)), f"it beats none of {tied}"


@checks("outranks.epoch", "outranks.history")
@checks("outranks.epoch.id", "outranks.history.id")
def outranks(c):
    node = c.recall("node")
    own, other = rank(c.step, node), rank(c.step, c.other)
    holds = {
        "outranks.epoch": own[0] > other[0],
        "outranks.history": own[0] == other[0] and own > other,
    }
    yield holds[c.name.removesuffix(".id")], f"they have {own} and {other}"


@checks("elected.counted")
def counts_votes(c):
    step, (voters, *old) = c.step, c.step.voter_sets(c.node, c.step.before)
    yield c.size == len(voters) and not old, f"the voters are {voters, *old}"
    count = tally(step, c.node)
    if step.run.sim.protocol == "raft" and c.node not in voters:
        count -= 1  # The event includes its own vote.
    yield c.count == count, f"it counts {count}"


def tally(step: Step, node: str) -> int | None:
    """Return the last count of supporters that a node makes in a step."""
    fields = {"vote_counted": "votes", "promise_counted": "promises", "answer_counted": "answers"}
    counts = [e for kind in fields for e in step.find(kind, node) if not e.data.get("pre")]
    return counts[-1].data[fields[counts[-1].kind]] if counts else None


@checks("elected", "elected.counted", "elected.plain", "elected.changing")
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


@checks("elected.changing", "elected.again")
def keeps_changing(c):
    winners = [each.node for each in c.step.so_far("role_changed", to="leader")]
    yield c.step.find("role_changed", c.node, to="leader"), "it does not win"
    yield len(winners) >= 3, "there were fewer than three leaders"
    is_same = len(set(winners[:3])) == 1
    yield is_same == (c.name == "elected.again"), f"the last winners are {winners[:3]}"


@checks("stale")
def stale(c):
    term = c.step.node(c.recall("node"))["term"]
    older = {node for node in leaders(c.step.after) if c.step.node(node)["term"] < term}
    yield set(listed(c.nodes)) == older, f"the leaders of earlier terms are {older}"


@checks("leaders", "leaders.two")
def several_leaders(c):
    yield set(c.nodes) == leaders(c.step.after), f"the leaders are {leaders(c.step.after)}"
    yield (len(c.nodes) == 2) == (c.name == "leaders.two"), "both means two"


@checks("inherited", "inherited.plain")
def inherited(c):
    node = c.recall("node")
    state, entries = c.step.node(node), log(c.step.after, node)
    if c.step.run.is_paxos:
        events = (*c.step.find("accepted", node), *c.step.find("proposed", node))
        pool = [each.data["entry"] for each in events if each.data["why"] == "reported"]
    elif c.name == "inherited.plain":
        pool = [each for each in entries if not c.step.was_committed(each)]
        pool = [e for e in pool if e["term"] < state["term"] or c.step.run.sim.protocol == "zab"]
    else:
        yield c.step.run.keeps_rules, NOT_STANDARD
        yield c.term == state["term"] and c.step.run.sim.protocol == "raft", "wrong term"
        pool = [e for e in entries if e["index"] > state["commitIndex"] and e["term"] < c.term]
    doubtful = [each for each in pool if not c.step.was_committed(each)]
    yield named(c.entries, pool) or named(c.entries, doubtful), f"it inherits {pool}"


@checks("step_down", "step_down.message")
def names_sender(c):
    yield c.step.find("message_delivered", c.node, from_=c.sender), "it gets no such message"


@checks("step_down", "step_down.message", "step_down.removed", "step_down.plain")
@checks("step_down.minority", "step_down.joint", "step_down.few")
def step_down(c):
    events = c.step.find("role_changed", c.node, from_="leader")
    yield events, "it does not step down"
    why = events[0].data["why"]
    is_unheard = c.name in ("step_down.minority", "step_down.joint", "step_down.few")
    yield is_unheard == (why in ("check_quorum", "no_quorum")), f"why is {why}"
    if c.name == "step_down":
        yield why in ("higher_term", "higher_ballot", "unpromised", "newer_epoch"), f"why is {why}"
        if "term" in c.sentence.params:
            seen = [each.data for each in c.step.find("message_delivered", c.node)]
            terms = {c.step.node(c.node)["term"], *(each["term"] for each in seen)}
            yield c.term in terms, f"it sees {terms}"
            yield c.term > c.step.before["nodes"][c.node]["term"] or not seen, "that is not later"
    elif c.name in ("step_down.minority", "step_down.joint"):
        yield c.step.run.sim.quorums.are_majorities, NOT_STANDARD
        is_joint = len(c.step.voter_sets(c.node)) == 2
        yield is_joint == (c.name == "step_down.joint"), "it has another configuration"
    elif c.name == "step_down.removed":
        yield why == "removed" and c.node not in c.step.node(c.node)["members"], "it is a member"


@checks("rejoin", "rejoin.behind")
def rejoin(c):
    heard = (c.step.find("message_delivered", node, from_=c.leader) for node in c.nodes)
    yield any(heard), "none of them hears from it now"
    for state in map(c.step.node, c.nodes):
        yield state["leader"] == c.leader and state["state"] != "leader", "it does not follow it"
        yield c.sentence.params.get("term", state["term"]) == state["term"], "wrong term"


@checks("gaps")
def gaps(c):
    node = c.recall("node")
    filled = [*c.step.find("accepted", node, why="gap"), *c.step.find("proposed", node, why="gap")]
    yield c.count == len(filled), f"it fills {len(filled)}"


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


@checks("members.abandoned")
def abandons_change(c):
    node = c.recall("node")
    yield set(c.nodes) == set(c.step.before["nodes"][node]["learners"]), "it has other learners"
    yield node not in leaders(c.step.after), "it still leads"
    yield not c.step.find("configuration_changed", node, why="appended"), "it appends the change"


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
    crash = next(each for each in step.earlier() if each.find("crashed", c.node))
    old = crash.before
    yield not crash.find("crashed", c.node, wiped=True), "its disk was wiped"
    if not old["nodes"][c.node]["stalled"]:
        yield state["term"] == old["nodes"][c.node]["term"], "its term changed"
        if c.node in step.run.sim.quorums.voters:
            yield log(step.after, c.node) == log(old, c.node), "its log changed"


@checks("reapply")
def reapply(c):
    states = [c.step.node(each.node) for each in c.step.find("restarted")]
    yield states, "no node restarts"
    for state in states:
        yield state["lastApplied"] < state["log"][-1]["index"], "it has nothing to apply"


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


@checks("cut.groups")
def names_groups(c):
    rest, said = c.groups, set()
    while not isinstance(rest, list):
        said.add(frozenset(rest.params["b"]))
        rest = rest.params["a"]
    yield {*said, frozenset(rest)} == _groups(c.step), f"the groups are {_groups(c.step)}"


@checks("majority", "minority")
def the_leader(c):
    yield _is_the_leader(c.step.after, c.node), "it is not the latest leader"
    if c.name == "majority":
        yield c.step.reaches_majority(c.node), "it reaches no majority"
        yield not c.step.node(c.node)["paused"], "it is paused"
