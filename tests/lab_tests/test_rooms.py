"""Rooms of a program, a recording and a trace, and their offline pages."""

import json
import random
from pathlib import Path
from typing import Any

import pytest

from raftviz.cli import main
from raftviz.errors import Error
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.program import LocalProgram
from raftviz.server.content.saved_session import start_saved
from raftviz.server.core.limits import Limits
from raftviz.server.export import run_page
from raftviz.server.room.reload import Reload
from raftviz.server.room.start import copy_of
from raftviz.server.room.switching import StartLesson
from raftviz.server.wire.requests import Fork, HistoryPoint, Play, Rename, SwitchBranch
from raftviz.simulation import programs, session
from raftviz.utils.generators import finish
from tests.errors import is_error
from tests.lab_tests.nodes import make
from tests.lab_tests.scripted import ELECTION, Puppets, answer
from tests.narrate.program_runs import unanswered_trace
from tests.server.offline_files import only_page
from tests.server.room_helpers import RoomHarness, make_harness

LIMITS = Limits()
SCRIPT = [
    {"timeout": "node1"},
    {"advance": 100},
    {"write": {"key": "x", "value": 1}},
    {"advance": 100},
    {"crash": "node2"},
]


class Workbench:
    """A room whose program can be edited. `source` names a test node, or is a node itself."""

    def __init__(self, source: Any = "correct", **config: Any) -> None:
        self.source = source
        self.local = LocalProgram(programs.InProcessProgram(self._make, "my_raft.py"))
        start = self.local.start(config, LIMITS)
        self.harness = make_harness(start.branch, start.session, LIMITS)
        self.room = self.harness.room
        self._reload = Reload(self.local.restart)

    def _make(self) -> Any:
        return make(self.source).handle if isinstance(self.source, str) else self.source

    def run_script(self) -> Workbench:
        for command in SCRIPT:
            self.harness.do(command)
        return self

    def edit(self, source: Any) -> dict[str, Any]:
        """Reload with another node, and return the notice."""
        self.source = source
        self.local.program.reset()
        assert isinstance(self.harness.request(self._reload), dict)
        return self.harness.sent("notice")[-1]

    def switch_to(self, name: str) -> None:
        (branch,) = (each for each in self.room.branches if each.name == name)
        assert isinstance(self.harness.request(SwitchBranch(branch.id, 0)), dict)

    @property
    def log(self) -> list[Any]:
        return [each.get("command", each) for each in self.room.active.simulation.command_log]


def opened(saved: object) -> RoomHarness:
    start = finish(start_saved(saved, LessonLibrary([]), LIMITS, LIMITS.total_events))
    return make_harness(start.branch, start.session, LIMITS)


def exits_on_timer(event: dict[str, Any]) -> dict[str, Any]:
    assert event["in"] == "start", "no timers, please"
    return answer(do=[ELECTION])


def test_crashes_and_durability_wait_for_the_first_save() -> None:
    harness = Workbench().harness
    before = harness.room.active.to_json()["coverage"]
    assert not before["saves"]
    assert "Commit by quorum" in before["notChecked"]
    assert harness.do_rejected({"crash": "node2"}).kind == "lab.page.no_saves"
    for command in SCRIPT:
        harness.do(command)
    after = harness.sent("frame")[-1]["coverage"]
    assert after["saves"]
    assert "Commit by quorum" not in after["notChecked"]


def test_playback_stops_at_a_fault_which_is_sent_in_every_language() -> None:
    harness = Workbench(exits_on_timer).harness
    harness.request(Play(1.0))
    harness.play_until(lambda: not harness.room.playback.on)
    assert harness.sent("playing")[-1]["why"] == "fault"
    events = [each for frame in harness.sent("frame") for each in frame["events"].decode()]
    (fault,) = (each["data"] for each in events if each["kind"] == "program_failed")
    assert fault["said"]["en"] != fault["said"]["zh"]
    assert "no timers, please" in fault["output"]


def test_program_plays_alike_in_a_room_that_skips_ticks() -> None:
    awake, sleeping = Workbench(seed=1).harness, Workbench(seed=1).harness
    awake.request(Play(0.05))
    sleeping.request(Play(0.05, skips_ticks=True))
    for each in (awake, sleeping):
        assert each.play_for(8)
        each.room.catch_up(each.now)
    assert len(sleeping.sent("frame")) < len(awake.sent("frame"))
    assert list(sleeping.room.active.encoded) == list(awake.room.active.encoded)


