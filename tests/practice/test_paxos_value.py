"""Questions about a Paxos proposer's value: their states are real, and their feedback is true."""

from functools import cache

import pytest

from raftviz.course.practice.catalog import KINDS
from raftviz.course.practice.question import Question
from raftviz.simulation import Simulation


@cache
def questions() -> list[Question]:
    return [KINDS["paxos-value"].generate(seed) for seed in range(24)]


def reports(question: Question) -> dict[str, tuple[int, str]]:
    states = {node: question.state[node] for node in question.details["replied"]}
    return {
        node: (state["acceptedBallot"], state["acceptedValue"])
        for node, state in states.items()
        if state["acceptedBallot"]
    }


@pytest.mark.slow
def test_the_state_opens_and_leaves_only_one_majority() -> None:
    for question in questions():
        Simulation(nodes=5, protocol="paxos", given=question.state)
        assert len(question.details["replied"]) == (2 if question.answer == "wait" else 3)
        assert [each.id for each in question.choices if each.is_right] == [question.answer]
    assert {"any", "wait"} < {question.answer for question in questions()}


def test_waiting_is_the_answer_only_if_an_unheard_ballot_could_matter() -> None:
    # These seeds are among the few that ask about too few promises.
    for seed in (8, 35, 42, 82, 96, 101):
        question = KINDS["paxos-value"].generate(seed)
        assert question.answer == "wait"
        previous = question.details["ballot"] - 1
        assert all(ballot < previous for ballot, _ in reports(question).values())


@pytest.mark.slow
def test_the_proof_has_the_repliers_accept_the_answer() -> None:
    for question in questions():
        (proof,) = question.proofs
        sim = Simulation(**proof.setup)
        for command in (*proof.prelude, *proof.commands):
            sim.do(command)
        assert not sim.violations
        expected = {"any": question.details["own_value"], "wait": None}
        chosen = sim.chosen()
        assert chosen == expected.get(question.answer, question.answer)


@pytest.mark.slow
def test_notes_single_out_the_highest_report() -> None:
    for question in questions():
        reported = reports(question)
        for note in question.notes:
            if note.node not in question.details["replied"]:
                role = "silent"
            elif note.node not in reported:
                role = "empty"
            elif question.answer == "wait":
                role = "counted"
            elif reported[note.node] == max(reported.values()):
                role = "highest"
                assert reported[note.node][1] == question.answer
            else:
                role = "lower"
            assert note.headline.key == f"paxos-value.note.{role}"


def test_feedback_names_the_acceptors_that_report_a_wrong_value() -> None:
    for question in questions():
        for choice in question.choices:
            if choice.feedback and choice.id not in ("any", "wait"):
                holders = [node for node, each in reports(question).items() if each[1] == choice.id]
                assert choice.feedback.params.get("nodes", []) == holders
