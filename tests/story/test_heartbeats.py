"""The story blames heartbeats for a timeout between two of them, and for no other timeout."""

from dataclasses import replace
from functools import partial
from itertools import permutations

import pytest

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.i18n.narration import chained
from tests.campaigns import campaign
from tests.story.oracle import check_story
from tests.story.oracle_clauses import CHECKS, PREFIX, split
from tests.story.oracle_facts import record
from tests.story.oracle_heartbeats import untold_heartbeats
from tests.story.runs import PROTOCOLS, after, claims, elected
from tests.tables import for_each

each_protocol = pytest.mark.parametrize("protocol", PROTOCOLS)


def blames(sim: Simulation) -> dict:
    found = claims(*sim.story())
    return {name: facts for name, facts in found.items() if name.startswith("heartbeats")}


def slow(protocol: str, seed: int = 7, heartbeat: int = 400, loss: float = 0) -> Simulation:
    sim = Simulation(3, seed, protocol, timers="auto", timing={"heartbeat": heartbeat})
    sim.do({"network": {"loss": loss}})
    sim.do({"advance": 2000})
    return sim


@each_protocol
def test_slow_heartbeats_are_blamed_once(protocol):
    sim = slow(protocol)
    assert {name: facts["interval"] for name, facts in blames(sim).items()} == {"heartbeats": 400}
    assert sum("heartbeats" in claims(each) for each in sim.story()) == 1


def test_summary_of_elections_tells_an_untold_timeout():
    assert blames(slow("raft", 3, 170, 0.2)).keys() == {"heartbeats.earlier"}


@pytest.mark.slow
@each_protocol
@pytest.mark.parametrize("fault", ["crash", "pause", "disk", "isolate", "deaf", "timeout"])
def test_heartbeats_are_not_blamed_if_something_else_is_wrong(protocol, fault):
    sim = elected(protocol, 3)
    leader = sim.leader
    followers = [node for node in sim.node_ids if node != leader]
    sim.do({"clock": {"node": leader, "rate": 0.1}})
    sim.do({"advance": 100})
    if fault == "deaf":
        for node in followers:
            sim.do({"cut": {"from": leader, "to": node}})
    elif fault == "disk":
        sim.do({"pause": {"disk": leader}})
    else:
        sim.do({fault: followers[0] if fault == "timeout" else leader})
    sim.do({"advance": 10 if fault == "timeout" else 300})
    assert any(each.kind == "campaign" and each.time > 1_000_000 for each in sim.story())
    assert not blames(sim)


@pytest.mark.slow
@each_protocol
@pytest.mark.parametrize("is_deposed", [False, True])
def test_heartbeats_of_a_deposed_leader_are_not_blamed(protocol, is_deposed):
    timeouts = {f"node{n}": 1000 if n == 2 else 9000 for n in range(1, 6)}
    options = {"heartbeat_interval": 5000, "election_timeouts": timeouts}
    sim = Simulation(5, 7, protocol, options, timers="auto")
    sim.do({"timeout": "node1"})
    sim.do({"advance": 400})
    others = ["node3", "node4", "node5"]
    sim.do({"partition": [["node1", "node2"], others]})
    # The running timers keep their deadlines.
    sim.do({"option": {"heartbeat_interval": None, "election_timeouts": {}}})
    if is_deposed:
        # In ZAB, a node that still follows a leader does not vote.
        for node in others if protocol == "zab" else others[:1]:
            sim.do({"timeout": node})
    sim.do({"advance": 400})
    assert sim.state("node1")["state"] == "leader"
    assert (sim.leader in others) == is_deposed
    sim.do({"advance": 600})
    assert any(each.kind == "campaign" and "node2" in each.nodes for each in sim.story())
    assert bool(blames(sim)) != is_deposed


@pytest.mark.slow
@each_protocol
@pytest.mark.parametrize("link", [{"loss": 1}, {"latency": [400, 400]}])
def test_lost_or_late_heartbeats_are_not_blamed(protocol, link):
    sim = elected(protocol, 3)
    for source, target in permutations(sim.node_ids, 2):
        sim.do({"link": {"from": source, "to": target, **link}})
    sim.do({"advance": 400})
    assert any(each.kind == "campaign" and each.time > 1_000_000 for each in sim.story())
    assert not blames(sim)