def test_playback_explains_a_program_that_does_nothing() -> None:
    harness = Workbench(lambda _: answer()).harness
    harness.request(Play(1.0))
    assert harness.sent("playing")[-1]["say"] == ["lab.idle", {}]


@pytest.mark.parametrize("config", [{"options": {"pre_vote": True}}, {"logs": "1;1;1"}])
def test_a_program_has_no_options(config: dict[str, object]) -> None:
    with pytest.raises(Error, check=is_error("lab.page.options")):
        Workbench().local.start(config, LIMITS)


def test_reload_replays_the_commands_on_the_new_program() -> None:
    bench = Workbench().run_script()
    assert bench.edit("no-op")["kind"] == "lab.page.reloaded"
    assert bench.log == SCRIPT
    assert "noop" in bench.room.active.simulation.state("node1")["log"][0]
    update = bench.harness.sent("branch")[-1]
    assert (update["gone"], update["active"]) == ("main", bench.room.active.id)
    assert bench.room.quota.events == bench.room.active.last


def test_skipped_commands_return_once_the_program_is_fixed() -> None:
    bench = Workbench().run_script()
    notice = bench.edit("never-saves")
    assert notice["kind"] == "lab.page.reloaded.skipped"
    assert "crash" in notice["message"]
    assert bench.log == SCRIPT[:-1]
    bench.harness.do({"isolate": "node3"})
    assert bench.edit(lambda _: 1 / 0)["kind"] == "lab.page.reloaded.fault"
    bench.edit("correct")
    assert bench.log == [*SCRIPT, {"isolate": "node3"}]


def test_reload_keeps_playback_and_the_fork_on_screen() -> None:
    bench = Workbench().run_script()
    bench.harness.request(Play(1.0))
    bench.harness.play_until(lambda: bench.room.active.simulation.now_us > 400_000)
    now = bench.room.active.simulation.now_us
    bench.edit("no-op")
    assert bench.room.active.simulation.now_us >= now
    events = bench.room.active.simulation.events
    elected = next(each for each in events if each.kind == "log_appended")
    bench.room.playback.stop()
    bench.harness.do({"isolate": "node1"}, bench.room.active.id, elected.seq)
    assert bench.edit("correct")["kind"] == "lab.page.reloaded"
    assert bench.log == [SCRIPT[0], {"run_to": elected.time}, {"isolate": "node1"}]
    assert [each.name for each in bench.room.branches] == ["Main", "What if 1"]
    assert bench.room.active.name == "What if 1"


def bench_with_a_scenario() -> tuple[Workbench, list[Any]]:
    """Return a room that shows Main and has a branch named Scenario, and that branch's commands."""
    bench = Workbench().run_script()
    write = [each for each in bench.room.active.simulation.events if each.kind == "command"][2]
    bench.harness.do({"crash": "node3"}, "main", write.seq - 1)
    bench.harness.do({"advance": 50})
    bench.harness.request(Rename(bench.room.active.id, "Scenario"))
    bench.edit("correct")
    commands = bench.log
    bench.switch_to("Main")
    return bench, commands


def test_reload_keeps_other_branches_and_replays_one_when_it_is_opened() -> None:
    bench, commands = bench_with_a_scenario()
    for source in ("never-saves", lambda _: 1 / 0, "no-op"):
        bench.edit(source)
    waiting = bench.harness.sent("branch")[-1]["branch"]
    assert (waiting["name"], waiting["last"]) == ("Scenario", waiting["at"]) and waiting["did"]
    assert waiting["replaced"], "the page labels Main with what the branch did not do"
    bench.switch_to("Scenario")
    assert bench.log == commands and commands[-2:] == [{"crash": "node3"}, {"advance": 50}]
    assert "noop" in bench.room.active.simulation.state("node1")["log"][0]
    assert bench.room.quota.events == sum(each.own_events for each in bench.room.branches)


def test_branch_outlives_a_program_that_rejects_its_commands() -> None:
    bench, commands = bench_with_a_scenario()
    for source, notice in (("never-saves", "skipped"), (lambda _: 1 / 0, "fault")):
        bench.edit(source)
        bench.switch_to("Scenario")
        assert bench.harness.sent("notice")[-1]["kind"] == f"lab.page.reloaded.{notice}"
        bench.switch_to("Main")
    bench.edit("correct")
    bench.switch_to("Scenario")
    assert bench.log == commands


