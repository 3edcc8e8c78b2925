"""ZAB explanations in situations that are easy to get wrong."""

import pytest

from raftviz import Simulation
from raftviz.i18n.narration import sources
from tests.campaigns import sweep
from tests.explanations.campaign import findings
from tests.explanations.claims import is_time, keys_without_claim
from tests.explanations.oracle import find_faults
from tests.explanations.scenarios import FIRST_ROLES_SEED, SETTLE

ELECT_NODE1 = ({"timeout": "node1"}, SETTLE)
ELECT_NODE2 = ({"timeout": "node2"}, {"timeout": "node3"}, SETTLE)


def run(*commands, **settings):
    sim = Simulation(protocol="zab", **settings)
    for command in commands:
        sim.do(command)
    return sim


def write(to, client="ann"):
    return {"write": {"key": "x", "value": 1, "to": to, "client": client}}


def answer(sim, *about):
    return next(each for each in sim.waiting() if each.about == about)


def phrases(sim, *about):
    """Return the parameters of each phrase about a topic, by key without the ZAB prefix."""
    said = answer(sim, *about).reason.phrases
    return {each.key.removeprefix("zab.waits."): each.params for each in said}


def verdicts(sim):
    return {each.about[1:]: each.verdict for each in sim.waiting() if each.about[0] == "entry"}


def test_every_zab_phrase_has_a_claim():
    assert [key for key in keys_without_claim() if "zab." in key] == []


@pytest.mark.slow
def test_superseded_leader_is_not_trusted():
    sim = run(
        *ELECT_NODE1, {"isolate": "node1"}, write("node1", "bob"), *ELECT_NODE2,
        write("node2"), SETTLE, {"crash": "node2"},
    )  # fmt: skip
    assert verdicts(sim) == {("node1", 1, 1): "lost", ("node2", 1, 1): "committed"}
    assert "entry.known" in phrases(sim, "entry", "node2", 1, 1)
    assert "entry.lost.unled" in phrases(sim, "entry", "node1", 1, 1)
    assert phrases(sim, "node", "node1")["leader.superseded"]["peers"] == ["node2", "node3"]
    assert "unknown" in phrases(sim, "client", "bob")
    assert find_faults(sim) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("holders", "verdict", "key"),
    [(["node2"], "open", "entry.unled"), (["node2", "node3"], "committed", "entry.safe")],
)
def test_transaction_on_a_majority_is_safe_before_any_node_knows(holders, verdict, key):
    stored = ({"deliver": {"type": "Proposal", "to": node}} for node in holders)
    sim = run(*ELECT_NODE1, write("node1"), *stored, {"drop": "all"}, {"crash": "node1"}, nodes=5)
    assert set(verdicts(sim).values()) == {verdict}
    assert key in phrases(sim, "entry", "node2", 1, 1)
    assert find_faults(sim) == []


def test_range_is_split_where_the_verdict_changes():
    sim = run(
        *ELECT_NODE1, write("node1"), {"deliver": {"to": "node2"}}, write("node1", "bob"),
        {"drop": "all"},
    )  # fmt: skip
    assert verdicts(sim) == {
        ("node1", 1, 1): "committed", ("node1", 2, 2): "open", ("node2", 1, 1): "committed",
    }  # fmt: skip


def test_copy_that_waits_for_a_stalled_disk_does_not_count():
    sim = run(
        *ELECT_NODE1, {"isolate": "node3"}, {"pause": {"disk": "node2"}}, write("node1"), SETTLE
    )
    assert verdicts(sim) == {("node1", 1, 1): "open", ("node2", 1, 1): "open"}
    sim.do({"resume": {"disk": "node2"}})
    assert set(verdicts(sim).values()) == {"committed"}


def test_restored_disk_leaves_only_facts():
    sim = run(
        *ELECT_NODE1, {"isolate": "node1"}, write("node1", "bob"), *ELECT_NODE2, write("node2"),
        {"deliver": {"to": "node3"}}, {"deliver": {"to": "node2"}},
    )  # fmt: skip
    assert "entry.news" in phrases(sim, "entry", "node3", 1, 1)
    sim.do({"backup": "node1"})
    sim.do({"restore": "node1"})
    assert set(verdicts(sim).values()) == {"open"}
    assert "entry.reported" in phrases(sim, "entry", "node3", 1, 1)
    assert "entry.other" in phrases(sim, "entry", "node1", 1, 1)


def test_looking_node_names_its_own_timer():
    sim = run({"crash": "node2"}, {"crash": "node3"}, {"advance": 400}, timers="auto")
    timer = phrases(sim, "node", "node1")["timer"]
    assert is_time(timer["ms"], sim.state("node1")["timers"]["election"]["due"])


def test_node_with_a_majority_waits_for_a_better_vote():
    sim = run({"crash": "node3"}, {"advance": 270}, timers="auto", seed=1)
    found = phrases(sim, "node", "node2")
    assert list(found) == ["votes.better"]
    assert is_time(found["votes.better"]["ms"], sim.state("node2")["timers"]["more_votes"]["due"])
    assert "votes.better" in phrases(sim, "cluster")


