"""A sandbox's room without a seed opens on an election with one candidate."""

import itertools
from contextlib import closing

import pytest

from raftviz.server.app import create_http_app
from raftviz.server.content import calm_start, sandbox
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.core.limits import Limits
from raftviz.server.manager.registry import RoomRegistry
from tests.server.metered import MeteredClient, MeteredServer


@pytest.fixture
def drawn(monkeypatch):
    """Make the random seeds 1, 2, 3 and so on, and return the list of those drawn so far."""
    seeds, counter = [], itertools.count(1)

    def draw():
        seeds.append(next(counter))
        return seeds[-1]

    monkeypatch.setattr(calm_start, "random_seed", draw)
    monkeypatch.setattr(sandbox, "random_seed", draw)
    return seeds


def open_sandbox(**config):
    return start_sandbox(config, Limits(), calm=True).branch.simulation


def first_candidates(simulation):
    """Return the nodes whose election timer fires before the first leader is elected."""
    events = simulation.do({"run_until": {"leader": True}})
    fired = (each for each in events if each.kind == "timer_fired")
    return {each.node for each in fired if each.data["name"] == "election"}


@pytest.mark.parametrize("nodes", [3, 5, 9])
@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_first_election_has_one_candidate(drawn, protocol, nodes):
    for _ in range(8):
        assert len(first_candidates(open_sandbox(protocol=protocol, nodes=nodes))) == 1


def test_named_seed_keeps_its_race(drawn):
    simulation = open_sandbox(seed=3)
    assert (simulation.seed, drawn) == (3, [])
    assert len(first_candidates(simulation)) > 1


def test_search_ends_with_the_last_seed_if_no_start_is_calm(drawn):
    assert open_sandbox(timing={"election_timeout": [150, 151]}).seed == len(drawn) == 30


@pytest.mark.parametrize("protocol", ["paxos", "2pc", "primary-backup"])
def test_protocol_without_elections_takes_the_first_seed(drawn, protocol):
    assert [open_sandbox(protocol=protocol).seed for _ in range(5)] == drawn


def test_serving_a_page_does_not_search(drawn):
    limits = Limits()
    app = create_http_app(LessonLibrary([]), RoomRegistry(limits, lambda: 0.0), limits)
    assert app.test_client().get("/sandbox?election_timeout=150-151").status_code == 200
    assert len(drawn) == 1


@pytest.mark.slow
def test_room_and_detour_search(drawn):
    racing = {"timing": {"election_timeout": [150, 151]}}
    with closing(MeteredServer()) as server:
        teacher = MeteredClient(server)
        assert teacher.request("open", {"protocol": 1, "sandbox": racing})["ok"]
        assert len(drawn) == 30
        assert teacher.request("detour", {"number": 1, "sandbox": racing})["ok"]
        assert len(drawn) == 60
