"""Data from version 0.11.0 replays with its duel, and with ZAB nodes that serve before they sync.

Never regenerate `fixtures/fixes-0.11.0`. All samples in one of its folders hold the same run, and
`events.sha256` is the digest of that run's events in that version.
"""

import base64
import hashlib
import json
import pickle
import re
import sqlite3
import zlib
from argparse import Namespace
from contextlib import closing
from pathlib import Path

import pytest
import yaml

from raftviz import Simulation
from raftviz.cli import main
from raftviz.cli.serve import check_lessons
from raftviz.course import challenges, lessons
from raftviz.course.challenges.grading import grade
from raftviz.course.challenges.submissions import Submission
from raftviz.course.lessons.execution.legacy_rules import disabled_fixes, with_bugs
from raftviz.errors import LessonError
from raftviz.server.content.drafts import run_draft
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.sockets.lesson_match import matches_library
from raftviz.server.wire.requests import Do
from raftviz.simulation import session
from raftviz.simulation.session.migrations import missing_fixes
from raftviz.utils.generators import finish
from tests.lessons.recording_helpers import effects
from tests.server.publishing_helpers import browser, drafts, post
from tests.server.room.attempts import goals, open_room
from tests.server.storage.redis_rooms import load
from tests.server.storage_helpers import StoredRooms, observable_state

SAMPLES = Path(__file__).parents[2] / "fixtures" / "fixes-0.11.0"
FIXES = {"duel": "duel-order", "zab": "broadcast-before-sync"}

each_sample = pytest.mark.parametrize("name", FIXES)


def read(name: str, file: str) -> str:
    return (SAMPLES / name / file).read_text("utf-8")


def has_earlier_events(name: str, sim: Simulation) -> bool:
    events = [[each.seq, each.time, each.kind, each.node, each.cause] for each in sim.events]
    digest = hashlib.sha256(json.dumps(events).encode()).hexdigest()
    return digest == read(name, "events.sha256").strip()


def restore_database(dump: Path, folder: Path) -> str:
    """Create a database from its dump, and return the id of its only room."""
    with closing(sqlite3.connect(folder / "rooms.sqlite3")) as connection:
        connection.executescript(dump.read_text("utf-8"))
        ((room_id,),) = connection.execute("SELECT id FROM rooms")
    return room_id


def without_expectation(name: str, file: str = "lesson.yaml") -> str:
    """Return the source of a sample lesson that passes with and without the fix."""
    lesson = read(name, file)
    return lesson.replace("by: 20000", "type: Accept").replace("why: local", "client: bob")


@each_sample
def test_run_keeps_its_events_even_when_saved_again(name):
    loaded = session.loads(read(name, "run.json"))
    for each in (loaded, session.load(session.save(loaded))):
        assert not each.differs
        assert has_earlier_events(name, each.line().simulation)


@pytest.mark.slow
@each_sample
def test_link_to_a_run_opens_with_its_published_lesson(name, join):
    packed = base64.b64encode(zlib.compress(read(name, "run.json").encode())).decode()
    opened = join().open(deflated=packed, draft=read(name, "published.yaml"))["session"]
    assert (opened["lesson"]["id"], opened["replayed"]) == (name, {"differs": []})


@pytest.mark.slow
@pytest.mark.parametrize("stops", ["actions", "moments"])
def test_edit_as_a_lesson_keeps_the_earlier_duel(stops, join):
    client = join()
    client.open(session=json.loads(read("duel", "run.json")))
    source = client.request("record", {"branch": "main", "stops": stops})["lesson"]
    draft = finish(run_draft(source, Limits()))
    original = session.loads(read("duel", "run.json")).line().simulation
    assert draft.ok and effects(draft.simulation) == effects(original)


@pytest.mark.parametrize(("protocol", "missing"), [("paxos", set()), ("zab", {FIXES["zab"]})])
def test_run_continues_with_the_fixes_that_cannot_change_its_past(protocol, missing):
    saved = session.save(session.Session.of(Simulation(protocol=protocol)))
    later = {*FIXES.values(), "option-switch", "ignore-client-zxid"}
    saved["cluster"]["corrected"] = list(set(saved["cluster"]["corrected"]) - later)
    assert missing_fixes(session.save(session.load(saved))["cluster"]) == missing


