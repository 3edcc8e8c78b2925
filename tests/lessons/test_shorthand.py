"""Tests of running shorthand steps, and of the errors for steps that a protocol refuses."""

import json

import pytest

from raftviz.course import lessons
from raftviz.course.lessons.execution import expansion
from raftviz.errors import LessonError
from raftviz.server.content.form_advice import form_wording
from tests.errors import is_error
from tests.lessons.random_stories import OPTIONS, check_story, tell
from tests.lessons.shorthand_examples import EXAMPLES, FOLDER, PAXOS, expansion_lines, load, run
from tests.tables import for_each

ZAB = "{protocol: zab, nodes: [S1, S2, S3]}"
STALL = "do: {pause: {disk: S1}}"
WIN = "{campaign: S1, reaches: S2}"
PREPARE = "{prepare: P1, value: A, ballot: 1}"
EARLY = "{prepare: P1, value: A, ballot: 1, reaches: A1, delayed: A2}"


def raft(options: str) -> str:
    return f"{{nodes: [S1, S2, S3], options: {{{options}}}}}"


@pytest.mark.slow
@pytest.mark.parametrize("name", EXAMPLES)
def test_example_expands_into_the_same_commands_forever(name):
    """People keep these files, so a change here would change the meaning of their lessons."""
    finished = lessons.run(lessons.load(EXAMPLES[name]))
    assert finished.failures == []
    pinned = (FOLDER / "expansions" / f"{name}.txt").read_text("utf-8")
    assert expansion_lines(finished) == pinned.splitlines()


@pytest.mark.parametrize("protocol", OPTIONS)
def test_random_story_is_safe_or_refused(protocol):
    story = tell(protocol, seed=1, attempts=5)
    assert story.run.failures == []
    assert len(story.run.steps) > 1
    check_story(story)


def check_refusal(steps, cluster, kind, **params):
    """Assert that a lesson stops at its last step, with an error that is worded in both languages."""
    where = f"story.yaml:{6 + len(steps)}"
    with pytest.raises(LessonError, check=is_error(kind, where=where, **params)) as caught:
        run(*steps, cluster=cluster)
    assert caught.value.hint
    assert caught.value.localize("zh") != caught.value.localize("en")


@for_each(
    ("steps", "kind", "params"),
    [
        (["write: A"], "leaderless", {}),
        (["{write: A, to: S2}"], "follower", {"node": "S2"}),
        (["replicate: S2"], "follower", {"node": "S2"}),
        (["elect: S1", "campaign: leader"], "leader", {"node": "S1"}),
        (["crash: S1", "elect: S1"], "down", {"other": "S1"}),
        (["crash: S2", "{elect: S1, by: [S2, S3]}"], "down.listed", {"other": "S2"}),
        (["do: {pause: S1}", "elect: S1"], "paused", {"write": "do: {resume: S1}"}),
        (["do: {pause: S2}", "{elect: S1, by: S2}"], "paused.listed", {"other": "S2"}),
        (["partition: [[S1, S3], [S2]]", "{elect: S1, by: S2}"], "unreached", {"other": "S2"}),
        ([STALL, "elect: S1"], "paused", {"write": "do: {resume: {disk: S1}}"}),
        (["elect: S1", STALL, "{write: A, reaches: S2}"], "paused", {"other": "S1"}),
        (
            ["elect: S1", "write: A", "do: [remove_node: S1, settle: true]", "elect: S1"],
            "voteless",
            {},
        ),
        (["{elect: S1, by: none}"], "votes", {"count": 1, "needed": 2}),
        (["partition: [[S1], [S2, S3]]", "elect: S1"], "votes.cut", {"cut": ["S2", "S3"]}),
        (["crash: [S2, S3]", "elect: S1"], "votes.down", {"down": ["S2", "S3"]}),
        (
            ["partition: [[S1, S2], [S3]]", "crash: S2", "elect: S1"],
            "votes.both",
            {"cut": ["S3"], "down": ["S2"]},
        ),
        (["crash: S2", "{elect: S1, by: none}"], "votes", {"count": 1}),
        (["{elect: S1, term: 21}"], "term", {"term": "21", "now": "0"}),
    ],
)
def test_raft_refuses_a_step_that_cannot_happen(steps, kind, params):
    check_refusal(steps, raft(""), f"shorthand.{kind}", **params)


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_second_campaign_of_a_winner_is_told_how_to_show_a_late_vote(protocol):
    cluster = f"{{protocol: {protocol}, nodes: [S1, S2, S3, S4, S5]}}"
    with pytest.raises(LessonError, check=is_error("shorthand.leader.late")) as caught:
        run("{campaign: S1, reaches: [S2, S3]}", "{campaign: S1, reaches: S4}", cluster=cluster)
    assert "add S4 at the end of `reaches`" in caught.value.hint
    assert "Campaign step reach S4 too" in form_wording(caught.value)["en"]

    advised = run("{campaign: S1, reaches: [S2, S3, S4]}", cluster=cluster).simulation
    vote = next(
        each
        for each in advised.event_log
        if each.kind == "message_delivered" and each.data["from"] == "S4"
    )
    assert advised.view_at(vote.seq - 1)["nodes"]["S1"]["state"] == "leader"


