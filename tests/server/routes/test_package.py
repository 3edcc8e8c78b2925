"""The package that students install from a server."""

import io
import json
import re
import shutil
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from unittest.mock import Mock
from zipfile import ZipFile

import pytest
from flask.testing import FlaskClient

from raftviz.cli import main
from raftviz.course import challenges, lessons
from raftviz.course.lessons.material.exercises import exercise_file, exercises
from raftviz.server.content import library, wheel
from raftviz.server.content.builtin_notes import remove_builtin_notes
from raftviz.server.core import sources
from raftviz.server.core.limits import Limits
from raftviz.server.http.site import WHEEL_NAME
from raftviz.server.http.teacher_key import GeneratedKey
from raftviz.server.http.ui_texts import translate
from raftviz.server.http_app import create_http_app
from raftviz.server.manager.registry import RoomRegistry
from tests.server.metered import CALLS_PER_SLICE, MeteredServer
from tests.tables import for_each

URL = f"/{WHEEL_NAME}"
KEY = "open sesame"
STRAYS = (
    "raftviz/my_raft.py",
    "raftviz/grades.json",
    "raftviz/var/rooms.sqlite",
    "raftviz/course/lessons/library/exam.yaml",
    "raftviz/course/lessons/library/partition.yaml~",
    "raftviz/web/docs/exam.md",
    "raftviz/web/exam.yaml",
    "raftviz/web/static/dist/exam.js",
)
SERVE_AGAIN = f"""
import sys
from raftviz.server import create_app
from raftviz.server.content.builtin_notes import has_builtin_notes
from raftviz.site.bundles import room_bundle
assert not has_builtin_notes()
assert room_bundle({{}}, [], False).keys().isdisjoint({STRAYS})
app = create_app(lesson_files=["raftviz/course/lessons/library/exam.yaml"])
sys.stdout.buffer.write(app.test_client().get("{URL}").data)
"""
SERVE_WITHOUT_SOLUTIONS = f"""
import sys
from raftviz.server import create_app
from raftviz.server.content.challenges import ChallengeLibrary, start_challenge
from raftviz.server.core.limits import Limits
library, browser = ChallengeLibrary(), create_app().test_client()
for name, outline in library.outlines().items():
    start = start_challenge(library.find(name), Limits())
    assert start.session["challenge"]["best"] == outline.challenge.best
assert browser.get("/api/exercises/two-leaders.yaml").status_code == 200
error = browser.get("/api/solutions/two-leaders.yaml").json["error"]
assert error["kind"] == "exercise.no_solution"
sys.stdout.buffer.write(browser.get("{URL}?for=students").data)
"""
SAMPLE_FILES = ("LICENSE", "partition.yaml", "two-leaders.yaml", "answers.yaml")
PRIVATE_PARTS = {
    "notes": ("lessons/library/", rb"^ *notes:"),
    "a challenge's solution": ("lessons/challenges/", rb"^ *solution:"),
    "an exercise's solution": ("exercises/solutions/", rb"^- "),
    "an exercise's answer": ("exercises/answers", rb"^ *en:"),
}


@pytest.fixture
def _one_file(monkeypatch: pytest.MonkeyPatch) -> None:
    file = sources.SourceFile(sources.WEB / "LICENSE", "LICENSE", "raftviz/web/LICENSE")
    monkeypatch.setattr(wheel, "published_files", lambda: [file])


def visit(key: str | GeneratedKey = "") -> FlaskClient:
    rooms = RoomRegistry(Limits(), time.monotonic, None)
    return create_http_app(library.LessonLibrary(), rooms, Limits(), teacher_key=key).test_client()


@pytest.mark.usefixtures("_one_file")
def test_public_package_stays_out_of_caches() -> None:
    response = visit().get(URL)
    assert response.data == wheel.build_wheel()
    assert response.cache_control.no_store


@pytest.mark.slow
@pytest.mark.usefixtures("_one_file")
def test_only_teachers_get_the_package_if_there_is_a_key() -> None:
    teacher = visit(KEY)
    response = teacher.post("/teacher", data={"key": KEY, "next": URL}, follow_redirects=True)
    assert response.data == wheel.build_wheel()
    assert response.cache_control.no_store
    other = teacher.application.test_client()
    assert other.get(URL, headers={"Authorization": f"Bearer {KEY}"}).data == response.data
    assert other.get(URL).status_code == 403
    page = other.get("/docs/lab").text
    assert translate("install.restricted", "en") in page
    assert f"install ./{WHEEL_NAME}" in page
    assert f'href="{URL}?for=students"' in page


@pytest.mark.slow
@pytest.mark.essential
def test_only_the_key_gets_solutions_and_notes(monkeypatch: pytest.MonkeyPatch) -> None:
    files = [each for each in sources.source_files() if each.path.name in SAMPLE_FILES]
    monkeypatch.setattr(wheel, "published_files", lambda: files)
    browser, bearer = visit(GeneratedKey(lambda: KEY)), {"Authorization": f"Bearer {KEY}"}
    assert private_parts(browser.get(URL, headers=bearer).data) == set(PRIVATE_PARTS)
    assert private_parts(browser.get(URL).data) == set()
    assert private_parts(browser.get(f"{URL}?for=students", headers=bearer).data) == set()


