"""Output and errors of the `export` command."""

import json
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest

from raftviz import Error, Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.course.lessons.material.lectures import lecture_plans
from raftviz.server.room.diagnosis import serialize_wait
from raftviz.simulation.session import Moment, SavedBranch, Session, dumps
from tests.server.offline_files import baked, only_page, pages, sources
from tests.server.room_helpers import wire

Capture = pytest.CaptureFixture[str]

LESSON = """
id: sly
title: "A </script> in a title"
summary: "<b>Markup</b> is text."
level: beginner
cluster: {nodes: 3}
steps:
  - title: One
    say: "Look. </script><script>alert(1)</script>"
    do: [{timeout: node1}]
"""

CHINESE = """
title: "A </script> in a title"
summary: text
steps:
  - title: "</script><script>alert(2)</script>"
    say: text
"""


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def recorded(file: str) -> Any:
    return baked(only_page(file))


@pytest.mark.slow
def test_exported_page_is_self_contained(capsys: Capture) -> None:
    assert main(["export", "partition", "--lang", "zh"]) == 0
    assert re.fullmatch(r"partition\.html: [\d,]+ bytes; .*\n", capsys.readouterr().out)
    file = Path("partition.html").read_text("utf-8")
    for page in (file, only_page(file)):
        assert '<html lang="zh">' in page
        markup = re.sub(r'(?s)<script type="module">.*?</script>', "", page)
        named = re.findall(r'(?:\s|^)(?:src|href)="(?!#)([^"]*)"', markup)
        assert named and all(name.startswith("data:") for name in named)
        assert not re.search(r"url\((?!['\"]?data:|['\"]?#)", markup)
    run = lessons.run(lessons.find("partition"))
    opened, events = recorded(file)["open"], recorded(file)["branches"]["main"]["events"]
    assert [event["seq"] for event in events] == [e.seq for e in run.simulation.events]
    assert events == wire(run.simulation), "with their moments"
    assert "token" not in opened


def assert_explains(why: Any, simulation: Simulation, seqs: Iterable[int]) -> None:
    """Assert that a recording has the answers that a server gives, at exactly these events."""
    prefix = simulation.description.cited_prefix
    stored = {seq: [why["waits"][index] for index in indexes] for seq, indexes in why["stops"]}
    live = {seq: [serialize_wait(each, prefix) for each in simulation.waiting(seq)] for seq in seqs}
    assert stored == {seq: json.loads(json.dumps(waits)) for seq, waits in live.items()}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["election", "partition", "gaps"])
def test_exported_lesson_explains_the_end_of_every_step(name: str) -> None:
    assert main(["export", name, "-o", "a.html"]) == 0
    why = recorded(Path("a.html").read_text("utf-8"))["why"]["main"]
    run = lessons.run(lessons.find(name))
    assert_explains(why, run.simulation, (step.end_seq for step in run.steps))


@pytest.mark.slow
def test_exported_run_explains_its_moments_its_position_and_its_end() -> None:
    simulation = Simulation(nodes=3, seed=1, timers="auto")
    for command in ({"advance": 500}, {"crash": "leader"}, {"advance": 500}):
        simulation.do(command)
    saved = Session((SavedBranch("main", "Main", simulation),), "A run", None, Moment("main", 7))
    Path("run.json").write_text(dumps(saved), "utf-8")
    assert main(["export", "run.json"]) == 0
    why = recorded(Path("run.html").read_text("utf-8"))["why"]["main"]
    moments = [event["seq"] for event in wire(simulation) if "moment" in event]
    assert len(moments) > 2
    assert_explains(why, simulation, [*moments, 7, len(simulation.events)])
    assert why["situations"]["last"] == len(simulation.events)


