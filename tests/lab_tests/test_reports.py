"""What `lab test` reports about several stages: warnings, distinct failures and next commands."""

import itertools
import json
import re
import shlex
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from xml.etree import ElementTree

import pytest

from raftviz.cli import main, progress
from raftviz.cli.lab import reporter
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.i18n.narration import sentence as narrated
from raftviz.lab import grading, reports, retry, stages, triage
from raftviz.lab.mit import hints, parts
from raftviz.lab.mit.probe import Finding, Probe
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.stages.failure import finding
from raftviz.protocols.raft.checks.node_invariants import COMMIT_WITHIN_LOG
from raftviz.server import export
from raftviz.simulation import programs
from tests.lab_tests import nodes
from tests.lab_tests.nodes import clocked
from tests.lab_tests.nodes.faulty import FAULTY
from tests.lab_tests.nodes.raft import Json, Node
from tests.lab_tests.nodes.snapshots import HintsAtSnapshot

SCENES = {scene.name: scene for scene in stages.SCENES}


class Crashes(Node):
    def on_election_timeout(self) -> None:
        raise KeyError(self.name)


class Unchecked(Node):
    def on_election_timeout(self) -> None:
        raise programs.ProgramFault("unchecked", "raft.go:42 holds a lock")


class TwoBugs(FAULTY["fixed-timeout"], FAULTY["count-duplicate-votes"]):
    """Stalls after a split vote, and counts a duplicated vote twice."""


def in_process(node: Callable[[], Node]) -> programs.Program:
    return programs.InProcessProgram(lambda: node().handle)


PROGRAMS: dict[str, Callable[[], programs.Program]] = {
    "correct": partial(in_process, Node),
    "crashes": partial(in_process, Crashes),
    "unchecked": partial(in_process, Unchecked),
    "two-bugs": partial(in_process, TwoBugs),
    "small-quorum": partial(in_process, partial(nodes.make, "small-quorum")),
    "stale-reset": partial(clocked.program, clocked.ResetOnStaleLeader),
}


@pytest.fixture
def run(monkeypatch, tmp_path, capsys) -> Callable[[str], tuple[int, str]]:
    """Return a function that runs `lab test` on one of `PROGRAMS`, with a stub page."""

    def call(line: str) -> tuple[int, str]:
        return main(["lab", "test", "--workers", "1", *shlex.split(line)]), capsys.readouterr().out

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(export, "run_page", lambda *_: "<html></html>")
    monkeypatch.setattr(reporter, "program_from", lambda it: PROGRAMS[Path(it.command[0]).name]())
    return call


@pytest.fixture
def only_scenes(monkeypatch) -> Callable[..., None]:
    """Return a function that gives stages 1, 2 and so on one scene each, and one schedule."""

    def choose(*names: str) -> None:
        scenes = [replace(SCENES[name], stage=stage) for stage, name in enumerate(names, 1)]
        monkeypatch.setattr(stages, "SCENES", scenes)
        monkeypatch.setattr(grading, "SHORT_SEARCH", 1)

    return choose


def gradescope() -> dict:
    return json.loads(Path("results.json").read_text("utf-8"))


def suggested(text: str) -> str:
    """Return the arguments of the last command in a text that names a stage."""
    return re.findall(r"raftviz lab test (--stage .*)", text)[-1]


@pytest.mark.slow
def test_same_failure_is_shrunk_and_printed_once(run, monkeypatch) -> None:
    shrunk = []
    monkeypatch.setattr(grading, "shorten", lambda _, found: shrunk.append(found) or found)
    code, output = run("--gradescope results.json crashes")
    assert (code, len(shrunk), output.count("--again")) == (1, 1, 1)
    assert [each["tags"] for each in gradescope()["tests"][:6]] == [["failed"]] * 6
    first, *later = json.loads(run("--json --gradescope results.json crashes")[1])["stages"][:6]
    assert first["failure"]["same_as"] is None and Path(first["failure"]["page"]).is_file()
    for stage in later:
        assert (stage["failure"]["same_as"], stage["failure"]["run"]) == (
            0,
            first["failure"]["run"],
        )


