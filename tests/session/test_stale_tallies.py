"""Sessions that version 0.10.0 saved just after a Paxos retry still verify."""

import json
import pathlib

import pytest

from raftviz.simulation.session import digest, load

SAMPLES = pathlib.Path(__file__).parents[1] / "fixtures" / "sessions" / "format-2"


def sample(name):
    return json.loads((SAMPLES / f"stale-tally-{name}.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("name", ["paxos", "multipaxos", "paxos-roles", "multipaxos-roles"])
def test_earlier_session_verifies_and_shows_the_new_tally(name):
    saved = sample(name)
    session = load(saved)
    sim = session.lines[0].simulation
    assert session.differs == ()
    assert digest(sim) != saved["branches"][0]["digest"]
    assert sim.state("node1")["promises"] == ([] if name.endswith("roles") else ["node1"])


def test_another_digest_still_differs():
    saved = sample("paxos")
    saved["branches"][0]["digest"] = sample("multipaxos")["branches"][0]["digest"]
    assert load(saved).differs == ("main",)
