"""The answers give the fact that decides: the fault that matters, the node that disrupts, the disks."""

from itertools import combinations

import pytest

from raftviz import Simulation
from raftviz.explain.narrate import describe_resolution
from tests.explanations.facts import Facts
from tests.explanations.oracle import check_claims, check_resolutions, check_situation
from tests.explanations.situations import FIRST_MEMBERS_SEED, false_claims
from tests.narrate.sentences import keys_of

WRITE = {"write": {"key": "x", "value": 1}}
DEAF_FOLLOWER = {"cut": {"from": "node1", "to": "node2"}}
LOSSY_LINK = {"link": {"from": "node1", "to": "node2", "loss": 0.8}}


def playing(*commands, protocol="raft", nodes=5, seed=7, **options):
    """Return a cluster that follows node1 and then runs the commands, after checking its answers."""
    sim = Simulation(nodes, protocol=protocol, seed=seed, timers="auto", options=options)
    for command in ({"timeout": "node1"}, {"settle": True}, {"advance": 100}, *commands):
        sim.do(command)
    facts = Facts(sim, sim.waiting())
    assert [*check_situation(facts), *check_claims(facts), *check_resolutions(facts)] == []
    return sim


def keys(phrases):
    return [each.key.removeprefix("waits.").removeprefix("cluster.") for each in phrases]


@pytest.mark.slow
def test_answer_is_decisive_while_members_change():
    assert false_claims("raft", FIRST_MEMBERS_SEED + 13) == []


@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_paused_leader_is_named_rather_than_a_link_between_followers(protocol):
    sim = playing({"cut": ["node4", "node5"]}, {"pause": "node1"}, protocol=protocol)
    assert sim.summary().said[1].params["peers"] == ["node1"]
    assert sim.waiting()[0].reason.phrases[:2] == sim.summary().said


def test_link_that_endangers_the_leader_is_named_rather_than_an_isolated_node():
    assert keys(playing({"isolate": "node5"}, DEAF_FOLLOWER).summary().said) == [
        "leads.cut",
        "cut.one_way",
    ]


def test_link_that_matters_is_named_among_several():
    elect = ({"timeout": "node5"}, {"advance": 100})
    sim = playing(
        *elect,
        {"cut": ["node1", "node2"]},
        {"cut": ["node2", "node3"]},
        {"cut": ["node4", "node5"]},
    )
    assert sim.summary().said[1].params == {"a": "node4", "b": "node5"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "fault", "headline"),
    [
        ({}, DEAF_FOLLOWER, "leads.cut"),
        ({}, {"cut": {"from": "node2", "to": "node1"}}, "commits"),
        ({"learners": ["node2"]}, DEAF_FOLLOWER, "commits"),
        ({"protocol": "multipaxos"}, DEAF_FOLLOWER, "leads.cut"),
        ({"protocol": "zab"}, DEAF_FOLLOWER, "commits.following"),
        ({"pre_vote": True}, DEAF_FOLLOWER, "commits.pre_vote"),
        ({"pre_vote": True}, LOSSY_LINK, "commits.pre_vote"),
        ({"leader_stickiness": True}, DEAF_FOLLOWER, "commits.stickiness"),
        ({"leader_stickiness": True}, LOSSY_LINK, "leads.cut"),
        ({"noop_on_election": True}, {"remove_node": "node1"}, "configuration"),
    ],
)
def test_leader_is_in_doubt_only_if_it_can_fall(settings, fault, headline):
    sim = playing(fault, **settings)
    summary = sim.summary()
    sim.do({"advance": 2000})
    stays = sim.counts().won == 1
    assert (keys(summary.said)[0], summary.outlook == "commits") == (headline, stays)


def test_leader_that_removes_itself_is_in_doubt_after_the_configuration_has_arrived():
    sim = playing({"remove_node": "node1"}, {"deliver": {"from": "node1"}}, noop_on_election=True)
    assert keys(sim.summary().said) == ["leader.leaving"]


def test_election_that_reaches_the_leader_through_another_node_counts():
    links = [
        ("node1", "node2"),
        *(("node2", n) for n in ("node1", "node4", "node5")),
        ("node3", "node1"),
    ]
    sim = playing(*({"cut": {"from": a, "to": b}} for a, b in links))
    assert keys(sim.summary().said)[0] == "leads.cut"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "headline"), [({}, "leads.removed"), ({"pre_vote": True}, "commits.pre_vote")]
)
def test_removed_node_is_named_before_it_times_out(options, headline):
    sim = playing(WRITE, {"advance": 100}, {"remove_node": "node2"}, {"advance": 100}, **options)
    assert keys(sim.summary().said) == [headline, "removed.one"]
    assert sim.summary().said[1].params["peers"] == ["node2"]