@pytest.mark.parametrize(
    ("first", "second", "is_same"),
    [
        ("index 5 out of range\n\traft.go:7", "index 6 out of range\n\traft.go:7", True),
        ("index 5 out of range\n\traft.go:7", "index 5 out of range\n\traft.go:9", False),
        ("index 5 out of range\n\traft.go:7", "nil map\n\traft.go:7", False),
    ],
)
def test_panics_differ_by_cause_and_line(first: str, second: str, is_same: bool) -> None:
    def identity(detail: str) -> object:
        class Panics(Node):
            def on_election_timeout(self) -> None:
                raise programs.ProgramFault("panic", detail)

        found = Reproduction.of(stages.play_scene(in_process(Panics), SCENES["first-leader"]))
        return found and triage.identity(found)

    assert (identity(first) == identity(second)) is is_same


@pytest.mark.slow
def test_safety_violation_comes_before_an_earlier_stall(run, only_scenes, monkeypatch) -> None:
    only_scenes("split-vote", "duplicated-votes")
    monkeypatch.setattr(grading, "shorten", lambda _, found: found)
    code, output = run("--stage 1 --stage 2 --gradescope results.json two-bugs")
    assert (code, re.findall(r"--again \S+stage(\d)", output)) == (1, ["2", "1"])
    assert re.findall(r"^Stage (\d)", gradescope()["output"], re.MULTILINE) == ["2", "1"]
    stall, violation = json.loads(run("--stage 1 --stage 2 --json two-bugs")[1])["stages"]
    assert (stall["failure"]["needs"], violation["failure"]["needs"]) == ([], ["duplicate"])


def test_reason_why_stages_cannot_be_checked_is_printed_once(run) -> None:
    code, output = run("--stage 1 --stage 2 --gradescope results.json unchecked")
    assert (code, output.count("raft.go:42")) == (4, 1)
    assert all("raft.go:42" in each["output"] for each in gradescope()["tests"])


@pytest.mark.slow
def test_stopped_test_suggests_the_command_for_the_other_stages(run) -> None:
    output = run("--seed 5 --schedules 2 --strict --ordered --unconfined --env A crashes")[1]
    stage_options = " ".join(f"--stage {number}" for number in range(1, 6))
    wanted = (
        f"{stage_options} --seed 5 --schedules 2 --ordered --strict --unconfined --env A -- crashes"
    )
    assert suggested(output) == wanted
    assert "--stage" not in run("--stage 0 crashes")[1]


@pytest.mark.slow
def test_gradescope_gives_a_command_that_repeats_the_failure(run, tmp_path) -> None:
    program = shlex.quote(str(Path.cwd() / "my lab" / "small-quorum"))
    line = f"--json --stage 1 --seed 7301 -o {tmp_path / 'grader'} --gradescope results.json"
    graded = json.loads(run(f"{line} {program}")[1])["stages"][0]["failure"]
    command = suggested(gradescope()["tests"][0]["output"])
    assert "--seed 7301" in command and str(tmp_path) not in command
    repeated = json.loads(run(f"--json {command}")[1])["stages"][0]["failure"]
    assert repeated | {"run": "", "page": ""} == graded | {"run": "", "page": ""}


@pytest.fixture
def stalls_as_mit(only_scenes, monkeypatch) -> str:
    """Return the arguments for two stages that have the same stall behind a one-way link."""
    only_scenes("timer-resets", "timer-resets")
    monkeypatch.setattr(reporter, "Settings", partial(grading.Settings, is_mit=True))
    return "--stage 1 --stage 2 stale-reset"


@pytest.mark.slow
def test_warning_passes_and_is_in_every_report_once(run, stalls_as_mit) -> None:
    code, output = run(f"--junit report.xml --gradescope results.json {stalls_as_mit}")
    assert (code, gradescope()["score"]) == (0, 2)
    first, second = json.loads(run(f"--json {stalls_as_mit}")[1])["stages"]
    (warning,) = first["warnings"]
    assert (first["schedules"], warning["scene"], second["warnings"]) == (1, "timer-resets", [])
    junit = "".join(each.text for each in ElementTree.parse("report.xml").iter("system-out"))
    graded = "".join(each["output"] for each in gradescope()["tests"])
    sentence = warning["message"].partition("\n")[0]
    assert [text.count(sentence) for text in (output, junit, graded)] == [1, 1, 1]


