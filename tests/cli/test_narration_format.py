"""The narration of `raftviz run` says each thing once, and only what a terminal can use."""

import pytest

from raftviz import Simulation
from raftviz.cli import main
from raftviz.cli.plain_output import narrated_events
from raftviz.engine.interface import event_data as ev
from tests.tables import for_each


@for_each(
    ("command", "is_printed"),
    [
        ({"timeout": "node2"}, False),
        ({"heartbeat": "node1"}, False),
        ({"write": {"key": "x", "value": 1}}, False),
        ({"read": {"key": "x"}}, False),
        ({"crash": "node1"}, False),
        ({"cut": {"from": "node1", "to": "node2"}}, False),
        ({"cut": ["node1", "node2"]}, True),
        ({"read": {"key": "x", "mode": "local"}}, True),
        ({"isolate": "node1"}, True),
        ({"advance": 1}, True),
    ],
)
def test_command_is_printed_only_if_it_says_more_than_its_effect(command, is_printed):
    simulation = Simulation(nodes=3, timers="manual")
    simulation.do({"timeout": "node1"})
    simulation.do({"settle": True})
    start = len(simulation.events)
    simulation.do(command)
    (_, _, first), *_ = narrated_events(simulation, start)
    assert (first.kind == ev.COMMAND) == is_printed


@pytest.mark.parametrize("color", ["never", "always"])
def test_paragraph_that_only_links_to_a_page_is_left_out(color, tmp_path, capsys):
    lesson = tmp_path / "mine.yaml"
    say = r"[Inline](/lesson/election) link.\n\n[Alone](/lesson/election)\n\nEnd."
    lesson.write_text(f'{{id: mine, title: A, summary: B., steps: [{{title: C, say: "{say}"}}]}}')
    assert main(["run", str(lesson), "--color", color]) == 0
    printed = capsys.readouterr().out
    assert ("Inline" in printed, "Alone" in printed, "End." in printed) == (True, False, True)
