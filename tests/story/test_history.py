"""Sentences that depend on a run's history: disks, late messages, winners, repairs and gaps."""

import pytest

from raftviz import Simulation
from raftviz.explain.narrate import describe_event
from tests.story.oracle import check_story
from tests.story.oracle_clauses import PREFIX, reworded
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, after, claims, write

ALL_PROTOCOLS = (*PROTOCOLS, "paxos", "2pc", "primary-backup")
SETTLE = {"settle": True}


def with_one_write(protocol: str) -> Simulation:
    """Return a run in which node3 was backed up, and has then stored x=1."""
    sim = Simulation(3, 1, protocol)
    if protocol in PROTOCOLS:
        elect(sim)
    after(sim, {"backup": "node3"})
    write(sim, "x", 1, 0, to="node1")
    sim.do(SETTLE)
    return sim


def elect(sim: Simulation, node: str = "node1") -> Simulation:
    after(sim, {"timeout": node}, SETTLE)
    assert sim.leader == node
    return sim


def restart_key(sim: Simulation) -> str:
    event = next(each for each in sim.do({"restart": "node3"}) if each.kind == "restarted")
    return describe_event(event, lambda seq: sim.event_log[seq - 1]).key


# Disks.


@pytest.mark.parametrize("protocol", ALL_PROTOCOLS)
@pytest.mark.parametrize(
    ("commands", "ending"),
    [(["crash"], "restarted"), (["wipe"], ".empty"), (["restore", "crash"], ".backup")],
)
def test_restart_names_what_is_on_the_disk(protocol, commands, ending):
    sim = with_one_write(protocol)
    after(sim, *({name: "node3"} for name in commands))
    assert restart_key(sim).endswith(ending)


def wiped_follower(protocol: str, misses_a_write: bool = False) -> Simulation:
    sim = Simulation(3, 1, protocol, timers="auto")
    sim.do({"advance": 500})
    node, other = (each for each in sim.node_ids if each != sim.leader)
    write(sim, "x", 1, 100)
    sim.do({"wipe": node})
    if protocol == "raft":  # A leader never resends an entry whose copy it has counted.
        after(sim, {"timeout": other}, 100)
    if misses_a_write:
        write(sim, "y", 2, 100)
    after(sim, {"restart": node}, 300)
    return sim


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_wiped_node_gets_back_what_it_lost(protocol):
    told = claims(*wiped_follower(protocol).story())
    assert told["received.lost"]["entries"] == ["x=1"]
    assert "received" not in told


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_lost_and_missed_entries_together_are_called_neither(protocol):
    told = claims(*wiped_follower(protocol, misses_a_write=True).story())
    assert told["received.plain"]["entries"] == ["x=1", "y=2"]


# Late messages.


def leader_crashes_after_sending(protocol: str = "raft") -> Simulation:
    sim = elect(Simulation(3, 1, protocol))
    after(sim, {"crash": "node2"})
    write(sim, "x", 1, 0)
    after(sim, {"crash": "node1"}, {"restart": "node2"}, SETTLE)
    return sim


def test_message_of_a_crashed_leader_is_said_to_be_sent_earlier():
    story = leader_crashes_after_sending().story()
    told = claims(next(each for each in story if each.kind == "rejoin"))
    assert told["sent_before_crash"] == {"sender": "node1", "receiver": "node2"}


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_silent_arrivals_from_a_crashed_leader_are_told_once(protocol):
    sim = elect(Simulation(5, 1, protocol))
    write(sim, "x", 1, 0)
    _, arrival = after(sim, {"crash": "node1"}, SETTLE)
    assert claims(arrival)["sent_before_crash.entries"]["entries"] == ["x=1"]


def test_sender_that_has_restarted_still_sent_its_message_before_the_crash():
    sim = elect(Simulation(3, 1))
    write(sim, "x", 1, 0)
    moments = after(sim, {"crash": "node1"}, {"restart": "node1"}, {"duplicate": "all"}, SETTLE)
    assert "sent_before_crash.entries" in claims(*moments)


def test_commit_explains_the_reply_of_a_crashed_follower():
    sim = elect(Simulation(3, 1))
    write(sim, "x", 1, 0)
    after(sim, {"deliver": {"to": "node2"}}, {"drop": {"to": "node3"}}, {"crash": "node2"})
    told = claims(*after(sim, SETTLE))
    assert told["replied_before_crash"]["peers"] == ["node2"]
    assert "sent_before_crash" not in told


