"""`lab grade`, from a class's download to its table, gradebook and returned folders."""

import csv
import multiprocessing
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.cli.lab.grade import pool, run
from raftviz.cli.lab.grade.results import Results
from raftviz.cli.lab.grade.worker import Outcome, Task
from raftviz.cli.lab.new import TEMPLATES
from raftviz.errors import Error
from raftviz.lab import confinement
from tests.cli.submissions import zipped

PYTHON = (TEMPLATES / "my_raft.py.tmpl").read_text("utf-8")
"""The skeleton, which passes stage 0."""

CRASH = "raise ValueError(__file__)"
ANN, BOB = "Ann Lee_11_assignsubmission_file", "=Bob()_12_assignsubmission_file"
SECRET = "work of " + "bob"


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def submit(files: Mapping[str, str]) -> None:
    for name, text in files.items():
        Path("download", name).parent.mkdir(parents=True, exist_ok=True)
        Path("download", name).write_text(text, "utf-8")


def table(name: str = "grades.csv") -> list[dict[str, str]]:
    return list(csv.DictReader(Path("results", name).read_text("utf-8-sig").splitlines()))


def totals() -> dict[str, str]:
    return {row["student"]: row["total"] for row in table()}


def grade(*options: str, download: str = "download") -> dict[str, str]:
    assert main(["lab", "grade", download, "--stage", "0", "--lang", "en", *options]) == 0
    return totals()


def returned(folder: str) -> dict[str, str]:
    return {each.name: each.read_text("utf-8") for each in Path("results", folder).iterdir()}


@pytest.fixture
def outcomes(monkeypatch: pytest.MonkeyPatch) -> list[Outcome | BaseException]:
    """Replace the tests with the outcomes in this list, which is used up from its start."""
    queue: list[Outcome | BaseException] = []

    class ScriptedPool(pool.Pool):
        def __init__(self):
            super().__init__()
            self.tasks = []

        def __len__(self):
            return len(self.tasks)

        def start(self, task):
            self.tasks.append(task)

        def collect(self, timeout):
            if isinstance(outcome := queue.pop(0), BaseException):
                raise outcome
            return [(self.tasks.pop(0), outcome)]

    monkeypatch.setattr(run, "Pool", ScriptedPool)
    return queue


PASS, FAIL = Outcome({0: 1}), Outcome({0: 0})


@pytest.mark.slow
def test_class_gets_a_table_a_gradebook_and_folders_to_return(tmp_path: Path) -> None:
    members = {
        f"{ANN}/lab.zip": zipped({"lab/my_raft.py": f"import log\n{PYTHON}", "lab/log.py": ""}),
        f"{BOB}/my_raft.py": f"import json\njson.loads(__file__)\n{CRASH}",
        "Cai_13_assignsubmission_file/my_raft.py": "import not_installed",
        "Dan_14_assignsubmission_file/notes.txt": "",
    }
    Path("download.zip").write_bytes(zipped(members))
    people = ("11,Ann Lee", "12,=Bob()", "13,Cai", "14,Dan")
    Path("worksheet.csv").write_text(
        "Identifier,Full name,Grade,Maximum grade,Last modified (grade)\n"
        + "".join(f"Participant {each},,10,-\n" for each in people)
    )
    options = ("--gradebook", "moodle", "--worksheet", "worksheet.csv")
    expected = {"'=Bob()": "0", "Ann Lee": "1", "Cai": "", "Dan": ""}
    assert grade(*options, download="download.zip") == expected
    assert [row["Grade"] for row in table("gradebook.csv")] == ["10", "0", "", ""]

    assert list(returned(ANN)) == ["report.txt"]
    files = returned(BOB)
    assert sorted(files) == ["report.txt", "stage0-fault-exit.html", "stage0-fault-exit.json"]
    assert (
        "raftviz lab test --again stage0-fault-exit.json -o . -- my_raft.py" in files["report.txt"]
    )
    for text in (files["report.txt"], files["stage0-fault-exit.json"]):
        assert "JSONDecodeError" in text
        assert not any(path in text for path in (str(tmp_path), "/raftviz-", sys.base_prefix))


