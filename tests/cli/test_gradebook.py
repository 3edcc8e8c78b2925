"""`raftviz grade` reads a platform's ZIP archive, and writes the gradebook that it imports."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.course.challenges import downloads
from raftviz.errors import Error
from tests.cli.submissions import CHALLENGE, LINK, MOVES, WRONG, runs, solution, word, zipped

MOODLE: dict[str, str | bytes] = {
    "Ann Lee_7_assignsubmission_file/a.json": solution(MOVES),
    "Ann Lee_7_assignsubmission_onlinetext/onlinetext.html": "<p>See the file.</p>",
    "Ann Lee_8_assignsubmission_file/a.txt": WRONG,
    "Ann Lee_8_assignsubmission_onlinetext/onlinetext.html": "<p>See the file.</p>",
    "=Cy_9_assignsubmission_onlinetext/onlinetext.html": "<p>http://x.example/room/abc</p>",
    "Di_11_assignsubmission_file/new.txt": LINK[:-9],
    "Di_11_assignsubmission_file/old.txt": WRONG,
    "王芳_10_assignsubmission_file/a.docx": word(runs(LINK)),
    "__MACOSX/._a": "",
    "notes.txt": LINK,
}


@pytest.fixture(autouse=True)
def _teacher_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("mine.yaml").write_text(json.dumps(CHALLENGE))
    Path("all.zip").write_bytes(zipped(MOODLE))


def grade(*options: str, source: str = "all.zip") -> list[str]:
    assert main(["grade", source, "--challenge", "mine.yaml", "-o", "out.csv", *options]) == 0
    return Path("out.csv").read_text("utf-8-sig").splitlines()


def test_archive_is_graded_like_its_folder() -> None:
    with zipfile.ZipFile("all.zip") as archive:
        archive.extractall("all")
    assert grade() == grade(source="all")


def test_moodle_gets_each_students_best_result(capsys: pytest.CaptureFixture[str]) -> None:
    assert grade("--gradebook", "moodle") == [
        "Identifier,Full name,Grade,Last modified (grade)",
        "Participant 9,'=Cy,,",
        "Participant 7,Ann Lee,100,",
        "Participant 8,Ann Lee,0,",
        "Participant 11,Di,,",
        "Participant 10,王芳,100,",
    ]
    warnings = capsys.readouterr().err
    assert all(name in warnings for name in ("notes.txt", "=Cy_9", "Di_11"))


def test_canvas_gets_each_students_best_result() -> None:
    files: dict[str, str | bytes] = {
        "leeann_12_345_a.json": solution([]),
        "leeann_12_346_b.json": solution(MOVES),
        "ngbob_LATE_13_text.html": f"<p>{WRONG}</p>",
        "zoXX_14_link.html": f'<meta http-equiv="Refresh" content="0; url={LINK}" />',
    }
    # The archive does not declare that this name is UTF-8.
    Path("all.zip").write_bytes(zipped(files).replace(b"zoXX", "zoë".encode()))
    assert grade("--gradebook", "Canvas", "--points", "5") == [
        "Student,ID,Section,Two leaders",
        "leeann,12,,5",
        "ngbob,13,,0",
        "zoë,14,,5",
    ]


def test_points_can_be_a_fraction() -> None:
    rows = grade("--gradebook", "moodle", "--points", "2.5")
    assert [row.split(",")[2] for row in rows[1:]] == ["", "2.5", "0", "", "2.5"]


@pytest.mark.parametrize(
    "folders",
    [
        ["Group A_3", "Group B_4", "The Rafters_5"],
        ["Lab team-1_3", "TEAM2_4"],
        ["第1组_3"],
        ["The Rafters_3", "Default group"],
    ],
    ids=str,
)
def test_moodle_groups_get_no_gradebook(
    folders: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    files: dict[str, str | bytes] = {f"{each}_assignsubmission_file/a": LINK for each in folders}
    Path("all.zip").write_bytes(zipped(files))
    assert main(["grade", "all.zip", "--challenge", "mine.yaml", "--gradebook", "moodle"]) == 2
    printed = capsys.readouterr()
    assert not printed.out and any(name in printed.err for name in files)
    assert len(grade()) == 1 + len(folders)


@pytest.mark.parametrize(
    "names", [["Group A-Ann Lee", "Group A-Bob Ng"], ["Ann Team", "Bob Teamer"]], ids=str
)
def test_moodle_students_are_not_taken_for_groups(names: list[str]) -> None:
    paths = [f"{name}_{number}_assignsubmission_file/a" for number, name in enumerate(names, 1)]
    Path("all.zip").write_bytes(zipped(dict.fromkeys(paths, LINK)))
    assert len(grade("--gradebook", "moodle")) == 1 + len(names)


def test_folder_around_the_class_is_not_a_student() -> None:
    files = {"leeann_12_345_a.txt": LINK, "ngbob_13_346_a.txt": WRONG}
    Path("all.zip").write_bytes(zipped({f"cs_101_2026_hw1/{k}": v for k, v in files.items()}))
    assert grade("--gradebook", "canvas")[1:] == ["leeann,12,,100", "ngbob,13,,0"]


def test_students_own_folder_keeps_their_files() -> None:
    files = {"lab_1_22_a.txt": LINK, "lab_2_33_a.txt": WRONG}
    Path("all.zip").write_bytes(zipped({f"leeann_12_345_hw/{k}": v for k, v in files.items()}))
    assert grade("--gradebook", "canvas")[1:] == ["leeann,12,,100"]


def test_doubtful_zero_is_reported(capsys: pytest.CaptureFixture[str]) -> None:
    files: dict[str, str | bytes] = {
        "leeann_12_345_draft.txt": WRONG,
        "leeann_12_346_final.7z": b"7z\xbc\xaf\x27\x1c\x00",
        "ngbob_13_347_other.json": solution([], "other"),
        "ohdi_15_350_two.txt": f"{solution([], 'other')} {solution(MOVES[:1], 'other')}",
        "wucy_14_348_a.txt": LINK,
        "wucy_14_349_note.txt": "See the link.",
    }
    Path("all.zip").write_bytes(zipped(files))
    rows = grade("--gradebook", "canvas")[1:]
    assert rows == ["leeann,12,,0", "ngbob,13,,0", "ohdi,15,,0", "wucy,14,,100"]
    warnings = capsys.readouterr().err
    assert [name[-8:] for name in files if name in warnings] == ["final.7z", "her.json", "_two.txt"]


def test_rejected_solution_names_its_own_challenge() -> None:
    Path("all.zip").write_bytes(zipped({"a.json": solution([{"wipe": "node1"}], "last-week")}))
    assert all(word in grade()[1] for word in ("forbidden", "wipe", "last-week"))


def test_damaged_member_does_not_stop_the_run() -> None:
    raw = zipped({"a": "damage", "b": LINK}, zipfile.ZIP_STORED)
    Path("all.zip").write_bytes(raw.replace(b"damage", b"DAMAGE"))
    assert [row.split(",")[2] for row in grade()[1:]] == ["invalid", "solved"]
    with downloads.open_download("all.zip") as members, pytest.raises(Error) as raised:
        members[0].read(100)
    assert raised.value.kind == "grade.zip"


def test_member_is_unpacked_only_within_a_bound() -> None:
    with downloads.open_download("all.zip") as members:
        assert len(members[0].read(5)) == 5
    Path("all.zip").write_bytes(zipped({"a": LINK}, zipfile.ZIP_BZIP2))
    assert grade()[1].split(",")[2] == "invalid"


def test_folders_in_an_archive_get_no_rows_with_either_separator() -> None:
    Path("all.zip").write_bytes(zipped({"a/": "", "b\\": "", "b\\c.txt": LINK}))
    assert [row.split(",")[0] for row in grade()[1:]] == ["b/c.txt"]


def test_packed_size_of_an_archive_is_limited(monkeypatch: pytest.MonkeyPatch) -> None:
    Path("all.zip").write_bytes(zipped({"a": "b"}))
    monkeypatch.setattr(downloads, "MAX_BYTES", 10)
    assert main(["grade", "all.zip"]) == 2


@pytest.mark.parametrize(("limit", "value"), [("MAX_FILES", 1), ("MAX_BYTES", 5_000)])
def test_archive_beyond_a_limit_is_rejected(
    monkeypatch: pytest.MonkeyPatch, limit: str, value: int
) -> None:
    Path("all.zip").write_bytes(zipped({"a": LINK, "b": bytes(5_000)}))
    monkeypatch.setattr(downloads, limit, value)
    assert main(["grade", "all.zip"]) == 2


@pytest.mark.parametrize(
    "arguments",
    [
        "mine.yaml",
        "all.zip --gradebook moodle",
        "all.zip --challenge mine.yaml --gradebook canvas",
        "all.zip --challenge mine.yaml --gradebook moodle --points 0",
        "all.zip --challenge mine.yaml --gradebook moodle --points nan",
        "all.zip --challenge mine.yaml --gradebook moodle --points inf",
        "all.zip --points 5",
    ],
)
def test_invalid_arguments_write_no_grades(arguments: str) -> None:
    assert main(["grade", *arguments.split(), "-o", "out.csv"]) == 2
    assert not Path("out.csv").exists()
