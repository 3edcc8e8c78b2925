"""Lessons and recordings of the duel that version 0.11.0 had.

That version saved and recorded the files in `fixtures/duels-0.11.0`, so never regenerate them.
"""

from pathlib import Path

import pytest

from raftviz import Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.course.lessons.format import chosen
from raftviz.engine.interface.fixes import DUEL_ORDER, REQUEST_QUEUE
from raftviz.server.content.drafts import run_draft
from raftviz.server.core.limits import Limits
from raftviz.simulation import session
from raftviz.utils.generators import finish
from tests.lessons.recording_helpers import effects

SAMPLES = Path(__file__).parents[1] / "fixtures" / "duels-0.11.0"
DUEL = {"duel": ["node1", "node2"]}
FALLBACK = "lesson.earlier.duel"

PAXOS = (SAMPLES / "paxos.yaml").read_text("utf-8")
"""A recording whose captions say that bob is chosen. With the corrected duel, ann is."""
MULTI_PAXOS = """\
id: mine
title: A duel
summary: Only the corrected duel chooses the write.
cluster: {protocol: multipaxos, nodes: 5, seed: 3}
steps:
- do: [timeout: node1, settle: true, write: {key: x, value: 1, to: node1}, drop: {type: Accept}]
- do: [duel: [node1, node2], settle: true]
  expect:
    violations: []
"""
CHOSEN = {"paxos": "(set, winner=bob)", "multipaxos": ["(set, x=none)", "(set, y=z)"]}

each_protocol = pytest.mark.parametrize("protocol", CHOSEN)
each_stops = pytest.mark.parametrize("stops", ["actions", "moments"])


def run(source: str) -> lessons.Run:
    return lessons.run(lessons.loads(source, "mine.yaml"))


def warnings(result: lessons.Run) -> list[str]:
    return [each.kind for each in result.lesson.warnings]


def saved(protocol: str) -> Simulation:
    return session.loads((SAMPLES / f"{protocol}.json").read_text("utf-8")).line().simulation


def ran(*commands, **config) -> Simulation:
    simulation = Simulation(**config)
    for command in commands:
        simulation.do(command)
    return simulation


def values(simulation: Simulation) -> list[object]:
    return [entries[0].get("set") for entries in simulation.chosen_entries().values()]


@pytest.mark.slow
@each_protocol
@each_stops
def test_recording_keeps_the_earlier_duel_and_checks_its_values(protocol, stops):
    source = lessons.recorded(original := saved(protocol), "mine", stops=stops)
    made = run(source)
    assert made.ok and effects(made.simulation) == effects(original)
    assert made.lesson.steps[-1].expect["chosen"] == CHOSEN[protocol]
    assert source.startswith("id:")


@pytest.mark.slow
@each_protocol
@each_stops
def test_record_command_keeps_the_earlier_duel(protocol, stops, capsys):
    assert main(["record", str(SAMPLES / f"{protocol}.json"), "--stops", stops, "-o", "-"]) == 0
    assert effects(run(capsys.readouterr().out).simulation) == effects(saved(protocol))


@pytest.mark.slow
@each_protocol
@pytest.mark.parametrize("missing", [[], [DUEL_ORDER]])
def test_recording_has_its_own_duel_even_if_both_end_alike(protocol, missing):
    original = ran(DUEL, {"settle": True}, protocol=protocol, without_fixes=missing)
    made = run(lessons.recorded(original, "mine"))
    assert made.ok and effects(made.simulation) == effects(original)
    assert "chosen" in made.lesson.steps[-1].expect
    assert (made.simulation.without_fixes, warnings(made)) == (tuple(missing), [])


@pytest.mark.slow
def test_recording_of_an_earlier_duel_gets_the_other_fixes():
    write = {"write": {"key": "x", "value": 1, "to": "node3"}}
    leads = [{"timeout": "node3"}, {"settle": True}]
    commands = [*leads, {"pause": "node3"}, write, {"resume": "node3"}, write, DUEL]
    original = ran(*commands, protocol="multipaxos", without_fixes=[DUEL_ORDER, REQUEST_QUEUE])
    made = run(lessons.recorded(original, "mine"))
    assert made.ok and made.simulation.without_fixes == (DUEL_ORDER,)


@pytest.mark.slow
def test_recording_drops_steps_that_were_written_for_the_other_duel():
    script = lessons.loads(f"{PAXOS}    chosen: ann\n", "mine.yaml")
    original = saved("paxos")
    original.do({"crash": "node1"})
    made = run(lessons.recorded(original, "mine", script=script))
    assert made.ok and effects(made.simulation) == effects(original)


def test_recording_with_an_invalid_id_is_still_returned():
    assert lessons.recorded(saved("paxos"), "Not an id").startswith("id: Not an id")


def test_recording_without_a_duel_checks_no_values():
    original = ran({"write": {"key": "x", "value": 1, "to": "node1"}}, protocol="paxos")
    assert "chosen:" not in lessons.recorded(original, "mine")


@pytest.mark.slow
def test_node_named_chosen_gets_no_check():
    original = ran(DUEL, {"settle": True}, protocol="paxos", nodes=["node1", "node2", "chosen"])
    assert run(lessons.recorded(original, "mine")).ok


@pytest.mark.parametrize(
    ("slots", "expected"),
    [([], "none"), ([2], ["none", "(set, x=1)"]), ([1001], {1001: "(set, x=1)"})],
)
def test_expectation_covers_gaps_and_long_logs(slots, expected):
    entries = {slot: [{"index": slot, "term": 11, "set": {"x": 1}}] for slot in slots}
    assert chosen.expectation_for(entries, single_decree=False) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "check", "current", "earlier"),
    [
        (PAXOS, "bob", [{"winner": "ann"}], [{"winner": "bob"}]),
        (MULTI_PAXOS, "{1: none}", [{"x": 1}], []),
    ],
    ids=list(CHOSEN),
)
def test_lesson_gets_the_earlier_duel_only_if_it_expects_that_outcome(
    source, check, current, earlier
):
    result = run(source)
    assert (result.ok, values(result.simulation), warnings(result)) == (True, current, [])
    result = run(f"{source}    chosen: {check}\n")
    assert (result.ok, values(result.simulation), warnings(result)) == (True, earlier, [FALLBACK])


def test_lesson_that_fails_gets_no_warning():
    assert warnings(run(f"{PAXOS}    chosen: eve\n")) == []
    lesson = lessons.loads(f"{PAXOS}    chosen: bob\n", "mine.yaml")
    without_fallback = finish(lessons.running(lesson, lesson.start()))
    assert (without_fallback.ok, warnings(without_fallback)) == (False, [])


@pytest.mark.parametrize(
    ("fixes", "winner"),
    [("option-switch, duel-order", "ann"), ("option-switch", "bob"), ("unknown", "bob")],
)
def test_link_or_file_that_lists_its_fixes_gets_no_warning(fixes, winner):
    source = f"{PAXOS}# raftviz-fixes: {fixes}\n"
    for result in (finish(run_draft(source, Limits())), run(source)):
        assert (values(result.simulation), warnings(result)) == ([{"winner": winner}], [])
