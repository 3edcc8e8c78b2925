"""The parts of an explanation that do not depend on the protocol."""

import pickle

import pytest

from raftviz import Simulation
from raftviz.engine.interface.fixes import fixed_bugs
from tests.explanations.answers import COMMITTED, ELECT, WRITE, answer, run
from tests.explanations.claims import is_time
from tests.explanations.oracle import find_faults
from tests.explanations.scenarios import SETTLE, Scenario

VOIDING = {
    "wipe": [{"wipe": "node3"}],
    "restore": [{"backup": "node3"}, {"restore": "node3"}],
    "inject": [{"inject": {"type": "TimeoutNow", "from": "node1", "to": "node3", "term": 0}}],
    "force_new_cluster": [{"force_new_cluster": "node3"}],
    "bugs": [{"option": {"node": "node3", "bugs": ["retry-twice"]}}, {"option": {"bugs": []}}],
}


def keys(found):
    return [each.key for each in found.reason.phrases]


@pytest.mark.slow
@pytest.mark.parametrize("cause", VOIDING)
def test_void_guarantees_leave_entries_open_from_then_on(cause):
    sim = run(*COMMITTED)
    before, intact = len(sim.events), answer(sim, "entry", "node2")
    assert intact.verdict == "committed"
    for command in (*VOIDING[cause], {"crash": "node1"}):
        sim.do(command)
    forgetful = sim.fork()
    forgetful.forget()
    for each in (sim, forgetful, pickle.loads(pickle.dumps(sim))):
        for at in (None, len(sim.events) - 1):
            found = answer(each, "entry", "node2", at=at)
            assert (found.verdict, keys(found)[-1]) == ("open", f"waits.voided.{cause}")
        assert answer(each, "entry", "node2", at=before) == intact
    assert answer(sim.fork(before), "entry", "node2") == intact
    assert find_faults(sim) == []


def test_bug_in_the_initial_options_voids_the_guarantees():
    sim = run(*COMMITTED, options={"bugs": ["retry-twice"]})
    assert answer(sim, "entry", "node2").verdict == "open"


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "zab"])
def test_legacy_rules_void_nothing(protocol):
    sent = (*ELECT, WRITE, {"deliver": "all"})
    sim = run(*sent, protocol=protocol, options={"bugs": list(fixed_bugs(protocol))})
    found, usual = answer(sim, "entry"), answer(run(*sent, protocol=protocol), "entry")
    assert (found.verdict, keys(found)) == ("committed", keys(usual))
    assert find_faults(sim) == []


@pytest.mark.parametrize("crashed", [False, True])
def test_entry_in_a_given_snapshot_is_known_to_be_committed(crashed):
    given = {
        "node1": {"term": 2, "state": "leader", "log": [1, 1, 1]},
        "node2": {"term": 2, "snapshot": {"index": 2, "term": 1}},
        "node3": {"term": 2, "log": [1]},
    }
    sim = run(*[{"crash": "node2"}] * crashed, given=given)
    found = answer(sim, "entry", "node1", 1)
    assert (found.verdict, keys(found)[0]) == ("committed", "waits.entry.snapshot")
    sim.do({"crash": "node1"})
    assert keys(answer(sim, "entry", "node3", 1))[0] == "waits.entry.unheard"


def test_rejected_command_voids_nothing():
    rejected = ({"restore": "node3"}, {"wipe": "node9"}, {"inject": {"to": "node1"}})
    sim = Scenario({}, (*COMMITTED, *rejected)).run()
    assert answer(sim, "entry", "node2").verdict == "committed"


def test_messages_queued_at_a_blocked_node_do_not_pass_with_time():
    sim = run(*ELECT, {"pause": {"disk": "node1"}}, WRITE, {"timeout": "node2"}, SETTLE)
    assert sim.view()["messages"]
    assert not answer(sim, "cluster").passes
    assert find_faults(sim) == []


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "form"), [(2, "one"), (3, "many")])
def test_reply_at_a_paused_leader_is_queued_and_not_on_its_way(nodes, form):
    sent = {"deliver": "all"}
    sim = run(*ELECT, WRITE, sent, {"pause": "node1"}, SETTLE, nodes=nodes)
    assert f"peer.queued.{form}" in keys(answer(sim, "entry", "node1"))
    assert find_faults(sim) == []