@for_each(
    "steps",
    [
        ["campaign: S1", "{campaign: S1, reaches: S3}"],
        [WIN, WIN],
        [WIN, "{campaign: S1, reaches: S3, term: 2}"],
        [WIN, "write: A", "{campaign: S1, reaches: S3}"],
        [WIN, "{elect: S1, by: S3}"],
        ["crash: S3", WIN, "campaign: S1"],
    ],
)
def test_late_vote_is_not_suggested_where_it_tells_another_story(steps):
    check_refusal(steps, raft(""), "shorthand.leader")


@for_each(
    ("steps", "options", "rule", "fix"),
    [
        (["elect: S1", "{write: A, reaches: S2}"], "", "empty_log", "story"),
        (["elect: S1", "write: A", "{write: B, reaches: S2}"], "", "refused_log_behind", "story"),
        (["elect: S1", "replicate: S1"], "pre_vote: true", "refused_leader_alive", "wait"),
        (
            ["elect: S1", "replicate: S1"],
            "leader_stickiness: true",
            "refused_leader_stickiness",
            "wait",
        ),
    ],
)
def test_refused_vote_names_the_voter_the_rule_and_a_fix(steps, options, rule, fix):
    check_refusal(
        [*steps, "{elect: S3, by: S2}"],
        raft(options),
        "shorthand.refused",
        voter="S2",
        rule=is_error(f"shorthand.why.{rule}"),
        fix=is_error(f"shorthand.fix.{fix}"),
    )


def test_waiting_as_the_refusal_suggests_lets_a_node_replace_the_leader():
    steps = ["elect: S1", "replicate: S1", "{elect: S3, by: S2}"]
    _, error = lessons.run_until_error(load(*steps, cluster=raft("pre_vote: true")))
    steps.insert(2, error.params["fix"].params["write"])
    assert run(*steps, cluster=raft("pre_vote: true")).simulation.leader == "S3"


def test_election_is_repeated_if_its_term_is_taken_unless_the_step_names_the_term():
    taken = "{elect: S1, by: S2}"
    assert run(taken, "{elect: S3, by: S2}").simulation.state("S3")["term"] == 2
    rule, fix = is_error("shorthand.why.refused_already_voted"), is_error("shorthand.fix.term")
    steps = [taken, "{elect: S3, by: S2, term: 1}"]
    check_refusal(steps, raft(""), "shorthand.refused", rule=rule, fix=fix)


@for_each(
    ("steps", "cluster", "kind"),
    [
        (["elect: S3"], raft("learners: [S3]"), "voteless"),
        (["{campaign: S1, term: 1, reaches: none}"], raft("pre_vote: true"), "term.missed"),
        (
            ["elect: S1", "{write: A, reaches: S2}", "{write: B, reaches: S3}"],
            raft("max_inflight: 1"),
            "throttled",
        ),
        (
            ["elect: node3"],
            "{protocol: multipaxos, options: {proposers: [node1]}}",
            "proposer",
        ),
        (
            ["{prepare: S1, value: A}", "accept: S1"],
            "{protocol: paxos, nodes: [S1]}",
            "accept.alone",
        ),
        (["elect: node3"], "{protocol: zab, options: {observers: [node3]}}", "voteless"),
        (["elect: S2"], ZAB, "zab.other"),
        (["elect: S1", "elect: S2"], ZAB, "zab.incumbent"),
        (["{elect: S1, by: none}"], ZAB, "zab.quorum"),
        (["partition: [[S1, S2], [S3]]", "{elect: S1, by: [S2, S3]}"], ZAB, "zab.unfollowed"),
        (["{elect: S1, by: S2}", "{write: A, reaches: S3}"], ZAB, "unsent"),
    ],
)
def test_options_and_protocols_refuse_by_their_own_rules(steps, cluster, kind):
    check_refusal(steps, cluster, f"shorthand.{kind}")


