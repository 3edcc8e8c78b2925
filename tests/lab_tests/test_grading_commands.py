"""The `lab test` and `lab explore` commands: exit codes, reports, failure files and `--again`."""

import json
from collections.abc import Callable
from functools import partial
from pathlib import Path
from xml.etree import ElementTree

import pytest

from raftviz import Simulation
from raftviz.cli import main
from raftviz.cli.lab import reporter
from raftviz.i18n.console import console_text
from raftviz.lab import grading
from raftviz.lab.doubts import Doubt
from raftviz.lab.grading import Settings, Skip
from raftviz.lab.stages.failure import Message
from raftviz.server import export
from raftviz.simulation import programs, session
from tests.lab_tests import nodes
from tests.lab_tests.nodes.departing import CampaignsAsLeader
from tests.lab_tests.nodes.raft import Node
from tests.server.offline_files import only_page

FAILURE = Path("lab-failures", "stage1-one-vote-a-term.json")


class Idle(Node):
    def on_election_timeout(self) -> None:
        self.reset_election_timer()


class Noisy(Node):
    def on_election_timeout(self) -> None:
        raise programs.ProgramFault("exit", "1", "\x1b[2J<broken>\x00")


class Flooding(Node):
    def on_election_timeout(self) -> None:
        raise programs.ProgramFault("flood")


class Interrupted(Node):
    def on_election_timeout(self) -> None:
        raise KeyboardInterrupt


class Quiet(Node):
    def on_election_timeout(self) -> None:
        raise programs.ProgramFault("exit", "1", "out of memory")


OWN = {
    each.__name__: each for each in (Idle, Noisy, Quiet, Flooding, Interrupted, CampaignsAsLeader)
}


@pytest.fixture
def run(monkeypatch, tmp_path, capsys) -> Callable[..., tuple[int, str, str]]:
    """Return a function that runs a `lab` command on a node in this process, with a stub page."""

    def program_from(arguments) -> programs.Program:
        (name,) = arguments.command
        return programs.InProcessProgram(
            lambda: (OWN[name]() if name in OWN else nodes.make(name)).handle
        )

    def call(line: str) -> tuple[int, str, str]:
        command, *rest = line.split()
        return main(["lab", command, "--workers", "1", *rest]), *capsys.readouterr()

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(export, "run_page", lambda *_: "<html></html>")
    monkeypatch.setattr(reporter, "program_from", program_from)
    return call


@pytest.fixture
def saved(run) -> Path:
    assert run("explore --stage 1 vote-twice")[0] == 1
    return FAILURE


@pytest.mark.slow
def test_process_fails_with_a_sentence_commands_a_saved_run_and_a_page(
    tmp_path, monkeypatch, capsys
) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["lab", "explore", "--workers", "1", "--", *nodes.command("small-quorum")]) == 1
    output = capsys.readouterr().out
    run, page = (Path("lab-failures", f"stage5-majority.{end}") for end in ("json", "html"))
    assert f"open {page} in a browser" in output and f"lab test --again {run} -- " in output
    assert "     1. " in output
    loaded = session.loads(run.read_text("utf-8"))
    assert not loaded.differs and loaded.moment
    assert loaded.line().simulation.fork(at=loaded.moment.event).leader
    assert 'data-baked="recording"' in only_page(page.read_text("utf-8"))


@pytest.mark.slow
def test_explore_lists_each_warning_of_its_schedules_once(run) -> None:
    line = "explore --stage 1 --schedules 6 CampaignsAsLeader"
    (stage,) = json.loads(run(line.replace("--stage", "--json --stage"))[1])["stages"]
    (warning,) = stage["warnings"]
    assert (stage["status"], warning["check"]) == ("passed", "lab.leader_campaigns")
    status, output, _ = run(line)
    assert (status, output.count(warning["message"])) == (0, 1)


def test_pass_exits_with_0_and_writes_no_files(run) -> None:
    assert run("test --stage 0 correct")[:2] == (0, "Stage 0 Wire: passed (3 scenes)\n")
    assert not list(Path().iterdir())