@pytest.mark.slow
def test_python_package_is_graded_and_a_part_of_one_is_reviewed() -> None:
    for student, program in (("ann", PYTHON), ("bob", f"{CRASH}\n{PYTHON}")):
        package = {"__init__.py": "", "log.py": "", "node.py": f"from . import log\n{program}"}
        submit({f"{student}/src/myraft/{name}": text for name, text in package.items()})
    submit({"cai/node.py": f"from . import log\n{PYTHON}", "cai/log.py": ""})
    assert grade() == {"ann": "1", "bob": "0", "cai": ""}
    assert table()[0]["program"] == "python -m myraft.node"
    assert "-- python -m myraft.node" in returned("bob")["report.txt"]


def test_one_run_grades_mit_solutions_and_go_programs(outcomes, monkeypatch) -> None:
    caches = []
    monkeypatch.setattr(run, "find_go", lambda: "go")
    monkeypatch.setattr(shutil, "which", lambda name: name)
    monkeypatch.setattr(run, "fill_go_cache", lambda folder: caches.append(folder) or folder)
    submit({"ann/raft1/raft.go": "package raft", "bob/my_raft.go": "package main", "cai.py": ""})
    outcomes += [PASS, PASS, FAIL, PASS]
    options = ("--mit", "--", "go", "run", "my_raft.go")
    assert grade(*options) == {"ann": "1", "bob": "1", "cai": "0"}
    assert [row["program"] for row in table()] == ["MIT .", "go run my_raft.go", "cai.py"]
    submit({"cai.py": "# Fixed."})
    assert grade(*options)["cai"] == "1"
    assert len(caches) == 1  # The regrade had no Go to compile.


@pytest.mark.slow
def test_regrade_removes_only_its_own_unedited_files() -> None:
    submit({"ann/my_raft.py": CRASH})
    assert grade() == {"ann": "0"}
    Path("results/ann/notes.txt").write_text("See me.")
    Path("results/ann/report.txt").write_text("Good try.")
    submit({"ann/my_raft.py": PYTHON})
    assert grade() == {"ann": "1"}
    files = returned("ann")
    assert "passed" in files.pop("report.txt")
    assert files == {"notes.txt": "See me.", "report-edited-1.txt": "Good try."}


@pytest.mark.slow
def test_program_reads_no_other_submission_and_no_results(tmp_path: Path) -> None:
    """Each program would print what it read. A package.json above would open Node's way to it."""
    Path("package.json").write_text("{}")
    Path("results").mkdir()
    Path("results/notes.txt").write_text(SECRET)
    paths = [
        "bob.txt",
        "../bob.txt",
        f"{tmp_path}/download/bob.txt",
        f"{tmp_path}/results/notes.txt",
    ]
    python = f"import os\nos.system('cat {' '.join(paths)} >&2')\nraise SystemExit(1)"
    attempt = "try { console.error(`${fs.readFileSync(p)}`) } catch (e) { console.error(e.code) }"
    node = f"for (const p of {paths}) {attempt}"
    submit({"ann.py": python, "bob.txt": SECRET, "cai/my_raft.mjs": f"import fs from 'fs';{node}"})
    assert grade() == {"ann": "0", "bob": "", "cai": "0"}
    for student, denial in (("ann", "Permission denied"), ("cai", "EACCES")):
        report = returned(student)["report.txt"]
        assert denial in report
        assert SECRET not in report


@pytest.mark.slow
def test_command_that_would_expose_the_download_is_not_run(tmp_path: Path) -> None:
    submit({"ann/node.txt": ""})
    Path("runner.py").write_text(PYTHON)
    assert grade("--", str(tmp_path / "runner.py")) == {"ann": ""}
    assert table()[0]["details"] == str(Error(kind="lab.grade.exposed.command"))