def test_joint_consensus_needs_both_majorities():
    joint = "{term: 1, configuration: {members: [S3, S4], old: [S1, S2, S3]}}"
    given = f"{{S3: {{term: 1, log: [{joint}]}}, S1: {{term: 1}}, S2: {{term: 1}}}}"
    with pytest.raises(LessonError, check=is_error("shorthand.joint")):
        run("{elect: S3, by: S4}", cluster="{nodes: [S1, S2, S3, S4]}", given=given)


def test_node_cannot_act_before_it_joins():
    with pytest.raises(LessonError, check=is_error("shorthand.absent", node="S4")):
        run("elect: S4", "do: {add_node: S4}")


@for_each(
    ("steps", "kind", "params"),
    [
        (["accept: P1"], "shorthand.accept", {"needed": 2}),
        ([PREPARE, "{accept: P1, ballot: 2}"], "shorthand.accept", {}),
        ([PREPARE, "accept: P1", "accept: P1"], "shorthand.accept.done", {"ballot": "1"}),
        (
            [PREPARE, "{accept: P1, reaches: A1}", "accept: P1"],
            "shorthand.accept.lost",
            {"other": "A2"},
        ),
        (
            [PREPARE, "{accept: P1, reaches: A1, delayed: A2}", "{accept: P1, reaches: [A2, A3]}"],
            "shorthand.accept.lost",
            {"other": "A3"},
        ),
        (
            [PREPARE, "{accept: P1, reaches: A1, delayed: A2}", "{accept: P1, reaches: A1}"],
            "shorthand.accept.arrived",
            {"other": "A1"},
        ),
        (
            ["do: {isolate: A3}", PREPARE, "{accept: P1, reaches: A3}"],
            "shorthand.unreached",
            {"other": "A3"},
        ),
        ([PREPARE, "{accept: P1, delayed: P2}"], "shorthand.acceptor", {"other": "P2"}),
        (["{prepare: P1, value: A, reaches: P2}"], "shorthand.acceptor", {"other": "P2"}),
        (["prepare: P1"], "propose.value", {}),
        ([PREPARE, "{prepare: P1, ballot: 1}"], "shorthand.prepare.done", {"ballot": "1"}),
        ([EARLY, "{prepare: P1, ballot: 1, reaches: A1}"], "shorthand.prepare.arrived", {}),
        (
            [EARLY, "{prepare: P1, ballot: 1, reaches: A3}"],
            "shorthand.prepare.lost",
            {"nodes": ["A3"]},
        ),
        ([EARLY, "{prepare: P1, ballot: 1, value: B}"], "shorthand.prepare.value", {"value": "B"}),
        (["{prepare: P1, value: A, delayed: P2}"], "shorthand.acceptor", {"other": "P2"}),
        (
            [EARLY, "crash: P1", "{prepare: P1, ballot: 1, reaches: P2}"],
            "shorthand.acceptor",
            {"other": "P2"},
        ),
        (
            [EARLY, "do: {drop: {to: A2}}", "{prepare: P1, ballot: 1, reaches: A2}"],
            "shorthand.dropped",
            {"nodes": ["A2"]},
        ),
    ],
)
def test_paxos_says_what_became_of_a_missing_message(steps, kind, params):
    check_refusal(steps, PAXOS, kind, **params)


