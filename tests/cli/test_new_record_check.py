"""Commands for lesson authors: `new`, `record` and `check --watch`."""

import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from queue import Queue

import pytest
import yaml

from raftviz import Simulation
from raftviz.cli import main
from raftviz.course import lessons
from raftviz.engine.core.commands import TIME_COMMANDS
from raftviz.errors import LessonError
from raftviz.simulation.session import Moment, SavedBranch, Session, dumps
from tests.errors import is_error
from tests.lessons.cached_runs import played as played_lesson

ROOT = Path(__file__).resolve().parents[2]
LIBRARY = lessons.library()
DEADLINE = 30.0

Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def played() -> Simulation:
    """Return a typical sandbox run: an election, a write, a leader crash and a second election."""
    simulation = Simulation(nodes=3, seed=3, timers="auto", options={"pre_vote": True})
    simulation.run_to(300_000)
    (leader,) = [n for n in simulation.node_ids if simulation.state(n)["state"] == "leader"]
    simulation.do({"write": {"key": "x", "value": 1}})
    simulation.run_to(330_000)
    simulation.do({"crash": leader})
    simulation.run_to(900_000)
    return simulation


def test_new_lesson_passes_and_is_not_overwritten(capsys: Capture) -> None:
    assert main(["new", "my-lesson"]) == 0
    assert main(["check", "my-lesson.yaml"]) == 0
    assert "ok   my-lesson: 3 steps" in capsys.readouterr().out
    Path("my-lesson.yaml").write_text("mine", "utf-8")
    assert main(["new", "my-lesson"]) == 2
    assert "this file already exists; choose another name with -o" in capsys.readouterr().err
    assert Path("my-lesson.yaml").read_text("utf-8") == "mine"


@pytest.mark.parametrize("name", ["My lesson", "", "-a", "a--b", "../a", "a" * 61])
def test_invalid_lesson_id_is_rejected(name: str, capsys: Capture) -> None:
    assert main(["new", "--", name]) == 2
    assert "use a-z, 0-9 and hyphens" in capsys.readouterr().err
    assert not list(Path().iterdir())


def test_recorded_commands_become_steps() -> None:
    text = lessons.recorded(played(), "mine", "Mine")
    lesson = lessons.loads(text, "mine.yaml")
    run = lessons.run(lesson)
    assert run.failures == []
    assert run.simulation.view()["nodes"] == played().view()["nodes"]
    done = [next(iter(command)) for step in lesson.steps for command in step.do]
    assert [name for name in done if name not in TIME_COMMANDS] == ["write", "crash"]
    titles = [step.title for step in lesson.steps]
    assert "A client asks to set x = 1" in titles
    assert len(titles) == 4, "the start, the first election and the two actions"
    assert "leads term 1" in titles[1]
    assert "leads term 2" in lesson.steps[3].say
    assert lesson.cluster["options"] == {"pre_vote": True}
    assert all(step.expect for step in lesson.steps[-1:])


def test_recorded_expectations_match_the_run() -> None:
    text = lessons.recorded(played(), "mine")
    run = lessons.run(lessons.loads(text.replace("value: 1", "value: 2"), "mine.yaml"))
    assert run.ok, "written values are not recorded as expectations"
    run = lessons.run(lessons.loads(text.replace("crash: ", "pause: "), "mine.yaml"))
    assert not run.ok
    simulation = played()
    simulation.do({"write": {"key": "y", "value": 2}})
    simulation.run_to(1_200_000)
    expected = yaml.safe_load(lessons.recorded(simulation, "mine"))["steps"][-1]["expect"]
    nodes = simulation.view()["nodes"]
    assert max(len(node["log"]) for node in nodes.values()) == 2
    for name, node in nodes.items():
        assert expected[name]["log"] == [entry["term"] for entry in node["log"]]


@pytest.mark.slow
@pytest.mark.parametrize("lesson", LIBRARY, ids=lambda lesson: lesson.id)
@pytest.mark.sweep
def test_every_library_run_can_be_recorded(lesson: lessons.Lesson) -> None:
    before = played_lesson(lesson.id).simulation
    again = lessons.run(lessons.loads(lessons.recorded(before, "again", lang="zh"), "again.yaml"))
    assert again.failures == []
    assert again.simulation.view()["nodes"] == before.view()["nodes"]
    assert [e.data for e in again.simulation.violations] == [e.data for e in before.violations]


@pytest.mark.slow
def test_empty_or_overlong_run_cannot_be_recorded() -> None:
    with pytest.raises(LessonError, check=is_error("record.nothing")):
        lessons.recorded(Simulation(), "mine")
    busy = Simulation(timers="manual")
    for _ in range(51):
        busy.do({"pause": "node1"})
        busy.do({"resume": "node1"})
    with pytest.raises(LessonError, check=is_error("record.steps", most="100")):
        lessons.recorded(busy, "mine")


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("My run, no. 2!", "my-run-no-2"),
        ("分区", "my-lesson"),
        ("x" * 99, "x" * 60),
        ("(My) run", "my-run"),
        ("Partition", "partition-2"),
    ],
)
def test_id_is_derived_from_the_title(title: str, name: str) -> None:
    assert lessons.id_of(title) == name


def test_record_can_stop_at_each_turning_point() -> None:
    simulation = played()
    saved = Session((SavedBranch("main", "Main", simulation),), "Mine")
    Path("saved.json").write_text(dumps(saved), "utf-8")
    assert main(["record", "saved.json", "--stops", "moments"]) == 0
    expected = lessons.recorded(simulation, "mine", "Mine", stops="moments")
    assert Path("mine.yaml").read_text("utf-8") == expected
    assert expected != lessons.recorded(simulation, "mine", "Mine")


