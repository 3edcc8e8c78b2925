"""The search reads built-in lessons from a stored file, and a teacher's own from the library."""

import time
from dataclasses import replace
from pathlib import Path

import pytest

from raftviz.course import lessons
from raftviz.course.lessons.material.glossary import glossary
from raftviz.server.app import create_http_app
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.search import SEARCHED_PAGES, TEXTS_FILE, search_documents, texts_json
from raftviz.server.core.limits import Limits
from raftviz.server.manager.registry import RoomRegistry
from scripts.prerender import update_text

LIBRARY = LessonLibrary()


@pytest.fixture(scope="module")
def static(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("static")
    (folder / TEXTS_FILE).parent.mkdir()
    update_text(texts_json(LIBRARY), folder / TEXTS_FILE, check=False)
    return folder


@pytest.mark.slow
def test_first_search_loads_no_builtin_lesson(
    static: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    app = create_http_app(LessonLibrary(), RoomRegistry(Limits(), time.perf_counter), Limits())
    app.static_folder = static
    monkeypatch.setattr(LessonLibrary, "_load", lambda _, name: pytest.fail(f"loaded {name}"))
    documents = app.test_client().get("/api/search/zh.json").get_json()["documents"]
    monkeypatch.undo()
    assert documents == search_documents(LIBRARY, "zh")


@pytest.mark.slow
def test_search_works_without_the_stored_file(static: Path, tmp_path: Path) -> None:
    assert search_documents(LIBRARY, "en", tmp_path) == search_documents(LIBRARY, "en", static)


@pytest.mark.slow
def test_teachers_lesson_is_searched_even_with_a_builtin_id(static: Path) -> None:
    starter = lessons.loads(lessons.starter_lesson(), "mine.yaml")
    mine = replace(starter, steps=(replace(starter.steps[0], say="aardvark"),))
    library = LessonLibrary([*LIBRARY.lessons(), mine, replace(mine, id="election")])
    documents = search_documents(library, "en", static)
    found = [each["path"] for each in documents if "aardvark" in each["body"]]
    assert found == ["/lesson/election", f"/lesson/{mine.id}"]


@pytest.mark.slow
def test_title_brings_the_synonyms_of_terms_that_all_protocols_share(static: Path) -> None:
    terms = [term for term in glossary("en") if term["synonyms"]]
    shared = next(term for term in terms if not term["protocols"])
    specific = next(term for term in terms if term["protocols"])
    starter = lessons.loads(lessons.starter_lesson(), "mine.yaml")
    mine = replace(starter, title=f"{shared['name']} or {specific['name']}")
    documents = search_documents(LessonLibrary([*LIBRARY.lessons(), mine]), "en", static)
    (topics,) = (each["topics"] for each in documents if each["path"] == f"/lesson/{mine.id}")
    assert shared["synonyms"] in topics
    assert specific["synonyms"] not in topics


def test_lesson_is_found_by_the_synonyms_of_the_terms_that_it_defines(static: Path) -> None:
    topics = {each["path"]: each["topics"] for each in search_documents(LIBRARY, "en", static)}
    for term in glossary("en"):
        assert term["synonyms"] in topics[f"/lesson/{term['lesson']}"]


@pytest.mark.parametrize(("language", "other"), [("en", "zh"), ("zh", "en")])
def test_steps_and_points_are_shown_in_one_language_and_searched_in_both(
    static: Path, language: str, other: str
) -> None:
    lesson = LIBRARY.find("election")
    shown, searched = (lesson.texts.get(each, lesson) for each in (language, other))
    documents = search_documents(LIBRARY, language, static)
    (found,) = (each for each in documents if each["path"] == "/lesson/election")
    assert [lines[0] for lines in found["steps"]] == [step.title for step in shown.steps]
    assert all(step.title in lines for step, lines in zip(searched.steps, found["steps"]))
    for place, texts in enumerate((shown, searched)):
        points = " ".join(f"- {lines[place]}" for lines in found["recap"])
        assert points.split() == texts.recap.split()


@pytest.mark.slow
def test_translation_with_fewer_points_quotes_only_its_own(static: Path) -> None:
    lesson = LIBRARY.find("election")
    texts = {"zh": replace(lesson.texts["zh"], recap="一")}
    mine = replace(lesson, id="mine", recap="- One\n- Two", texts=texts)
    documents = search_documents(LessonLibrary([*LIBRARY.lessons(), mine]), "zh", static)
    (found,) = (each for each in documents if each["path"] == "/lesson/mine")
    assert found["recap"] == [["一", "One"], ["", "Two"]]


def test_step_is_searched_with_the_definitions_of_its_terms(static: Path) -> None:
    documents = {each["path"]: each for each in search_documents(LIBRARY, "en", static)}
    for term in (*glossary("en"), *glossary("zh")):
        lines = documents[f"/lesson/{term['lesson']}"]["steps"][term["step"] - 1]
        assert any(term["definition"] in line for line in lines)


def test_lessons_and_challenges_say_whether_they_break_a_rule(static: Path) -> None:
    documents = search_documents(LIBRARY, "en", static)
    marked = {each["path"] for each in documents if each.get("breaks_rule")}
    assert {"/lesson/lost-vote", "/challenge/forgotten-vote"} <= marked
    assert "/lesson/two-sides" not in marked


def test_pages_weigh_less_than_lessons(static: Path) -> None:
    weights = {each["path"]: each["weight"] for each in search_documents(LIBRARY, "en", static)}
    assert max(weights[path] for path in SEARCHED_PAGES) < weights["/lesson/election"]


def test_check_notices_missing_or_changed_text(tmp_path: Path) -> None:
    lesson, path = LIBRARY.find("election"), tmp_path / "search.json"
    with pytest.raises(SystemExit, match="make generate"):
        update_text(texts_json(LessonLibrary([lesson])), path, check=True)
    update_text(texts_json(LessonLibrary([lesson])), path, check=False)
    update_text(texts_json(LessonLibrary([lesson])), path, check=True)
    with pytest.raises(SystemExit, match="make generate"):
        update_text(texts_json(LessonLibrary([replace(lesson, recap="New.")])), path, check=True)
