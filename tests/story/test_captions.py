"""The automatic captions of shorthand steps. Only the transcript pins their wording."""

import json
import re
import sys
from dataclasses import replace

import pytest
import yaml

from raftviz.course import lessons
from raftviz.course.lessons.execution.captions import (
    MAX_WORDS,
    Captioner,
    automatic_caption,
    caption_sentences,
    find_caption_headline,
)
from raftviz.course.lessons.execution.outcomes.phrases import clauses_of
from raftviz.course.lessons.execution.shorthand_texts import title
from raftviz.course.lessons.format import template
from raftviz.explain.story.brevity import MAX_HEADLINE_WORDS, count_words, short_forms
from raftviz.i18n.narration import catalog
from raftviz.server.http.catalogs import narration_json
from tests.lessons import shorthand_examples
from tests.story.caption_stories import PROTOCOLS, membership_story, random_story
from tests.story.caption_transcript import EXAMPLES, TRANSCRIPT, played_example, transcribe
from tests.story.oracle_captions import false_claims

each_example = pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)


@pytest.mark.slow
@each_example
def test_captions_match_the_transcript(path):
    expected = TRANSCRIPT.read_text(encoding="utf-8")
    assert transcribe(path) in expected, "regenerate: python -m tests.story.caption_transcript"


@pytest.mark.slow
@each_example
def test_long_caption_marks_its_details_but_never_an_outcome(path):
    run = played_example(path)
    for step, result in zip(run.lesson.steps, run.steps, strict=True):
        details = re.findall(r"<span data-detail>(.*?)</span>", result.say_html)
        if not details:
            continue
        assert not step.say and len(result.say.split()) > MAX_WORDS
        # A handout or a slide ignores the marks, and gets the whole text in its order.
        plain = re.sub('</?span[^>]*>| data-headline="[^"]*"', "", result.say_html)
        assert plain == template.html(result.say)
        outcomes = "violated|replace|commits|wins|propose"
        if "violated" in result.say:
            outcomes += "|append|promises? ballot"
        assert not re.search(rf"\b({outcomes})s?\b", " ".join(details))


@pytest.mark.slow
@each_example
def test_long_caption_has_a_headline_that_keeps_its_outcomes(path):
    run = played_example(path)
    captioner = Captioner(run.simulation, "en")
    for step, result in zip(run.lesson.steps, run.steps, strict=True):
        told = [] if step.say else captioner.sentences(step, result)
        kept = find_caption_headline(told)
        assert bool(kept) == ("data-headline" in result.say_html)
        clauses = [clause for each in told for clause in clauses_of(each)]
        shown = [clause for each in kept for clause in clauses_of(each)] or clauses
        outcomes = [each for each in clauses if catalog()[each.key].get("is_outcome")]
        assert all(any(form in shown for form in (e, *short_forms(e))) for e in outcomes)
        assert count_words(shown) <= MAX_HEADLINE_WORDS or len(shown) <= max(len(outcomes), 1)


@pytest.mark.slow
@each_example
def test_captions_of_examples_are_true(path):
    assert list(false_claims(lessons.load(path))) == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_captions_of_a_random_story_are_true(protocol, seed):
    assert list(false_claims(random_story(protocol, seed))) == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", [5, 13, 23, 28])
def test_captions_during_membership_changes_are_true(seed):
    assert list(false_claims(membership_story(seed, 24))) == []


@pytest.mark.slow
@each_example
def test_step_that_hides_verdicts_does_not_say_what_is_committed_or_chosen(path):
    run = played_example(path)
    for step, result in zip(run.lesson.steps, run.steps, strict=True):
        hidden = replace(step, screen=replace(step.screen, hides=("verdicts",)))
        caption = automatic_caption(hidden, run.simulation, result.start_seq, result.end_seq, "en")
        # A partition's caption speaks only of future entries.
        assert not re.search(r"commit(?! a new)|chosen|apply", caption)


def last_caption_with_bug(protocol, bug, steps):
    cluster = {"protocol": protocol, "nodes": ["S1", "S2", "S3"], "options": {"bugs": [bug]}}
    lesson = {"id": "bug", "title": "Bug", "summary": "Bug.", "cluster": cluster, "steps": steps}
    return lessons.run(lessons.loads(yaml.safe_dump(lesson), "bug")).steps[-1].say


