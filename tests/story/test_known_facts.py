"""The story's lists are complete, and it names a cause only if an event or a field shows it."""

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from tests.story.oracle import check_story
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, after, claims, elected, sentences, write


def followers(sim: Simulation) -> list[str]:
    return [node for node in sim.node_ids if node != sim.leader]


def checked(play) -> dict:
    """Run `play`, check its story with the oracle, and return the story's claims."""
    sim, steps = record(play)
    assert not list(check_story(sim.story(), steps))
    return claims(*sim.story())


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_late_entry_names_every_receiver(protocol):
    sim = elected(protocol)
    others = followers(sim)
    write(sim, "y", 2, 3)
    told = claims(*after(sim, {"crash": "leader"}, 100))
    first = told["sent_before_crash.entries"]["receiver"]
    assert sorted([first, *told["in_flight.copies"]["nodes"]]) == others


def test_late_entry_also_names_the_nodes_that_already_have_it():
    def play():
        sim = elected()
        early, *_ = followers(sim)
        sim.do({"network": {"latency": [20, 20]}})
        write(sim, "y", 2, 0)
        after(sim, {"deliver": {"to": early}}, {"crash": "leader"}, 100)
        return sim

    told = checked(play)
    first = told["sent_before_crash.entries"]["receiver"]
    assert len({first, *told["in_flight.copies"]["nodes"], *told["arrived"]["nodes"]}) == 4


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_commit_after_a_restart_names_the_returning_node_and_no_dropped_message(protocol):
    sim = elected(protocol)
    *down, _ = followers(sim)
    after(sim, *({"crash": node} for node in down))
    write(sim, "z", 3, 100)
    told = claims(*after(sim, {"restart": down[0]}, 140))
    assert told["resent.back"]["peers"] == down[:1] and "resent" not in told


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_applying_again_is_explained_at_the_first_restart_with_a_committed_write(protocol):
    sim = elected(protocol)
    node = followers(sim)[0]
    reboot = ({"crash": node}, {"restart": node}, 300)
    assert "reapply" not in claims(*after(sim, *reboot))
    write(sim, "x", 1)
    assert any(each.startswith("reapply") for each in claims(*after(sim, *reboot)))
    assert not any(each.startswith("reapply") for each in claims(*after(sim, *reboot)))


def test_snapshot_that_arrives_too_late_is_told():
    def play():
        sim = Simulation(3)
        after(sim, {"timeout": "node1"}, 100, {"isolate": "node3"})
        write(sim, "x", 1)
        after(sim, {"snapshot": "node1"}, {"heal": True}, {"heartbeat": "node1"})
        after(sim, {"duplicate": "all"}, {"settle": True})
        return sim

    assert checked(play)["message_delivered.InstallSnapshot.outdated"]["node"] == "node3"


def test_loss_names_its_node_and_the_repair_that_caused_it():
    story = lessons.run(lessons.load("log-repair")).simulation.story()
    moment = next(each for each in story if each.loss and each.nodes == ("f",))
    assert moment.loss.params["nodes"] == ["f"]
    assert claims(moment)["repaired"] == {"node": "f", "leader": "L"}


def test_only_one_acceptor_completes_the_majority_for_a_second_value():
    sim = Simulation(3, 1, "paxos", {"bugs": ["own-value-first"]}, timers="auto")
    write(sim, "x", 1, 0, to="node1")
    after(sim, {"deliver": "Prepare"}, {"deliver": "Prepare"}, {"deliver": "Accept"})
    sim.do({"drop": "all"})
    write(sim, "x", 2, 100, to="node2", client="ann")
    told = (each for moment in sim.story() for each in sentences(moment.sentence))
    keys = [each.params["message"].key for each in told if "message" in each.params]
    agreement = [key for key in keys if key.startswith("broken.paxos.agreement")]
    assert agreement == ["broken.paxos.agreement", "broken.paxos.agreement.again"]


