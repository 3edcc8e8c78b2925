"""Finding a Raft's state by reflection, on the layouts in `mit_match`.

Run this after you change how the MIT adapter finds a solution's state and messages. It needs Go
1.25 or later.
"""

import json
import re
import shutil
import subprocess
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from raftviz.lab import mit
from raftviz.lab.mit.toolchain import find_go

SHORT_CASE = "test_layout_is_read_in_the_papers_terms[textbook]"


Calibrate = Callable[[str], dict[str, Any]]

REQUIRED = {"role", "term", "votedFor", "log", "commitIndex"}


@pytest.fixture(scope="module")
def calibrate(tmp_path_factory: pytest.TempPathFactory) -> Calibrate:
    module = tmp_path_factory.mktemp("match") / "go"
    shutil.copytree(Path(mit.__file__).with_name("go"), module)
    shutil.copytree(Path(__file__).with_name("mit_match"), module / "fixtures")
    assert find_go().run(module, "work", "init", ".").returncode == 0
    executable = module / "fixtures.exe"
    built = find_go().run(module, "build", "-trimpath", "-o", str(executable), "./fixtures")
    assert built.returncode == 0, built.stdout

    @cache
    def run(fixture: str) -> Any:
        return json.loads(subprocess.check_output([executable, fixture], timeout=60))

    return run


def findings(result: dict[str, Any], kind: str, field: str) -> dict[str, Any]:
    return {each["item"]: each[field] for each in result["report"][kind]}


def summary(state: dict[str, Any]) -> tuple[Any, ...]:
    log = [(entry["term"], entry["command"]) for entry in state["Log"]]
    snapshot = state["SnapshotIndex"], state["SnapshotTerm"]
    return state["Role"], state["Term"], state["VotedFor"], snapshot, log, state["CommitIndex"]


@pytest.mark.parametrize(
    "fixture",
    [
        "textbook",
        "wrapped",
        "zero-based",
        "shifted",
        "no-op",
        "decoys",
        "hinted",
        "nested",
        "keeps-last-entry",
    ],
)
def test_layout_is_read_in_the_papers_terms(calibrate: Calibrate, fixture: str) -> None:
    result = calibrate(fixture)
    assert (result["report"]["missing"], result["report"]["hints"]) == ([], "")
    assert all(findings(result, "matched", "confirmed").values())
    states = result["states"]
    assert summary(states["new"]) == ("follower", 0, -1, (0, 0), [], 0)
    assert summary(states["follower"]) == ("follower", 3, -1, (0, 0), [(1, "a"), (1, "b")], 1)
    assert summary(states["candidate"]) == ("candidate", 4, 1, (0, 0), [], 0)
    assert summary(states["leader"]) == ("leader", 5, 0, (2, 1), [(1, "c"), (1, "d")], 3)


def test_commit_index_may_count_from_the_snapshot(calibrate: Calibrate) -> None:
    result = calibrate("relative-commit")
    assert result["report"]["missing"] == []
    follower, leader = result["states"]["follower"], result["states"]["leader"]
    assert (follower["CommitIndex"], leader["SnapshotIndex"], leader["CommitIndex"]) == (1, 2, 3)
    assert (leader["NextIndex"], leader["MatchIndex"]) == (None, None)


def test_report_names_each_source(calibrate: Calibrate) -> None:
    assert findings(calibrate("wrapped"), "matched", "source") == {
        "role": "rf.status",
        "term": "rf.hardState.Term",
        "votedFor": "rf.hardState.voted_to",
        "log": "rf.log.entries",
        "commitIndex": "rf.log.committed",
        "snapshotIndex": "rf.log.entries[0].Index",
        "snapshotTerm": "rf.log.entries[0].Term",
    }


