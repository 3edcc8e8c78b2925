"""`raftviz grade` reads a platform's ZIP archive, and writes the gradebook that it imports."""

import json
import re
import zipfile
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.course.challenges import downloads
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from tests.cli.submissions import (
    CHALLENGE,
    LINK,
    MOVES,
    WRONG,
    runs,
    solution,
    word,
    worksheet,
    zipped,
)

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
    names = {7: "Ann Lee", 8: "Ann Lee", 9: "=Cy", 10: "王芳", 11: "Di", 12: "Ed"}
    Path("sheet.csv").write_text(worksheet(names, "2.50"), "utf-8")


def grade(*options: str, source: str = "all.zip") -> list[str]:
    assert main(["grade", source, "--challenge", "mine.yaml", "-o", "out.csv", *options]) == 0
    return Path("out.csv").read_text("utf-8-sig").splitlines()


FOR_MOODLE = ("--gradebook", "moodle", "--worksheet", "sheet.csv")
FOR_CANVAS = ("--gradebook", "canvas", "--points", "100")


def test_archive_is_graded_like_its_folder() -> None:
    with zipfile.ZipFile("all.zip") as archive:
        archive.extractall("all")
    assert grade() == grade("--force", source="all")


def test_moodle_gets_each_students_best_result(capsys: pytest.CaptureFixture[str]) -> None:
    rows = [row.split(",") for row in grade(*FOR_MOODLE)[1:]]
    assert [(row[0], row[1], row[3]) for row in rows] == [
        ("Participant 7", "Ann Lee", "2.5"),
        ("Participant 8", "Ann Lee", ""),
        ("Participant 9", "'=Cy", ""),
        ("Participant 10", "王芳", "2.5"),
        ("Participant 11", "Di", ""),
        ("Participant 12", "Ed", ""),
    ]
    summary, warnings = capsys.readouterr()
    assert all(name in warnings for name in ("notes.txt", "Lee_8", "=Cy_9", "Di_11"))
    assert re.findall(r"\d+", summary) == ["2", "3"]


def test_moodle_zeros_are_listed_for_entry_by_hand(capsys: pytest.CaptureFixture[str]) -> None:
    sheet = worksheet({1: "Ann", 2: "Bob", 3: "Cy"}).replace('"Cy",Submitted,', '"Cy",Submitted,0')
    Path("sheet.csv").write_text(sheet, "utf-8")
    links = {"Ann_1": LINK, "Bob_2": WRONG, "Cy_3": WRONG}
    Path("all.zip").write_bytes(zipped({f"{name}_onlinetext/a": links[name] for name in links}))
    assert [row.split(",")[3] for row in grade(*FOR_MOODLE)[1:]] == ["100", "0", "0"]
    assert capsys.readouterr().err.strip() == console_text("grade.zero", "en", name="Bob", id="2")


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