@pytest.mark.parametrize("link", [{}, {"loss": 1}, {"latency": [100, 100]}])
def test_heartbeat_in_flight_is_blamed_only_if_it_is_on_schedule(link):
    sim = elected("raft", 3)
    sim.do({"network": {"latency": [15, 15]}})
    sim.do({"option": {"heartbeat_interval": 140}})
    sim.do({"advance": 100})
    sim.do({"option": {"election_timeouts": {"node1": 127}}})
    sim.do({"heartbeat": "leader"})
    sim.do({"advance": 20})
    if link:
        sim.do({"link": {"from": sim.leader, "to": "node1", **link}})
    sim.do({"advance": 123})
    assert sim.state("node1")["state"] == "candidate"
    assert bool(blames(sim)) == (not link)


@each_protocol
@pytest.mark.parametrize(
    ("is_leader", "rate", "claim", "interval"),
    [(True, 0.125, "heartbeats", 400), (False, 10, "heartbeats.clock", 50)],
)
def test_blame_accounts_for_clock_drift(protocol, is_leader, rate, claim, interval):
    sim = elected(protocol, 3)
    node = next(each for each in sim.node_ids if (each == sim.leader) == is_leader)
    sim.do({"clock": {"node": node, "rate": rate}})
    sim.do({"advance": 400 if is_leader else 100})
    assert blames(sim)[claim]["interval"] == interval


def test_fast_clocks_explain_the_changes_of_leader():
    sim = Simulation(3, 20, timers="auto", timing={"heartbeat": 170})
    after(sim, {"clock": {"node": "node1", "rate": 1.2}}, {"network": {"loss": 0.2}}, 2000)
    assert blames(sim).keys() == {"heartbeats.earlier.clock"}


def test_heartbeats_are_not_blamed_if_a_node_times_out_while_it_joins():
    sim = Simulation(3, 7, "zab", timers="auto")
    sim.do({"crash": "node3"})
    sim.do({"advance": 1000})
    sim.do({"option": {"election_timeouts": {"node3": 20}}})
    sim.do({"restart": "node3"})
    sim.do({"drop": "all"})
    sim.do({"heartbeat": sim.leader})
    sim.do({"deliver": {"to": "node3"}})
    *_, dropped = sim.do({"drop": "all"})
    sim.do({"advance": 25})
    assert any(each.kind == "campaign" and each.seq > dropped.seq for each in sim.story())
    assert not blames(sim)


@each_protocol
def test_blame_reports_the_running_timer_after_the_interval_is_restored(protocol):
    sim = elected(protocol, 3)
    for interval, ms in ((400, 100), (None, 1000)):
        sim.do({"option": {"heartbeat_interval": interval}})
        sim.do({"advance": ms})
    assert {name: facts["interval"] for name, facts in blames(sim).items()} == {"heartbeats": 400}


@pytest.mark.slow
@each_protocol
@pytest.mark.parametrize(("heartbeat", "loss"), [(400, 0), (200, 0), (170, 0.2)])
@pytest.mark.parametrize("seed", campaign(range(4)))
def test_story_of_slow_heartbeats_is_true_and_complete(protocol, heartbeat, loss, seed):
    sim, steps = record(partial(slow, protocol, seed, heartbeat, loss))
    assert not list(check_story(sim.story(), steps))


@pytest.mark.slow
@for_each("lesson", lessons.library())
def test_lesson_blames_heartbeats_exactly_when_they_are_the_cause(lesson: lessons.Lesson) -> None:
    sim, steps = record(lambda: lessons.run(lesson).simulation)
    # The rest of the oracle expects numbers as values, and some lessons write words.
    said = {moment.seq: moment.sentence for moment in sim.story()}
    told = []
    for step in steps if sim.protocol in PROTOCOLS else ():
        clauses = split(said[step.seq], step) if step.seq in said else []
        told += clauses
        assert not list(untold_heartbeats(step, clauses, told))
        for clause in (each for each in clauses if each.name.startswith("heartbeats")):
            assert all(holds for check in CHECKS[clause.name] for holds, _ in check(clause))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("claim", "run"), [("heartbeats", ()), ("heartbeats.earlier", (3, 170, 0.2))]
)
def test_oracle_notices_missing_blame(claim, run):
    def shortened(moment):
        said = (each.sentence for each in split(moment.sentence, steps[0]))
        kept = [each for each in said if each.key != PREFIX + claim]
        return replace(moment, sentence=chained(f"{PREFIX}and", kept))

    sim, steps = record(lambda: slow("raft", *run))
    found = check_story([*map(shortened, sim.story())], steps)
    assert "untold heartbeats" in {each.kind for each in found}
