"""CI names the default tests that exceed their budget, and still passes."""

import pytest

from tests.nested_pytest import run_pytest

TESTS = """
import pytest
from tests import budget

clock = [0]
budget._cpu_seconds = lambda: clock[0]

def test_cheap():
    clock[0] += budget.BUDGET_SECONDS / 2

@pytest.mark.parametrize("case", range(3))
def test_many_cases(case):
    test_cheap()

@pytest.mark.essential
def test_kept():
    clock[0] += 100
"""


@pytest.mark.slow
def test_only_a_function_over_its_budget_is_named(tmp_path):
    (tmp_path / "test_a.py").write_text(TESTS)
    done = run_pytest(tmp_path, "--suite=default", "-n1", "--disable-warnings", CI="true")
    named = [line.split()[-1] for line in done.stdout.splitlines() if "::" in line]
    assert (done.returncode, named) == (0, ["test_a.py::test_many_cases"])