@pytest.mark.slow
@pytest.mark.parametrize(
    "folders",
    [
        ["Group A_7", "Group B_8", "The Rafters_9"],
        ["Byzantine Generals_7", "Distributed_11"],
        ["第1组_10"],
        ["The Rafters_7", "Default group"],
    ],
    ids=str,
)
def test_moodle_groups_get_no_gradebook(
    folders: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    files: dict[str, str | bytes] = {f"{each}_assignsubmission_file/a": LINK for each in folders}
    Path("all.zip").write_bytes(zipped(files))
    assert main(["grade", "all.zip", "--challenge", "mine.yaml", *FOR_MOODLE]) == 2
    printed = capsys.readouterr()
    assert not printed.out and "sheet.csv" in printed.err
    assert len(grade()) == 1 + len(folders)


def test_moodle_grades_only_those_whose_name_and_id_match(
    capsys: pytest.CaptureFixture[str],
) -> None:
    names = {1: "Ann Lee", 2: "Bob O'Neil", 3: "Zoë N’g-Wu", 4: "Di", 5: "Ed"}
    Path("sheet.csv").write_text(worksheet(names), "utf-8")
    folders = ["Group A-Ann Lee_1", "Bob ONeil_2", "Ng-Wu Zoe\u0308_3", "Participant_4"]
    folders += ["Fay_5", "Gus_6"]
    Path("all.zip").write_bytes(zipped({f"{each}_onlinetext/a": LINK for each in folders}))
    assert [row.split(",")[3] for row in grade(*FOR_MOODLE)[1:]] == [*["100"] * 4, ""]
    assert re.findall(r"\w+ \(\d\)", capsys.readouterr().err) == ["Fay (5)", "Gus (6)"]


def test_moodle_keeps_earlier_grades_dates_and_feedback(capsys: pytest.CaptureFixture[str]) -> None:
    date = '"Tuesday, 5 January 2027, 9:03 AM"'
    rows = [
        f'Participant 7,Ann Lee,Graded,1.5,2.50,Yes,-,{{}}=1+1,{date},"- Late\n- Good"',
        f"Participant 10,王芳,Submitted,{{}},2.50,Yes,-,,{date},",
    ]
    Path("sheet.csv").write_text(worksheet({}) + "\n".join(rows).format("", ""), "utf-8")
    assert grade(*FOR_MOODLE)[1:] == "\n".join(rows).format("'", "2.5").splitlines()
    assert re.search(r"1\.5.*Ann Lee.*2\.5|Ann Lee.*1\.5.*2\.5", capsys.readouterr().err)


def test_completion_gets_no_gradebook(capsys: pytest.CaptureFixture[str]) -> None:
    command = ["grade", "all.zip", "--challenge=mine.yaml", "--challenge=grant-the-vote"]
    assert main([*command, *FOR_MOODLE]) == 2
    printed = capsys.readouterr()
    assert not printed.out and "grant-the-vote" in printed.err


def test_folder_around_the_class_is_not_a_student() -> None:
    files = {"leeann_12_345_a.txt": LINK, "ngbob_13_346_a.txt": WRONG}
    Path("all.zip").write_bytes(zipped({f"cs_101_2026_hw1/{k}": v for k, v in files.items()}))
    assert grade(*FOR_CANVAS)[1:] == ["leeann,12,,100", "ngbob,13,,0"]


def test_students_own_folder_keeps_their_files() -> None:
    files = {"lab_1_22_a.txt": LINK, "lab_2_33_a.txt": WRONG}
    Path("all.zip").write_bytes(zipped({f"leeann_12_345_hw/{k}": v for k, v in files.items()}))
    assert grade(*FOR_CANVAS)[1:] == ["leeann,12,,100"]


def test_file_that_could_raise_a_grade_leaves_its_student_out(
    capsys: pytest.CaptureFixture[str],
) -> None:
    files: dict[str, str | bytes] = {
        "leeann_12_345_draft.txt": WRONG,
        "leeann_12_346_final.7z": b"7z\xbc\xaf\x27\x1c\x00",
        "ngbob_13_347_other.json": solution([], "other"),
        "ohdi_15_350_two.txt": f"{solution([], 'other')} {solution(MOVES[:1], 'other')}",
        "puli_16_351_room.txt": f"{WRONG} Solved at http://x.example/room/abc",
        "qian_17_352_both.zip": zipped({"a": WRONG, "b.pdf": "%PDF"}),
        "roed_18_353_draft.txt": WRONG,
        "roed_18_354_empty.txt": "",
        "roed_18_355_old.json": solution([{"wipe": "node1"}], "other"),
        "wucy_14_348_a.txt": LINK,
        "wucy_14_349_note.txt": "See the link.",
    }
    Path("all.zip").write_bytes(zipped(files))
    assert grade(*FOR_CANVAS)[1:] == ["roed,18,,0", "wucy,14,,100"]
    summary, warnings = capsys.readouterr()
    reported = [name.rpartition("_")[2] for name in files if name in warnings]
    assert reported == ["final.7z", "other.json", "two.txt", "room.txt", "both.zip"]
    assert re.findall(r"\d+", summary) == ["2", "5"]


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
        "all.zip --gradebook moodle --worksheet sheet.csv",
        "all.zip --challenge mine.yaml --gradebook moodle",
        "all.zip --challenge mine.yaml --gradebook moodle --worksheet missing.csv",
        "all.zip --challenge mine.yaml --gradebook moodle --worksheet sheet.csv --points 5",
        "all.zip --challenge mine.yaml --gradebook canvas --points 5",
        "canvas --challenge mine.yaml --gradebook canvas",
        "canvas --challenge mine.yaml --gradebook canvas --points 0",
        "canvas --challenge mine.yaml --gradebook canvas --points nan",
        "canvas --challenge mine.yaml --gradebook canvas --points inf",
        "all.zip --worksheet sheet.csv",
        "all.zip --points 5",
    ],
)
def test_invalid_arguments_write_no_grades(arguments: str) -> None:
    Path("canvas").write_bytes(zipped({"leeann_12_345_a.txt": LINK}))
    assert main(["grade", *arguments.split(), "-o", "out.csv"]) == 2
    assert not Path("out.csv").exists()