@each_sample
def test_pickle_keeps_its_events(name):
    sim = pickle.loads((SAMPLES / name / "run.pickle").read_bytes())
    assert has_earlier_events(name, sim)
    assert has_earlier_events(name, pickle.loads(pickle.dumps(sim)))


@each_sample
def test_room_in_sqlite_keeps_its_events_and_continues(name, tmp_path):
    (folder := tmp_path / "old").mkdir()
    room_id = restore_database(SAMPLES / name / "room.sql", folder)
    stored = StoredRooms(folder, LessonLibrary([]))
    room = stored.load(room_id)
    assert has_earlier_events(name, room.active.simulation)
    assert stored.request(room, Do({"settle": True}, None))["ok"]
    restarted = stored.restart_after_kill(tmp_path / "new").load(room_id)
    assert observable_state(restarted) == observable_state(room)


@pytest.mark.slow
def test_class_in_a_zab_lesson_keeps_its_translations(tmp_path):
    library = LessonLibrary([lessons.find("four-phases")])
    room_id = restore_database(SAMPLES / "class.sql", tmp_path)
    assert matches_library(StoredRooms(tmp_path, library).load(room_id), library)


@pytest.mark.integration
@each_sample
def test_room_in_redis_keeps_its_events(name, redis_server):
    start = load(json.loads(read(name, "redis.json")), redis_server).start
    assert has_earlier_events(name, start.branch.simulation)


@each_sample
def test_solution_stays_solved_with_a_note(name):
    challenge = lessons.load(SAMPLES / name / "challenge.yaml")
    (result,) = grade(Submission("solution.json", SAMPLES / name / "solution.json"), challenge)
    assert (result.result, result.details.kind) == ("solved", "grade.earlier")


@each_sample
def test_link_to_a_solution_keeps_its_events_although_new_attempts_have_the_fix(name):
    challenge = without_expectation(name, "challenge.yaml")
    room = open_room(challenge, read(name, "solution.link").strip()).room
    assert goals(room)["solved"] and has_earlier_events(name, room.active.simulation)
    assert FIXES[name] in goals(open_room(challenge).room)["solution"]["corrected"]


@each_sample
def test_challenge_that_needs_the_earlier_rules_gets_them(name):
    room = open_room(read(name, "challenge.yaml")).room
    assert FIXES[name] not in goals(room)["solution"].get("corrected", ())


@each_sample
def test_published_lesson_keeps_its_events_even_if_it_passes_with_the_fix(name):
    for source in (read(name, "published.yaml"), without_expectation(name, "published.yaml")):
        assert has_earlier_events(name, drafts().start(source).branch.simulation)


@pytest.mark.slow
@each_sample
def test_lesson_that_needs_the_earlier_rules_is_published_without_the_fix(name):
    source = post(browser(), "/api/publish", read(name, "lesson.yaml"))["source"]
    assert FIXES[name] not in source.splitlines()[-1]
    assert has_earlier_events(name, drafts().start(source).branch.simulation)


@each_sample
def test_lesson_file_falls_back_with_a_warning(name):
    lesson, steps = lessons.load(SAMPLES / name / "lesson.yaml"), []
    run = lessons.run(lesson, steps.append)
    assert run.ok and steps == run.steps and has_earlier_events(name, run.simulation)
    assert [each.kind for each in run.lesson.warnings] == [f"lesson.earlier.{name}"]
    start = LessonLibrary([lesson]).start(name)
    assert has_earlier_events(name, start.branch.simulation)
    if name == "duel":
        assert all("duel" in start.session["warning"][language] for language in ("en", "zh"))
    else:  # The page names each injected bug, and needs no second notice.
        assert FIXES[name] in start.session["options"]["bugs"] and "warning" not in start.session


@each_sample
def test_line_that_the_warning_names_pins_the_earlier_rules(name):
    source = read(name, "lesson.yaml")
    (warning,) = lessons.run(lessons.loads(source, "a.yaml")).lesson.warnings
    pin = warning.params["pin"]
    assert pin in warning.localize("en") and pin in warning.localize("zh")
    run = lessons.run(lessons.loads(with_pin(source, pin), "a.yaml"))
    assert run.ok and not run.lesson.warnings and has_earlier_events(name, run.simulation)