def test_two_phase_commit_explains_a_request_of_a_crashed_coordinator():
    sim = Simulation(3, 1, "2pc")
    write(sim, "x", 1, 0)
    after(sim, {"crash": "node1"})
    vote, _ = after(sim, SETTLE)
    assert list(claims(vote)) == ["sent_before_crash", "2pc.prepared"]
    assert sim.event_log[vote.about - 1].kind == "prepared"


def test_primary_backup_explains_a_message_that_crosses_a_cut():
    sim = Simulation(3, 1, "primary-backup")
    after(sim, {"timeout": "node2"}, {"drop": {"to": "node3"}}, 9, {"isolate": "node2"})
    assert claims(*after(sim, SETTLE))["sent_before_cut"]["sender"] == "node2"


def test_two_phase_commit_explains_uncertainty_once():
    sim = Simulation(4, 1, "2pc")
    write(sim, "x", 1, 0)
    after(sim, {"deliver": "all"}, SETTLE)
    write(sim, "x", 2, 200)
    texts = " ".join(each.text for each in sim.story())
    assert texts.count("votes yes") == 6
    assert texts.count("uncertain") == 1


# What decided an election or a ballot.


def history_beats_id(tie_break: str = "lowest_id") -> Simulation:
    """Return a ZAB run in which the two nodes that their ids favor lack a write."""
    sim = Simulation(5, 1, "zab", {"tie_break": tie_break}, timers="auto")
    nodes = sim.node_ids if tie_break == "lowest_id" else sim.node_ids[::-1]
    after(sim, {"partition": [nodes[:2], nodes[2:]]}, 600)
    write(sim, "x", 1, 100)
    after(sim, {"crash": "leader"}, {"heal": True}, 600)
    return sim


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tie_break", "favorite"), [("lowest_id", "node1"), ("highest_id", "node5")]
)
def test_zab_says_why_the_node_with_the_best_id_lost(tie_break, favorite):
    *_, last = (each for each in history_beats_id(tie_break).story() if each.kind == "agreed")
    assert claims(last)["outranks.epoch.id"] == {"other": favorite}


def test_paxos_names_the_earlier_ballot_that_chose_the_value():
    sim = Simulation(3, 1, "paxos")
    write(sim, "x", 1, 0, to="node1")
    after(sim, *({"deliver": each} for each in ("Prepare", "Promise", "Accept")), {"drop": "all"})
    write(sim, "x", 2, 0, to="node3", client="ben")
    assert claims(*after(sim, SETTLE))["decree.chosen.earlier"] == {"entry": "x=1", "old": 11}


# Repairs and gaps.


def uncommitted_repair(**options: int) -> Simulation:
    """Return a run in which node2 is elected with two uncommitted writes that the others lack."""
    sim = elect(Simulation(5, 1, options=options))
    after(sim, {"partition": [sim.node_ids[:2], sim.node_ids[2:]]})
    for value in (1, 2):
        write(sim, "x", value, 0, client=f"c{value}")
        sim.do(SETTLE)
    after(sim, {"heartbeat": "node1"}, SETTLE, {"crash": "node1"}, {"heal": True})
    after(elect(sim, "node2"), 300, 1)
    return sim


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, {"max_entries_per_append": 1}])
def test_each_repair_ends_and_later_ones_are_brief(options):
    story = uncommitted_repair(**options).story()
    first, *later = (claims(each) for each in story if each.kind == "caught_up")
    assert first["received"]["entries"] == ["x=1", "x=2"]
    assert [next(iter(each)) for each in later] == ["received.too"] * 2


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_uncommitted_entry_is_named_beside_a_committed_one(protocol):
    sim = Simulation(3, 1, protocol, timers="auto")
    sim.do({"advance": 500})
    away, other = (each for each in sim.node_ids if each != sim.leader)
    after(sim, {"crash": away})
    write(sim, "x", 1, 100)
    after(sim, {"pause": {"disk": other}})
    write(sim, "y", 2, 20)
    moments = after(sim, {"restart": away}, 200)
    told = " ".join(each.text for each in moments)
    assert "x=1" in told
    assert "y=2" in told