def test_several_removed_nodes_are_named():
    smaller = {"reconfigure": ["node1", "node2", "node3"]}
    sim = playing(WRITE, {"advance": 100}, smaller, {"advance": 100}, membership="joint")
    assert keys(sim.summary().said) == ["leads.removed", "removed.many"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "cause", "remedy"),
    [
        ({"remove_node": "node2"}, "removed", {"crash": "node2"}),
        ({"cut": {"from": "node1", "to": "node2"}}, "cut", None),
    ],
)
def test_node_that_keeps_deposing_leaders_is_named_with_a_remedy(fault, cause, remedy):
    deaf = [{"cut": {"from": n, "to": "node2"}} for n in ("node3", "node4", "node5") if not remedy]
    sim = playing(WRITE, {"advance": 100}, fault, *deaf, WRITE, {"advance": 3000})
    answer = sim.waiting()[0]
    symptom, why = answer.reason.phrases[1:3]
    assert (symptom.key, symptom.params, why.cause) == (
        "waits.unstable.disrupted",
        {"node": "node2"},
        cause,
    )
    assert answer.helps == (remedy or {"heal": True},)
    sim.do(answer.helps[0])
    sim.do({"advance": 1500})
    won = sim.counts().won
    sim.do({"advance": 1500})
    assert sim.counts().won == won


def test_fast_clock_that_defeats_elections_is_named_with_a_remedy():
    sim = playing(
        {"network": {"latency": [20, 30]}},
        {"clock": {"node": "node2", "rate": 10}},
        {"advance": 1500},
        nodes=3,
    )
    answer = sim.waiting()[0]
    assert "unstable.clock" in keys(answer.reason.phrases)
    assert answer.helps == ({"clock": {"node": "node2", "rate": 1}},)
    assert "help.clock" in keys_of(describe_resolution(*answer.advice))


def test_message_loss_that_defeats_elections_has_a_remedy():
    answer = playing({"network": {"loss": 0.7}}, {"advance": 3000}, nodes=3, seed=7).waiting()[0]
    assert answer.helps == ({"network": {"loss": 0}},)
    assert "help.loss" in keys_of(describe_resolution(*answer.advice))


def test_leader_in_joint_consensus_is_said_to_need_both_majorities():
    apart = {"partition": [["node1", "node2", "node3"], ["node4", "node5"]]}
    sim = playing(
        WRITE,
        {"advance": 60},
        apart,
        {"reconfigure": ["node1", "node4", "node5"]},
        {"drop": "all"},
        membership="joint",
    )
    assert "leader.alone.joint" in keys(sim.waiting()[0].reason.phrases)


def test_election_is_not_promised_while_hopeless_candidates_reset_the_only_winners_timer():
    spokes = ({"cut": list(pair)} for pair in combinations(["node2", "node3", "node4", "node5"], 2))
    sim = playing(*spokes, {"crash": "node1"}, {"restart": "node1"})
    assert sim.summary().outlook == "unsure"


@pytest.mark.parametrize("stalled", [["node2", "node3"], ["node1"]])
def test_copies_in_memory_are_named_and_not_counted(stalled):
    sim = playing(
        *({"pause": {"disk": node}} for node in stalled), WRITE, {"advance": 100}, nodes=3
    )
    reason = next(each.reason for each in sim.waiting() if each.about[:2] == ("entry", "node1"))
    on_disk = {node for node in sim.node_ids if sim.state(node)["disk"]["lastIndex"]}
    assert {node for node, dot in reason.counts[0].members.items() if dot != "none"} == on_disk
    assert [each.params["peers"] for each in reason.phrases if "unsaved" in each.key] == [stalled]


@pytest.mark.slow
def test_zab_node_that_hears_nobody_is_repaired_rather_than_outraced():
    deaf = ({"cut": {"from": n, "to": "node2"}} for n in ("node1", "node3", "node4", "node5"))
    sim = playing(
        {"advance": 300}, *deaf, {"crash": "node1"}, {"advance": 700}, protocol="zab", seed=2
    )
    assert sim.summary().outlook == "unsure"
    for command in (*sim.waiting()[0].advice[1], {"advance": 1500}):
        sim.do(command)
    assert sim.summary().leader


def test_cluster_without_a_quorum_needs_a_repair_although_its_last_write_commits():
    sim = playing(WRITE, {"advance": 21}, {"crash": ["node3", "node4", "node5"]})
    assert any("restart" in command for command in sim.waiting()[0].advice[1])


@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_paused_leader_is_named_rather_than_a_crashed_follower(protocol):
    sim = playing({"crash": "node5"}, {"pause": "node1"}, protocol=protocol)
    assert sim.summary().said[1].params["peers"] == ["node1"]


