"""Tests of `accepts_own: false`, with which a Paxos proposer does not accept its own proposal."""

import pickle
import random
from typing import Any

import pytest
import yaml

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.engine import journal
from raftviz.errors import CommandError, LessonError
from raftviz.simulation import snapshot
from tests.campaigns import campaign
from tests.errors import is_error

NODES = ["p", "q", "r", "s"]
PREPARE_X = {"prepare": "q", "value": "x", "ballot": 6}
DECLINE = {"accept": "q", "reaches": "r", "accepts_own": False}
ROUND_Z = ({"prepare": "s", "value": "z", "ballot": 8, "reaches": ["p", "q"]}, {"accept": "s"})


def run(*steps: dict[str, Any], **cluster: object) -> lessons.Run:
    lesson = {"cluster": {"protocol": "paxos", "nodes": NODES, **cluster}, "steps": list(steps)}
    text = "id: a\ntitle: A\nsummary: A.\n" + yaml.safe_dump(lesson)
    result = lessons.run(lessons.loads(text, "a"))
    assert result.ok
    return result


def accepted(simulation: Simulation) -> dict[str, tuple[int, str]]:
    """Return the ballot and value of each node that holds a proposal."""
    logs = {node: simulation.state(node)["log"] for node in NODES}
    return {node: (log[0]["term"], *log[0]["set"]) for node, log in logs.items() if log}


def test_only_the_reached_acceptor_holds_the_proposal() -> None:
    assert accepted(run(PREPARE_X, DECLINE).simulation) == {"r": (6, "x")}


def test_later_ballot_is_free_unless_the_proposer_has_accepted() -> None:
    assert {*accepted(run(PREPARE_X, DECLINE, *ROUND_Z).simulation).values()} == {(8, "z")}
    by_default = run(PREPARE_X, {"accept": "q", "reaches": "r"}, *ROUND_Z)
    assert {*accepted(by_default.simulation).values()} == {(8, "x")}


def test_proposer_keeps_the_value_that_it_accepted_earlier() -> None:
    earlier = {"prepare": "p", "value": "w", "ballot": 2}, {"accept": "p", "reaches": "q"}
    held = accepted(run(*earlier, PREPARE_X, DECLINE).simulation)
    assert held == {"p": (2, "w"), "q": (2, "w"), "r": (6, "w")}


def test_proposer_needs_a_quorum_of_others_and_then_learns_the_value() -> None:
    short = run(PREPARE_X, {**DECLINE, "reaches": ["p", "r"]}).simulation
    assert not short.chosen_entries()
    done = run(PREPARE_X, {**DECLINE, "reaches": "all"}).simulation
    assert [done.state(node)["commitIndex"] for node in NODES] == [1] * 4
    assert accepted(done)["q"] == (6, "x")


@pytest.mark.parametrize(
    ("ballot", "own"), [({}, [12]), ({"ballot": 12}, [22]), ({"ballot": 22}, [12])]
)
def test_key_applies_to_one_ballot(ballot: dict[str, int], own: list[int]) -> None:
    events = run(
        {"prepare": "q", "value": "x"}, {"prepare": "q"}, DECLINE | ballot
    ).simulation.events
    assert [e.data["term"] for e in events if (e.kind, e.node) == ("accepted", "q")] == own


def test_key_applies_to_a_ballot_that_a_delayed_prepare_completes() -> None:
    early = {**PREPARE_X, "reaches": "p", "delayed": "r"}
    late = {"prepare": "q", "ballot": 6, "reaches": "r"}
    assert accepted(run(early, late, DECLINE).simulation) == {"r": (6, "x")}


def test_key_applies_only_to_its_own_proposer() -> None:
    rival = {"prepare": "s", "value": "z", "ballot": 2, "reaches": ["p", "r"]}
    result = run(rival, PREPARE_X, {**DECLINE, "accept": "s", "reaches": "none"})
    assert accepted(result.simulation) == {"q": (6, "x")}


def test_key_may_be_repeated_after_others_have_accepted() -> None:
    result = run(PREPARE_X, {**DECLINE, "delayed": "s"}, {**DECLINE, "reaches": "s"})
    assert accepted(result.simulation) == {"r": (6, "x"), "s": (6, "x")}


def test_key_changes_nothing_for_a_proposer_that_is_not_an_acceptor() -> None:
    options = {"acceptors": ["p", "r", "s"]}
    declined, by_default = (
        run(PREPARE_X, accept, options=options).simulation.state("q")
        for accept in (DECLINE, {**DECLINE, "accepts_own": True})
    )
    assert declined == by_default