@pytest.mark.slow
def test_students_package_grades_and_serves_like_the_complete_one(
    tmp_path: Path, capsysbinary: pytest.CaptureFixture[bytes]
) -> None:
    package = visit(GeneratedKey(lambda: KEY)).get(URL).data
    assert private_parts(package) == set()
    installed, handed_in = tmp_path / "installed", tmp_path / "solutions"
    ZipFile(io.BytesIO(package)).extractall(installed)
    exercises_in = tmp_path / "exercises"
    for folder in (handed_in, exercises_in):
        folder.mkdir()
    for name, challenge in challenges.builtin().items():
        solution = challenges.best_solution(challenge).to_json()
        (handed_in / f"{name}.json").write_text(json.dumps(solution))
    assigned = []
    for name, exercise in exercises().items():
        (exercises_in / f"{name}.yaml").write_text(exercise_file(exercise, "en", solved=True))
        (blank := tmp_path / f"{name}.yaml").write_text(exercise_file(exercise, "en"))
        assigned.append(f"--challenge={blank}")
    for folder, options in ((handed_in, []), (exercises_in, assigned)):
        grade = ["grade", str(folder), *options]
        grades = subprocess.check_output([sys.executable, "-m", "raftviz", *grade], cwd=installed)
        assert grades.count(b",solved,") == len(list(folder.iterdir()))
        assert main(grade) == 0
        assert grades == capsysbinary.readouterr().out
    served = subprocess.check_output([sys.executable, "-c", SERVE_WITHOUT_SOLUTIONS], cwd=installed)
    assert served == package


def private_parts(package: bytes) -> set[str]:
    """Return the names of the private parts that a wheel contains."""
    archive = ZipFile(io.BytesIO(package))
    return {
        part
        for part, (path, pattern) in PRIVATE_PARTS.items()
        for name in archive.namelist()
        if path in name and re.search(pattern, archive.read(name), re.MULTILINE)
    }


def test_download_takes_turns_with_other_tasks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(wheel, "build_wheel", lambda **_: bytes(1_000_000))
    client, pause = visit(), Mock(return_value=None)
    client.application.scheduler.sleep = pause
    assert len(client.get(URL).data) == 1_000_000
    assert pause.call_count > 10


@pytest.mark.slow
def test_simultaneous_requests_share_one_build_that_yields(monkeypatch: pytest.MonkeyPatch) -> None:
    build = Mock(wraps=wheel.build_wheel)
    monkeypatch.setattr(wheel, "build_wheel", build)
    bodies: list[bytes] = []
    busy = Limits(long_jobs=0, long_job_seconds=0.01)
    with closing(MeteredServer(limits=busy)) as server, server.meter.counting():
        for _ in range(5):
            server.io.start_background_task(
                lambda: bodies.append(server.app.test_client().get(URL).data)
            )
        server.run_until(lambda: len(bodies) == 5)
    assert build.call_count == len(set(bodies)) == 1
    assert server.meter.longest < 3 * CALLS_PER_SLICE < server.meter.work


@pytest.mark.slow
def test_package_has_no_notes_and_ignores_a_teachers_files(tmp_path: Path) -> None:
    package = visit().get(URL).data
    ZipFile(io.BytesIO(package)).extractall(tmp_path)
    texts = [file.read_text("utf-8") for file in tmp_path.rglob("*.yaml")]
    assert not any(re.search(r"^[ -]*notes:", text, re.MULTILINE) for text in texts)
    for name in STRAYS:
        (tmp_path / name).parent.mkdir(exist_ok=True)
        shutil.copy(tmp_path / "raftviz/course/lessons/library/partition.yaml", tmp_path / name)
    served = subprocess.check_output([sys.executable, "-c", SERVE_AGAIN], cwd=tmp_path)
    assert set(ZipFile(io.BytesIO(served)).namelist()).isdisjoint(STRAYS)
    assert served == package


@for_each("notes", ["Private.", ">-\n      Private.\n\n      More.", "|\n      Private."])
def test_edited_notes_are_removed_too(notes: str) -> None:
    for rest in ("", "\n    say: Hello\n"):
        text = f"  - title: A\n    notes: {notes}{rest}"
        assert remove_builtin_notes(text) == f"  - title: A\n{rest[1:]}"


def test_copy_without_notes_says_so_for_builtin_lessons(monkeypatch: pytest.MonkeyPatch) -> None:
    builtin, own = library.LessonLibrary(), library.LessonLibrary([lessons.find("partition")])
    written = builtin.notes("partition", "en")
    monkeypatch.setattr(library, "has_builtin_notes", lambda: False)
    assert own.notes("partition", "en") == written
    for asked, language in (("zh", "zh"), ("fr", "en")):
        assert translate("talk.omitted", language) in builtin.notes("partition", asked)[0]["html"]