@pytest.mark.parametrize("option", ["pre_vote", "leader_stickiness"])
def test_option_on_the_leader_alone_does_not_protect_it(option):
    sim = playing({"option": {option: True, "node": "node1"}}, {"cut": ["node1", "node2"]}, nodes=3)
    assert keys(sim.summary().said)[0] == "leads.cut"


def test_removed_node_is_named_between_leaders_despite_another_fault():
    sim = playing({"crash": "node5"}, WRITE, {"advance": 100}, {"remove_node": "node2"})
    sim.do({"advance": 600})
    seen = []
    for _ in range(20):
        sim.do({"advance": 50})
        seen.append(keys(sim.summary().said))
    assert any("leaderless" in each for each in seen)
    assert all("removed" in "".join(each) for each in seen)


@pytest.mark.parametrize("remedy", ["crash", "isolate"])
def test_advice_does_not_bring_a_removed_node_back(remedy):
    wait = {"advance": 100}
    sim = playing(WRITE, wait, {"remove_node": "node2"}, wait, {remedy: "node2"})
    sim.do({"advance": 1000})
    assert not {"restart", "heal"} & {name for each in sim.waiting()[0].advice[1] for name in each}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
@pytest.mark.parametrize(("delay", "outlook"), [(1, "commits"), (400, "unsure")])
def test_side_that_cannot_elect_is_promised_no_commit_before_a_timeout(protocol, delay, outlook):
    sim = playing(
        {"heartbeat": "node1"},
        {"delay": {"messages": {"to": "node5"}, "by": delay}},
        {"settle": True},  # It holds back the timers, which can leave them overdue.
        {"partition": [["node1", "node2"], ["node3", "node4", "node5"]]},
        protocol=protocol,
        election_quorum=4,
        commit_quorum=2,
    )
    assert sim.summary().outlook == outlook


def test_entry_waits_for_no_heartbeat_from_a_leader_that_is_handing_over():
    sim = playing(
        {"settle": True},
        WRITE,
        {"transfer": {"to": "node2"}},
        {"deliver": {"to": "node2"}},
        nodes=2,
    )
    reasons = [keys(each.reason.phrases) for each in sim.waiting() if each.about[0] == "entry"]
    assert reasons
    assert all("leader.handover" in said and "timer.heartbeat" not in said for said in reasons)


@pytest.mark.slow
def test_crashed_leaders_entry_prevents_an_election_once_it_arrives():
    # Only node3 has the links to win, and the entry is on its way to all the others.
    faults = ({"cut": ["node2", "node4"]}, WRITE, {"drop": {"to": "node3"}}, {"crash": "node1"})
    assert playing(*faults, nodes=4).summary().outlook == "electing"
    assert playing(*faults, {"settle": True}, nodes=4).summary().outlook == "blocked"


def test_side_still_commits_if_a_proposer_without_a_vote_takes_over():
    roles = {"proposers": ["node1", "node3"], "acceptors": ["node1", "node2"]}
    sim = playing({"timeout": "node3"}, protocol="multipaxos", nodes=3, **roles)
    assert sim.summary().outlook == "commits"


def test_entry_waits_for_no_message_from_a_leader_that_may_leave_first():
    def explain_last_entry(sim):
        answers = [each for each in sim.waiting() if each.about[:2] == ("entry", "node1")]
        return keys(answers[-1].reason.phrases)

    sim = playing(WRITE, {"settle": True}, {"remove_node": "node1"})
    assert explain_last_entry(sim) == ["entry", "entry.copies", "peer.sent.many"]
    sim.do(WRITE)
    assert explain_last_entry(sim) == ["entry", "entry.copies", "leader.leaving"]


@pytest.mark.slow
@pytest.mark.parametrize("membership", ["single", "joint"])
def test_cluster_is_not_called_blocked_while_it_adds_a_node_that_could_win(membership):
    # Only node4 has the links to a majority, but it does not know yet that it will be a member.
    commands = (WRITE, {"settle": True}, {"add_node": "node4"}, {"crash": "node3"}, DEAF_FOLLOWER)
    sim = playing(*commands, nodes=3, membership=membership)
    while "node4" not in sim.state("node4")["members"]:
        assert sim.summary().outlook == "unsure"
        sim.do({"step": 1})
    sim.do({"advance": 3000})
    assert sim.state("node4")["state"] == "leader"


@pytest.mark.slow
def test_cluster_is_not_called_blocked_while_a_paused_leaders_new_configuration_is_in_flight():
    sim = playing(WRITE, {"settle": True}, {"add_node": "node3"}, nodes=2)
    while "node3" not in sim.state("node1")["members"]:
        sim.do({"step": 1})
    sim.do({"pause": "node1"})
    assert sim.summary().outlook == "unsure"
    sim.do({"settle": True})
    assert sim.summary().outlook == "electing"