@pytest.mark.slow
def test_long_run_explains_evenly_spaced_moments_and_its_end(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    simulation = Simulation(nodes=3, seed=1, timers="auto")
    for command in ({"advance": 500}, {"crash": "leader"}, {"advance": 500}):
        simulation.do(command)
    moments = [event["seq"] for event in wire(simulation) if "moment" in event]
    monkeypatch.setattr("raftviz.server.export.MAX_EXPLAINED_MOMENTS", len(moments) - 1)
    Path("run.json").write_text(dumps(Session.of(simulation)), "utf-8")
    assert main(["export", "run.json"]) == 0
    why = recorded(Path("run.html").read_text("utf-8"))["why"]["main"]
    assert_explains(why, simulation, [*moments[::2], len(simulation.events)])


@pytest.mark.slow
def test_exported_script_has_no_imports() -> None:
    assert main(["export", "election"]) == 0
    page = only_page(Path("election.html").read_text("utf-8"))
    (script,) = re.findall(r'(?s)<script type="module">(.*?)</script>', page)
    assert not re.search(r"(?is)<!--.*<script", script), "a browser would miss the script's end"
    assert "GIF89a" in script, "the lazily loaded export dialog is included"
    assert not re.search(r'\bimport\(|\b(from|import)"\.', script)


@pytest.mark.slow
def test_exported_session_includes_its_branches_and_position() -> None:
    run = lessons.run(lessons.find("election"))
    seen = len(run.simulation.events)
    other = run.simulation.fork(at=seen)
    other.do({"crash": "node1"})
    lines = (
        SavedBranch("main", "The lesson", run.simulation),
        SavedBranch("b1", "What if", other, "main", seen, run.simulation.command_log),
    )
    saved = Session(lines, "Mine", "election", Moment("main", 7))
    Path("mine.json").write_text(dumps(saved), "utf-8")
    assert main(["export", "mine.json", "-o", "out.html"]) == 0
    page = Path("out.html").read_text("utf-8")
    answers = recorded(page)
    assert list(answers["branches"]) == ["main", "b1"]
    assert answers["branches"]["b1"]["events"][-1]["seq"] == len(other.events)
    assert answers["save"]["session"]["lesson"] == "election"
    assert 'data-event="7"' in only_page(page)


@pytest.mark.slow
def test_lesson_text_is_escaped(capsys: Capture) -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main(["run", "sly.yaml", "--format", "html"]) == 0
    file = capsys.readouterr().out
    for page in (file, only_page(file)):
        assert "<script>alert" not in page
        assert "A &lt;/script&gt; in a title" in page
        assert "<b>Markup" not in page
    Path("sly.zh.yaml").write_text(CHINESE, "utf-8")
    assert main(["run", "sly.yaml", "--format", "html", "--lang", "zh"]) == 0
    page = only_page(capsys.readouterr().out)
    assert "alert(2)" in page, "the lesson text is embedded in the page"
    assert "<script>alert" not in page


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["electoin"], "did you mean"),
        (["nowhere.json"], "nowhere.json: file not found"),
        (["bad.json"], "this file is not valid JSON"),
        (["election", "--step", "99"], "has no step 99; use a number from 1 to"),
        (["election", "--step", "0"], "has no step 0; use a number from 1 to"),
        ([], "nothing to export"),
        (["--plan", "two"], "two:1, two:2"),
        (["election", "bad.json"], "bad.json: a saved session cannot be part of a lecture"),
        (["bad.json", "--notes"], "bad.json: a saved session cannot be part of a lecture"),
        (["election", "partition", "--step", "2"], "--step: a lecture opens on its list"),
        (["election", "--lang", "tlh"], "valid choices: en, zh"),
        (["election", "-o", "no/such/place.html"], "place.html: folder 'no/such' does not exist"),
    ],
)
def test_invalid_export_is_rejected_without_writing_a_file(
    arguments: list[str], expected: str, capsys: Capture
) -> None:
    Path("bad.json").write_text("{", "utf-8")
    assert main(["export", *arguments]) == 2
    error = capsys.readouterr().err
    assert expected in error and error.count("\n") == 1
    assert not list(Path().glob("*.html"))


