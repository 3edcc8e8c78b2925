"""Cluster drawings outside the browser: text art for terminals and SVG for notebooks."""

from __future__ import annotations

import io
import re
import xml.etree.ElementTree as ET
from typing import Any

import pytest
from rich.console import Console

from raftviz import Simulation, lessons
from raftviz.cli import color_output, main
from raftviz.drawing import svg, text_art
from raftviz.drawing.terminal import HEIGHT, WIDTH
from tests.lessons.cached_runs import played

SVG = "{http://www.w3.org/2000/svg}"


def cluster(nodes: int = 3, *commands: dict[str, Any]) -> Simulation:
    simulation = Simulation(nodes=nodes, timers="manual", timing={"latency": [10, 10]})
    for command in commands:
        simulation.do(command)
    return simulation


def lines(simulation: Simulation) -> list[str]:
    return ["".join(piece.text for piece in line) for line in text_art(simulation.view())]


def inks(simulation: Simulation) -> set[tuple[str, str]]:
    return {(p.text.strip(), p.ink) for line in text_art(simulation.view()) for p in line if p.ink}


@pytest.mark.parametrize("nodes", range(1, 10))
def test_every_cluster_size_fits_and_labels_every_node(nodes: int) -> None:
    simulation = cluster(nodes)
    drawn = lines(simulation)
    assert len(drawn) == HEIGHT and max(map(len, drawn)) <= WIDTH
    text = "\n".join(drawn)
    for name in simulation.node_ids:
        assert f"○ {name} t0" in text
        assert name in svg(simulation.view())


@pytest.mark.parametrize(
    ("commands", "style"),
    [
        ([{"timeout": "node1"}], ("◌ node1 t1", "candidate")),
        ([{"timeout": "node1"}, {"settle": True}], ("◉ node1 t1", "leader")),
        ([{"crash": "node2"}], ("✕ node2 t0", "crashed")),
        ([{"pause": "node2"}], ("‖ node2 t0", "paused")),
        ([{"cut": ["node1", "node2"]}], ("╳", "cut")),
        ([{"timeout": "node1"}], ("↘", "message")),
    ],
)
def test_text_art_shows_each_state_change(
    commands: list[dict[str, Any]], style: tuple[str, str]
) -> None:
    assert style not in inks(cluster(3))
    assert style in inks(cluster(3, *commands))


def test_svg_shows_votes_as_the_page_does() -> None:
    drawn = svg(cluster(3, {"timeout": "node1"}).view())
    assert [drawn.count(f"votedFor {vote} · commit 0") for vote in ("–", "1")] == [2, 1]


def test_paxos_log_is_drawn_with_ballots_and_gaps() -> None:
    simulation = Simulation(protocol="multipaxos", timing={"latency": [10, 10]})
    for command in (
        {"timeout": "node1"},
        {"settle": True},
        {"write": {"key": "x", "value": 1}},
        {"drop": "all"},
        {"write": {"key": "y", "value": 2}},
        {"settle": True},
    ):
        simulation.do(command)
    described = simulation.description
    drawn = ET.fromstring(svg(simulation.view(), described))
    texts = [each.text for each in drawn.iter(f"{SVG}text")]
    assert [texts.count(text) for text in ("x=1", "–", "y=2", "b11")] == [1, 2, 3, 4]
    art = "".join(each.text for line in text_art(simulation.view(), described) for each in line)
    assert "◉ node1 b11" in art


@pytest.mark.parametrize(
    ("protocol", "node", "fill"),
    [
        ("multipaxos", "node1", "#8fcaf0"),
        ("multipaxos", "node2", "#f3c26d"),
        ("raft", "node1", "#cf8207"),
        ("raft", "node2", "#cf8207"),
    ],
)
def test_candidate_has_the_color_of_its_own_ballot(protocol: str, node: str, fill: str) -> None:
    simulation = Simulation(protocol=protocol, timing={"latency": [10, 10]})
    simulation.do({"timeout": node})
    drawn = ET.fromstring(svg(simulation.view(), simulation.description))
    discs = [each.get("fill") for each in drawn.iter(f"{SVG}circle") if each.get("r") == "38"]
    assert discs.count(fill) == 1


def test_svg_shows_roles_logs_and_messages() -> None:
    simulation = cluster(
        3,
        {"timeout": "node1"},
        {"settle": True},
        {"write": {"key": "x", "value": "<&>"}},
        {"cut": {"from": "node1", "to": "node3"}},
    )
    root = ET.fromstring(simulation._repr_svg_())
    assert "node1 is a leader in term 1" in (root.findtext(f"{SVG}desc") or "")
    texts = [each.text for each in root.iter(f"{SVG}text")]
    assert "x=<&>" in texts and "term 1" in texts
    flying = [each.findtext(f"{SVG}title") for each in root.iter(f"{SVG}circle")]
    assert "AppendEntries to node2" in flying
    cells = [each for each in root.iter(f"{SVG}rect") if each.get("stroke-dasharray")]
    assert len(cells) == 1, "an uncommitted entry has a dashed border"
    for command in ({"settle": True}, {"heartbeat": "node1"}, {"settle": True}):
        simulation.do(command)
    root = ET.fromstring(svg(simulation.view()))
    assert not [each for each in root.iter(f"{SVG}rect") if each.get("stroke-dasharray")]


def test_message_label_points_away_from_its_sender() -> None:
    root = ET.fromstring(svg(cluster(3, {"timeout": "node1"}).view()))
    texts = {each: float(each.get("x", 0)) for each in root.iter(f"{SVG}text")}
    (sender,) = (x for each, x in texts.items() if each.text == "node1" and each.get("text-anchor"))
    sides = {
        (x < sender, each.get("text-anchor"))
        for each, x in texts.items()
        if each.text == "RequestVote"
    }
    assert sides == {(True, "end"), (False, "start")}, "the sender must not cover the label"


@pytest.mark.integration
@pytest.mark.parametrize("width", [70, 120])
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_lesson_is_drawn_in_a_terminal(width: int, lang: str) -> None:
    run = lessons.translate_run(played("partition"), lang)
    console = Console(width=width, record=True, force_terminal=True, file=io.StringIO())
    color_output.print_run(run, lang, console)
    output = console.export_text()
    assert all(line in re.sub(r"\s+", " ", output) for step in run.steps for line in step.lines)
    assert "◉ node1 t1" in output and "╳" in output
    assert all(f"{step.index + 1}. {step.title}" in output for step in run.steps)


def test_color_option_controls_color_and_drawings(capsys: pytest.CaptureFixture[str]) -> None:
    for mode, coloured in (("never", False), ("auto", False), ("always", True)):
        assert main(["run", "election", "--color", mode]) == 0
        out = capsys.readouterr().out
        assert ("\x1b[" in out) == coloured == ("◉" in out)
