"""The routes from which a browser builds a lecture's offline file."""

import base64
import json
import time
import zlib
from html.parser import HTMLParser
from typing import Any

import pytest
from flask.testing import FlaskClient

from raftviz.course import lessons
from raftviz.course.lessons.material.lectures import lecture_plans
from raftviz.server.app import create_http_app
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.core.proxy import Deployment
from raftviz.server.manager.registry import RoomRegistry
from raftviz.simulation import Simulation, session
from tests.campaigns import sweep
from tests.conventions.files import ROOT
from tests.server.offline_files import baked, lecture_file, only_page, pages, sources
from tests.server.publishing_helpers import SAMPLE, browser, post

WITH_NOTES = SAMPLE.replace("  say:", "  notes: A secret.\n  say:")
HOSTILE = '"></title></script><!-- gap --><link rel="stylesheet" href="/static/../app.py"><b x='


def course(rooms: RoomRegistry | None = None, key: str = "") -> FlaskClient:
    """Return a client of a server that has the built-in lessons."""
    limits = Limits(draft_seconds=600)
    rooms = rooms or RoomRegistry(limits, time.perf_counter)
    return create_http_app(LessonLibrary(), rooms, limits, teacher_key=key).test_client()


def tags(page: str) -> list[tuple[str, list[str]]]:
    """Return a page's elements with the names of their attributes."""
    found = []

    class Parser(HTMLParser):
        def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
            found.append((tag, [name for name, _ in attrs]))

    Parser().feed(page)
    return found


def test_students_copy_has_answers_and_outcomes_but_no_notes_or_sources() -> None:
    client = browser(Deployment(shared="http://192.0.2.1:5000"))
    file = lecture_file(client, [WITH_NOTES], "lang=zh")
    page = only_page(file)
    assert sources(file) is None
    assert "A secret" not in file + page and "192.0.2.1" not in file + page
    assert '<html lang="zh"' in page
    assert baked(page)["open"]["session"]["lesson"]["steps"][1]["predict"]["answer"] == "node1"
    assert baked(page, "/api/lessons/first-vote/outcome/2.json")["events"]


def test_teachers_copy_has_the_notes_and_the_exact_sources() -> None:
    own = f"# <b>é\r\n{WITH_NOTES}"
    file = lecture_file(course(), ["election", own], "notes=1", "A <b>")
    assert sources(file) == {
        "format": 2,
        "deck": None,
        "title": "A <b>",
        "lessons": [
            {"id": "election", "source": lessons.find("election").tree.text, "builtin": True},
            {"id": "first-vote", "source": own, "builtin": False},
        ],
    }
    assert "A secret" in baked(pages(file)[1])["notes"][0]["html"]


def test_sources_have_the_shape_of_the_released_sample() -> None:
    sample = sources((ROOT / "tests/fixtures/lecture_file/format-2.html").read_text("utf-8"))
    written = sources(lecture_file(browser(), [SAMPLE], "notes=1"))
    assert (written["format"], written.keys()) == (sample["format"], sample.keys())
    assert all(each.keys() == written["lessons"][0].keys() for each in sample["lessons"])


def test_only_a_teacher_gets_the_notes_and_source_of_a_served_lesson() -> None:
    client, path = course(key="sesame"), "/api/lecture/lessons/election"
    teachers: Any = client.post(f"{path}?notes=1", headers={"Authorization": "Bearer sesame"}).json
    assert teachers["source"]
    assert client.post(f"{path}?notes=1").status_code == 403
    students: Any = client.post(path).json
    assert students["source"] is None and students["markup"] != teachers["markup"]
    assert post(client, "/api/lecture/draft?notes=1", WITH_NOTES)["source"], "one's own lesson"


@pytest.mark.slow
def test_own_lesson_runs_again_only_for_another_text_language_or_copy() -> None:
    client = browser(address_drafts_burst=4, address_drafts_per_second=1e-9)
    path = "/api/lecture/draft"
    requests = [
        (f"{path}?lang=en&notes=1", WITH_NOTES),
        (f"{path}?lang=en", WITH_NOTES),
        (f"{path}?lang=zh", WITH_NOTES),
        (f"{path}?lang=en", WITH_NOTES.replace("Elected", "Chosen")),
    ]
    items = [post(client, *each) for each in requests]
    assert len({each["markup"] for each in items}) == len(requests)
    assert post(client, path, SAMPLE)["error"]["kind"] == "drafts.fast"
    assert [post(client, *each) for each in requests] == items


def test_students_cannot_download_a_lesson_during_its_poll(monkeypatch: pytest.MonkeyPatch) -> None:
    rooms = RoomRegistry(Limits(), time.perf_counter)
    client, path = course(rooms, "sesame"), "/api/lecture/lessons/election"
    assert post(client, path, "")["ok"]
    monkeypatch.setattr(
        type(rooms.open_polls), "withholds_lesson", lambda _, name: name == "election"
    )
    assert post(client, path, "")["error"]["kind"] == "answer.ahead"
    assert client.post(path, headers={"Authorization": "Bearer sesame"}).status_code == 200


