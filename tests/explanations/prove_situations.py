"""The answer about the cluster makes no false claim in 5,000 states."""

from __future__ import annotations

from itertools import islice

import pytest

from raftviz.simulation import PROTOCOLS
from tests.explanations.situations import STATES_PER_RUN, false_claims, states
from tests.explanations.subjects import unnamed_verdicts

STATES = dict.fromkeys(PROTOCOLS, 200) | {"raft": 1800, "multipaxos": 1300, "zab": 1300}


@pytest.mark.parametrize("protocol", STATES)
def test_answer_about_the_cluster_is_true(protocol):
    seeds = range(STATES[protocol] // STATES_PER_RUN)
    found = [each for seed in seeds for each in false_claims(protocol, seed)]
    assert not found, "\n".join(found)


@pytest.mark.parametrize("protocol", STATES)
def test_every_verdict_names_its_entry(protocol):
    for seed in range(STATES[protocol] // STATES_PER_RUN):
        for scenario, sim in islice(states(protocol, seed), STATES_PER_RUN):
            assert unnamed_verdicts(sim) == [], scenario
