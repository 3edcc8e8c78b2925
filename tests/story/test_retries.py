"""The story tells a retry from another write, and says whether it ran twice."""

import random
from dataclasses import replace

import pytest

from raftviz import Simulation
from raftviz.i18n.narration import sentence
from tests.campaigns import campaign
from tests.explanations.scenarios import attempt
from tests.story.oracle import check_story
from tests.story.oracle_clauses import PREFIX, split
from tests.story.oracle_entries import runs
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, after, claims, elected, write
from tests.story.transcript import TRANSCRIPTS, play

SETTLE = {"settle": True}
PENDING = {"timeout": "node1"}, SETTLE, {"write": {"key": "x", "value": 1}}
RETRY = {"retry": {"client": "client", "to": "leader"}}
OTHER_WRITE = {"write": {"key": "y", "value": 2, "client": "bob"}}


def outcomes(sim: Simulation) -> list[str]:
    return [key for moment in sim.story() for key in claims(moment) if key.startswith("duplicate")]


def test_a_client_is_named_only_once_the_stage_draws_it() -> None:
    sim = Simulation(3, 1)
    policy = {"client": {"client": "client2", "tries": 100}}
    [new] = after(sim, policy)
    sim.do({"write": {"key": "x", "value": 1, "to": "node1", "client": "client2"}})
    [known] = after(sim, policy)
    assert list(claims(new)) == ["settings.client"]
    assert "client2" in known.text


def retried(protocol: str, is_delivered: bool, **options: bool) -> Simulation:
    """Crash the leader during a write, and retry that write at the next leader."""
    sim = elected(protocol, 3, **options)
    write(sim, "x", 1, 0)
    sim.do({"deliver" if is_delivered else "drop": {"from": sim.leader}})
    for command in ({"crash": "leader"}, {"run_until": {"elected": True}}):
        sim.do(command)
    sim.do({"retry": {"client": "client", "to": sim.leader}})
    sim.do({"advance": 100})
    return sim


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_retry_without_sessions_runs_twice_if_the_first_attempt_survives(protocol: str) -> None:
    assert outcomes(retried(protocol, True)) == ["duplicate.ran"]
    assert outcomes(retried(protocol, False)) == ["duplicate.none"]


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_session_recognizes_a_retry(protocol: str) -> None:
    assert outcomes(retried(protocol, True, client_sessions=True)) in (
        ["duplicate"],
        ["duplicate.ok"],
    )


def test_original_is_not_told_as_a_second_run() -> None:
    sim = Simulation(3)
    after(sim, *PENDING, 15, RETRY, SETTLE)
    assert outcomes(sim) == ["duplicate.ran"]


def test_retry_in_the_slot_of_the_original_is_not_called_the_original():
    def run():
        sim = Simulation(3, protocol="multipaxos")
        after(sim, *PENDING, RETRY, {"drop": "all"}, {"crash": "node1"})
        after(sim, {"timeout": "node2"}, SETTLE, RETRY, SETTLE)
        return sim

    sim, steps = record(run)
    assert [entry["index"] for entry in steps[-1].copies("x=1")] == [1, 2, 1]
    assert not list(check_story(sim.story(), steps))


def test_unacknowledged_retry_is_not_said_to_run_only_once() -> None:
    sim = Simulation(5)
    after(sim, *PENDING, {"drop": "all"}, {"crash": "node1"}, {"timeout": "node2"}, SETTLE)
    after(sim, RETRY, {"crash": "node2"}, SETTLE, {"timeout": "node3"}, SETTLE, OTHER_WRITE, SETTLE)
    assert outcomes(sim) == []


def test_write_is_lost_with_the_last_of_its_attempts() -> None:
    sim = Simulation(3)
    after(sim, *PENDING, RETRY, {"drop": "all"}, {"timeout": "node2"}, SETTLE, OTHER_WRITE, SETTLE)
    assert any(moment.loss for moment in sim.story())


def test_resend_is_not_told_if_the_first_message_arrives() -> None:
    assert "resent" not in claims(*after(Simulation(3), *PENDING, {"heartbeat": "node1"}, SETTLE))


def random_retries(protocol: str, seed: int) -> Simulation:
    rng = random.Random(seed)
    sim = Simulation(3, seed, protocol, {"client_sessions": seed % 2 == 1}, timers="auto")
    sim.do({"advance": 450})
    for value in range(3):
        attempt(sim, {"write": {"key": "x", "value": value}})
        for _ in range(rng.randint(1, 2)):
            fault = rng.choice(({"isolate": "leader"}, {"drop": "all"}, {"heal": True}))
            for command in ({"advance": rng.choice((1, 18, 45))}, fault):
                attempt(sim, command)
            sim.do({"advance": rng.choice((1, 350))})
            attempt(sim, {"retry": {"client": "client", "to": sim.leader or "node1"}})
        for command in ({"heal": True}, {"advance": 300}):
            attempt(sim, command)
    return sim


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("seed", campaign(range(40)))
def test_every_second_run_is_told_and_every_claim_is_true(protocol: str, seed: int) -> None:
    sim, steps = record(lambda: random_retries(protocol, seed))
    story = sim.story()
    assert not list(check_story(story, steps))
    moments, told = {moment.seq: moment for moment in story}, set()
    for step in (each for each in steps if each.seq in moments):
        for clause in split(moments[step.seq].sentence, step):
            if clause.name == "duplicate.ran":
                told.add(clause.entry)
    labels = (f"x={value}" for value in range(3))
    assert told == {x for x in labels if any(runs(steps[-1], n, x) > 1 for n in sim.node_ids)}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("nodes", [5, 7])
def test_rotating_client_finds_the_majority_and_loses_no_write(protocol: str, nodes: int) -> None:
    sim = elected(protocol, nodes)
    sim.do({"client": {"client": "client", "tries": 100, "rotate": True}})
    sim.do({"split": [nodes // 2, nodes // 2 + 1]})
    write(sim, "x", 1, 9000, to="leader")  # By then, a teller has forgotten the first attempt.
    assert sim.view()["clients"]["client"]["outcome"] == "ok"
    story = after(sim, {"heal": True}, 600)
    assert not any(moment.loss for moment in story)
    assert not {"unknown", "unknown.count"} & claims(*story).keys()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "claim", "facts"),
    [("replaced", "lost", {"entries": ["x=1"]}), ("step_down", "unknown.count", {"count": 2})],
)
def test_oracle_rejects_an_attempt_told_as_a_write(kind: str, claim: str, facts: dict) -> None:
    path = next(each for each in TRANSCRIPTS if each.stem == "raft-discarded-retry")
    sim, steps = record(lambda: play(path.read_text(encoding="utf-8"))[0])
    moment = next(each for each in sim.story() if each.kind == kind)
    wrong = replace(moment, sentence=sentence(PREFIX + claim, **facts))
    assert f"false {PREFIX}{claim}" in {each.kind for each in check_story([wrong], steps)}
