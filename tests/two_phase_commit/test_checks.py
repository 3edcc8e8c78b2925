"""The checks catch both bugs, and accuse no correct run."""

from pathlib import Path

import pytest

from raftviz import Error, Simulation, explore
from raftviz.protocols.two_phase_commit.coordinator import Coordinator
from raftviz.protocols.two_phase_commit.options import BUGS
from raftviz.server.room.start import describe_session
from raftviz.simulation import session
from raftviz.simulation.variants import under
from tests.two_phase_commit.checks import (
    assert_all_apply_the_same_commits_in_order,
    narrated_keys,
    random_run,
)
from tests.two_phase_commit.runs import (
    ASK,
    COUNT,
    CRASH,
    RESTART,
    SETTLE,
    TIMEOUT,
    UNANNOUNCED,
    run,
    shown,
    write,
)

HASTY = {"bugs": ["announce-before-saving"]}
FORGET = ({"wipe": "node1"}, RESTART)
WIPE, BACKUP, RESTORE = {"wipe": "node2"}, {"backup": "node2"}, {"restore": "node2"}


def violated(sim):
    return {each.data["property"] for each in sim.violations}


def test_aborting_when_prepared_breaks_atomicity():
    sim = run(*UNANNOUNCED, TIMEOUT, options={"bugs": ["abort-when-prepared"]})
    assert shown(sim, "phase")[:2] == ["committed", "aborted"]
    assert violated(sim) == {"Atomicity"}
    assert "2pc.decided.abort.gave_up" in narrated_keys(sim)


def test_announcing_before_saving_changes_a_decision():
    sim = run(write(), SETTLE, CRASH, RESTART, options=HASTY)
    assert violated(sim) == {"Irrevocability", "Atomicity"}
    assert "2pc.decided.unsaved" in narrated_keys(sim)


@pytest.mark.parametrize("saves", [{"timer": {"node": "node1", "name": "save"}}, write(2), TIMEOUT])
def test_a_decision_that_is_saved_late_survives_a_crash(saves):
    sim = run(*UNANNOUNCED, saves, SETTLE, CRASH, RESTART, SETTLE, options=HASTY)
    assert [each["transaction"] for each in sim.records("decision_saved")] == [1]
    assert not sim.violations


def test_a_commit_without_every_yes_vote_is_reported(monkeypatch):
    monkeypatch.setattr(Coordinator, "others", ["node2", "node3"])
    assert violated(run(write(), SETTLE)) == {"Unanimity"}


@pytest.mark.parametrize(
    ("commands", "expected"),
    [
        ((write(), SETTLE, *FORGET, write(2)), "reused"),
        ((write(), ASK, *FORGET, write(2)), "reused"),
        ((write(), *FORGET, ASK, write(True)), "reused"),
        ((write(), SETTLE, write(2), SETTLE, *FORGET, write()), "reused"),
        ((write(), ASK, WIPE), "lost"),
        ((write(), ASK, COUNT, WIPE), "lost"),
        ((BACKUP, write(), SETTLE, RESTORE), "lost"),
        ((write(), SETTLE, *FORGET, write()), None),
        ((write(), ASK, *FORGET, write()), None),
        ((write(), {"drop": "all"}, *FORGET, write(2)), None),
        ((write(), ASK, {"timeout": "node1"}, WIPE), None),
        ((write(), ASK, BACKUP, SETTLE, RESTORE), None),
    ],
)
def test_a_lost_disk_is_reported_only_if_it_costs_a_committed_write(commands, expected):
    sim = run(*commands, SETTLE)
    assert violated(sim) == ({"Durability"} if expected else set())
    assert narrated_keys(sim)
    for each in sim.violations:
        assert each.payload.fields["message"].key == f"broken.2pc.{expected}"


def test_a_run_saved_before_the_durability_check_keeps_its_events():
    sample = Path(__file__).parents[1] / "fixtures/sessions/format-2/reused-transaction.json"
    old = session.loads(sample.read_text("utf-8"))
    new = session.Session.of(run(write(), SETTLE, *FORGET, write(2), SETTLE))
    for saved, expected in ((old, set()), (new, {"Durability"})):
        again = session.loads(session.dumps(saved))
        assert not saved.differs and not again.differs
        sim = again.line().simulation
        assert violated(sim) == violated(under(sim).simulation) == expected
        # The Safety panel would show a listed property as holding, although it is not checked.
        listed = {each["name"] for each in describe_session("sandbox", "", sim)["properties"]}
        assert listed == {"Atomicity", "Irrevocability", "Unanimity", *expected}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_every_node_applies_the_same_commits_once_failures_are_repaired(seed):
    sim = random_run(seed)
    assert_all_apply_the_same_commits_in_order(sim)
    assert not {"other", "plain.changed"} & narrated_keys(sim)


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_the_search_finds_the_bug(bug):
    config = explore.SearchConfig(protocol="2pc", options={"bugs": [bug]})
    finding = explore.search(config, events=30_000).finding
    assert finding.found.property in explore.properties_violated_by(bug, "2pc")


@pytest.mark.slow
def test_a_shrunk_counterexample_keeps_a_participant_to_announce_to():
    config = explore.SearchConfig(protocol="2pc", options={"bugs": ["announce-before-saving"]})
    finding = explore.search(config, events=30_000).finding
    assert finding.schedule.cluster["nodes"] == 2


@pytest.mark.parametrize(("language", "word"), [("en", "election"), ("zh", "选举")])
@pytest.mark.parametrize("protocol", ["2pc", "primary-backup", "raft"])
def test_only_a_protocol_with_elections_refuses_a_timeout_in_their_terms(protocol, language, word):
    sim = Simulation(3, protocol=protocol)
    if protocol == "raft":
        sim.do({"timeout": "node1"})
        sim.do({"settle": True})
    with pytest.raises(Error) as refused:
        sim.do({"timeout": "node1"})
    assert refused.value.kind == "timer"
    assert (word in refused.value.localize(language)) == (protocol == "raft")