def test_now_says_that_a_node_is_down_rather_than_cut_off():
    sim = elected()
    node = followers(sim)[0]
    after(sim, {"isolate": node}, {"crash": node})
    assert sim.summary().said[1].cause == "down"


def test_late_entry_does_not_hide_a_second_one():
    def play():
        sim = elected()
        write(sim, "y", 2, 1, client="ann")
        write(sim, "z", 3, 1, client="bob")
        after(sim, {"crash": "leader"}, 100)
        return sim

    told = checked(play)
    assert told["sent_before_crash.entries"]["receiver"] in told["in_flight"]["nodes"]


def test_entry_that_crosses_a_new_cut_names_only_the_nodes_behind_it():
    sim = elected()
    leader, behind = sim.leader, followers(sim)[:2]
    sim.do({"network": {"latency": [20, 20]}})
    write(sim, "y", 2, 15)  # A link is cut at its midpoint, which the messages have passed.
    told = claims(*after(sim, *({"cut": [leader, node]} for node in behind), 100))
    assert {told["sent_before_cut"]["receiver"], *told["in_flight"]["nodes"]} == set(behind)


@pytest.mark.parametrize("bugs", [[], ["commit-old-terms"]])
def test_run_with_a_bug_neither_blames_the_no_op_nor_trusts_a_snapshot(bugs):
    sim = Simulation(3, 1, options={"snapshot_threshold": 2, "bugs": bugs})
    after(sim, {"timeout": "node1"}, {"settle": True})
    for value in (1, 2):
        write(sim, "x", value, 50)
    told = claims(*after(sim, {"crash": "node1"}, {"timeout": "node2"}, {"settle": True}))
    assert told.keys() & {"no_noop", "stored.all"} == (set() if bugs else {"no_noop", "stored.all"})


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_new_leader_names_the_holders_of_its_entry(protocol):
    sim = elected(protocol)
    missed = followers(sim)[0]
    after(sim, {"crash": missed})
    write(sim, "y", 2, 0)
    told = claims(*after(sim, {"crash": "leader"}, 1000))
    holders = [node for node in sim.node_ids if node != missed]
    assert told["stored"] == {"nodes": holders, "entries": ["y=2"]}


def test_holders_of_many_entries_are_those_of_the_last():
    def play():
        sim = elected(nodes=3, noop_on_election=True)
        for value in (1, 2, 3):
            write(sim, "x", value, 60)
        after(sim, *({name: node} for name in ("crash", "restart") for node in sim.node_ids), 500)
        return sim

    told = checked(play)
    assert told["stored.all"]["entries"][0].params == {"entry": "x=3"}
    assert "no_noop" not in told


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_resumed_node_is_said_to_have_the_rest_of_its_queue(protocol):
    def play():
        sim = elected(protocol, 3)
        first, second = followers(sim)
        after(sim, {"pause": first})
        write(sim, "y", 2, 100)
        after(sim, {"pause": second})
        write(sim, "z", 3, 50)
        after(sim, {"resume": first}, 1)
        return sim

    told = checked(play)
    assert (told["received"]["entries"], told["queued"]["entries"]) == (["y=2"], ["z=3"])


def test_refusal_names_the_holders_of_the_entry_that_the_candidate_lacks():
    sim = Simulation(5, 1)
    after(sim, {"timeout": "node1"}, {"settle": True})
    write(sim, "y", 2, 0)
    after(sim, {"deliver": {"to": "node2"}}, {"drop": "all"}, {"timeout": "node3"})
    told = claims(*after(sim, {"deliver": {"to": "node2"}}))
    assert "refused" in told and told["stored"] == {"nodes": ["node1", "node2"], "entries": ["y=2"]}


@pytest.mark.parametrize("mode", ["linearizable", "follower"])
def test_read_that_waits_for_a_write_names_the_missing_no_op(mode):
    def play():
        sim = elected(read_mode=mode)
        node = sim.leader if mode == "linearizable" else followers(sim)[0]
        after(sim, {"read": {"key": "x", "to": node}}, 100)
        return sim

    assert "no_noop" in checked(play)
    wait = next(each for each in play().waiting() if each.about[0] == "client")
    assert "waits.noop" in [each.key for each in wait.reason.phrases[:3]]


