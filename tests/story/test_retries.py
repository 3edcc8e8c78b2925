"""The story says whether a retried write ran twice."""

from __future__ import annotations

import random

import pytest

from raftviz import Simulation
from tests.campaigns import campaign
from tests.explanations.scenarios import attempt
from tests.story.oracle_clauses import CHECKS, split
from tests.story.oracle_entries import runs
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, claims, elected, write


def outcomes(sim: Simulation) -> list[str]:
    return [key for moment in sim.story() for key in claims(moment) if key.startswith("duplicate")]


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
@pytest.mark.parametrize("seed", campaign(range(40), fast=6))
def test_every_second_run_is_told_and_every_claim_is_true(protocol: str, seed: int) -> None:
    sim, steps = record(lambda: random_retries(protocol, seed))
    moments = {moment.seq: moment for moment in sim.story()}
    told = set()
    for step in (each for each in steps if each.seq in moments):
        for clause in split(moments[step.seq].sentence, step):
            if clause.name.startswith("duplicate"):
                assert [truth for holds, truth in CHECKS[clause.name][0](clause) if not holds] == []
            if clause.name == "duplicate.ran":
                told.add(clause.entry)
    labels = (f"x={value}" for value in range(3))
    assert told == {x for x in labels if any(runs(steps[-1], n, x) > 1 for n in sim.node_ids)}