@pytest.mark.slow
def test_hang_earns_zero_and_a_test_past_its_time_limit_earns_no_grade() -> None:
    submit({"ann/my_raft.sh": "exec sleep 600"})
    assert grade("--stage", "1", "--timeout", "0.01") == {"ann": "0"}
    assert "Stage 1 Elections: not run" in returned("ann")["report.txt"]
    assert grade("--timeout", "off", "--time-limit", "1") == {"ann": ""}
    assert list(returned("ann")) == ["report.txt"]


@pytest.mark.slow
def test_timeout_beside_other_tests_and_a_killed_worker_decide_nothing(monkeypatch) -> None:
    start, alone = pool.Pool.start, []

    def start_and_kill_bobs(self: pool.Pool, task: Task) -> None:
        others = multiprocessing.active_children()
        start(self, task)
        alone.append(task.is_alone)
        if "bob.sh" in task.entry.command:
            (worker,) = (each for each in multiprocessing.active_children() if each not in others)
            worker.kill()

    monkeypatch.setattr(pool.Pool, "start", start_and_kill_bobs)
    submit({"ann.sh": "exec sleep 600", "bob.sh": "exec sleep 600"})
    assert grade("--timeout", "0.01", "--workers", "2") == {"ann": "0", "bob": ""}
    assert alone == [False, False, True, True]


def test_result_that_load_may_have_caused_is_replaced_by_a_test_alone(outcomes) -> None:
    submit({"ann.py": "", "bob.py": ""})
    timeout = Outcome({0: 0}, may_depend_on_load=True)
    outcomes += [timeout, timeout, PASS, timeout]
    assert grade("--workers", "2") == {"ann": "1", "bob": "0"}


def test_interrupted_run_keeps_its_results_and_continues(outcomes) -> None:
    submit({"ann.py": "", "bob.py": ""})
    outcomes += [PASS, KeyboardInterrupt(), FAIL, FAIL, FAIL]
    assert main(["lab", "grade", "download", "--stage", "0", "--lang", "en"]) == 130
    assert totals() == {"ann": "1", "bob": ""}
    assert grade() == {"ann": "1", "bob": "0"}
    assert grade("--seed", "2") == {"ann": "0", "bob": "0"}


def test_regrade_of_one_student_keeps_the_others_and_drops_the_old_gradebook(outcomes) -> None:
    submit({"leeann_11_501_my_raft.py": "", "ngbob_LATE_12_502_my_raft.py": ""})
    outcomes += [PASS, FAIL, PASS]
    grade("--gradebook", "canvas", "--points", "5")
    assert [(row["ID"], row["Raft lab"]) for row in table("gradebook.csv")] == [
        ("11", "5"),
        ("12", "0"),
    ]
    shutil.rmtree("download")
    submit({"ngbob_LATE_12_503_my_raft-1.py": "# Fixed."})
    assert main(["lab", "grade", "download", "--stage", "1"]) == 2
    assert grade() == {"leeann": "1", "ngbob": "1"}
    assert not Path("results/gradebook.csv").exists()


def test_zero_is_withheld_if_something_else_may_be_the_program(outcomes) -> None:
    submit({"a/my_raft.py": "", "a/Main.java": "", "b/my_raft.py": "", "b/new.rar": ""})
    submit({"c/plot.py": "", "c/raft.ml": "", "d/my_raft.py": "", "d/Main.java": ""})
    outcomes += [FAIL, FAIL, FAIL, PASS]
    assert grade() == {"a": "", "b": "", "c": "", "d": "1"}


def test_unchecked_stage_gives_no_total_and_an_inapplicable_one_is_not_counted(outcomes) -> None:
    submit({"ann.py": "", "bob.py": ""})
    outcomes += [Outcome({0: 1, 6: None}), PASS]
    grade("--stage", "6")
    cells = [(row["stage0"], row["stage6"], row["total"], row["possible"]) for row in table()]
    assert cells == [("1", "", "", "2"), ("1", "n/a", "1", "1")]