def test_branch_stays_if_its_only_command_is_skipped() -> None:
    bench = Workbench()
    bench.harness.do({"timeout": "node1"})
    bench.harness.request(Fork(HistoryPoint("main", bench.room.active.last)))
    bench.harness.do({"crash": "node3"})
    bench.edit("never-saves")
    assert bench.room.active.last == bench.room.active.at
    bench.switch_to("Main")
    bench.edit("correct")
    bench.switch_to("What if 1")
    assert bench.log == [{"timeout": "node1"}, {"crash": "node3"}]


def test_saved_room_has_the_branches_that_were_not_opened_since_the_reload() -> None:
    bench, commands = bench_with_a_scenario()
    bench.edit("no-op")
    loaded = session.load(bench.room.save(None)["session"])
    _, scenario = loaded.lines
    assert not loaded.differs and scenario.name == "Scenario"
    assert [each.get("command", each) for each in scenario.simulation.command_log] == commands


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
def test_reload_of_the_same_program_repeats_every_branch(seed: int) -> None:
    bench, choose = Workbench().run_script(), random.Random(seed)
    for value in range(6):
        parent = choose.choice(list(bench.room.branches))
        steps = [each.seq - 1 for each in parent.simulation.events if each.kind == "command"]
        bench.harness.do({"isolate": f"node{value % 3 + 1}"}, parent.id, choose.choice(steps))
        bench.harness.do({"advance": 200 + value})

    def states() -> dict[str, Any]:
        runs = {each.name: bench.room.branches.get(each.id) for each in bench.room.branches}
        return {name: each.simulation.view_at(each.last)["nodes"] for name, each in runs.items()}

    before = states()
    for _ in range(2):
        bench.edit("correct")
        assert states() == before


def test_saved_room_plays_without_the_program_and_refuses_new_steps() -> None:
    bench = Workbench().run_script()
    bench.edit("no-op")
    saved = bench.room.save(None)["session"]
    assert "my_raft.py" not in str(saved)
    harness = opened(saved)
    assert harness.room.session["replayed"] == {"differs": []}
    assert harness.room.session["program"]["source"] == "recording"
    assert harness.do_rejected({"timeout": "node3"}).kind == "lab.unrecorded"


def test_trace_is_read_only() -> None:
    harness = opened(session.save(session.Session.of(unanswered_trace())))
    room = harness.room
    for request in (Play(1.0), Fork(HistoryPoint("main", 2))):
        assert harness.request(request).kind == "trace.readonly"
    assert harness.do_rejected({"heal": True}, "main", 2).kind == "trace.readonly"
    with pytest.raises(Error, match="trace"):
        copy_of(room.session, room.active, 2, LIMITS)
    assert len(list(room.branches)) == 1


def test_class_moves_from_a_recording_or_a_trace_to_a_lesson() -> None:
    recording = Workbench().run_script().room.save(None)["session"]
    for saved in (recording, session.save(session.Session.of(unanswered_trace()))):
        harness, start = opened(saved), LessonLibrary().start("election")
        harness.request(
            StartLesson(start, {"id": "", "title": ""}, {"id": "election", "title": ""})
        )
        assert "program" not in harness.room.session
        harness.do({"crash": "node1"})


@pytest.mark.slow
def test_offline_page_opens_at_the_first_violation_unless_told_otherwise() -> None:
    puppets = Puppets()
    puppets.elect("node1", 1)
    puppets.elect("node2", 1)
    puppets.elect("node3", 1)
    run = session.Session.of(puppets.sim)
    assert f'data-event="{puppets.sim.violations[0].seq}"' in only_page(run_page(run, "en"))
    assert 'data-event="5"' in only_page(run_page(run, "zh", 5))


@pytest.mark.parametrize(
    ("command", "message"), [("record", "cannot become a lesson"), ("why", "does not say why")]
)
def test_command_that_needs_the_rules_refuses_a_recording(
    command: str, message: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "run.json"
    file.write_text(json.dumps(Workbench().run_script().room.save(None)["session"]))
    assert main([command, str(file)]) == 2
    assert message in capsys.readouterr().err