@pytest.mark.slow
def test_strict_fails_on_a_warning_and_so_does_its_retry(run, stalls_as_mit, monkeypatch) -> None:
    for module in (grading, retry):
        monkeypatch.setattr(module, "shorten", lambda _, found: found)
    code, output = run("--strict --stage 1 stale-reset")
    path = Path(re.findall(r"--again (\S+) --strict", output)[0])
    assert code == run(f"--again {path} stale-reset")[0] == 1
    saved = json.loads(path.read_text("utf-8"))
    saved["failure"]["strict"] = False
    path.write_text(json.dumps(saved), "utf-8")
    report = json.loads(run(f"--json --again {path} stale-reset")[1])
    assert report["passed"] and report["stages"][0]["warnings"]


@pytest.mark.slow
def test_passing_retry_of_a_program_with_a_clock_does_not_claim_a_fix(
    run, stalls_as_mit, monkeypatch
) -> None:
    monkeypatch.setattr(grading, "shorten", lambda _, found: found)
    path = Path(re.findall(r"--again (\S+)", run("--strict --stage 1 stale-reset")[1])[0])
    saved = json.loads(path.read_text("utf-8"))
    saved["failure"]["strict"] = False
    path.write_text(json.dumps(saved), "utf-8")
    code, output = run(f"--again {path} stale-reset")
    assert code == 0
    assert console_text("lab.again.passed_this_time", "en", stage=1) in output
    assert json.loads(run(f"--json --again {path} stale-reset")[1])["again"] == "passed_this_time"


@pytest.mark.parametrize(
    ("name", "scene", "is_warning", "key"),
    [
        ("no-heartbeats", "first-leader", True, "lab.consequence.warning"),
        ("no-heartbeats", "first-leader", False, "lab.consequence"),
        ("count-stale-votes", "late-votes", True, "lab.consequence"),
    ],
)
def test_earlier_warning_is_not_presented_as_the_cause(name, scene, is_warning, key) -> None:
    departure = replace(
        finding("lab.unused_vote", "warning.unused_vote", 1, node="node1", term=1),
        is_warning=is_warning,
    )
    result = stages.play_scene(in_process(partial(nodes.make, name)), SCENES[scene])
    found = Reproduction(replace(result.failure, departure=departure), result.simulation)
    harm = reports.failure_sentence(found.failure, "en")
    assert reports.failure_paragraphs(found, "en")[1] == console_text(key, "en", text=harm)


def test_shared_warning_does_not_make_two_failures_the_same() -> None:
    departure = finding("lab.role", "warning.role", 1, node="node1")
    identities = set()
    for name, scene in (("no-heartbeats", "first-leader"), ("fixed-timeout", "split-vote")):
        result = stages.play_scene(in_process(partial(nodes.make, name)), SCENES[scene])
        found = Reproduction(replace(result.failure, departure=departure), result.simulation)
        assert found.mistake
        identities.add(triage.identity(found))
    assert len(identities) == 2


def test_repeated_failure_names_its_first_wrong_step_but_no_commands() -> None:
    played = stages.play_scene(PROGRAMS["small-quorum"](), SCENES["split-vote"])
    found = Reproduction.of(played)
    assert found and found.mistake
    text = reports.stage_failure_text(grading.StageResult(2, {}, finding=found, same_as=1), "en")
    assert text.startswith(found.mistake.sentence.localize("en"))
    assert reports.headline(found, "en") in text
    assert next(reports.reproduction_lines(found, "en")) not in text