@pytest.mark.slow
def test_json_and_junit_report_every_stage(run) -> None:
    code, output, _ = run("test --json --junit report.xml small-quorum")
    report = json.loads(output)
    assert (code, report["passed"]) == (1, False)
    assert [each["status"] for each in report["stages"]] == ["passed", "failed", *["skipped"] * 5]
    failure = report["stages"][1]["failure"]
    assert (failure["check"], failure["diagnosis"]["kind"]) == ("Election Safety", "majority")
    assert Path(failure["run"]).is_file() and Path(failure["page"]).is_file()
    suites = ElementTree.parse("report.xml").getroot()
    assert suites.get("failures") == "1"
    assert suites.get("tests") == str(sum(len(each["scenes"]) for each in report["stages"]))
    assert [each.get("message") for each in suites.iter("failure")] == [
        failure["diagnosis"]["message"]
    ]
    (text,) = (each.text for each in suites.iter("failure"))
    assert all(failure[field] in text for field in ("message", "page", "run"))
    timed = (suites, *suites.iter("testsuite"), *suites.iter("testcase"))
    assert {each.get("time") for each in timed} == {"0"}
    assert run("test --json --junit report.xml small-quorum")[:2] == (1, output)


def scores() -> tuple[dict, list[tuple[int, int]]]:
    report = json.loads(Path("results.json").read_text("utf-8"))
    return report, [(each["score"], each["max_score"]) for each in report["tests"]]


@pytest.mark.slow
def test_gradescope_scores_each_stage_and_shows_the_failure_as_text(run) -> None:
    assert run("test --stage 0 --stage 1 --gradescope results.json small-quorum")[0] == 1
    report, points = scores()
    assert (report["score"], report["output"], points) == (1, "", [(1, 1), (0, 1)])
    assert run("test --stage 0 --gradescope results.json Noisy")[0] == 1
    report, _ = scores()
    assert r"\x1b[2J<broken>" in report["tests"][0]["output"]
    assert report["test_output_format"] == report["output_format"] == "text"


def test_gradescope_file_is_valid_if_the_test_is_stopped(run) -> None:
    assert run("test --stage 0 --stage 1 --gradescope results.json Interrupted")[0] == 130
    report, points = scores()
    assert report["output"] and points == [(0, 1), (0, 1)]


def test_gradescope_file_says_why_a_submission_did_not_start(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["lab", "test", "--stage", "2", "--gradescope", "results.json", "absent.py"]) == 2
    report, points = scores()
    assert "absent.py" in report["output"] and points == [(0, 1)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "code"), [("test Interrupted", 130), ("test --again absent.json correct", 2)]
)
def test_unfinished_test_replaces_an_earlier_junit_pass(run, line: str, code: int) -> None:
    assert run("test --stage 0 --junit report.xml correct")[0] == 0
    assert not list(ElementTree.parse("report.xml").iter("error"))
    assert run(f"{line} --junit report.xml")[0] == code
    suites = ElementTree.parse("report.xml").getroot()
    assert (suites.get("tests"), suites.get("errors")) == ("1", "1")


@pytest.mark.parametrize("command", ["test", "explore"])
def test_json_and_junit_say_why_a_program_did_not_start(
    tmp_path, monkeypatch, capsys, command: str
) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["lab", command, "--json", "--junit", "report.xml", "absent.py"]) == 2
    report = json.loads(capsys.readouterr().out)
    assert (report["passed"], report["stages"]) == (False, [])
    (error,) = ElementTree.parse("report.xml").iter("error")
    assert "absent.py" in report["error"] and error.text == report["error"]


def test_junit_on_standard_output_is_one_document(run) -> None:
    assert ElementTree.fromstring(run("test --stage 0 --junit - correct")[1]).get("errors") == "0"


def test_stage_6_that_is_named_fails_without_snapshots_in_every_report(run) -> None:
    status, output, _ = run(
        "test --stage 6 --json --junit report.xml --gradescope results.json correct"
    )
    report, junit = json.loads(output), ElementTree.parse("report.xml").getroot()
    assert (status, report["passed"]) == (1, False)
    assert report["stages"][0]["skipped"]["kind"] == "unimplemented"
    assert junit.get("failures") == "1" and len(list(junit.iter("failure"))) == 1
    assert scores()[1] == [(0, 1)]


@pytest.mark.slow
def test_retry_does_not_claim_that_a_skipped_scene_passes(run, monkeypatch) -> None:
    monkeypatch.setattr(grading, "shorten", lambda _, found: found)  # Shrinking takes seconds.
    (stage,) = json.loads(run("test --stage 6 --json discards")[1])["stages"]
    status, output, _ = run(f"test --again {stage['failure']['run']} snapshots+one-entry")
    assert status == 0
    assert console_text("lab.again.not_reproduced", "en", stage=6) in output


