"""The pages outside a room, as a static site renders them."""

import html
import json
import re
from urllib.parse import urlencode

import pytest

from raftviz.server.content.library import LessonLibrary
from raftviz.server.http.protocols import protocols_json
from tests.site_tests.rendering import create_app, prebuilt_votes, render


@pytest.mark.slow
def test_what_needs_a_server_is_absent() -> None:
    for path, ids in {
        "/": ["join-code", "open-rooms"],
        "/teach": ["start", "classes", "single-file", "website"],
    }.items():
        server, site = render(path, "server"), render(path)
        assert [name for name in ids if f'id="{name}"' not in server] == []
        assert [name for name in ids if f'id="{name}"' in site] == []


@pytest.mark.slow
def test_pages_that_need_the_engine_are_unavailable_without_it() -> None:
    for path in ("/edit", "/possible"):
        assert 'id="unavailable"' in render(path, "no-engine")
        assert 'id="unavailable"' not in render(path)
    for name in ("bank", "deck", "download", "reopen"):
        assert f'id="{name}"' in render("/teach")
        assert f'id="{name}"' not in render("/teach", "no-engine")


def test_language_switch_leads_to_the_same_page_or_else_home() -> None:
    def switch(path: str, language: str) -> list[str]:
        return re.findall(r'href="([^"]*)" hreflang', render(path, language=language))

    assert switch("/", "en") == ["/raft/zh/"]
    assert switch("/practice/vote", "en") == ["/raft/zh/practice/vote/"]
    assert switch("/docs/lab", "zh") == ["/raft/docs/lab/"]
    assert switch("/404", "en") == ["/raft/zh/"]


def test_page_for_missing_files_has_every_language_and_names_no_path() -> None:
    page = render("/nowhere")
    assert re.findall(r'<p class="lead" lang="(\w+)"', page) == ["en", "zh"]
    assert "nowhere" not in page


def test_practice_page_knows_how_many_questions_are_files() -> None:
    assert prebuilt_votes(render("/practice/vote")) == {"1": 2}
    assert prebuilt_votes(render("/practice/vote", "server")) == {}


def test_run_of_a_lesson_has_the_outcomes_that_a_server_sends() -> None:
    lesson = "/api/lessons/election"
    steps = enumerate(LessonLibrary().find("election").steps, 1)
    outcomes = {
        str(number): json.loads(render(f"{lesson}/outcome/{number}.json", "server"))
        for number, step in steps
        if step.predict
    }
    assert outcomes
    assert json.loads(render(f"{lesson}/run.json"))["outcomes"] == outcomes


@pytest.mark.slow
def test_protocol_descriptions_are_only_in_pages_that_draw_a_cluster() -> None:
    (content,) = re.findall(r"name=\"protocols\" content='([^']*)'", render("/lesson/partition"))
    assert html.unescape(content) == protocols_json()
    for path in ("/lesson/partition/sheet", "/challenge/two-leaders/solution"):
        assert 'name="protocols"' not in render(path)


def test_opening_code_is_inline_except_in_the_challenges_of_a_site() -> None:
    assert "<script>" in render("/lesson/partition")
    assert "<script>" in render("/challenge/two-leaders", "server")
    linked = render("/challenge/two-leaders")
    assert "data-opening" in linked
    assert "<script>" not in linked
    assert "<style>" not in linked


def test_text_in_a_link_to_is_this_possible_stays_text() -> None:
    text = '</textarea>"\'><blink href="/x">'
    for name in ("logs", "history", "learners", "protocol"):
        assert "<blink" not in render(f"/possible?{urlencode({name: text})}")


def test_solution_page_leads_where_the_server_redirects() -> None:
    path = "/challenge/two-leaders/solution"
    fragment = create_app("server").test_client().get(path).location.partition("#")[2]
    refresh = f'content="0; url=/raft/zh/challenge/two-leaders/#{fragment}"'
    assert refresh in render(path, language="zh")


@pytest.mark.slow
def test_project_pages_of_the_manual_open_but_are_neither_listed_nor_searched() -> None:
    for path in ("/docs/", "/docs/screen", "/api/search/manual.json"):
        server, site = render(path, "server"), render(path)
        assert "/contributing" in server and "/contributing" not in site
        assert "/teaching" in site
    assert 'id="contributing"' in render("/docs/contributing")


@pytest.mark.slow
def test_home_page_links_to_the_licenses_that_it_has() -> None:
    def links(kind: str) -> list[str]:
        return re.findall(r'href="([^"]*)/LICENSES.txt', render("/", kind))

    assert links("engine") == ["/raft/a/static/dist", "/raft/a/engine"]
    assert links("no-engine") == ["/raft/a/static/dist"]
    assert links("server") == ["/raft/static/dist"]