@for_each("verb", ["prepare", "accept"])
def test_delaying_as_the_refusal_suggests_lets_the_step_run(verb):
    steps = [{"prepare": "P1", "value": "A", "ballot": 1}] if verb == "accept" else []
    phase = {verb: "P1", "ballot": 1} | ({} if steps else {"value": "A"})
    steps += [
        phase | {"reaches": "none", "delayed": ["A1", "A2"]},
        {"crash": "P2"},
        phase | {"reaches": "A1"},
        phase | {"reaches": ["A2", "A3"]},
    ]
    _, error = lessons.run_until_error(load(*map(json.dumps, steps), cluster=PAXOS))
    assert error.kind == f"shorthand.{verb}.lost"
    assert sorted(error.params["nodes"]) == ["A2", "A3"]
    assert error.params["steps"] == [len(steps) - 3, len(steps) - 1]
    for number in error.params["steps"]:
        step = steps[number - 1]
        step["delayed"] = sorted({*step.get("delayed", ()), *error.params["nodes"]})
    assert run(*map(json.dumps, steps), cluster=PAXOS).ok


def test_refusal_also_lists_the_steps_that_would_lose_the_message_next():
    late = [f"{{prepare: P1, ballot: 1, reaches: {node}}}" for node in ("A2", "A3")]
    _, error = lessons.run_until_error(load(EARLY, *late, cluster=PAXOS))
    assert error.params["steps"] == [1, 2]


def test_form_leaves_the_number_of_the_step_that_lost_a_message_to_its_button():
    steps = [EARLY, "{prepare: P1, ballot: 1, reaches: A3}"]
    _, error = lessons.run_until_error(load("title: Start", *steps, cluster=PAXOS))
    assert error.params["steps"] == [2]
    assert ["2" in wording for wording in form_wording(error).values()] == [False, False]


def test_delayed_prepare_completes_the_quorum_of_its_ballot():
    finished = run(EARLY, "{prepare: P1, ballot: 1}", "accept: P1", cluster=PAXOS)
    assert finished.simulation.chosen() == "A"
    assert not any("propose" in command for command in finished.lesson.steps[1].do)


def test_delayed_prepare_outlives_its_sender():
    finished = run(EARLY, "crash: P1", "{prepare: P1, ballot: 1, reaches: A2}", cluster=PAXOS)
    assert [finished.simulation.state(node)["term"] for node in ("A1", "A2", "A3")] == [1, 1, 0]


def test_prepare_without_the_ballot_leaves_delayed_prepares_in_flight():
    messages = run(EARLY, "prepare: P1", cluster=PAXOS).simulation.view()["messages"].values()
    assert [(each["to"], each["term"]) for each in messages if each["type"] == "Prepare"] == [
        ("A2", 1)
    ]


def test_wiped_proposer_starts_its_earlier_ballot_again():
    steps = [EARLY, "do: [wipe: P1, restart: P1]", "{prepare: P1, ballot: 1, value: B}"]
    assert "propose" in run(*steps, cluster=PAXOS).lesson.steps[-1].do[0]


@for_each(
    "away",
    [
        ["crash: S1", "elect: S2", "restart: S1"],
        ["partition: [[S1], [S2, S3]]", "elect: S2", "heal: all"],
        ["crash: S1", "elect: S2", "restart: S1", "{replicate: S2, replies: false}"],
    ],
)
def test_zab_node_rejoins_and_adopts_the_leaders_history(away):
    start = ["elect: S1", "write: A", "{write: B, reaches: none}"]
    simulation = run(*start, *away, "write: C", "replicate: S2", cluster=ZAB).simulation
    assert simulation.state("S1")["leader"] == "S2"
    assert simulation.state("S1")["stateMachine"] == {"A": "A", "C": "C"}


@for_each(
    "steps",
    [
        ["{replicate: S2, replies: false}"],
        ["partition: [[S1, S2, S3, S4], [S5]]", "replicate: S2"],
        ["{replicate: S1, reaches: S5}"],
    ],
)
def test_joining_zab_node_times_out_only_in_an_exchange_with_its_leader(steps):
    start = ["elect: S1", "crash: S5", "{elect: S2, by: [S3, S4]}", "restart: S5"]
    # S5 accepts the epoch of S2, but its acknowledgment is lost.
    start.append(
        "do: [heartbeat: S2, deliver: {to: S5}, deliver: {from: S5}, deliver: {to: S5}, drop: all]"
    )
    finished = run(*start, *steps, cluster="{protocol: zab, nodes: [S1, S2, S3, S4, S5]}")
    assert {"timeout": "S5"} not in finished.lesson.steps[-1].do