def test_entry_that_a_bug_applies_early_is_not_called_committed():
    steps = [{"elect": "S1"}, {"write": "A", "reaches": "none"}]
    caption = last_caption_with_bug("raft", "apply-before-commit", steps)
    assert "S1 appends A" in caption and "S1 applied the entry" in caption
    assert not re.search(r"commits|(not|cannot) commit (it|A)", caption)


def test_value_that_a_bug_lets_a_second_quorum_accept_gets_no_verdict():
    steps = [
        {"elect": "S1"},
        {"elect": "S2", "by": "S3"},
        {"write": "A", "to": "S2", "reaches": "S3"},
        {"write": "B", "to": "S1", "reaches": "S3"},
    ]
    caption = last_caption_with_bug("multipaxos", "accept-below-promise", steps)
    assert "S3 accepts B" in caption
    assert not re.search(r"No quorum|not chosen|commit", caption)


def last_claims(*steps, **settings):
    """Return the catalog keys of the last caption's sentences, once all captions prove true."""
    lesson = shorthand_examples.load(*steps, **settings)
    assert list(false_claims(lesson)) == []
    run = lessons.run(lesson)
    step, result = run.lesson.steps[-1], run.steps[-1]
    told = caption_sentences(step, run.simulation, result.start_seq, result.end_seq)
    return [each.key.removeprefix("lesson.caption.") for each in told]


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_winner_is_not_said_to_count_late_replies(protocol):
    run = shorthand_examples.run("elect: node1", cluster=f"{{protocol: {protocol}, nodes: 5}}")
    assert re.findall(r"(\d) of 5", run.steps[0].say) == ["3"]


def test_write_is_told_before_the_repair_and_the_entry_that_it_removes():
    given = "{S1: {log: [3], term: 5}, S2: {log: [3, 3, 4], term: 5}, S3: {log: [3, 3, 5]}}"
    caption = shorthand_examples.run("elect: S3", "write: C1", given=given).steps[-1].say
    assert caption.index("C1") < caption.index("consistency check") < caption.index("term 4")


def test_crash_says_nothing_about_starting_entries():
    given = "{S1: {term: 2, state: leader, log: [1, 1, 2]}, S2: {term: 2, log: [1, 1, 2]}, S3: {term: 2}}"
    assert last_claims("crash: S1", given=given) == ["crash.leader"]


@pytest.mark.parametrize(
    ("nodes", "steps"),
    [
        ("S1, S2, S3", ["{write: A, replies: false}", "crash: S1"]),
        ("S1, S2, S3, S4", ["{write: A, reaches: S2}"]),
    ],
)
def test_entry_that_cannot_be_lost_is_not_called_uncommitted(nodes, steps):
    run = shorthand_examples.run("elect: S1", *steps, cluster=f"{{nodes: [{nodes}]}}")
    assert run.simulation.outlook().safe_index == 1
    assert not re.search(r"not committed|uncommitted", run.steps[-1].say)


def test_entry_that_a_deposed_leader_removes_is_not_called_uncommitted():
    claims = last_claims(
        "elect: S1",
        "{write: A, reaches: S2}",
        "{elect: S5, by: [S3, S4]}",
        "crash: S1",
        "restart: S1",
        "{elect: S1, by: [S3, S4]}",
        "{write: B, reaches: [S3, S4], replies: false}",
        "{write: C, to: S5, reaches: S2}",
        cluster="{nodes: [S1, S2, S3, S4, S5]}",
    )
    assert not [each for each in claims if each.startswith("overwritten")]


def test_leader_that_a_bug_lets_replace_a_commit_is_said_to_commit():
    steps = ["elect: S1", "{write: A, reaches: S3}", "{elect: S2, by: S1}", "{write: B, to: S2}"]
    cluster = "{nodes: [S1, S2, S3], options: {bugs: [vote-without-log-check]}}"
    assert "commits" in last_claims(*steps, cluster=cluster)


def test_second_commit_at_an_index_is_not_called_open_once_all_nodes_have_forgotten_it():
    steps = ["elect: S1", "{write: A, reaches: S3}", "{elect: S2, by: S1}"]
    steps += ["{write: B, to: S2, reaches: S1}", "crash: [S1, S2]", "restart: [S1, S2]"]
    cluster = "{nodes: [S1, S2, S3], options: {bugs: [vote-without-log-check]}}"
    claims = last_claims(*steps, "{elect: S2, by: S1}", "crash: S2", cluster=cluster)
    assert claims == ["crash.leader"]


