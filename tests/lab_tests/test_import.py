"""The `import` command, and the read-only run that it saves."""

from __future__ import annotations

import gzip
import json
import pickle
import random
from pathlib import Path

import pytest

from raftviz import session
from raftviz.cli import import_trace as command
from raftviz.cli import main
from raftviz.errors import CommandError, SessionError
from raftviz.lab.traces import Trace, import_trace
from tests.lab_tests.trace_lines import SAMPLES, load, state, text
from tests.lab_tests.traced_cluster import TracedCluster

TWO_LEADERS = text(state("a", "leader", 1, "a"), "noise", state("b", "leader", 1, "b"))


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(*arguments):
    return main(["import", "--lang", "en", *map(str, arguments)])


def test_etcd_logs_are_checked_saved_and_replayed(capsys):
    logs = sorted((SAMPLES / "etcd").iterdir())
    assert run(*logs, "--page", "trace.html") == 0
    lines = capsys.readouterr().out.splitlines()
    assert [line.split()[0] for line in lines[1:4]] == ["ok", "ok", "not"]
    assert "Log Matching" in lines[3]
    assert str(SAMPLES) not in Path("trace.json").read_text("utf-8")
    assert Path("trace.html").read_text("utf-8").lower().startswith("<!doctype html>")
    assert main(["replay", "trace.json", "--lang", "en"]) == 0
    assert "not seen to arrive" in capsys.readouterr().out


def test_violation_exits_with_1_and_the_run_opens_at_it(capsys):
    Path("run.log").write_text(TWO_LEADERS + text(state("a", "follower", 2)))
    assert run("run.log") == 1
    (line,) = (each for each in capsys.readouterr().out.splitlines() if "VIOLATED" in each)
    assert "Election Safety" in line
    assert "(run.log:1, run.log:3)" in line
    loaded = session.loads(Path("run.json").read_text("utf-8"))
    assert not loaded.differs
    assert loaded.moment.event == loaded.line().simulation.violations[0].seq


def test_unproven_violation_is_explained_and_exits_with_0(capsys):
    restart = {"node": "a", "restarted": True}
    Path("run").write_text(text(state("a", "follower", 1), restart, state("a", "follower", 0)))
    assert run("run") == 0
    assert "run:3: a crash may erase" in capsys.readouterr().out


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_windows_output_is_read(encoding):
    Path("run").write_bytes(f"démarrage\n{TWO_LEADERS}".replace("\n", "\r\n").encode(encoding))
    assert run("run") == 1


def test_only_an_earlier_import_is_overwritten(capsys):
    Path("run.json").write_text(TWO_LEADERS)
    assert [run("run.json"), run("run.json")] == [1, 1]
    assert run("run.json", "-o", "run.json", "--force") == 2
    assert Path("run.json").read_text() == TWO_LEADERS
    Path("run-run.json").write_text("mine")
    assert run("run.json") == 2
    assert "already exists" in capsys.readouterr().err


def test_run_that_is_too_large_for_the_server_gets_other_advice(capsys):
    noise = random.Random(1)
    lines = ({"node": "a", "say": noise.randbytes(2000).hex()} for _ in range(200))
    Path("run").write_text(text(*lines))
    assert run("run") == 0
    assert "too large to open from the home page" in capsys.readouterr().out


def test_run_can_go_to_standard_output(capsys):
    Path("run").write_text(TWO_LEADERS)
    assert run("run", "-o", "-") == 1
    assert json.loads(capsys.readouterr().out)["version"] == 3


def test_unreadable_input_is_a_usage_error(capsys, monkeypatch):
    monkeypatch.setattr(command, "MAX_BYTES", 150)
    Path("packed").write_bytes(gzip.compress(b"log"))
    for name in "ab":
        Path(name).write_text("x" * 100)
    assert [run("packed"), run("missing"), run("."), run("a", "b")] == [2] * 4
    packed, missing, folder, large = capsys.readouterr().err.splitlines()
    assert "unpack it" in packed
    assert "not found" in missing
    assert folder.startswith("raftviz: .: cannot read")
    assert large.startswith("raftviz: b: the input is larger")


def test_run_and_its_forks_are_read_only():
    simulation = import_trace({"run": TWO_LEADERS}).simulation
    for each in (simulation, simulation.fork(at=2)):
        with pytest.raises(CommandError, match="imported trace"):
            each.do({"crash": "a"})
        with pytest.raises(CommandError, match="imported trace"):
            each.run_to(each.end_us + 1)


def test_long_run_is_the_same_after_looking_back_and_reloading():
    lines = TracedCluster("correct", 1).run(900)
    simulation = load(*lines).simulation
    events = list(simulation.events)
    assert len(simulation.keyframes_at) > 1
    fork = simulation.fork(at=len(events) - 100)
    fork.run_to(fork.end_us)
    loaded = session.loads(session.dumps(session.Session.of(simulation)))
    simulation.forget()
    for each in (simulation, fork, loaded.line().simulation, pickle.loads(pickle.dumps(fork))):
        assert list(each.events) == events


@pytest.mark.parametrize(
    "steps",
    [
        [1],
        ["[]"],
        ["{"],
        ['[0,"a","say","x"]'],
        ['[1,"z","say","x"]'],
        ['[1,"a","say",5]'],
        ['[1,"a","restarted",null]'],
        ['[1,"a","received",0]'],
        ['[1,"a","say","x"]', '[2,"a","received",0]'],
        ['[1,"a","sent",{"cancel":"election"}]'],
        ['[1,"a","state",{"role":"leader","term":1,"votedFor":null,"logFrom":2,"log":[]}]'],
    ],
)
def test_damaged_stored_trace_is_rejected(steps):
    with pytest.raises(SessionError) as raised:
        Trace.from_json({"source": "lines", "checks": [], "steps": steps}, ["a"])
    assert raised.value.where.startswith("trace")
