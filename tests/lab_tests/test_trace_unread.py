"""A trace is "ok" only if every record that may matter was read, in every test."""

import json

import pytest

from raftviz.simulation.programs.importing import TraceError, Verdict, import_trace
from tests.lab_tests.trace_lines import SAMPLES, error_of, load, sent, state, text

HARMLESS = [state("a", "leader", 1, "a"), state("b", "follower", 1, "a")]
SECOND_LEADER = {"time": 16, **state("b", "leader", 1, "b")}
LINE = json.dumps(SECOND_LEADER)


def verdict_of(log: str) -> Verdict | None:
    """Return the verdict on a log, or None if it is rejected."""
    try:
        return import_trace({"run": log}).verdict
    except TraceError:
        return None


@pytest.mark.parametrize(
    "line",
    [
        str(SECOND_LEADER),
        LINE.replace('"node"', '"id"'),
        LINE.replace('"state"', '"status"'),
        '{"node": "b", "role": "leader", "term": 1}',
        '{"node": "b", "state": "Leader"}',
        '{"node": "b", "state": 2, "term": 1}',
        '{"server": "b", "apply": 1, "command": "x"}',
        "{Time:16 Node:b State:{Role:leader Term:1}}",
        "{ time: 16, node: 'b', state: { role: 'leader', term: 1 } }",
        json.dumps({"log": str(SECOND_LEADER)}),
    ],
)
def test_unreadable_record_leaves_every_property_unchecked(line):
    imported = load(*HARMLESS, line)
    assert (imported.verdict, imported.simulation.trace.checks) == (Verdict.UNCHECKED, ())
    assert imported.unreadable["Election Safety"].where == "run:3"


def test_state_of_a_node_that_is_down_is_never_ok():
    crashed, restarted = {"node": "b", "crashed": True}, {"node": "b", "restarted": True}
    imported = load(*HARMLESS, crashed, state("b", "leader", 1, "b"), restarted)
    assert imported.verdict == Verdict.UNCHECKED
    assert imported.unreadable["Election Safety"].where == "run:4"


def test_message_of_a_node_that_is_down_does_not_matter():
    crashed, restarted = {"node": "b", "crashed": True}, {"node": "b", "restarted": True}
    assert not load(*HARMLESS, crashed, sent("b", "a", 1), restarted).unreadable


@pytest.mark.slow
@pytest.mark.parametrize("rest", ["", "\n", f"\n{text(HARMLESS[0])}", text(HARMLESS[0])])
def test_record_that_is_cut_off_anywhere_is_never_ok(rest):
    for length in range(2, len(LINE)):
        assert verdict_of(text(*HARMLESS) + LINE[:length] + rest) != Verdict.OK, LINE[:length]


@pytest.mark.parametrize(
    "line",
    [
        "b is listening on :8080",
        "b got {Term:1 CandidateId:2}",
        "func main() {",
        '{"time": "12:00:01", "level": "info", "node": "b", "msg": "listening"}',
        '{"time": "12:00:01", "level": "info", "msg": "listen',
        '{"node": "web1", "state": "running"}',
        '{"node": "b", "sent": 1024}',
        '{"state": {"http": "up"}}',
        '{"user": "ann", "role": "admin", "apply": "config"}',
        "{'service': 'db', 'restarted': True}",
    ],
)
def test_ordinary_log_line_does_not_count_against_a_trace(line):
    assert load(*HARMLESS, line).verdict == Verdict.OK


def test_violation_stands_despite_an_unreadable_record():
    imported = load(*HARMLESS, SECOND_LEADER, str(SECOND_LEADER))
    assert "Election Safety" in imported.violations
    assert set(imported.simulation.trace.checks) == set(imported.violations)


def run_of(name, *lines):
    return [f"=== RUN   {name}", *HARMLESS, *lines]


@pytest.mark.parametrize(
    ("line", "verdict"),
    [(SECOND_LEADER, Verdict.VIOLATED), (str(SECOND_LEADER), Verdict.UNCHECKED)],
)
def test_first_test_that_is_not_ok_is_chosen_over_one_that_failed(line, verdict):
    imported = load(*run_of("A", "--- FAIL: A (1s)"), *run_of("B", line), *run_of("C", line))
    assert (imported.test.name, imported.verdict) == ("B", verdict)
    assert imported.others == [("A", Verdict.OK), ("C", verdict)]


def test_invalid_test_is_an_error_unless_another_has_a_violation():
    invalid = run_of("A", LINE[:-1])
    assert error_of(*invalid, *run_of("B")) == ("run:4", "trace.json")
    imported = load(*invalid, *run_of("B", SECOND_LEADER))
    assert (imported.verdict, imported.others) == (Verdict.VIOLATED, [("A", Verdict.UNCHECKED)])


def test_ordinary_lines_before_the_tests_are_not_a_test():
    imported = load('{"state": {"http": "up"}}', *run_of("A"), *run_of("B"))
    assert (imported.test.name, imported.verdict) == ("B", Verdict.OK)


ETCD = "aaaa became leader at term 2\nbbbb became follower at term 2\n"


@pytest.mark.parametrize(
    ("line", "verdict"),
    [
        ("bbbb became leader at te", Verdict.UNCHECKED),
        (f"{' ' * 3000}bbbb became leader at term 2", Verdict.UNCHECKED),
        ("scheduler became leader", Verdict.OK),
    ],
    ids=["cut off", "long", "another program"],
)
def test_unreadable_line_of_an_etcd_member_is_never_ok(line, verdict):
    assert verdict_of(ETCD + line) == verdict


@pytest.mark.parametrize("indent", [None, 2])
def test_etcd_log_as_a_json_array_is_rejected_by_name(indent):
    lines = (SAMPLES / "etcd-json" / "infra1.log").read_text("utf-8").splitlines()
    records = [json.loads(line) for line in lines if line.startswith("{")]
    assert error_of(json.dumps(records, indent=indent))[1] == "trace.layout"


@pytest.mark.parametrize("term", [20, 26])
def test_old_etcd_rejection_has_its_term_in_hexadecimal(term):
    imported = load(
        f"aaaa became candidate at term {term}",
        f"bbbb became candidate at term {term}",
        f"bbbb [logterm: 1, index: 5, vote: bbbb] rejected vote from aaaa [logterm: 1, index: 5] at term {term:x}",
    )
    assert (imported.verdict, imported.simulation.state("id-bbbb")["term"]) == (Verdict.OK, term)
