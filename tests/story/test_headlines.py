"""The headlines of long moments, which a projector or a phone shows."""

import re

import pytest

from raftviz import Simulation
from raftviz.explain.story import StoryMoment
from raftviz.explain.story.brevity import (
    MAX_HEADLINE_WORDS,
    count_words,
    find_headline,
    short_forms,
)
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.scene import PREFIX
from raftviz.i18n.narration import Sentence, catalog, placeholders, sentence, text
from tests.story.oracle_decree import play_decree
from tests.story.oracle_runs import PROTOCOLS, play
from tests.story.runs import after, elected, sentences, write
from tests.story.transcript import TRANSCRIPTS
from tests.story.transcript import play as play_transcript

OUTCOME_KEYS = re.compile(
    r"client_reply|client_gave_up|^invariant_violated|^2pc\.decided|^primary_backup\.store_copied\."
    r"|^story\.moment\.(commit(?!\.covers)|unknown|duplicate|redirect|blocked|read\.stale"
    r"|append\.(minority|alone|relayed)|decree\.(blocked|chosen(?!\.earlier)|counted))"
)
"""The sentences that a headline must keep, listed here without reading the catalog's flags."""


def _forms(said: Sentence) -> list[Sentence]:
    """Return a sentence and its ever shorter forms."""
    return [said, *short_forms(said)]


def _check(moment: StoryMoment) -> None:
    if moment.headline is None:
        assert len(moment.text.split()) <= MAX_HEADLINE_WORDS
        return
    whole, kept = [*sentences(moment.sentence)], [*sentences(moment.headline)]
    losses = [*sentences(moment.loss)] if moment.loss else []
    allowed = [form for each in whole for form in _forms(each)]
    assert all(each in allowed + losses for each in kept), moment.text
    assert text(moment.headline, "zh") == "".join(text(each, "zh") for each in kept)
    for outcome in (each for each in whole if OUTCOME_KEYS.search(each.key)):
        assert any(form in kept for form in _forms(outcome)), moment.text
    for node in (node for each in losses for node in each.params.get("nodes", ())):
        assert node in text(moment.headline), moment.text
    if count_words(kept) > MAX_HEADLINE_WORDS and len(kept) > 1:
        outcomes = [_forms(each)[-1] for each in whole if catalog()[each.key].get("is_outcome")]
        assert all(each in outcomes + losses for each in kept), moment.text


def _play_without_log(protocol: str, seed: int) -> Simulation:
    sim = Simulation(3, seed, protocol, timers="auto")
    victim = sim.node_ids[seed % 3]
    write(sim, "x", 1, 10 * (seed % 8))  # The fault comes at any stage of the write.
    after(sim, {"isolate": victim}, 1500, {"crash": victim}, {"heal": True}, 500)
    after(sim, {"restart": victim}, 1000)
    return sim


def _play(protocol: str, seed: int) -> Simulation:
    if protocol in PROTOCOLS:
        return play(protocol, seed)
    return play_decree(seed) if protocol == "paxos" else _play_without_log(protocol, seed)


each_protocol = pytest.mark.parametrize("protocol", [*PROTOCOLS, "paxos", "2pc", "primary-backup"])


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(50))
@each_protocol
def test_headlines_of_seeded_runs_keep_every_outcome(protocol, seed):
    for moment in _play(protocol, seed).story():
        _check(moment)


@pytest.mark.slow
@each_protocol
def test_fewer_than_one_headline_in_ten_exceeds_the_limit(protocol):
    moments = [moment for seed in range(8) for moment in _play(protocol, seed).story()]
    for moment in moments:
        _check(moment)
    headlines = [moment.headline for moment in moments if moment.headline]
    long = [each for each in headlines if count_words([each]) > MAX_HEADLINE_WORDS]
    print(f"{protocol}: {len(long)} of {len(headlines)} headlines are too long")
    assert len(long) <= len(headlines) // 10, [*map(text, long)]


@pytest.mark.slow
def test_headlines_of_the_transcripts_are_short_and_keep_the_outcome():
    for path in TRANSCRIPTS:
        for moment in play_transcript(path.read_text(encoding="utf-8"))[0].story():
            _check(moment)


def test_new_leaders_headline_says_that_a_committed_entry_is_safe():
    sim = elected()
    write(sim, "x", 1, 0)
    sim.do({"run_until": {"committed": 1}})
    moments = after(sim, {"crash": sim.leader}, 1000)
    moment = next(each for each in moments if each.kind == "elected")
    _check(moment)
    assert moment.headline and "x=1" in text(moment.headline)
    assert len([*sentences(moment.headline)]) < len([*sentences(moment.sentence)])


def test_spare_words_go_to_a_loss_then_a_commit_then_an_election():
    # Each sentence takes more than half of a headline.
    kinds = ["step_down", "elected", "commit", "lost"]
    beats = [
        Beat(kind, 1, said=(sentence(f"{PREFIX}crash", node=f"{kind} " * 13),)) for kind in kinds
    ]
    for count in range(1, len(beats) + 1):
        assert find_headline(beats[:count]) == [*beats[count - 1].said]


def test_outcomes_that_exceed_the_limit_all_stay_and_nothing_else():
    cause = sentence(f"{PREFIX}heal")
    first, second = (sentence(f"{PREFIX}commit.plain", node=n, entries="x " * 13) for n in "ab")
    beats = [Beat("commit", 1, said=(cause, first)), Beat("commit", 2, said=(second,))]
    assert find_headline([Beat("heal", 0, said=(cause,)), *beats]) == [first, second]


def test_headline_says_that_a_compare_and_set_failed():
    sim = elected()
    write(sim, "key", 1, 100)
    moments = after(sim, {"cas": {"key": "key", "expected": 0, "value": 2}}, 120)
    moment = next(each for each in moments if each.kind == "commit")
    assert moment.headline and "fail" in text(moment.headline)


def test_headline_says_that_no_proposer_can_succeed():
    sim = Simulation(3, 1, "paxos", timers="auto")
    moment = after(sim, {"isolate": "node3"}, {"isolate": "node2"})[-1]
    assert [*sentences(moment.headline)][-1].key == f"{PREFIX}short.no_ballot"


def test_short_violation_names_its_node_or_else_is_not_used():
    named = sentence("broken.paxos.applied", node="node2", index=1)
    (short,) = short_forms(sentence("invariant_violated", property="P", message=named))
    assert "node2" in text(short)
    assert not [*short_forms(sentence("invariant_violated", property="P", message="plain"))]


def test_every_reply_commit_and_violation_is_marked_as_an_outcome():
    for key in filter(OUTCOME_KEYS.search, catalog()):
        assert catalog()[key].get("is_outcome"), key


def test_short_form_needs_no_facts_beyond_its_sentence():
    for key, phrase in catalog().items():
        if short := phrase.get("short"):
            nested = {"node"} if phrase.get("is_violation") else set()
            assert set(placeholders(short)) <= {*placeholders(key), *nested}, key