def test_apply_out_of_order_has_a_label_that_is_not_about_the_commit_index() -> None:
    order = narrated("broken.apply.order", node="node2", index=2, last=0)
    failure = stages.Failure(2, "agreement", COMMIT_WITHIN_LOG.name, order, {}, (), 1)
    label, found, _ = reports.failure_sentence(failure, "en").partition(failure.text("en"))
    assert label and found and "commitIndex" not in label


@pytest.mark.slow
def test_labgob_warning_of_a_passing_stage_is_in_every_report_once(
    run, only_scenes, monkeypatch
) -> None:
    solution = SimpleNamespace(
        probe=Probe(Path(), warnings=("labgob: Reply.retryAt is not exported",)),
        sources=SimpleNamespace(language=SimpleNamespace(assumption=None)),
        program=lambda *_: in_process(Node),
    )
    only_scenes("first-leader", "first-leader")
    monkeypatch.setattr(reporter, "solution_from", lambda *_: solution)
    monkeypatch.setattr(parts, "skips", lambda _: {})
    files = "--junit report.xml --gradescope results.json"
    code, output = run(f"--stage 1 --stage 2 --strict --json {files} --mit .")
    assert (code, gradescope()["score"]) == (0, 2)
    texts = [output, *(Path(name).read_text("utf-8") for name in ("report.xml", "results.json"))]
    assert [text.count("Reply.retryAt") for text in texts] == [1, 1, 1]


@pytest.mark.parametrize("reason", ["not_found", "unfilled"])
def test_gradescope_asks_for_hints_with_a_command_instead_of_its_own_path(
    run, monkeypatch, tmp_path, reason: str
) -> None:
    def load(*_: object) -> None:
        raise hints.ask_for_hints(
            Probe(Path(), (), (Finding("votedFor", reason=reason),)), tmp_path
        )

    monkeypatch.setattr(reporter, "solution_from", load)
    for _ in range(2):  # The second run has the hint file.
        assert run("--stage 1 --gradescope results.json --mit .")[0] == 2
        note = gradescope()["output"]
        assert suggested(note) == "--stage 1 --seed 1 --mit ."
        assert all(word in note for word in ("votedFor", "channel", hints.HINT_FILE))
        assert str(tmp_path) not in note


@pytest.mark.parametrize(
    ("error", "tags"),
    [
        (Error(kind="mit.channels", fields=["term"]), ["skipped", "unchecked"]),
        (Error(kind="mit.hints.created", items=["term"], path="."), ["skipped", "unchecked"]),
        (Error(kind="mit.compile", output="raft.go:1"), ["skipped"]),
    ],
)
def test_only_unreadable_state_is_tagged_for_review(run, monkeypatch, error, tags) -> None:
    def load(*_: object) -> None:
        raise error

    monkeypatch.setattr(reporter, "solution_from", load)
    assert run("--gradescope results.json --mit .")[0] == 2
    assert [each["tags"] for each in gradescope()["tests"]] == [tags] * 7


def test_named_stage_6_is_worth_a_point(run) -> None:
    code, output = run("--stage 6 --json --gradescope results.json correct")
    assert (code, output) == (1, run("--stage 6 --json correct")[1])
    (test,) = gradescope()["tests"]
    assert (test["score"], test["max_score"]) == (0, 1)
    assert test["tags"] == ["unimplemented"]
    run("--gradescope results.json crashes")
    assert gradescope()["tests"][6]["max_score"] == 0


@pytest.mark.parametrize(
    ("arguments", "named"),
    [
        ("--mit src/raft1", "src/raft1/raft.go"),
        ("--mit kv", "kv/raft.go"),
        ("--mit .", "backup"),
        ("my_raft.py:Node", "my_raft.py"),
    ],
)
def test_gradescope_says_what_to_upload(tmp_path, monkeypatch, arguments: str, named: str) -> None:
    monkeypatch.chdir(tmp_path)
    for file in map(Path, ("lab3/raft.go", "backup/raft.go", "kv/server.go")):
        file.parent.mkdir()
        file.touch()
    assert main(["lab", "test", "--gradescope", "results.json", *arguments.split()]) == 2
    note = gradescope()["output"]
    assert named in note and "upload" in note and "--mit" not in note