def test_node_with_a_stalled_disk_still_grants_a_pre_vote():
    deposed = ({"isolate": "node1"}, {"advance": 160}, {"timeout": "node2"}, SETTLE)
    restarted = ({"crash": "node2"}, {"restart": "node2"}, {"heal": True}, {"advance": 160})
    sim = run(
        *ELECT, *deposed, *restarted, {"pause": {"disk": "node2"}}, options={"pre_vote": True}
    )
    assert "waits.leader.timer" in keys(answer(sim, "node", "node3"))
    assert find_faults(sim) == []


def test_wait_does_not_pass_if_the_network_keeps_losing_its_messages():
    sim = run(*ELECT, {"network": {"loss": 0.99}}, WRITE, {"step": 1}, timers="auto")
    assert not answer(sim, "entry", "node1").passes


def test_timer_of_a_paused_node_is_not_named_as_the_next():
    sim = Simulation(timers="auto")
    first, second, _ = sorted(sim.node_ids, key=lambda n: sim.state(n)["timers"]["election"]["due"])
    named = answer(sim, "cluster").reason.phrases[-1]
    assert (named.key, named.params["node"]) == ("timer.election", first)
    sim.do({"pause": first})
    named = answer(sim, "cluster").reason.phrases[-1]
    assert (named.key, named.params["node"]) == ("timer.election.running", second)


def test_overdue_heartbeat_is_not_announced_for_the_past():
    sim = run(*ELECT, {"network": {"latency": [60, 60]}}, WRITE, SETTLE, timers="auto")
    assert sim.state("node1")["timers"]["heartbeat"]["due"] < sim.now_us
    named = answer(sim, "entry", "node2").reason.phrases[-1]
    assert named.key == "timer.heartbeat"
    assert is_time(named.params["ms"], sim.now_us)


def test_paused_leader_is_promised_no_heartbeat():
    sim = run(*COMMITTED, {"pause": "node1"}, timers="auto")
    assert "timer.heartbeat" not in keys(answer(sim, "entry", "node2"))


def inject_members(*members, **fields):
    """Return the command that puts a configuration in node2's log."""
    entries = [{"index": 1, "term": 1, "configuration": {"members": list(members)}}]
    message = {"type": "AppendEntries", "term": 1, "entries": entries, **fields}
    return {"inject": {**message, "from": "node1", "to": "node2"}}


@pytest.mark.parametrize(("absent", "form"), [(["ghost"], "one"), (["ghost", "phantom"], "many")])
def test_candidate_waits_for_injected_members_that_do_not_exist(absent, form):
    sim = run(inject_members("node2", *absent), {"timeout": "node2"}, SETTLE)
    assert f"peer.absent.{form}" in keys(answer(sim, "node", "node2"))


@pytest.mark.parametrize("later", [[], [{"timeout": "node3"}, SETTLE]])
def test_entry_is_explained_although_an_injected_member_does_not_exist(later):
    members = inject_members("node2", "node3", "ghost")
    write = {"write": {"key": "x", "value": 1, "to": "node2"}}
    sim = run(members, {"timeout": "node2"}, SETTLE, {"isolate": "node2"}, write, SETTLE, *later)
    assert answer(sim, "entry", "node2").verdict == "open"


def test_follower_read_waits_for_an_injected_leader_that_does_not_exist():
    read = {"read": {"key": "x", "mode": "follower", "to": "node2"}}
    sim = run(inject_members("node2", "ghost", leaderId="ghost"), read, SETTLE)
    assert "peer.absent.one" in keys(answer(sim, "client", "client"))


def test_old_leader_cannot_commit_with_an_injected_member_that_does_not_exist():
    members = inject_members("node1", "node2", "node3", "node4", "ghost")
    write = {"write": {"key": "x", "value": 1, "to": "node2"}}
    replicate = ({"timeout": "node2"}, SETTLE, write, {"deliver": "all"}, {"isolate": "node2"})
    sim = run(members, *replicate, SETTLE, {"timeout": "node3"}, SETTLE, nodes=4)
    assert sim.leader == "node3"
    assert answer(sim, "entry", "node2").verdict == "open"


@pytest.mark.parametrize("verb", ["deliver", "drop"])
def test_message_to_an_injected_member_that_does_not_exist_is_lost(verb):
    sim = run(inject_members("node2", "ghost"), SETTLE, {"timeout": "node2"})
    assert answer(sim, "node", "node2")
    assert sim.do({verb: "all"})[-1].kind == "message_dropped"
    assert not sim.view()["messages"]
