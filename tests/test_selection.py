"""CI runs the tests, a sample of each sweep and each proof's short case, and `make proof` the rest."""

import sys

import pytest

from tests import selection
from tests.nested_pytest import run_pytest

TESTS = """
import pytest
from tests.campaigns import campaign

@pytest.mark.parametrize("seed", campaign(range(10), fast=2))
def test_campaign(seed): pass

@pytest.mark.sweep
@pytest.mark.parametrize("size", "ab")
def test_sweep(size): pass

@pytest.mark.slow
@pytest.mark.parametrize("run", "ab")
def test_scenario(run): pass

@pytest.mark.integration
@pytest.mark.parametrize("tool", "ab")
def test_tool(tool): pass

@pytest.mark.proof
def test_tour(): pass
"""

PROOF = """
SHORT_CASE = "test_short"
def test_long(): pass
def test_short(): pass
"""


@pytest.mark.slow
def test_proof_suite_has_every_case_that_ci_leaves_out(tmp_path):
    def collected(*arguments):
        done = run_pytest(tmp_path, "--collect-only", "-q", *arguments)
        assert done.returncode == 0, done.stdout
        return {line.partition("::test_")[2] for line in done.stdout.splitlines() if "::" in line}

    (tmp_path / "test_a.py").write_text(TESTS)
    (tmp_path / "prove_b.py").write_text(PROOF)
    (tmp_path / "prove_c.py").write_text("SHORT_CASE = None\ndef test_special(): pass")
    sweeps = {"sweep[a]", "sweep[b]", *(f"campaign[{seed}]" for seed in range(10))}
    unswept = {"scenario[a]", "scenario[b]", "tool[a]", "tool[b]", "short"}
    default, rest = {"campaign[0]", "campaign[1]"}, {"campaign[7]", "sweep[a]", *unswept}
    assert collected() == collected("--suite=default", "test_a.py") == default
    assert collected("--suite=rest") == rest
    assert collected("--suite=all") == default | rest
    assert collected("--suite=proof") == {*sweeps, "short", "long", "special", "tour"}
    assert collected("test_a.py", "prove_b.py") == {*sweeps, *unswept, "long", "tour"}


@pytest.mark.slow
def test_sample_ignores_a_keyword_and_keeps_a_swept_short_case(tmp_path):
    (tmp_path / "test_a.py").write_text(TESTS)
    (tmp_path / "prove_b.py").write_text(f"SHORT_CASE = 'test_sweep[b]'{TESTS}")
    done = run_pytest(
        tmp_path, "--collect-only", "-q", "--suite=rest", "-k", "test_sweep and not sweep[a]"
    )
    assert [line for line in done.stdout.splitlines() if "::" in line] == [
        "prove_b.py::test_sweep[b]"
    ]


@pytest.mark.slow
def test_proof_without_a_short_case_is_rejected_and_a_broken_one_keeps_its_error(tmp_path):
    (tmp_path / "prove_a.py").write_text("def test_long(): pass")
    (tmp_path / "prove_b.py").write_text("import missing_module")
    done = run_pytest(tmp_path, "--suite=proof")
    assert done.returncode == pytest.ExitCode.INTERRUPTED
    assert "ERROR prove_a.py" in done.stdout
    assert "missing_module" in done.stdout


def test_last_line_names_each_missing_tool_with_its_command(monkeypatch):
    for variable in ("CHROME", "FIREFOX", "REDIS_SERVER"):
        monkeypatch.setenv(variable, sys.executable)
    monkeypatch.setattr(selection, "find_recent_go", lambda: "go")
    assert "install" not in selection.left_out_line(7)

    monkeypatch.undo()
    for variable in ("CHROME", "FIREFOX", "REDIS_SERVER", "GO"):
        monkeypatch.setenv(variable, "/no/such/program")
    line = selection.left_out_line(7)
    assert line.count(" install ") == 4
    assert "make test-all" in line
    assert "\n" not in line