def test_zab_refusal_names_a_winner_with_a_default_name():
    check_refusal(["elect: node2"], "{protocol: zab}", "shorthand.zab.other", winner="node1")


def test_step_ends_after_a_limited_number_of_messages(monkeypatch):
    monkeypatch.setattr(expansion, "MAX_MESSAGES", 3)
    check_refusal(["elect: S1"], raft(""), "shorthand.endless", most=3)


def test_earlier_messages_stay_in_flight():
    finished = run("do: {timeout: S3}", "{elect: S1, by: S2}")
    assert [each["from"] for each in finished.simulation.view()["messages"].values()] == ["S3"] * 2


def test_violation_by_an_injected_bug_is_the_outcome():
    steps = ["elect: S1", "{write: A, reaches: S2}", "{elect: S3, by: S2}"]
    finished = run(*steps, cluster=raft("bugs: [vote-without-log-check]"))
    assert (finished.failures, finished.violated) == ([], ("Leader Completeness",))


@for_each(
    ("written", "stored"),
    [
        ("C1", {"C1": "C1"}),
        ("100", {"100": 100}),
        ('"100"', {"100": 100}),
        ("x = 1", {"x": 1}),
        ("名字=小 明", {"名字": "小 明"}),
        ("put it there", {"put it there": "put it there"}),
    ],
)
def test_value_is_expected_as_it_is_written(written, stored):
    entry = written if written != "100" else "{value: 100}"
    finished = run("elect: S1", f"{{write: {written}, expect: {{S2: {{log: [{entry}]}}}}}}")
    assert finished.failures == []
    assert finished.simulation.state("S1")["stateMachine"] == stored


@for_each("entry", ["x=2", "y=1", "x", "{value: x=2}"])
def test_another_value_fails_the_expectation(entry):
    assert not run("elect: S1", f"{{write: x=1, expect: {{S2: {{log: [{entry}]}}}}}}").ok


@for_each(
    "accepted",
    [
        "accepted: [1, A]",
        'accepted: "(1, A)"',
        "accepted: {n: 1, v: A}",
        "log: [{ballot: 1, value: A}]",
        "n_a: 1, v_a: A",
    ],
)
def test_given_value_is_the_one_that_prepare_proposes(accepted):
    given = f"{{A1: {{{accepted}}}, A2: {{promised: 1}}}}"
    steps = "{prepare: P2, value: A, ballot: 2, reaches: [A2, A3]}", "{accept: P2, reaches: A2}"
    simulation = run(*steps, cluster=PAXOS, given=given).simulation
    assert [simulation.state(node)["log"][0]["set"] for node in ("A1", "A2")] == [{"A": "A"}] * 2


@for_each(
    ("command", "bare", "plain"),
    [
        ("propose: {node: P2, value: B}", {"key": "B"}, {"key": None}),
        ("propose: {node: P2, key: k, value: B}", {"key": "k"}, {"key": "k"}),
        ("propose: {node: P2, value: true}", {"key": "x"}, {"key": None}),
        (
            "inject: {from: P2, to: A1, type: Accept, ballot: 9, value: B}",
            {"set": {"B": "B"}},
            {"set": None},
        ),
        (
            "inject: {from: A1, to: P2, type: Promise, ballot: 9, accepted: [2, B]}",
            {"accepted": {"ballot": 2, "set": {"B": "B"}}},
            {"accepted": [2, "B"]},
        ),
        (
            "inject: {from: A1, to: P2, type: Accepted, ballot: 9, value: B}",
            {"value": "B"},
            {"value": "B"},
        ),
    ],
)
def test_command_has_a_bare_value_only_in_a_lesson_with_prepare(command, bare, plain):
    for first, expected in ((PREPARE, bare), ("crash: A3", plain)):
        (written,) = run(first, f"do: {{{command}}}", cluster=PAXOS).lesson.steps[1].do
        (argument,) = written.values()
        assert {key: argument.get(key) for key in expected} == expected


def test_too_low_a_ballot_names_the_ballot_of_a_delayed_prepare():
    steps = ["{prepare: P1, value: A, ballot: 11, delayed: A3}", "{prepare: P1, ballot: 1}"]
    check_refusal(steps, PAXOS, "shorthand.prepare.waiting", ballot="11", nodes=["A3"])