@pytest.mark.parametrize(
    ("fixture", "item", "reason"),
    [
        ("wrong-constants", "role", "contradicted"),
        ("wrong-role", "role", "contradicted"),
        ("no-candidate", "role", "contradicted"),
        ("wrong-term", "term", "contradicted"),
        ("wrong-vote", "votedFor", "contradicted"),
        ("vote-flag", "votedFor", "ambiguous"),
        ("start-off-by-one", "log", "contradicted"),
        ("kept-entries", "log", "contradicted"),
        ("wrong-commit", "commitIndex", "contradicted"),
        ("commit-beyond-log", "commitIndex", "contradicted"),
        ("wrong-boundary", "snapshotIndex", "contradicted"),
        ("forgets-when-empty", "snapshotIndex", "contradicted"),
        ("early-boundary", "snapshotIndex", "contradicted"),
        ("pads-when-empty", "log", "contradicted"),
        ("signals", "term", "contradicted"),
        ("unfilled-log-hint", "log", "unfilled"),
        ("unfilled-hint", "term", "unfilled"),
        ("wrong-hint", "term", "contradicted"),
        ("panicking-hint", "commitIndex", "contradicted"),
    ],
)
def test_doubtful_match_is_refused(
    calibrate: Calibrate, fixture: str, item: str, reason: str
) -> None:
    assert findings(calibrate(fixture), "missing", "reason") == {item: reason}


def test_wrong_snapshot_term_is_left_to_the_driver(calibrate: Calibrate) -> None:
    result = calibrate("wrong-boundary-term")
    assert findings(result, "inferred", "reason") == {"snapshotTerm": "contradicted"}
    assert (result["report"]["missing"], result["report"]["hints"]) == ([], "")
    assert findings(result, "matched", "confirmed")["snapshotIndex"]
    assert result["states"]["leader"]["SnapshotIndex"] == 2


def test_first_entry_is_no_boundary_without_a_placeholder(calibrate: Calibrate) -> None:
    missing = findings(calibrate("bare"), "missing", "reason")
    assert missing == {"snapshotIndex": "contradicted", "snapshotTerm": "contradicted"}


@pytest.mark.parametrize("fixture", ["bare", "early-boundary", "kept-entries", "unfilled-log-hint"])
def test_log_is_read_until_a_snapshot_that_cannot_be(calibrate: Calibrate, fixture: str) -> None:
    result = calibrate(fixture)
    logs = [each for each in result["report"]["missing"] if each["item"] == "log"]
    assert all(each["after_snapshot"] for each in logs)
    assert not result["report"]["plan"]["Compacts"]
    assert summary(result["states"]["follower"])[3:] == ((0, 0), [(1, "a"), (1, "b")], 1)


def test_state_in_channels_is_recognized(calibrate: Calibrate) -> None:
    reasons = findings(calibrate("channels"), "missing", "reason")
    assert {item for item, reason in reasons.items() if reason == "channel"} == {"term", "votedFor"}


@pytest.mark.parametrize(
    ("fixture", "unconfirmed", "stall"),
    [
        ("textbook", set(), ""),
        ("never-wins", REQUIRED - {"term"}, "election"),
        ("never-commits", {"commitIndex"}, "apply"),
        ("hinted-never-commits", set(), "apply"),
        ("never-applies", set(), "apply"),
        ("never-installs", {"snapshotIndex", "snapshotTerm"}, "install"),
    ],
)
def test_broken_solution_confirms_only_what_it_shows(
    calibrate: Calibrate, fixture: str, unconfirmed: set[str], stall: str
) -> None:
    assert calibrate(fixture)["report"]["stall"] == stall
    confirmed = findings(calibrate(fixture), "matched", "confirmed")
    assert confirmed.keys() >= REQUIRED
    assert {item for item in confirmed if not confirmed[item]} == unconfirmed


def test_indexes_that_count_from_the_snapshot_are_left_out(calibrate: Calibrate) -> None:
    leader = calibrate("relative-next")["states"]["leader"]
    assert (leader["CommitIndex"], leader["NextIndex"], leader["MatchIndex"]) == (3, None, None)


def test_loosely_named_verdict_must_be_false_in_a_rejection(calibrate: Calibrate) -> None:
    assert calibrate("textbook")["report"]["messages"]["RequestVoteReply"] == "RequestVoteReply"
    assert calibrate("always-ok")["report"]["messages"]["RequestVoteReply"] == ""


def test_two_equally_good_fields_are_ambiguous(calibrate: Calibrate) -> None:
    result = calibrate("twins")
    assert findings(result, "missing", "reason") == dict.fromkeys(REQUIRED, "ambiguous")
    detail = findings(result, "missing", "detail")["term"]
    assert detail == "rf.live.currentTerm, rf.saved.currentTerm"