def test_results_inside_the_download_are_not_a_student(outcomes) -> None:
    Path("ann.py").write_text("")
    outcomes += [PASS]
    assert grade(download=".") == grade(download=".") == {"ann": "1"}


def test_without_confinement_it_stops_unless_told_otherwise(outcomes, monkeypatch) -> None:
    monkeypatch.setattr(confinement, "_landlock_abi", lambda: 0)
    submit({"ann.py": ""})
    assert main(["lab", "grade", "download"]) == 2
    assert not Path("results").exists()
    outcomes += [PASS, PASS]
    assert grade("--unconfined") == {"ann": "1"}
    monkeypatch.setenv("RAFTVIZ_LAB_WRAPPER", "env")
    assert grade() == {"ann": "1"}


def test_download_among_the_systems_files_is_rejected(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(confinement, "_SYSTEM", (str(tmp_path / "download"),))
    submit({"ann.txt": ""})
    assert main(["lab", "grade", "download"]) == 2


@pytest.mark.parametrize(
    "options",
    [
        "--gradebook canvas --points 5",
        "--gradebook canvas --points 5 --stage 0 -o plain",
        "-o .",
        "-o download/leeann_11_501_a.txt",
        "-o edited",
        "--mit ../other",
        "-- not-installed",
    ],
)
def test_mistake_stops_the_run_before_any_test(options: str) -> None:
    submit({"ann.txt" if "plain" in options else "leeann_11_501_a.txt": ""})
    Path("edited").mkdir()
    Path("edited/grades.csv").write_text("mine")
    assert main(["lab", "grade", "download", *options.split()]) == 2
    assert not list(Path().glob("**/report.txt"))


def test_index_of_format_1_opens() -> None:
    Path("results/ann").mkdir(parents=True)
    row = '{"student":["ann","",""],"points":{"0":1},"details":"","fingerprint":"f","files":{}}'
    index = f'{{"format":1,"settings":"s","rows":{{"ann":{row}}}}}'
    Path("results/.lab-grade.raftviz").write_text(index)
    assert Results(Path("results"), [0], "s", force=False).is_current("ann", "f")


def test_grade_points_here_when_it_is_given_programs(capsys: pytest.CaptureFixture[str]) -> None:
    submit({f"{ANN}/my_raft.py": PYTHON})
    assert main(["grade", "download", "--lang", "en"]) == 0
    assert all("raftviz lab grade" in text for text in capsys.readouterr())
    assert main(["grade", f"download/{ANN}/my_raft.py", "--lang", "en"]) == 2
    assert "raftviz lab grade" in capsys.readouterr().err


@pytest.mark.slow
def test_lab_test_keeps_the_failure_that_an_earlier_report_names() -> None:
    for student in ("ann", "bob"):
        Path("my_raft.py").write_text(f"raise SystemExit('work of {student}')")
        assert main(["lab", "test", "--stage", "0", "--junit", f"{student}.xml", "my_raft.py"]) == 1
    for student in ("ann", "bob"):
        runs = Path("lab-failures").glob("**/*.json")
        (named,) = (each for each in runs if str(each) in Path(f"{student}.xml").read_text())
        assert f"work of {student}" in named.read_text()


@pytest.mark.slow
def test_lab_test_puts_away_a_failure_once_the_same_test_passes() -> None:
    Path("my_raft.py").write_text(CRASH)
    assert main(["lab", "test", "--stage", "0", "my_raft.py"]) == 1
    Path("my_raft.py").write_text(PYTHON)
    for seed, pages in (("2", 1), ("1", 0)):
        assert main(["lab", "test", "--stage", "0", "--seed", seed, "my_raft.py"]) == 0
        assert len(list(Path("lab-failures").glob("*.html"))) == pages
    assert len(list(Path("lab-failures/earlier").iterdir())) == 2
