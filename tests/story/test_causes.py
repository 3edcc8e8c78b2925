"""The story tells once why elections start or keep failing, and which settings have changed."""

from dataclasses import replace

import pytest

from raftviz import Simulation
from raftviz.explain.story.scene import Scene
from raftviz.i18n.narration import catalog, languages, sentence
from raftviz.server.http import locale
from tests.story.oracle import check_story
from tests.story.oracle_clauses import PREFIX, short_name
from tests.story.oracle_facts import record
from tests.story.runs import PROTOCOLS, after, claims, elected, write

FAULTS = {
    "latency": [{"network": {"latency": [150, 250]}}, {"crash": "leader"}],
    "late": [{"network": {"latency": [400, 400]}}],
    "lost": [{"network": {"loss": 0.4}}],
    "removed": [{"remove_node": "node5"}],
    "split": [{"split": [2, 3]}, {"crash": "leader"}],
    "groups": [{"partition": [["node1"], ["node2", "node3"], ["node4", "node5"]]}],
    "slow": [{"option": {"heartbeat_interval": 400}}, 2000],
}


def disturbed(protocol: str, fault: str, seed: int = 1) -> Simulation:
    sim = Simulation(5, seed, protocol, timers="auto")
    after(sim, {"timeout": "node1"}, 200)
    write(sim, "x", 1, 100)
    after(sim, *FAULTS[fault], 1500)
    return sim


def test_unanswered_campaigns_do_not_list_all_messages_in_flight(monkeypatch):
    monkeypatch.delattr(Scene, "messages")
    sim = Simulation(3, 1, timers="auto")
    after(sim, {"network": {"latency": [60_000, 60_000]}}, 1000)
    assert "cause.latency" in claims(*sim.story())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "cause"),
    [("raft", "removed"), *((p, each) for p in PROTOCOLS for each in ("latency", "late", "lost"))],
)
def test_cause_is_told_once_and_truly(protocol, cause):
    def play():
        sim = disturbed(protocol, cause)
        write(sim, "y", 2, 400, to="node1")
        return sim

    sim, steps = record(play)
    story = sim.story()
    assert sum(f"cause.{cause}" in claims(each) for each in story) == 1
    assert not list(check_story(story, steps))
    if cause == "latency":
        assert "retry.split" not in claims(*story)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_only_a_different_leader_is_told_after_the_summary(protocol):
    story = disturbed(protocol, "slow").story()
    told = [{short_name(PREFIX + key) for key in claims(each)} for each in story]
    (summary,) = (each for each in told if each & {"elected.again", "elected.changing"})
    assert all(each == {"elected.plain"} for each in told[told.index(summary) + 1 :])


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_each_leaderless_group_has_its_campaign_told(protocol):
    story = disturbed(protocol, "groups").story()
    candidates = {each.nodes[0] for each in story if each.kind == "campaign"}
    assert candidates & {"node2", "node3"}
    assert candidates & {"node4", "node5"}


def link(source: int, target: int, **settings: object) -> dict:
    return {"link": {"from": f"node{source}", "to": f"node{target}", **settings}}


LOSSY, SLOW = link(1, 2, loss=0.999), {"network": {"latency": 400}}
TIMEOUT, ISOLATE = {"timeout": "node2"}, {"isolate": "node2"}
HEAL = {"heal": True}
NEAR_MISSES = {
    "lost": ([LOSSY, 250], ["cause.lost"]),
    "forced timeout": ([LOSSY, 150, TIMEOUT], []),
    "crashed leader": ([LOSSY, 120, {"crash": "node1"}, 130], []),
    "healed cut": ([ISOLATE, 190, HEAL, {"drop": "all"}, 30], []),
    "loss elsewhere": ([link(1, 3, loss=0.999), link(1, 2, latency=400), 250], ["cause.late"]),
    "irrelevant loss": ([ISOLATE, 186, HEAL, link(1, 2, loss=0.999, latency=1), {"heartbeat": "node1"}, 30], []),
    "latency": ([SLOW, {"crash": "node1"}, 450], ["cause.latency"]),
    "one slow voter": ([link(2, 1, latency=900), link(2, 3, loss=0.999), TIMEOUT, LOSSY, 450], []),
    "delayed requests": ([{"crash": "node1"}, 200, {"delay": {"messages": "all", "by": 900}}, 250], []),
    "dropped requests": ([SLOW, {"crash": "node1"}, 250, {"drop": "all"}, 200], []),
    "changed latency": ([SLOW, {"crash": "node1"}, 250, {"network": {"latency": 900}}, 200], []),
    "uncommitted removal": ([ISOLATE, {"write": {"key": "x", "value": 1}}, 50, {"crash": "node3"},
                             {"remove_node": "node2"}, 200], []),
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("commands", "expected"), NEAR_MISSES.values(), ids=NEAR_MISSES)
def test_cause_needs_its_evidence(commands, expected):
    sim = Simulation(3, 1, timers="auto", timing={"latency": [10, 10]})
    timeouts = {"node1": 2000, "node2": 200, "node3": 2000}
    after(sim, {"option": {"election_timeouts": timeouts}}, {"timeout": "node1"})
    after(sim, 20, {"write": {"key": "x", "value": 0}}, 65)
    story = after(sim, *commands)
    assert "campaign" in {each.kind for each in story}
    assert [key for key in claims(*story) if key.startswith("cause.")] == expected