def test_texts_do_not_say_that_the_proposer_accepts() -> None:
    prepare, accept = run(PREPARE_X, DECLINE).steps
    usual_prepare, usual_accept = run(PREPARE_X, {**DECLINE, "accepts_own": True}).steps
    assert prepare.title == usual_prepare.title
    assert prepare.say != usual_prepare.say
    assert accept.title != usual_accept.title


def test_declined_proposal_can_still_win() -> None:
    """Node t can still accept x from q, and then a quorum of q, s and t would adopt it."""
    result = run(
        {"prepare": "s", "value": "w", "ballot": 2, "reaches": ["p", "r"]},
        {"accept": "s", "reaches": "none"},
        {**PREPARE_X, "reaches": ["p", "t"]},
        {**DECLINE, "reaches": "none"},
        {"prepare": "r", "value": "z", "ballot": 8, "reaches": ["p", "s"]},
        {"accept": "r", "reaches": "p"},
        nodes=[*NODES, "t"],
    )
    assert {each.verdict for each in result.simulation.waiting()} - {None} == {"open"}


@pytest.mark.parametrize(
    ("steps", "kind"),
    [
        ([PREPARE_X, {**DECLINE, "accepts_own": "maybe"}], "file.type"),
        ([{**PREPARE_X, "accepts_own": False}], "shorthand.detail"),
    ],
)
def test_key_is_a_flag_of_an_accept_step(steps: list[dict[str, Any]], kind: str) -> None:
    with pytest.raises(LessonError, check=is_error(kind)):
        run(*steps)


def test_command_requires_a_flag() -> None:
    proposal: Any = {"node": "node1", "value": "x", "accepts_own": "no"}
    with pytest.raises(CommandError, check=is_error("shape", where="propose.accepts_own")):
        Simulation(protocol="paxos").do({"propose": proposal})


def test_multi_paxos_does_not_suggest_the_key() -> None:
    proposal: Any = {"node": "node1", "accept_own": False}
    with pytest.raises(CommandError, check=is_error("shape.field", known=["node", "ballot"])):
        Simulation(protocol="multipaxos").do({"propose": proposal})


def test_key_is_refused_if_it_comes_too_late() -> None:
    with pytest.raises(LessonError, check=is_error("shorthand.accept.own")):
        run(PREPARE_X, {"prepare": "q", "reaches": "none"}, DECLINE)


def test_multi_paxos_refuses_the_key() -> None:
    with pytest.raises(CommandError, check=is_error("propose.own")):
        Simulation(protocol="multipaxos").do({"propose": {"node": "node1", "accepts_own": False}})


def test_ballot_stays_declined_after_a_change_of_options_a_pickle_and_a_snapshot(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(journal, "KEYFRAME_EVENTS", 1)  # Otherwise, loading replays the commands.
    simulation = Simulation(NODES, protocol="paxos")
    simulation.do({"propose": {"node": "q", "value": "x", "accepts_own": False}})
    simulation.do({"option": {"bugs": []}})
    simulation = pickle.loads(pickle.dumps(simulation))
    simulation = snapshot.load(snapshot.dump(simulation), simulation)
    for _ in range(2):
        simulation.do({"deliver": {"type": "Prepare"}})
    assert simulation.state("q")["state"] == "proposing"
    assert not accepted(simulation)


@pytest.mark.slow
@pytest.mark.parametrize("seed", campaign(range(20)))
def test_random_runs_are_safe_and_can_be_explained(seed: int) -> None:
    rng, simulation = random.Random(seed), Simulation(NODES, protocol="paxos", seed=seed)
    for number in range(60):
        node, flights = rng.choice(NODES), list(simulation.view()["messages"])
        state = simulation.state(node)
        if state["crashed"]:
            simulation.do({"restart": node})
        elif flights and rng.random() < 0.85:
            action = rng.choice(["deliver"] * 5 + ["drop"])
            simulation.do({action: {"id": int(rng.choice(flights))}})
        elif state["commitIndex"] or rng.random() < 0.2:
            simulation.do({"crash": node})
        else:
            proposal = {"node": node, "value": number, "accepts_own": rng.random() < 0.3}
            simulation.do({"propose": proposal})
        simulation.waiting()
    assert not simulation.violations
    assert simulation.story()