def gap() -> Simulation:
    sim = elect(Simulation(3, 1, "multipaxos"))
    write(sim, "x", 1, 0)
    after(sim, {"drop": {"type": "Accept"}})
    write(sim, "y", 2, 0, client="ben")
    after(sim, SETTLE, {"heartbeat": "node1"}, SETTLE)
    return sim


def test_value_behind_a_gap_waits_for_its_slot_and_is_then_applied():
    told = claims(*gap().story())
    assert (told["chosen.waits"]["entries"], told["chosen.waits"]["index"]) == (["y=2"], 1)
    assert told["chosen.released"]["entries"] == ["y=2"]
    assert told["commit.ok.paxos"]["entries"] == ["x=1"]


# Endings that depend on earlier events.


def test_votes_of_nodes_that_had_left_the_term_are_not_a_split():
    sim = elect(Simulation(5, 1))
    after(sim, {"crash": "node1"}, {"restart": "node1"})
    after(sim, {"partition": [["node1", "node2", "node5"], ["node3"], ["node4"]]})
    for node in ("node2", "node5", "node5"):
        after(sim, {"timeout": node}, {"drop": "all"})
    after(sim, {"timeout": "node5"}, {"deliver": {"to": "node2"}}, {"drop": "all"}, {"heal": True})
    after(sim, {"timeout": "node3"}, {"timeout": "node4"})
    assert "retry.split" not in claims(*after(sim, {"timeout": "node5"}))


@pytest.mark.parametrize("ending", [[{"crash": "node1"}], [{"timeout": "node2"}, SETTLE]])
def test_membership_change_is_told_to_end_with_its_leader(ending):
    sim = with_one_write("raft")
    after(sim, {"add_node": "node4"}, {"drop": "all"})
    assert claims(*after(sim, *ending))["members.abandoned"] == {"nodes": ["node4"]}


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_leader_with_a_stalled_disk_is_told_to_block(protocol):
    sim = elect(Simulation(3, 1, protocol))
    moments = after(sim, {"pause": {"disk": "node1"}}, {"write": {"key": "x", "value": 1}})
    assert claims(*moments)["append.stalled"] == {"node": "node1", "entry": "x=1"}


def test_proposer_that_is_rejected_after_the_choice_is_told_to_give_up():
    sim = Simulation(3, 1, "paxos")
    after(sim, {"isolate": "node1"}, {"propose": {"node": "node3", "value": 1}}, SETTLE)
    after(sim, {"heal": True}, {"propose": {"node": "node1", "value": 2}})
    assert list(claims(after(sim, SETTLE)[-1])) == ["decree.abandoned", "decree.unaware"]


@pytest.mark.parametrize("outcome", ["commit", "abort"])
def test_participant_is_said_to_have_asked_for_a_lost_decision(outcome):
    sim = Simulation(3, 1, "2pc")
    write(sim, "x", 1, 0)
    ending = {"deliver": "all"} if outcome == "commit" else {"timeout": "node1"}
    after(sim, {"deliver": "all"}, ending, {"drop": "all"}, {"timeout": "node2"})
    assert f"2pc.decided.{outcome}.told.asked" in claims(*after(sim, SETTLE))


def test_write_does_not_restart_the_telling_of_alternating_leaders():
    sim = Simulation(3, 1123, timers="auto")
    after(sim, 376, {"cut": ["node2", "node3"]}, 1200)
    assert "elected.changing" in claims(*sim.story())
    write(sim, "x", 2, 0, to="node1")
    assert {each.kind for each in after(sim, 700)} == {"elected"}


# The oracle.


@pytest.mark.slow
@pytest.mark.parametrize(
    ("play", "stem", "instead", "finding"),
    [
        (leader_crashes_after_sending, "sent_before", None, "untold late message"),
        (history_beats_id, "outranks.epoch.id", None, "untold defeat"),
        (gap, "chosen.waits", None, "untold gap"),
        (lambda: wiped_follower("zab"), "received.lost", "received", f"false {PREFIX}received"),
        (lambda: wiped_follower("zab"), "restart", "restart", f"false {PREFIX}restart"),
        (uncommitted_repair, "received", None, "unfinished repair"),
    ],
)
def test_oracle_notices_a_missing_or_false_fact(play, stem, instead, finding):
    sim, steps = record(play)
    assert not list(check_story(sim.story(), steps))
    found = check_story(reworded(sim.story(), stem, instead), steps)
    assert finding in {each.kind for each in found}