def test_step_down_after_a_healed_cut_is_not_blamed_on_loss():
    sim = Simulation(3, options={"check_quorum": True})
    after(sim, {"timeout": "node1"}, 100)
    check = {"timer": {"node": "node1", "name": "check_quorum"}}
    story = after(sim, check, {"isolate": "node1"}, {"heartbeat": "node1"}, 50, HEAL, check)
    assert list(claims(story[-1])) == ["step_down.minority"]


@pytest.mark.parametrize("is_healed", [False, True])
def test_split_vote_omits_a_candidate_behind_a_partition(is_healed):
    def play():
        sim = Simulation(5, 1)
        after(sim, {"partition": [["node1", "node2", "node3"], ["node4", "node5"]]})
        after(sim, *({"timeout": each} for each in candidates), {"settle": True})
        after(sim, {"heal": True} if is_healed else 1, {"timeout": "node1"})
        return sim

    candidates = ["node1", "node2", "node4"]
    sim, steps = record(play)
    last = sim.story()[-1]
    assert claims(last)["retry.split"]["nodes"] == ["node1", "node2"]
    wrong = replace(last, sentence=sentence(f"{PREFIX}retry.split", nodes=candidates, term=1))
    assert f"false {PREFIX}retry.split" in {each.kind for each in check_story([wrong], steps)}


def test_split_that_ends_between_two_pre_votes_is_told_once():
    sim, retry = Simulation(4, 1), {"timeout": "node1"}
    after(sim, retry, TIMEOUT, {"option": {"pre_vote": True}}, retry)
    for candidate, voter in (("node1", "node3"), ("node2", "node4")):
        after(sim, {"deliver": {"from": candidate, "to": voter}})
    after(sim, {"drop": "all"}, retry, {"settle": True})
    assert sum("retry.split" in claims(each) for each in sim.story()) == 1


def test_oracle_notices_a_repeated_cause():
    sim, steps = record(lambda: disturbed("raft", "removed"))
    *story, last = sim.story()
    again = replace(last, sentence=sentence(f"{PREFIX}cause.removed", node="node5"))
    assert "repeated cause" in {each.kind for each in check_story([*story, again], steps)}


@pytest.mark.slow
def test_cause_is_told_again_after_the_settings_change():
    sim = disturbed("raft", "latency")
    assert "cause.latency" in claims(*after(sim, {"network": {"latency": 300}}, 700))


@pytest.mark.parametrize(
    ("value", "bugs", "is_stale"),
    [(2, [], True), (1, [], False), (2, ["majority-minus-one"], False)],
)
def test_local_read_is_called_stale_only_if_that_is_certain(value, bugs, is_stale):
    sim = Simulation(5, options={"bugs": bugs})
    after(sim, {"timeout": "node1"}, 100)
    write(sim, "x", 1)
    after(sim, {"heartbeat": "node1"}, 50, ISOLATE)
    write(sim, "x", value)
    story = after(sim, {"read": {"key": "x", "to": "node2", "mode": "local"}})
    assert ("read.stale" in claims(*story)) == is_stale


def test_only_changed_settings_are_told():
    sim = elected()
    after(sim, {"network": {"loss": 0.3}})
    restore = {"network": {"loss": 0, "duplicate": 0, "latency": "usual"}}
    assert list(claims(*after(sim, restore))) == ["settings.loss"]
    assert list(claims(*after(sim, restore))) == ["settings.same"]
    options = {"heartbeat_interval": 80, "check_quorum": True, "pre_vote": False}
    told = claims(*after(sim, {"option": options}))
    assert set(told) == {"option_changed", "option_changed.heartbeat", "settings.timers"}
    assert told["option_changed"]["name"] == sentence("setting.rule.check_quorum")


def test_option_of_the_last_node_is_not_told_again_for_the_cluster():
    sim = Simulation(2)
    story = after(sim, *({"option": {"node": node, "pre_vote": True}} for node in sim.node_ids))
    assert list(claims(*story)) == ["option_changed.node"]


@pytest.mark.parametrize("lang", languages())
def test_options_have_the_labels_of_settings(lang):
    labels = locale.ui_catalogs()[lang]
    for key, phrase in catalog(lang).items():
        if key.startswith("setting.rule."):
            assert phrase["text"] == labels[key.removeprefix("setting.")]