def test_leader_is_not_among_the_nodes_that_its_repair_changes():
    steps = ["elect: S1", "{write: A, reaches: none}", "crash: S1", "restart: S1", "elect: S1"]
    assert "S2 and S3 append A and B" in shorthand_examples.run(*steps, "write: B").steps[-1].say


def test_log_with_a_leftover_value_is_not_said_to_match_the_leaders():
    steps = ["elect: S5", "{write: [W, X, Y, Z], reaches: none}", "{elect: S1, by: [S2, S3]}"]
    steps += ["{write: A, reaches: S2}", "{write: B, reaches: S3}", "{write: C, reaches: S4}"]
    cluster = "{protocol: multipaxos, nodes: [S1, S2, S3, S4, S5]}"
    caption = shorthand_examples.run(*steps, "replicate: S1", cluster=cluster).steps[-1].say
    assert "the logs of S2, S3 and S4, which now match" in caption


def test_heal_counts_a_crashed_node_among_those_that_are_behind():
    steps = ["elect: S1", "partition: [[S1, S2], [S3]]", "write: A", "crash: S3", "heal: all"]
    assert "heal.behind" in last_claims(*steps)


@pytest.mark.parametrize("last", ["restart: node3", "{campaign: node2, reaches: node1}"])
def test_vote_is_told_by_the_name_of_a_node(last):
    steps = ["{elect: node1, by: node3}", "crash: node3", last]
    caption = shorthand_examples.run(*steps, cluster="{nodes: 3}").steps[-1].say
    assert re.search(r"vot\w+ for (node1|itself)", caption)


@pytest.mark.parametrize(("term", "is_impossible"), [(1, True), (3, False)])
def test_violation_after_an_impossible_start_says_so(term, is_impossible):
    states = {
        "S1": {"term": 3, "state": "leader", "log": [1]},
        "S2": {"term": term, "votedFor": "S1", "log": [1]},
        "S3": {"term": 1, "log": [1]},
    }
    given = json.dumps(states)
    steps = ["crash: S1", "do: [{wipe: S2}, {restart: S2}]", "{elect: S3, by: S2, term: 3}"]
    cluster = "{nodes: [S1, S2, S3], allow_unreachable: true}"
    assert shorthand_examples.run(*steps, cluster=cluster, given=given).simulation.violations
    claims = last_claims(*steps, cluster=cluster, given=given)
    assert ("impossible_start" in claims) == is_impossible


@pytest.mark.parametrize(
    ("protocol", "claim"), [("raft", "commits.heard"), ("multipaxos", "chosen")]
)
def test_read_tells_the_commit_that_it_causes(protocol, claim):
    steps = ["elect: node1", "write: a=1", "{write: b=2, replies: false}", "read: a"]
    assert claim in last_claims(*steps, cluster=f"{{protocol: {protocol}}}")


@pytest.mark.slow
@pytest.mark.parametrize("bugs", ["", "majority-minus-one"])
@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_read_of_a_missing_key_has_no_result(protocol, bugs):
    cluster = f"{{protocol: {protocol}, nodes: 5, options: {{bugs: [{bugs}]}}}}"
    run = shorthand_examples.run("elect: node1", "write: A", "read: x", cluster=cluster)
    assert "is no value" not in run.steps[-1].say


def test_commit_that_lets_a_leader_end_joint_consensus_is_told_first():
    change = "do: [{reconfigure: [a, d, e]}, {run_until: {committed: 2}}, {drop: all}]"
    steps = ["elect: a", "write: fig", change, "crash: a", "elect: d", "write: pear"]
    cluster = "{nodes: [a, b, c], options: {membership: joint}}"
    assert "commits.then" in last_claims(*steps, cluster=cluster)


def test_removed_node_is_not_said_to_be_behind():
    steps = ["elect: S1", "write: A", "do: [{remove_node: S3}, {settle: true}]", "write: B"]
    assert last_claims(*steps, "partition: [[S1, S2], [S3]]", "heal: true") == []


def test_second_leader_of_a_term_is_said_to_commit_what_its_follower_does_not_store():
    steps = ["{elect: S1, by: S2}", "crash: S2", "restart: S2", "{elect: S3, by: S2}"]
    steps += ["{write: A, to: S1, reaches: S2}", "{write: B, to: S3, reaches: S2}"]
    claims = last_claims(*steps, cluster="{nodes: [S1, S2, S3], options: {bugs: [forget-vote]}}")
    assert claims[1:] == ["confirms.other", "commits", "invariant_violated"]