def test_record_converts_a_saved_session_to_a_lesson(capsys: Capture) -> None:
    simulation = played()
    other = simulation.fork(at=len(simulation.events))
    other.do({"restart": "node3"})
    lines = (
        SavedBranch("main", "Main", simulation),
        SavedBranch("b1", "What if", other, "main", len(simulation.events), simulation.command_log),
    )
    saved = Session(lines, "My own", moment=Moment("b1", len(other.events)))
    Path("saved.json").write_text(dumps(saved), "utf-8")
    assert main(["record", "saved.json"]) == 0
    assert "my-own.yaml: " in capsys.readouterr().out
    made = lessons.run(lessons.load("my-own.yaml"))
    assert made.simulation.view()["nodes"] == other.view()["nodes"]
    assert main(["record", "saved.json", "--branch", "main", "--id", "first", "-o", "1.yaml"]) == 0
    assert lessons.load("1.yaml").id == "first"
    assert main(["record", "saved.json", "--branch", "b9", "-o", "2.yaml"]) == 2
    assert "branch 'b9' does not exist; valid choices: main, b1" in capsys.readouterr().err


@pytest.fixture
def watching() -> Iterator[Queue[str]]:
    """Run `check --watch` and yield a queue of its output lines."""
    assert main(["new", "one"]) == 0
    process = subprocess.Popen(
        [sys.executable, "-m", "raftviz", "check", "--watch", "one.yaml"],
        stdout=subprocess.PIPE,
        text=True,
        env={"PYTHONPATH": str(ROOT), "PYTHONUNBUFFERED": "1"},
    )
    lines: Queue[str] = Queue()
    stream = process.stdout
    assert stream

    def read() -> None:
        for line in stream:
            lines.put(line.strip())

    reader = threading.Thread(target=read, daemon=True)
    reader.start()
    yield lines
    process.terminate()
    process.wait(DEADLINE)
    reader.join(DEADLINE)
    stream.close()


@pytest.mark.slow
def test_watch_rechecks_after_each_change(watching: Queue[str]) -> None:
    def wait_for(text: str) -> None:
        while text not in watching.get(timeout=DEADLINE):
            pass

    wait_for("ok   one: 3 steps")
    file = Path("one.yaml")
    good = file.read_text("utf-8")
    file.write_text(good.replace("leader: node1", "leader: node2"), "utf-8")
    wait_for("expected node2, got node1")
    file.write_text(good.replace("steps:", "stpes:"), "utf-8")
    wait_for("unknown key `stpes`")
    replaced = Path("two.yaml")
    replaced.write_text(good, "utf-8")
    replaced.replace(file)
    wait_for("ok   one: 3 steps")


def test_watch_rejects_a_missing_file(capsys: Capture) -> None:
    assert main(["check", "--watch", "no/such.yaml"]) == 2
    assert "file not found" in capsys.readouterr().err


@pytest.mark.slow
def test_recording_reuses_titles_of_matching_lesson_steps(capsys: Capture) -> None:
    assert main(["run", "partition", "--format", "session"]) == 0
    Path("saved.json").write_text(capsys.readouterr().out, "utf-8")
    script = lessons.find("partition")
    for lang in ("en", "zh"):
        assert main(["record", "saved.json", "--lang", lang, "-o", f"{lang}.yaml"]) == 0
        localized = script.texts.get(lang, script)
        made = lessons.load(f"{lang}.yaml")
        assert [step.title for step in made.steps] == [step.title for step in localized.steps]
        assert made.summary == localized.summary
    simulation = lessons.run(script).simulation.fork(at=lessons.run(script).steps[2].end_seq)
    simulation.do({"crash": "node2"})
    made = lessons.loads(lessons.recorded(simulation, "mine", script=script), "mine.yaml")
    titles = [step.title for step in made.steps]
    assert titles == [*(step.title for step in script.steps[:3]), "node2 crashes"]


@pytest.mark.parametrize("name", ["partition", "election-1"])
def test_new_warns_about_a_library_lesson_id(name: str, capsys: Capture) -> None:
    assert main(["new", name]) == 0
    warning = capsys.readouterr().err
    assert f"{name} is the id of a built-in lesson" in warning
    assert "replaces_builtin: true" in warning
    assert main(["new", "my-lesson"]) == 0
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("command", [["record"], ["replay"], ["export"]])
def test_file_errors_include_the_file_name(command: list[str], capsys: Capture) -> None:
    Path("odd.json").write_text("odd", "utf-8")
    assert main([*command, "odd.json"]) == 2
    assert "raftviz: odd.json: this file is not valid JSON" in capsys.readouterr().err
    Path("odd.json").write_text('{"format": "other"}', "utf-8")
    assert main([*command, "odd.json"]) == 2
    assert "raftviz: odd.json: " in capsys.readouterr().err


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_check_fails_a_lesson_with_an_unfinished_question(newline: str, capsys: Capture) -> None:
    lines = [
        *("id: a", "title: A", "summary: A.", "steps:", "  - elect: node1"),
        *("#unfinished|   - ask:", "#unfinished|       choices: [A, B]", "  - crash: node1"),
    ]
    Path("a.yaml").write_text(newline.join(lines), newline="")
    assert main(["check", "a.yaml"]) == 1
    (line,) = capsys.readouterr().out.splitlines()
    assert line.startswith("a.yaml:6: ")


def test_check_takes_the_id_of_a_challenge_unless_a_file_has_that_name() -> None:
    assert main(["check", "two-leaders"]) == 0
    Path("two-leaders").write_text("not a lesson", "utf-8")
    assert main(["check", "two-leaders"]) == 2