def test_hint_file_asks_only_for_what_is_missing(calibrate: Calibrate) -> None:
    def methods(fixture: str) -> list[str]:
        return re.findall(r"func \(rf \*Raft\) Raftviz(\w+)", calibrate(fixture)["report"]["hints"])

    assert methods("wrong-term") == ["Term"]
    assert methods("obscure-no-start") == ["Role", "Term", "VotedFor"]
    assert methods("obscure") == ["Role", "Term", "VotedFor", "LastIndex", "Entry", "CommitIndex"]


@pytest.mark.parametrize(
    ("fixture", "unconfirmed"),
    [
        ("never-wins", REQUIRED - {"term"}),
        ("no-start", {"log", "commitIndex"}),
        ("no-snapshot", set()),
    ],
)
def test_unfinished_solution_is_matched_by_name(
    calibrate: Calibrate, fixture: str, unconfirmed: set[str]
) -> None:
    result = calibrate(fixture)
    confirmed = findings(result, "matched", "confirmed")
    assert {item for item in REQUIRED if not confirmed[item]} == unconfirmed
    assert not result["report"]["compacts"]
    assert result["states"]["leader"]["Role"] == "leader"


def test_state_that_does_not_fit_the_plan_is_an_error(calibrate: Calibrate) -> None:
    assert "rf.state" in calibrate("never-wins-unnamed")["states"]["leader"]
    assert "rf.log.entries[0].Index" in calibrate("wrapped")["states"]["inconsistent"]


def test_match_index_is_reported_only_if_it_behaves(calibrate: Calibrate) -> None:
    leader = calibrate("textbook")["states"]["leader"]
    assert (leader["NextIndex"], leader["MatchIndex"]) == ([1, 4, 2], [0, 3, 1])
    result = calibrate("wrong-match-index")
    assert (result["report"]["missing"], result["states"]["leader"]["MatchIndex"]) == ([], None)
    assert findings(result, "unused", "reason") == {"matchIndex": "contradicted"}
    assert "10 ≠ 9" in findings(result, "unused", "detail")["matchIndex"]


@pytest.mark.parametrize(
    ("fixture", "source"),
    [("typed-progress", "rf.matchIndex"), ("hinted-progress", "rf.RaftvizMatchIndex()")],
)
def test_match_index_may_have_a_named_type_or_a_hint(
    calibrate: Calibrate, fixture: str, source: str
) -> None:
    result = calibrate(fixture)
    assert findings(result, "matched", "source")["matchIndex"] == source
    assert result["states"]["leader"]["MatchIndex"] == [0, 3, 1]


def test_messages_get_the_papers_names(calibrate: Calibrate) -> None:
    bodies = calibrate("textbook")["bodies"]
    assert bodies["vote"] == {"type": "RequestVote", "term": 2, "lastLogIndex": 0, "lastLogTerm": 0}
    assert bodies["reply"] == {
        "type": "AppendEntriesReply",
        "term": 2,
        "success": True,
        "Length": 5,
    }
    assert bodies["snapshot"] == {
        "type": "InstallSnapshot",
        "term": 2,
        "lastIncludedIndex": 6,
        "lastIncludedTerm": 1,
    }
    assert bodies["renamed"] == {
        "type": "AppendEntries",
        "term": 2,
        "prevLogIndex": 4,
        "prevLogTerm": 1,
        "entries": [{"term": 2, "command": "x"}],
        "leaderCommit": 3,
        "Hint": 7,
    }


def test_unknown_messages_stay_opaque(calibrate: Calibrate) -> None:
    bodies = calibrate("textbook")["bodies"]
    assert bodies["numeric"] == {"type": "RequestVoteReply", "Term": 2, "VoteGranted": 1}
    assert bodies["pre-vote"]["type"] == "RequestPreVote"
    assert "term" not in bodies["pre-vote"]


def test_messages_that_count_from_zero_stay_opaque(calibrate: Calibrate) -> None:
    seen = calibrate("textbook")["report"]["messages"]
    assert len(seen) == 6
    assert all(name == paper for name, paper in seen.items())
    result = calibrate("zero-based-messages")
    assert result["report"]["messages"] == dict.fromkeys(seen, "")
    assert "lastIncludedIndex" not in result["bodies"]["snapshot"]