@pytest.mark.slow
def test_broken_rule_leaves_room_for_the_loss_of_a_committed_entry():
    steps = ["elect: S1", "{write: A, reaches: S2}", "crash: S1", "{elect: S5, by: [S3, S4]}"]
    steps += ["{write: B, reaches: none}", "crash: S5", "restart: S1", "{elect: S1, by: [S2, S3]}"]
    steps += ["{replicate: S1, reaches: [S2, S3]}", "crash: S1", "restart: S5", "elect: S5"]
    cluster = "{nodes: [S1, S2, S3, S4, S5], options: {bugs: [commit-old-terms]}}"
    assert last_claims(*steps, "replicate: S5", cluster=cluster)[0] == "loses_commit"


def test_violation_after_a_wipe_names_the_wipe():
    steps = ["elect: S1", "{write: A, reaches: S2}", "wipe: S2", "restart: S2"]
    assert last_claims(*steps, "{elect: S3, by: S2}")[-2:] == ["invariant_violated", "wiped"]


def test_restart_of_a_proposer_has_a_caption():
    steps = ["{prepare: P1, value: A}", "crash: P1", "restart: P1"]
    assert last_claims(*steps, cluster=shorthand_examples.PAXOS)


def count_calls(run, index):
    """Return the number of Python calls that the caption of a step takes."""
    result = run.steps[index]
    span, calls = (result.start_seq, result.end_seq), []
    views = {seq: run.simulation.view_at(seq) for seq in span}
    previous = sys.getprofile()
    sys.setprofile(lambda _frame, event, _argument: calls.append(event))
    try:
        caption_sentences(result.expanded, run.simulation, *span, views)
    finally:
        sys.setprofile(previous)
    return calls.count("call")


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_caption_takes_about_as_many_calls_late_in_a_run(protocol):
    writes = [f"write: V{number}" for number in range(40)]
    run = shorthand_examples.run("elect: node1", *writes, cluster=f"{{protocol: {protocol}}}")
    assert count_calls(run, -1) < 1.05 * count_calls(run, 3)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
@pytest.mark.parametrize(
    ("fault", "repair"),
    [("crash: S2", "restart: S2"), ("partition: [[S1, S2], [S3]]", "heal: true")],
)
def test_caption_of_a_repair_takes_no_more_calls_with_longer_logs(protocol, fault, repair):
    def calls_after(count):
        write = f"{{write: {[*range(count)]}, reaches: S2}}"
        cluster = f"{{protocol: {protocol}, nodes: [S1, S2, S3]}}"
        run = shorthand_examples.run("elect: S1", write, fault, repair, cluster=cluster)
        return count_calls(run, -1)

    assert calls_after(20) <= calls_after(5)


@pytest.mark.slow
@each_example
def test_chinese_texts_have_spaces_only_beside_latin_letters_and_digits(path):
    assert not re.findall(r"[一-鿿] [一-鿿]|[，。；：、（）] | [，。；：、（）]", transcribe(path))


def test_chinese_texts_keep_the_spaces_within_a_value():
    run = shorthand_examples.run("elect: S1", "write: 张 三")
    step, result = run.lesson.steps[-1], run.steps[-1]
    caption = automatic_caption(step, run.simulation, result.start_seq, result.end_seq, "zh")
    assert "追加张 三。" in caption
    assert "收到张 三" in title(step.shorthand, "zh")


@pytest.mark.slow
@each_example
def test_captioner_repeats_the_captions_without_restoring_each_step(path, monkeypatch):
    run = played_example(path)
    pairs = [*zip(run.lesson.steps, run.steps, strict=True)]
    expected = [
        automatic_caption(step, run.simulation, result.start_seq, result.end_seq, "zh")
        for step, result in pairs
    ]
    captioner = Captioner(run.simulation, "zh")
    assert captioner.caption(*pairs[0]) == expected[0]  # It skips the initial state's events.
    monkeypatch.setattr(type(run.simulation), "view_at", None)
    assert [captioner.caption(*pair) for pair in pairs[1:]] == expected[1:]


def test_browsers_do_not_download_the_phrases_of_titles_and_captions():
    keys = json.loads(narration_json("en"))
    assert not [key for key in keys if key.startswith(("lesson.caption.", "lesson.shorthand."))]
