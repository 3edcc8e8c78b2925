"""A site omits the solutions, and documents that are not the manual."""

import shutil
from collections import defaultdict
from pathlib import Path
from zipfile import ZipFile

import pytest

from raftviz.course import lessons
from raftviz.course.manual import Manual
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.reload import LessonFiles
from raftviz.server.core import sources
from raftviz.server.http.site import WHEEL_NAME, Site
from raftviz.site import build, engine, render
from raftviz.site.lesson_copies import copy_for_site
from raftviz.site.routes import RENDERED, Contents
from tests.conventions.files import ROOT

CHALLENGE = """\
id: homework
title: Depose the leader
summary: Replace it.
recap: SECRET
challenge:
  kind: make
  say: Replace the leader.
  setup: [timeout: node1, settle: true]
  allow: [timeout]
  goals: [{text: Elect another, expect: {any: {state: leader, term: 2}}}]
  success: Done.
  solution: [timeout: node2, settle: true]  # SECRET
"""
TRANSLATION = """\
title: 罢免
summary: 换掉它。
recap: SECRET
challenge: {say: 换掉领导者。, goals: [选出另一个], success: 完成。}
"""


@pytest.fixture
def homework(tmp_path: Path) -> Path:
    file = tmp_path / "homework.yaml"
    file.write_text(CHALLENGE, "utf-8")
    return file


def solution_pages(file: Path, solutions: bool) -> list[object]:
    contents = Contents(
        site=Site(solutions=solutions),
        library=LessonLibrary(files=LessonFiles([str(file)])),
        lessons=[],
        challenges=["elect-node3", "homework"],
        languages=["en"],
    )
    return [url.split("/")[2] for url in RENDERED["challenges.replay"](contents)]


def test_solution_has_a_page_only_on_request(homework: Path, tmp_path: Path) -> None:
    assert solution_pages(homework, False) == []
    assert solution_pages(homework, True) == ["elect-node3", "homework"]
    assert solution_pages(copy_for_site(homework, tmp_path / "copy"), True) == ["elect-node3"]


@pytest.mark.parametrize("notes", [False, True])
def test_engine_gets_the_solution_only_on_request(
    homework: Path, tmp_path: Path, notes: bool
) -> None:
    homework.with_suffix(".zh.yaml").write_text(TRANSLATION, "utf-8")
    copy = copy_for_site(homework, tmp_path / "copy", notes=notes)
    for file in copy.parent.iterdir():
        assert not {"SECRET", "solution:"} & {*file.read_text("utf-8").split()}
    assert lessons.load(copy).challenge.best == 1
    whole = copy_for_site(homework, tmp_path / "whole", notes=notes, solution=True)
    assert lessons.load(whole).challenge.solution == lessons.load(homework).challenge.solution


@pytest.mark.slow
@pytest.mark.parametrize("solutions", [False, True])
def test_package_and_engine_have_the_builtin_solutions_only_on_request(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, solutions: bool
) -> None:
    engine_files = {}

    def archive(name: str, pack: object, files: dict[str, bytes]) -> bytes:
        engine_files.update(files)
        return b""

    # Pyodide would have to be downloaded and run.
    monkeypatch.setattr(engine, "pyodide_files", lambda _: defaultdict(bytes))
    for name in ("msgspec_files", "unzip", "compile_modules", "empty_lock", "http_bundle"):
        monkeypatch.setattr(engine, name, lambda *_: {})
    monkeypatch.setattr(engine, "license_notices", lambda *_: "")
    monkeypatch.setattr(engine, "archive", archive)
    monkeypatch.setattr(build, "check_tools", lambda _: None)
    monkeypatch.setattr(build, "lecture_engine", lambda _: "")
    # The other pages and the practice questions would take most of the time.
    routes = {name: RENDERED[name] for name in ("challenges.replay", "pages.lectures")}
    monkeypatch.setattr(render, "RENDERED", routes)
    monkeypatch.setattr(build, "KINDS", {})
    out = tmp_path / "site"
    build.build_site(out, solutions=solutions, questions=1, only=["two-leaders"])

    assert (out / "challenge/two-leaders/solution").exists() == solutions
    assert ("?solution=" in (out / "lectures/index.html").read_text("utf-8")) == solutions
    with ZipFile(out / WHEEL_NAME) as package:
        for read in (package.read, engine_files.get):
            challenge = read("raftviz/course/lessons/challenges/two-leaders.yaml")
            exercise = read("raftviz/course/lessons/exercises/solutions/two-leaders.yaml")
            assert b"hints:" in challenge
            assert (b"  solution:" in challenge, b"timeout" in exercise) == (solutions, solutions)


def test_lesson_that_ends_in_a_challenge_keeps_its_steps(homework: Path, tmp_path: Path) -> None:
    homework.write_text(CHALLENGE + "steps: [{say: Hello., notes: Whisper.}]", "utf-8")
    copy = lessons.load(copy_for_site(homework, tmp_path / "copy", notes=True))
    assert [(step.say, step.notes) for step in copy.steps] == [("Hello.", "Whisper.")]
    assert not copy.challenge.solution


def test_stray_documents_are_neither_pages_nor_in_the_package(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shutil.copytree(ROOT / "docs", tmp_path / "docs")
    for file in ROOT.glob("*.md"):
        shutil.copy(file, tmp_path)
    strays = ["notes.md", "docs/exam.md", "docs/answers.png", "docs/grades.csv", "templates/a.md"]
    (tmp_path / "templates").mkdir()
    for name in strays:
        (tmp_path / name).write_text("Private")
    manual, ours = Manual(tmp_path), Manual(ROOT)
    assert (manual.pages.keys(), manual.images.keys()) == (ours.pages.keys(), ours.images.keys())

    names = ["README.md", "docs/site.md", "docs/partition.gif"]
    found = [sources.SourceFile(tmp_path / name, name, name) for name in names + strays]
    monkeypatch.setattr(sources, "WEB", tmp_path)
    monkeypatch.setattr(sources, "source_files", lambda: found)
    assert {*sources.file_list().split()} == {sources.FILE_LIST, *names}