def test_read_that_waits_for_the_no_op_itself_does_not_blame_it():
    sim = Simulation(3, 1, options={"noop_on_election": True}, timers="auto")
    sim.do({"run_until": {"leader": True}})
    assert list(claims(*after(sim, {"read": {"key": "x"}}))) == ["read.waits"]


def test_inherited_entry_names_the_missing_no_op_right_after_its_fate():
    sim = elected()
    write(sim, "y", 2, 3)
    assert "no_noop" in claims(*after(sim, {"crash": "leader"}, 700))
    wait = next(each for each in sim.waiting() if each.about[:2] == ("entry", sim.leader))
    assert wait.reason.phrases[1].key == "waits.noop"


def test_entry_beyond_the_leaders_log_names_the_missing_no_op():
    sim = Simulation(3, 1)
    after(sim, {"timeout": "node1"}, {"settle": True}, {"isolate": "node1"})
    write(sim, "x", 1, 50)
    after(sim, {"timeout": "node2"}, {"settle": True}, {"heal": True})
    after(sim, {"heartbeat": "node2"}, {"settle": True})
    wait = next(each for each in sim.waiting() if each.about[:2] == ("entry", "node1"))
    keys = [each.key for each in wait.reason.phrases]
    assert keys[keys.index("waits.entry.stays") - 1] == "waits.noop"


@pytest.mark.parametrize("delivered", [[], ["node2"]])
def test_coordinator_that_times_out_names_the_missing_votes(delivered):
    sim = Simulation(3, 1, "2pc")
    write(sim, "x", 1, 0)
    after(sim, {"deliver": {"type": "VoteRequest", "reply": False}})
    after(sim, *({"deliver": {"from": node}} for node in delivered))
    told = claims(*after(sim, {"timeout": "node1"}))
    missing = [node for node in ("node2", "node3") if node not in delivered]
    assert list(told["2pc.decided.abort.timeout"]["missing"]) == missing


def test_paxos_retry_counts_its_lost_messages_and_why_blames_no_duel():
    def play():
        sim = Simulation(4, 3, "paxos", timers="auto")
        sim.do({"network": {"loss": 0.4}})
        write(sim, "x", 1, 0, to="node1", client="ann")
        write(sim, "x", 2, 210, to="node2", client="bob")
        return sim

    assert checked(play)["decree.lost"]["count"] > 0
    keys = {each.key for wait in play().waiting() for each in wait.reason.phrases}
    assert "paxos.waits.nothing" in keys and "paxos.waits.duel" not in keys


def test_candidate_in_joint_consensus_is_said_to_lack_the_old_majority():
    def play():
        sim = elected(nodes=3, membership="joint")
        write(sim, "x", 1)
        stopped = [sim.leader, followers(sim)[0]]
        sim.do({"add_node": "node4"})
        while not sim.state("node4")["oldMembers"]:
            sim.do({"advance": 1})
        after(sim, *({"crash": node} for node in stopped), 700)
        return sim

    told = checked(play)
    assert "retry.unlinked.old" in told and "retry.few" not in told


def test_deposed_leader_only_thinks_that_it_leads_and_names_the_nodes_that_it_holds():
    sim = elected(nodes=3, pre_vote=True)
    write(sim, "x", 1)
    after(sim, {"isolate": sim.leader}, 900)
    after(sim, {"crash": sim.leader}, {"add_node": "node4"}, 300)
    headline, held = sim.summary().said
    assert (headline.key, list(held.params["nodes"])) == ("waits.cluster.stale", ["node4"])


SETTLE = {"settle": True}