def with_pin(source: str, line: str) -> str:
    """Return a lesson with a comment at its end, or with an option in its cluster."""
    if line.startswith("#"):
        return f"{source}{line}\n"
    document = yaml.safe_load(source)
    return yaml.safe_dump({**document, "cluster": document["cluster"] | yaml.safe_load(line)})


@pytest.mark.slow
@each_sample
def test_export_refuses_a_lesson_until_it_pins_the_earlier_rules(name, tmp_path, capsys):
    file, page = tmp_path / "lesson.yaml", tmp_path / "page"
    export = ["export", str(file), "--no-engine", "-o", str(page)]
    file.write_text(read(name, "lesson.yaml"), "utf-8")
    assert main(export) == 1 and not page.exists()
    pin = re.search(r"(# raftviz-fixes|options): .*", capsys.readouterr().err)[0]
    file.write_text(with_pin(read(name, "lesson.yaml"), pin), "utf-8")
    assert main(export) == 0 and page.exists()


@each_sample
def test_lesson_file_keeps_the_fix_unless_only_the_earlier_rules_pass(name):
    failing = read(name, "lesson.yaml").replace("20000", "7").replace("why: local", "why: sync")
    for source, ok in ((without_expectation(name), True), (failing, False)):
        run = lessons.run(lessons.loads(source, "a.yaml"))
        assert (run.ok, run.lesson.warnings, disabled_fixes(run.lesson)) == (ok, (), set())


def test_error_under_both_rules_is_raised_after_the_completed_steps():
    source = read("zab", "lesson.yaml").replace("restart: node3", "restart: node2")
    steps = []
    with pytest.raises(LessonError):
        lessons.run(lessons.loads(source, "a.yaml"), steps.append)
    assert [each.title for each in steps] == ["Miss a write"]


@each_sample
def test_draft_that_lists_the_fix_does_not_fall_back(name):
    source = f"{read(name, 'lesson.yaml')}# raftviz-fixes: ignore-client-zxid, {FIXES[name]}\n"
    assert not finish(run_draft(source, Limits())).ok


@each_sample
@pytest.mark.parametrize("file", ["lesson.yaml", "challenge.yaml"])
def test_check_fails_until_the_line_that_it_names_pins_the_rules(name, file, tmp_path, capsys):
    assert main(["check", str(SAMPLES / name / file)]) == 1
    *problems, advice = capsys.readouterr().out.splitlines()
    assert problems and all(each.startswith(f"{SAMPLES / name / file}:") for each in problems)
    pin = re.search(r"(# raftviz-fixes|options): .*", advice)[0]
    pinned = tmp_path / file
    pinned.write_text(with_pin(read(name, file), pin), "utf-8")
    assert main(["check", str(pinned)]) == 0
    assert [line.split()[0] for line in capsys.readouterr().out.splitlines()] == ["ok"]


@pytest.mark.slow
@each_sample
@pytest.mark.parametrize("file", ["lesson.yaml", "challenge.yaml"])
def test_editor_warns_once_and_passes(name, file):
    response = post(browser(), "/api/draft", read(name, file))
    assert (response["failures"], len(response["warnings"])) == ([], 1)


@pytest.mark.slow
@each_sample
def test_run_command_warns_and_saves_the_earlier_events(name, capsys):
    assert main(["run", str(SAMPLES / name / "lesson.yaml"), "--format", "session"]) == 0
    output = capsys.readouterr()
    assert "plays with that bug" in output.err
    assert has_earlier_events(name, session.loads(output.out).line().simulation)


@pytest.mark.slow
def test_unnamed_run_with_only_an_older_bug_is_graded(tmp_path):
    challenge = challenges.builtin()["zab-elect-node3"]
    sim = with_bugs(challenge, ["ignore-client-zxid"]).start()
    for command in (*challenge.challenge.setup, *challenge.challenge.solution):
        sim.do(command)
    file = tmp_path / "ann.json"
    file.write_text(session.dumps(session.Session.of(sim, challenge.title)), "utf-8")
    (result,) = grade(Submission(file.name, file))
    assert (result.challenge, result.result) == (challenge.id, "solved")


@each_sample
def test_serve_command_warns_at_startup(name, capsys):
    check_lessons(Namespace(lesson=[str(SAMPLES / name / "lesson.yaml")], lang="en"))
    assert "0.11.0" in capsys.readouterr().err