def run_page(client: FlaskClient, saved: object) -> Any:
    """Request the offline page of a saved session."""
    body = base64.b64encode(zlib.compress(json.dumps(saved).encode())).decode()
    return post(client, "/api/lecture/run?lang=zh", body)


def sandbox_session() -> Any:
    simulation = Simulation(nodes=3, seed=1)
    for command in ({"timeout": "node1"}, {"settle": True}):
        simulation.do(command)
    return session.save(session.Session.of(simulation))


def test_run_becomes_a_page_with_all_of_its_events() -> None:
    saved = sandbox_session()
    page = only_page(run_page(browser(events_without_snapshot=2), saved)["page"])
    events = baked(page)["branches"]["main"]["events"]
    assert '<html lang="zh"' in page and len(events) == saved["branches"][0]["events"]


def test_page_of_a_run_is_limited() -> None:
    saved = sandbox_session()
    assert run_page(browser(page_events=2), saved)["error"]["kind"] == "export.long"
    assert post(browser(), "/api/lecture/run", "{")["error"]["kind"] == "session.damaged"
    client = browser(address_drafts_burst=1, address_drafts_per_second=1e-9)
    assert run_page(client, {})["ok"] is False
    assert run_page(client, saved)["error"]["kind"] == "drafts.fast"
    saved["branches"][0]["events"] = 1
    assert run_page(browser(page_events=2), saved)["error"]["kind"] == "session.events"


@pytest.mark.slow
def test_page_of_a_lessons_run_has_its_text_except_during_a_poll(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    rooms = RoomRegistry(Limits(), time.perf_counter)
    client = course(rooms, "sesame")
    simulation = lessons.run(lessons.find("election")).simulation
    saved = {**session.save(session.Session.of(simulation)), "lesson": "election"}
    for _ in range(2):  # The first page must leave the server's own run of the lesson intact.
        recording = baked(only_page(run_page(client, saved)["page"]))
        assert recording["open"]["session"]["lesson"]["course"] is None and "notes" not in recording
    monkeypatch.setattr(type(rooms.open_polls), "withholds_lesson", lambda *_: True)
    assert run_page(client, saved)["error"]["kind"] == "answer.ahead"


def test_only_a_lesson_with_notes_says_that_it_has_them() -> None:
    client = browser()
    for text, query, has_notes in (
        (WITH_NOTES, "notes=1", True),
        (WITH_NOTES, "", False),
        (SAMPLE, "notes=1", False),
    ):
        page = only_page(lecture_file(client, [text], query))
        assert ('data-baked="notes"' in page) == has_notes
        assert ("lacksNotes" in baked(page)["open"]["session"]) == (text == SAMPLE)


def test_unknown_lesson_is_rejected() -> None:
    assert "election" in json.dumps(post(course(), "/api/lecture/lessons/electoin", "")["error"])


@pytest.mark.slow
def test_text_adds_no_markup() -> None:
    write = "[{settle: true}, {write: {key: x, value: VALUE}}]"
    text = SAMPLE.replace("after: {settle: true}", f"after: {write}")
    for part in ("The first vote", "Nobody else is running.", "Elected", "VALUE"):
        text = text.replace(part, json.dumps(HOSTILE))
    plain = lecture_file(browser(), [SAMPLE], "notes=1")
    file = lecture_file(browser(), [text], "notes=1", HOSTILE)
    assert tags(file) == tags(plain) and tags(only_page(file)) == tags(only_page(plain))
    assert baked(only_page(file))["open"]["session"]["title"] == sources(file)["title"] == HOSTILE


def test_events_of_all_predictions_are_limited_together() -> None:
    text = SAMPLE.replace(
        "- title: Elected",
        "- predict: {field: leader, after: {settle: true}}\n" * 9 + "- title: Elected",
    )
    client = browser(draft_events=100)
    assert post(client, "/api/publish", text)["ok"]
    assert post(client, "/api/lecture/draft", text)["error"]["kind"] == "publish.events"


@pytest.mark.slow
@pytest.mark.parametrize("language", sweep("zh", "en"))
def test_default_plan_is_small_and_its_students_copy_has_no_note(language: str) -> None:
    names = [each["lesson"] for each in lecture_plans(language)[0]["lectures"][0]["lessons"]]
    client = course()
    teachers = lecture_file(client, names, f"lang={language}&notes=1")
    students = lecture_file(client, names, f"lang={language}")
    assert len(students.encode()) < len(teachers.encode()) <= 2_360_000
    for with_notes, without in zip(pages(teachers), pages(students), strict=True):
        own, others = baked(with_notes), baked(without)
        notes = {each["html"] for each in own.pop("notes")}
        assert any(notes) and notes.isdisjoint(each["html"] for each in others.pop("notes"))
        assert own == others
        escaped = (
            json.dumps(each, ensure_ascii=False).replace("<", "\\u003c") for each in notes if each
        )
        assert not any(each in without for each in escaped)


@pytest.mark.slow
def test_file_has_the_run_that_a_step_shows_beside_its_own() -> None:
    recording = baked(only_page(lecture_file(course(), ["same-partition"])))
    steps = recording["open"]["session"]["lesson"]["steps"]
    assert (
        len(recording["variants"])
        == len({each["beside"] for each in steps if "beside" in each})
        > 0
    )