@pytest.mark.slow
@pytest.mark.parametrize("is_mit", [False, True])
def test_only_mit_solutions_are_told_about_its_tests(run, only_scenes, monkeypatch, is_mit) -> None:
    only_scenes("duplicated-votes")
    monkeypatch.setattr(grading, "shorten", lambda _, found: found)
    monkeypatch.setattr(reporter, "Settings", partial(grading.Settings, is_mit=is_mit))
    output = run("--stage 1 two-bugs")[1]
    assert console_text("lab.needs.duplicate", "en") in output
    assert ("MIT" in output) is is_mit


class HintsTooLow(HintsAtSnapshot):
    """Sends the leader back and forth between its snapshot and the end of its log."""

    def conflict_index(self, index: int) -> int:
        return len(self.log) + 1 if index < self.base else self.base

    def back_off(self, peer: str, reply: Json) -> None:
        self.next_index[peer] = reply["conflictIndex"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "scene", "quoted"),
    [
        (partial(nodes.make, "no-backoff"), "rejoining", 1),
        (partial(HintsTooLow, lazy=True), "conflict-after-snapshot", 2),
    ],
)
def test_stalled_write_shows_the_rejections_that_repeat(make, scene: str, quoted: int) -> None:
    found = Reproduction.of(stages.play_scene(in_process(make), SCENES[scene]))
    assert found.failure.check == "lab.write"
    assert min(found.exchange.counts.values()) > 50
    for lang in ("en", "zh"):
        text = reports.failure_text(found, lang)
        assert len(set(re.findall(r'AppendEntries .*"prevLogIndex": (\d+)', text))) == quoted
        assert text.count('"success": false') == quoted


def test_stalled_write_shows_no_exchange_that_has_ended() -> None:
    class FallsSilent(Node):
        def on_append_entries(self, sender: str, body: Json) -> None:
            self.reset_election_timer()
            if self.name != "node3" or not body["leaderCommit"]:
                super().on_append_entries(
                    sender, {**body, "entries": []} if self.name == "node3" else body
                )

    cluster = {"nodes": 3, "seed": 1, "timers": "auto", "timing": {"latency": [3, 6]}}
    write = {"write": {"key": "x", "value": 1, "to": "node1"}}
    commands = [{"timeout": "node1"}, {"advance": 70}, write, {"advance": 6001}]
    found = Reproduction.of(stages.judge(in_process(FallsSilent), 2, "search", cluster, commands))
    assert (found.failure.check, found.exchange) == ("lab.write", None)


@pytest.mark.slow
def test_endless_exchange_shows_its_request_and_reply() -> None:
    class Pesters(Node):
        def on_append_entries_reply(self, sender: str, body: Json) -> None:
            if sender == "node3":
                self.replicate(sender)

    cluster = {"nodes": 3, "seed": 1, "timers": "manual", "timing": {"latency": [3, 6]}}
    run = stages.CheckedRun(in_process(Pesters), 1, "search", cluster)
    run.play([{"timeout": "node1"}, {"advance": 60_000}])
    text = reports.failure_text(Reproduction.of(run.outcome()), "en")
    assert re.findall(r"(node\d) -> (node\d): (\w+) .*?(prevLogIndex|success)", text) == [
        ("node1", "node3", "AppendEntries", "prevLogIndex"),
        ("node3", "node1", "AppendEntriesReply", "success"),
    ]


@pytest.mark.slow
def test_redirected_progress_keeps_changing_while_a_failure_shrinks(run, monkeypatch, capsys):
    seconds = itertools.count()
    clock = SimpleNamespace(monotonic=lambda: next(seconds))
    monkeypatch.setattr(reporter, "time", clock)
    monkeypatch.setattr(reporter, "ProgressLine", partial(progress.ProgressLine, clock.monotonic))
    assert main(["lab", "test", "--workers=1", "--stage=1", "small-quorum"]) == 1
    shrinking = console_text("lab.progress.shrinking", "en", stage=1, name="Elections")
    assert len({line for line in capsys.readouterr().err.splitlines() if shrinking in line}) > 2
