"""`make proof` records every result, survives failures, and resumes after an interruption."""

import subprocess

import pytest

from tests.nested_pytest import run_pytest
from tests.results import read_record

pytestmark = pytest.mark.integration

PROOF = """
import os, pytest

SHORT_CASE = "test_case[0]"

@pytest.fixture
def tidy():
    yield
    assert "FAULTS" not in os.environ

def test_teardown(tidy):
    pass

@pytest.mark.parametrize("number", range(3))
def test_case(number):
    with open("ran", "a") as file:
        file.write(str(number))
    if number == 1 and "FAULTS" in os.environ:
        raise KeyboardInterrupt
"""


def prove(folder, *arguments, **environment):
    """Run the proofs in a folder, and return the exit code and the cases that ran."""
    (folder / "ran").write_text("")
    options = ["--suite=proof", "--continue-on-collection-errors", "--record=record.tsv"]
    done = run_pytest(folder, *options, *arguments, **environment)
    return done.returncode, (folder / "ran").read_text()


def outcomes(folder):
    return {test: each.outcome for test, each in read_record(folder / "record.tsv").items()}


def test_interrupted_run_resumes_with_the_cases_that_did_not_pass(tmp_path):
    (tmp_path / "prove_a.py").write_text("import missing_module")
    (tmp_path / "prove_b.py").write_text(PROOF)
    (tmp_path / "prove_c.py").write_text("SHORT_CASE = 'test_old'\ndef test_new(): pass")
    assert prove(tmp_path, FAULTS="1") == (pytest.ExitCode.INTERRUPTED, "01")
    assert outcomes(tmp_path) == {
        "prove_a.py": "collection error",
        "prove_b.py::test_teardown": "failed",
        "prove_b.py::test_case[0]": "passed",
        "prove_c.py": "collection error",
    }

    with (tmp_path / "record.tsv").open("a") as record:
        record.write("0123abcd\tpassed\t1.")  # The interruption cut this line off.
    assert prove(tmp_path, "prove_b.py", "--resume", "-n", "1") == (0, "12")
    assert outcomes(tmp_path)["prove_b.py::test_teardown"] == "passed"
    assert prove(tmp_path, "prove_b.py", "--resume") == (0, "")


def test_results_of_another_commit_are_not_resumed(tmp_path):
    (tmp_path / "prove_b.py").write_text(PROOF)
    (tmp_path / "record.tsv").write_text("0123abcd\tpassed\t1.0\tprove_b.py::test_case[0]\n")
    assert prove(tmp_path, "--resume") == (0, "012")


def test_results_with_fewer_seeds_are_not_resumed_with_all(tmp_path):
    (tmp_path / "prove_b.py").write_text(PROOF)
    assert prove(tmp_path, ALL_SEEDS="") == (0, "012")
    assert prove(tmp_path, "--resume", ALL_SEEDS="yes") == (0, "012")
    assert prove(tmp_path, "--resume", ALL_SEEDS="yes") == (0, "")


def test_report_counts_earlier_failures_and_the_cases_that_remain(tmp_path):
    (tmp_path / "prove_b.py").write_text(PROOF)
    options = ["--suite=proof", "--record=record.tsv"]
    assert "1 failed, 2 not run, 1 passed" in run_pytest(tmp_path, *options, FAULTS="1").stdout
    assert "1 failed, 3 passed " in run_pytest(tmp_path, *options, "--resume", "-k", "case").stdout


def test_passed_cases_run_again_without_resume_or_after_a_commit(tmp_path):
    def git(*arguments):
        settings = ["-c", "user.name=a", "-c", "user.email=a@b", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *settings, *arguments], cwd=tmp_path, check=True)

    (tmp_path / "prove_b.py").write_text(PROOF)
    git("init")
    for arguments in ([], ["--resume"]):
        git("commit", "--allow-empty", "--message=Change")
        assert prove(tmp_path, *arguments) == (0, "012")
    assert prove(tmp_path) == (0, "012")


def test_mended_file_loses_its_collection_error_and_an_empty_run_fails(tmp_path):
    options = ["--suite=proof", "--resume", "--record=new/record.tsv"]
    (tmp_path / "prove_a.py").write_text("import missing_module")
    assert "1 collection error" in run_pytest(tmp_path, *options).stdout
    (tmp_path / "prove_a.py").write_text("SHORT_CASE = None")
    done = run_pytest(tmp_path, *options)
    assert "collection error" not in done.stdout
    assert done.returncode == pytest.ExitCode.NO_TESTS_COLLECTED


def test_resuming_needs_a_record(tmp_path):
    assert run_pytest(tmp_path, "--resume").returncode == pytest.ExitCode.USAGE_ERROR


def test_crashed_worker_fails_its_case_and_the_report_counts_the_rest(tmp_path):
    (tmp_path / "test_a.py").write_text("import os\ndef test_a(): os._exit(1)\ndef test_b(): pass")
    done = run_pytest(tmp_path, "--record=record.tsv", "-n1", "--max-worker-restart=0")
    assert outcomes(tmp_path) == {"test_a.py::test_a": "failed"}
    assert "1 failed, 1 not run" in done.stdout


def test_failure_outlasts_a_teardown_that_passes(tmp_path):
    (tmp_path / "test_a.py").write_text("def test_a(): assert False")
    run_pytest(tmp_path, "--record=record.tsv")
    assert outcomes(tmp_path) == {"test_a.py::test_a": "failed"}