@pytest.mark.parametrize("name", ["week.pdf", "WEEK.PPTX"])
def test_slides_are_sent_to_the_teach_page(name: str, capsys: Capture) -> None:
    Path(name).write_bytes(b"%PDF-1.5\n\xff")
    assert main(["export", "partition", name]) == 2
    assert str(Error(kind="export.slides", where=name)) in capsys.readouterr().err


@pytest.mark.parametrize("name", ["p.gif", "p.svg", "P.PNG", "p.webm", "p.mp4", "p.pdf"])
@pytest.mark.parametrize("command", [["export", "partition", "-o"], ["import", "x.log", "--page"]])
def test_a_page_cannot_be_named_like_an_image_or_a_video(
    command: list[str], name: str, capsys: Capture
) -> None:
    assert main([*command, name, "--force"]) == 2
    assert str(Error(kind="export.media", where=name)) in capsys.readouterr().err
    assert list(Path().iterdir()) == []


def test_a_page_can_have_any_other_extension() -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main(["export", "sly.yaml", "-o", "p.png.txt"]) == 0
    assert recorded(Path("p.png.txt").read_text("utf-8"))


@pytest.mark.slow
def test_planned_lecture_is_followed_by_the_named_lessons() -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main(["export", "--plan", "paxos:2", "sly.yaml", "--notes"]) == 0
    file = Path("lecture-paxos-2-teacher.html").read_text("utf-8")
    (planned,) = (each["lectures"][1] for each in lecture_plans("en") if each["id"] == "paxos")
    expected = [*((each["lesson"], True) for each in planned["lessons"]), ("sly", False)]
    assert sources(file)["title"] == planned["title"]
    assert [(each["id"], each["builtin"]) for each in sources(file)["lessons"]] == expected
    shown = [baked(page)["open"]["session"]["lesson"]["id"] for page in pages(file)]
    assert shown == [name for name, _ in expected]


def test_single_lesson_opens_at_its_step() -> None:
    Path("sly.yaml").write_text(f"{LESSON}  - title: Two\n    say: More.\n", "utf-8")
    assert main(["export", "sly.yaml", "--step", "2"]) == 0
    assert 'data-step="2"' in only_page(Path("sly.html").read_text("utf-8"))


def test_teachers_copy_does_not_replace_the_students() -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main(["export", "sly.yaml", "sly.yaml"]) == 0
    assert main(["export", "sly.yaml", "sly.yaml", "--notes", "-o", "lecture-students.html"]) == 2
    assert sources(Path("lecture-students.html").read_text("utf-8")) is None


def test_lecture_with_a_failing_lesson_is_not_written() -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    Path("wrong.yaml").write_text(f"{LESSON}    expect: {{leader: node3}}\n", "utf-8")
    assert main(["export", "sly.yaml", "wrong.yaml"]) == 1
    assert not list(Path().glob("*.html"))


def test_unedited_page_is_replaced() -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main(["export", "sly.yaml"]) == 0
    Path("sly.yaml").write_text(LESSON.replace("title: One", "title: First"), "utf-8")
    assert main(["export", "sly.yaml"]) == 0
    (step,) = recorded(Path("sly.html").read_text("utf-8"))["open"]["session"]["lesson"]["steps"]
    assert step["title"] == "First"


@pytest.mark.parametrize("command", [["run", "--format", "html"], ["export", "-o", "-"]])
def test_edited_page_is_replaced_only_by_force(command: list[str], capsys: Capture) -> None:
    Path("sly.yaml").write_text(LESSON, "utf-8")
    assert main([*command, "sly.yaml"]) == 0
    edited = capsys.readouterr().out.replace("</body>", "<p>My notes</p></body>")
    Path("sly.html").write_text(edited, "utf-8")
    assert main(["export", "sly.yaml"]) == 2
    assert "--force" in capsys.readouterr().err
    assert Path("sly.html").read_text("utf-8") == edited
    assert main(["export", "sly.yaml", "--force"]) == 0
    assert "My notes" not in Path("sly.html").read_text("utf-8")
