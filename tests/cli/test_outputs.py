"""Commands replace only their own unedited output for the same input."""

import json
import os
import shutil
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.cli.outputs import LessonOutput, PageOutput, SessionOutput, Source, TableOutput
from raftviz.errors import Error
from raftviz.utils import files
from tests.errors import is_error
from tests.lab_tests.trace_lines import state, text

TEXTS = {
    PageOutput: "<p>old</p>\n",
    LessonOutput: "id: old\n",
    SessionOutput: '{\n "title": "old"\n}\n',
    TableOutput: "file,result\r\nold,solved\r\n",
}
LESSON = "{id: mine, title: Mine, summary: Mine., steps: [{title: One, do: {timeout: node1}}]}\n"
SAME = Source(["ann/input"], ["seed 1"])

each_kind = pytest.mark.parametrize("kind", TEXTS)


@pytest.fixture(autouse=True)
def with_two_inputs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("ann", "bob"):
        (tmp_path / "course" / name).mkdir(parents=True)
        (tmp_path / "course" / name / "input").write_text(name)
    monkeypatch.chdir(tmp_path / "course")


def assert_kept(output) -> None:
    before = Path(output.name).read_bytes()
    with pytest.raises(Error, check=is_error("file.taken")):
        output.write(TEXTS[type(output)])
    assert Path(output.name).read_bytes() == before


@each_kind
def test_output_is_replaced_after_its_input_has_changed(kind) -> None:
    kind("out", SAME).write(TEXTS[kind])
    Path("ann/input").write_text("corrected")
    respelled = Source([os.path.abspath("bob/../ann/input")], SAME.options)
    kind("./out", respelled).write(TEXTS[kind].replace("old", "new"))
    assert "new" in Path("out").read_text()


@each_kind
@pytest.mark.parametrize(
    "other", [Source(["bob/input"], ["seed 1"]), Source(["ann/input"], ["seed 2"])]
)
def test_output_for_another_input_is_replaced_only_by_force(kind, other) -> None:
    kind("out", SAME).write(TEXTS[kind])
    assert_kept(kind("out", other))
    kind("out", other, force=True).write(TEXTS[kind])
    assert_kept(kind("out", SAME))


@each_kind
def test_edited_output_is_kept(kind) -> None:
    kind("out", SAME).write(TEXTS[kind])
    written = Path("out").read_bytes()
    for edited in (written.replace(b"old", b"own"), written + b"mine", b""):
        Path("out").write_bytes(edited)
        assert_kept(kind("out", SAME))


@each_kind
def test_output_is_recognized_in_a_copy_of_the_folder_with_other_line_endings(
    kind, monkeypatch
) -> None:
    kind("out", SAME).write(TEXTS[kind])
    monkeypatch.chdir(shutil.copytree(".", "../copy"))
    Path("out").write_text(Path("out").read_text(), newline="\r\n")
    kind("out", SAME).write(TEXTS[kind].replace("old", "new"))
    assert "new" in Path("out").read_text()


@pytest.mark.parametrize("stream", [files.STDIO, os.devnull])
def test_output_from_a_stream_is_kept(stream: str) -> None:
    output = LessonOutput("out", Source([stream]))
    output.write(TEXTS[LessonOutput])
    assert_kept(output)


def test_signed_run_is_json_however_its_text_is_divided() -> None:
    SessionOutput("whole", SAME).write(TEXTS[SessionOutput])
    SessionOutput("pieces", SAME).write(list(TEXTS[SessionOutput]))
    assert Path("whole").read_text() == Path("pieces").read_text()
    assert json.loads(Path("whole").read_text()).keys() == {"title", "input"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "again", "other"),
    [
        ("export ann/a.yaml", "export ann/a.yaml --step 1", "export bob/a.yaml"),
        ("grade ann", "grade ann --lang zh", "grade bob"),
        ("grade ann", "grade ./ann", "grade ann --challenge two-leaders"),
        ("import ann/log", "import ann/log --first-index 0", "import bob/log"),
        (
            "explore --workers 1 --bugs vote-twice",
            "explore --workers 2 --bugs vote-twice",
            "explore --workers 1 --bugs majority-minus-one",
        ),
    ],
)
def test_each_command_tells_its_inputs_apart(first: str, again: str, other: str) -> None:
    for name in ("ann", "bob"):
        Path(name, "a.yaml").write_text(LESSON)
        Path(name, "log").write_text(text(state(name, "follower", 1)))
    codes = [main([*line.split(), "-o", "out"]) for line in (first, again)]
    assert codes[0] == codes[1] < 2
    before = Path("out").read_bytes()
    assert main([*other.split(), "-o", "out"]) == 2
    assert Path("out").read_bytes() == before


def test_import_writes_nothing_if_its_page_is_taken() -> None:
    Path("log").write_text(text(state("a", "follower", 1)))
    PageOutput("page.html", SAME).write_page("<p>Ann's</p>")
    assert main(["import", "log", "--page", "page.html"]) == 2
    assert not Path("log.json").exists()


@pytest.mark.parametrize(
    ("command", "work"),
    [
        ("export election -o", "raftviz.course.lessons.run"),
        ("record ann/input -o", "raftviz.cli.record.open_session"),
        ("grade ann -o", "raftviz.cli.grade._open_submissions"),
        ("quiz -o", "raftviz.cli.quiz.draw_bank"),
        ("explore -o", "raftviz.cli.explore._find_violation"),
        ("import ann/input -o", "raftviz.cli.import_trace.showing_progress"),
        ("import ann/input --page", "raftviz.cli.import_trace.showing_progress"),
        ("lab gradescope my_raft.py -o", "zipfile.ZipFile"),
        ("lab test ann/input --junit", "raftviz.cli.lab.reporter.Reporter.testing"),
        ("lab test ann/input --gradescope", "raftviz.cli.lab.reporter.Reporter.testing"),
    ],
)
def test_bad_output_file_is_rejected_before_the_work(command, work, monkeypatch, capsys) -> None:
    monkeypatch.setattr(work, lambda *_, **__: pytest.fail("the work has started"))
    Path("locked").mkdir()
    monkeypatch.setattr(os, "access", lambda path, _: Path(path).name != "locked")  # Also for root.
    for name in ("missing/out", "bob", "bob/input/out", "locked/out"):
        assert main([*command.split(), name]) == 2
        assert name.partition("/")[0] in capsys.readouterr().err


@pytest.mark.parametrize("command", ["test", "explore"])
def test_folder_that_cannot_be_created_is_rejected_before_the_lab_runs(command, capsys) -> None:
    assert main(["lab", command, "missing.py", "-o", "bob/input/failures"]) == 2
    assert "bob/input/failures" in capsys.readouterr().err


def test_name_of_a_new_folder_is_not_written_as_a_file() -> None:
    with pytest.raises(Error, check=is_error("file.is_folder")):
        files.check_writable("results/")