def test_retry_of_a_stage_that_does_not_apply_is_not_a_fix(run, saved, monkeypatch) -> None:
    skips = {1: Skip("inapplicable", Message("lab.mit.no_snapshots", {}))}
    monkeypatch.setattr(reporter, "Settings", partial(Settings, skips=skips))
    assert run(f"test --again {saved} correct")[0] == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "most", "code"), [("inapplicable", 0, 0), ("unimplemented", 1, 1), ("unchecked", 1, 4)]
)
def test_skipped_stage_has_its_reason_in_every_report(run, monkeypatch, kind, most, code) -> None:
    skips = {1: Skip(kind, Message("lab.retry", {"command": "<the reason>"}))}
    monkeypatch.setattr(reporter, "Settings", partial(Settings, skips=skips))
    line = "test --stage 0 --stage 1 --junit report.xml --gradescope results.json correct"
    status, output, _ = run(line)
    report, points = scores()
    assert (status, points) == (code, [(1, 1), (0, most)])
    assert "<the reason>" in output and "<the reason>" in report["tests"][1]["output"]
    assert "<the reason>" in next(ElementTree.parse("report.xml").iter("skipped")).text
    junit = ElementTree.parse("report.xml").getroot()
    assert (junit.get("failures"), junit.get("errors")) == (
        str(int(code == 1)),
        str(int(code == 4)),
    )
    assert (
        json.loads(run("test --stage 1 --json correct")[1])["stages"][0]["skipped"]["kind"] == kind
    )


def doubt_the_vote(monkeypatch, stall: str = "") -> None:
    doubts = {1: Doubt(("votedFor",), stall)}
    monkeypatch.setattr(reporter, "Settings", partial(Settings, doubts=doubts))


@pytest.mark.slow
def test_failure_on_an_unconfirmed_field_cannot_be_checked(run, saved, monkeypatch) -> None:
    doubt_the_vote(monkeypatch)
    for line in ("test --stage 1", "explore --stage 1", f"test --again {saved}"):
        status, output, _ = run(f"{line} --json vote-twice")
        (stage,) = json.loads(output)["stages"]
        assert (status, stage["failure"], stage["skipped"]["kind"]) == (4, None, "unchecked")
        assert "votedFor" in stage["skipped"]["reason"]


@pytest.mark.slow
def test_failure_after_a_stalled_trial_says_what_it_assumes(run, monkeypatch) -> None:
    doubt_the_vote(monkeypatch, "election")
    status, output, _ = run("explore --stage 1 --json --junit report.xml vote-twice")
    failure = json.loads(output)["stages"][0]["failure"]
    caveat = failure["caveat"]
    assert status == 1 and "votedFor" in caveat
    assert next(ElementTree.parse("report.xml").iter("failure")).text.startswith(caveat)
    assert caveat in Path(failure["run"]).read_text("utf-8")
    assert run(f"test --again {failure['run']} vote-twice")[0] == 1


def test_crash_fails_whatever_is_unconfirmed(run, monkeypatch) -> None:
    doubt_the_vote(monkeypatch)
    assert run("test --stage 1 Noisy")[0] == 1


@pytest.mark.slow
def test_title_of_a_failure_is_its_diagnosis(run) -> None:
    failure = json.loads(run("explore --json --stage 1 vote-twice")[1])["stages"][0]["failure"]
    title = session.loads(Path(failure["run"]).read_text("utf-8")).title
    assert failure["diagnosis"]["message"] in title


@pytest.mark.slow
def test_seed_changes_the_schedules(run) -> None:
    reports = [
        json.loads(run(f"explore --json --stage 1 --seed {n} vote-twice")[1]) for n in (0, 2)
    ]
    assert [each["seed"] for each in reports] == [0, 2]
    assert len({each["stages"][0]["failure"]["cluster"]["seed"] for each in reports}) == 2


def test_control_characters_in_a_programs_output_are_escaped(run) -> None:
    code, output, _ = run("test --junit report.xml Noisy")
    assert code == 1 and r"| \x1b[2J<broken>\x00" in output
    (failure,) = ElementTree.parse("report.xml").iter("failure")
    assert r"\x1b[2J<broken>\x00" in failure.text


@pytest.mark.slow
def test_each_kind_of_fault_is_a_failure_of_its_own(run) -> None:
    assert run("test --stage 1 Noisy")[0] == 1
    first = Path("lab-failures", "stage1-fault-exit.json")
    for name, verdict in (("Noisy", "still_fails"), ("Flooding", "fails_differently")):
        assert json.loads(run(f"test --json --again {first} {name}")[1])["again"] == verdict
    assert {each.name for each in first.parent.iterdir()} == {
        f"stage1-fault-{reason}.{end}" for reason in ("exit", "flood") for end in ("json", "html")
    }
    assert "<broken>" in first.read_text("utf-8")