def led_by_node1(protocol: str = "raft", **options) -> Simulation:
    """Return three nodes with manual timers, of which node1 leads."""
    sim = Simulation(3, protocol=protocol, options=options)
    candidates = sim.node_ids if protocol == "zab" else ["node1"]
    after(sim, *({"timeout": node} for node in candidates), SETTLE)
    assert sim.leader == "node1"
    return sim


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_crash_names_every_write_that_it_leaves_unanswered(protocol):
    def play():
        sim = led_by_node1(protocol)
        write(sim, "w", 0, 100)
        write(sim, "x", 1, 0)
        write(sim, "y", 2, 0)
        after(sim, {"drop": "all"}, {"crash": "node1"})
        return sim

    assert [*checked(play)["unknown"]["entries"]] == ["x=1", "y=2"]


@pytest.mark.parametrize("wait", [0, pytest.param(60_000, marks=pytest.mark.slow)])
def test_crash_does_not_name_the_writes_of_an_earlier_crash(wait):
    sim = elected(nodes=3)
    old = sim.leader
    write(sim, "x", 1, 0)
    write(sim, "y", 2, 0)
    after(sim, {"crash": old}, 1000, {"restart": old}, 1000 + wait, {"pause": old})
    write(sim, "z", 3, 0, to=old)
    assert [*claims(*after(sim, {"crash": old}))["unknown"]["entries"]] == ["z=3"]


def test_proposer_does_not_want_a_value_that_its_crash_has_lost():
    sim = Simulation(3, protocol="paxos")
    for value in (1, 2):
        write(sim, "x", value, 0, to="node1")
    after(sim, {"drop": "all"}, {"crash": "node1"}, {"restart": "node1"})
    told = claims(*after(sim, {"write": {"key": "x", "value": 3, "to": "node1"}}))
    assert told["decree.prepare"]["own"] == "x=3"


def test_leader_that_knew_of_a_choice_is_not_said_to_learn_it():
    def play():
        sim = led_by_node1("multipaxos")
        after(sim, {"write": {"key": "x", "value": 1}}, SETTLE)
        after(sim, {"timeout": "node3"}, {"drop": {"to": "node1"}}, SETTLE)
        after(sim, {"heartbeat": "node3"}, SETTLE)
        return sim

    assert [*checked(play)["learn.some.paxos"]["nodes"]] == ["node2"]


def test_missing_no_op_is_not_told_without_a_wait_that_it_explains():
    def play():
        sim = led_by_node1()
        after(sim, {"write": {"key": "x", "value": 1}}, SETTLE)
        after(sim, {"wipe": "node1"}, {"timeout": "node2"}, SETTLE)
        return sim

    told = checked(play)
    assert "inherited.unaware" in told and "no_noop" not in told


def test_leader_in_joint_consensus_steps_down_for_a_reason():
    def play():
        sim = led_by_node1(membership="joint", check_quorum=True)
        sim.do({"reconfigure": ["node1", "node4", "node5"]})
        while not sim.state("node1")["oldMembers"]:
            sim.do({"step": 1})
        sides = [["node1", "node2", "node3"], ["node4", "node5"]]
        after(sim, {"partition": sides}, {"option": {"timers": "auto"}}, 700)
        return sim

    assert "step_down.joint" in checked(play)


@pytest.mark.parametrize(
    ("protocol", "options"),
    [
        ("raft", {"check_quorum": True, "election_quorum": 2, "commit_quorum": 3}),
        ("raft", {"check_quorum": True, "bugs": ["commit-old-terms"]}),
        ("zab", {"bugs": ["forget-log-tail"]}),
    ],
)
def test_leader_without_a_plain_majority_rule_steps_down_for_a_reason(protocol, options):
    sim = elected(protocol, 3, **options)
    assert "step_down.few" in claims(*after(sim, {"isolate": "leader"}, 700))


@pytest.mark.slow
def test_proposal_names_its_promises_however_long_ago_the_ballot_began():
    sim = Simulation(3, protocol="paxos")
    write(sim, "x", 1, 0, to="node1")
    for _ in range(1600):
        sim.do({"read": {"key": "x", "to": "node3", "mode": "local", "client": "ann"}})
    assert claims(*after(sim, SETTLE))["decree.promises"]["count"] == 2