def test_node_with_a_later_epoch_needs_a_new_election():
    sim = run(timers="auto")
    for nodes in (["node1"], sim.node_ids):
        for node in nodes:
            sim.do({"timeout": node})
        while all(each["type"] != "LeaderInfo" for each in sim.view()["messages"].values()):
            sim.do({"step": 1})
        sim.do({"drop": "all"})
    for command in ({"crash": "node1"}, *ELECT_NODE2, {"restart": "node1"}, {"advance": 600}):
        sim.do(command)
    ahead = phrases(sim, "node", "node1")["follower.ahead"]
    assert (ahead["own"], ahead["epoch"]) == (2, 1)
    for command in answer(sim, "node", "node1").helps:
        sim.do(SETTLE)
        sim.do(command)
    sim.do(SETTLE)
    assert sim.state("node1")["state"] != "looking"


def test_lost_synchronization_message_waits_for_the_election_timer():
    sim = run(
        *ELECT_NODE1, {"isolate": "node1"}, write("node1"), *ELECT_NODE2, {"heal": True},
        {"heartbeat": "node2"}, {"deliver": {"to": "node1"}}, {"drop": "all"},
    )  # fmt: skip
    assert "retry" in phrases(sim, "entry", "node1", 1, 1)
    assert answer(sim, "node", "node1").helps == ({"timeout": "node1"},)
    assert find_faults(sim) == []


@pytest.mark.parametrize("key", ["log_appended.read", "waits.read", "client_reply.ok.log"])
def test_read_behind_a_transaction_cites_zookeeper_internals(key):
    assert list(sources(f"zab.{key}")) == ["ZooKeeper Internals, Consistency Guarantees"]


SYNC = {"sync": {"to": "node3", "client": "bob"}}
MISSED_WRITE = ({"isolate": "node3"}, write("node1"), SETTLE, {"heal": True})


@pytest.mark.parametrize(
    ("commands", "key"),
    [
        (({"isolate": "node3"}, SYNC, SETTLE), "sync"),
        ((write("node1"), {"drop": "all"}, SYNC, SETTLE), "sync.proposals"),
        ((*MISSED_WRITE, SYNC, SETTLE), "sync.behind"),
    ],
)
def test_waiting_sync_is_explained(commands, key):
    sim = run(*ELECT_NODE1, *commands)
    assert key in phrases(sim, "client", "bob")
    assert find_faults(sim) == []


@pytest.mark.parametrize(
    ("commands", "key"),
    [
        ((), "observer.idle"),
        (({"timeout": "node4"},), "observer.looking"),
        (({"timeout": "node4"}, {"heartbeat": "node1"}, {"deliver": "all"}), "observer.joining"),
    ],
)
def test_observer_is_explained(commands, key):
    sim = run(*ELECT_NODE1, *commands, nodes=4, options={"observers": ["node4"]})
    assert key in phrases(sim, "node", "node4")
    assert find_faults(sim) == []


def test_observers_do_not_decide_the_fate_of_a_transaction():
    sim = run(
        *ELECT_NODE1, write("node1"), {"deliver": {"to": "node2"}}, {"drop": "all"},
        {"crash": "node1"}, {"crash": "node2"}, nodes=5, options={"observers": ["node4", "node5"]},
    )  # fmt: skip
    assert set(verdicts(sim).values()) == {"committed"}
    assert phrases(sim, "cluster")["leader.majority"]["members"] == ("node1", "node2", "node3")
    assert find_faults(sim) == []


def test_observer_is_not_the_candidate_for_a_missing_leader():
    cuts = [{"cut": pair} for pair in (["node1", "node2"], ["node1", "node3"], ["node2", "node3"])]
    sim = run(*cuts, nodes=4, options={"observers": ["node4"]})
    assert "leader.majority" in phrases(sim, "cluster")
    assert find_faults(sim) == []


def test_unsaved_history_is_not_called_a_lost_message():
    sim = run(
        {"crash": "node3"}, *ELECT_NODE1, write("node1"), SETTLE, {"restart": "node3"},
        {"heartbeat": "node1"}, *[{"deliver": {"to": node}} for node in ("node3", "node1") * 2],
        {"deliver": "all"}, options={"bugs": ["epoch-before-history"]},
    )  # fmt: skip
    assert "unsaved" in phrases(sim, "node", "node3")
    assert find_faults(sim) == []


@pytest.mark.parametrize(("seed", "length"), sweep((1, 20), (2, 50), (4, 50)))
@pytest.mark.slow
def test_explanations_are_true_with_observers_and_syncs(seed, length):
    found = findings("zab", FIRST_ROLES_SEED + seed, length=length)
    assert [str(each) for each in found][:1] == []


def test_commit_that_a_running_node_has_marked_is_reported_after_a_wipe():
    sim = run(*ELECT_NODE1, write("node1"), SETTLE, {"wipe": "node3"}, {"crash": "node1"})
    assert phrases(sim, "entry", "node1", 1, 1)["entry.marked"]["others"] == ["node2"]