def test_report_never_names_the_failure_of_another_program(run, monkeypatch) -> None:
    def files_of(name: str) -> tuple[Path, Path]:
        failure = json.loads(run(f"test --json --stage 1 {name}")[1])["stages"][0]["failure"]
        return Path(failure["run"]), Path(failure["page"])

    monkeypatch.setattr(export, "session_page", lambda content, *_: content)
    first, second = files_of("Noisy"), files_of("Quiet")
    assert first[0] == Path("lab-failures", "stage1-fault-exit.json")
    assert (files_of("Noisy"), files_of("Quiet")) == (first, second)
    for own, other in zip(first, second, strict=True):
        assert (other.name, other.parent.parent) == (own.name, own.parent)
        assert "out of memory" not in own.read_text("utf-8")
        assert "out of memory" in other.read_text("utf-8")


def test_same_command_in_another_folder_is_another_program(run, monkeypatch, tmp_path) -> None:
    monkeypatch.setattr(export, "session_page", lambda content, *_: content)
    for student in ("ann", "bob"):
        (tmp_path / student).mkdir()
        monkeypatch.chdir(tmp_path / student)
        assert run("test --stage 1 -o ../failures Noisy")[0] == 1
    assert len(list(tmp_path.glob("failures/**/stage1-fault-exit.json"))) == 2


def test_properties_that_were_not_checked_are_named(run) -> None:
    code, output, _ = run("explore --schedules 1 --junit report.xml never-saves")
    assert code == 0 and "Not checked, because" in output
    assert "Commit by quorum" in Path("report.xml").read_text("utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "verdict", "code"),
    [
        ("vote-twice", "still_fails", 1),
        ("correct", "fixed", 0),
        ("Idle", "fails_differently", 1),
    ],
)
def test_again_gives_a_verdict(run, saved, name: str, verdict: str, code: int) -> None:
    returned, output, _ = run(f"test --json --again {saved} {name}")
    assert (returned, json.loads(output)["again"]) == (code, verdict)


@pytest.mark.slow
def test_again_does_not_claim_a_fix_if_commands_no_longer_apply(run, saved) -> None:
    document = json.loads(saved.read_text("utf-8"))
    program = programs.InProcessProgram(lambda: nodes.make("small-quorum").handle)
    simulation = programs.simulate(program)
    for command in ({"timeout": "node1"}, {"heartbeat": "node1"}):
        simulation.do(command)
    early_leader = {**session.save(session.Session.of(simulation)), "failure": document["failure"]}
    Path("early.json").write_text(json.dumps(early_leader), "utf-8")
    code, output, _ = run("test --again early.json correct")
    assert code == 0
    assert "No longer applies" in output and "1 of the 2 saved commands" in output


def test_again_does_not_pass_a_property_that_is_no_longer_checked(run) -> None:
    failure = json.loads(run("explore --json forget-vote")[1])["stages"][0]["failure"]
    code, output, _ = run(f"test --json --again {failure['run']} never-saves")
    assert (code, json.loads(output)["again"]) == (1, "not_checked")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("--again missing.json", "missing.json"),
        ("--again plain.json", "plain.json: this is not a failure file"),
        ("--again stage9.json", "stage9.json: failure.stage"),
        ("--again plain.json --stage 1", "--stage: --again takes this setting from its file"),
        ("--junit plain.json", "is not a test report"),
        ("--gradescope plain.json", "is not a test report"),
        ("--gradescope -", "--gradescope"),
        ("--gradescope results.json --again plain.json", "--gradescope"),
        ("--junit missing/report.xml", "--junit"),
        ("--junit - --json", "--json already uses standard output"),
        ("-o plain.json", "is not a folder"),
    ],
)
def test_usage_errors_exit_with_2(run, arguments: str, message: str) -> None:
    plain = session.save(session.Session.of(Simulation()))
    origin = {"stage": 9, "scene": "a", "check": "b", "seed": 1, "schedule": 0, "exploring": False}
    Path("plain.json").write_text(json.dumps(plain), "utf-8")
    Path("stage9.json").write_text(json.dumps({**plain, "failure": origin}), "utf-8")
    code, output, errors = run(f"test {arguments} correct")
    assert (code, output) == (2, "")
    assert message in errors


def test_failure_is_reported_without_overwriting_another_file(run) -> None:
    FAILURE.parent.mkdir()
    FAILURE.write_text("my notes", "utf-8")
    code, output, errors = run("explore --stage 1 vote-twice")
    (saved,) = FAILURE.parent.glob(f"*/{FAILURE.name}")
    assert (code, errors) == (1, "") and f"--again {saved}" in output
    assert FAILURE.read_text("utf-8") == "my notes"


def test_interrupt_exits_with_130_and_no_result(run) -> None:
    code, output, errors = run("test --json Interrupted")
    assert (code, output) == (130, "")
    assert "interrupted, so there is no result (stage 0 Wire" in errors
