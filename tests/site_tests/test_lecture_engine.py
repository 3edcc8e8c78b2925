"""The engine of a lecture file: that it is enough for a room, and what it must not contain."""

import ast
import base64
import json
import re
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from run_pyodide import evaluate

from raftviz.course import lessons
from raftviz.server.http import offline_engine
from raftviz.server.single_user import Host
from raftviz.site import tools
from raftviz.site.bundles import ROOM_LIBRARIES
from raftviz.site.lecture_engine import lecture_engine as build_engine
from raftviz.site.lecture_engine import room_files
from tests.conventions.files import PACKAGE, ROOT
from tests.live_file import bundle_files, engine_bundles, iter_decompressed, write_live_file
from tests.site_tests.hosting import HostedSite

LESSONS = PACKAGE / "course/lessons"

LOADED_BY_NAME = ("protocols", "simulation", "explore/plans")
"""The packages whose modules a protocol's description names, instead of importing them."""

NEVER_IN_A_BROWSER = ("TYPE_CHECKING", "sys.platform == 'win32'")


@pytest.mark.essential
def test_room_files_have_no_lessons_challenges_or_exercises() -> None:
    names = {Path(path).name.partition(".")[0] for path in room_files({}) if path.endswith(".yaml")}
    assert names == {"course", "glossary", "raft", "paxos", "multipaxos", "zab"}


@pytest.fixture(scope="module")
def engine_folder(lecture_engine: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the engine's files in a site's layout, from which Node can start it."""
    folder = tmp_path_factory.mktemp("engine")
    runtime, room = engine_bundles(lecture_engine)
    files = bundle_files(runtime) | {"room.bin": room, "package.json": b'{"type": "module"}'}
    sizes = {name: len(content) for name, content in files.items()}
    index = {"files": sizes, "room": "room.bin", "http": "", "lock": json.loads(files["lock.json"])}
    for name, content in (files | {"engine.json": json.dumps(index).encode()}).items():
        (folder / name).write_bytes(content)
    return folder


def imports_in(node: ast.AST) -> Iterator[ast.Import | ast.ImportFrom]:
    """Yield the import statements that can run, including those in functions."""
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.Import | ast.ImportFrom):
            yield child
        elif isinstance(child, ast.expr):
            continue  # Most nodes are in expressions, which contain no statements.
        elif not (isinstance(child, ast.If) and ast.unparse(child.test) in NEVER_IN_A_BROWSER):
            yield from imports_in(child)


def files_of(statement: ast.Import | ast.ImportFrom) -> Iterator[Path]:
    """Yield raftviz's files that an import runs, including the packages on its way."""
    package = f"{statement.module}." if isinstance(statement, ast.ImportFrom) else ""
    for alias in statement.names:
        path = ROOT
        for part in f"{package}{alias.name}".split("."):
            path /= part
            if path.is_relative_to(PACKAGE):
                yield from filter(Path.is_file, (path / "__init__.py", path.with_suffix(".py")))


def room_imports() -> list[str]:
    """Return every import statement that the host can reach without an HTTP request."""
    pending = [PACKAGE / "server/single_user.py"]
    pending += [file for name in LOADED_BY_NAME for file in (PACKAGE / name).rglob("*.py")]
    # The server's package only names its entry points, which it imports on first use.
    seen = {PACKAGE / "server/forwarded.py", PACKAGE / "server/__init__.py"}
    statements = set()
    while pending:
        if (file := pending.pop()) in seen:
            continue
        seen.add(file)
        module = file.relative_to(ROOT).with_suffix("").as_posix().removesuffix("/__init__")
        statements.add(f"import {module.replace('/', '.')}")
        for statement in imports_in(ast.parse(file.read_bytes())):
            statements.add(ast.unparse(statement))
            pending += files_of(statement)
    return sorted(each for each in statements if "raftviz.server.forwarded" not in each)


def failing_imports(statements: list[str]) -> list[str]:
    failures = []
    for statement in statements:
        try:
            exec(statement, {})
        except ImportError as error:
            failures.append(f"{statement}: {error}")
    return failures


def use_file_host(source: str) -> list[object]:
    """Experiment in a lesson and reopen the run, and then open a bug's run in the sandbox."""

    def send(host: Host, name: str, **message: object) -> dict:
        response = json.loads(host.handle(name, json.dumps(message)))
        assert response["ok"], response
        return response

    host = Host(lambda _: None, json.dumps({"lesson": source}))
    send(host, "open", protocol=1, lesson="election")
    send(host, "do", command={"crash": "node1"})
    saved = send(host, "save")["session"]
    reopened = send(host, "open", protocol=1, session=saved)
    sandbox = Host(lambda _: None, '{"lesson": null}')
    bug_run = json.loads(sandbox.bug_runs("zab"))["share-epoch"]
    send(sandbox, "open", protocol=1, session=bug_run["session"])
    return [saved, reopened["session"]["lesson"]["id"], bug_run, sandbox.bug_runs("../course")]


def start_lesson(source: str) -> dict[str, object]:
    """Run a lesson's first command, and return what the engine has loaded and computed for it."""
    import gc
    import sys

    from raftviz.server.wire.requests import MESSAGE_KINDS

    collections = gc.get_stats()
    host = Host(lambda _: None, json.dumps({"lesson": source}))
    host.handle("open", json.dumps({"protocol": 1, "lesson": "election"}))
    response = json.loads(host.handle("do", json.dumps({"command": {"crash": "node1"}})))
    return {
        "ok": response["ok"],
        "collected": gc.get_stats() != collections,
        "modules": list(sys.modules),
        "schemas": [name for name, kind in MESSAGE_KINDS.items() if "schema" in vars(kind)],
        "for tools": [Host.handle.__doc__, list(Host.handle.__annotations__)],
    }


@pytest.fixture(scope="module")
def source() -> str:
    """Return the text of a lesson that has an earlier edition, which the engine lacks."""
    return lessons.find("election").tree.text


@pytest.fixture(scope="module")
def under_pyodide(engine_folder: Path, source: str) -> Any:
    """Return the results of all checks in the engine, which is slow to start."""
    statements = [*room_imports(), "import tomllib"]
    assert "import raftviz.server.room.variants" in statements
    # `start_lesson` comes first, because it reports everything that has been imported so far.
    return evaluate(
        engine_folder,
        f"dict(start=start_lesson({source!r}), runs=use_file_host({source!r}),"
        f" failures=failing_imports({statements}))",
        "from raftviz.server.single_user import Host",
        start_lesson,
        use_file_host,
        failing_imports,
    )


@pytest.mark.integration
def test_trimmed_engine_covers_every_import_of_the_room_code(under_pyodide: Any) -> None:
    """If this fails, add the standard module to `RARE_MODULES`, or keep the package in `room_files`."""
    *failures, control = under_pyodide["failures"]
    assert failures == [] and "tomllib" in control


@pytest.mark.integration
def test_engine_runs_a_lesson_and_a_sandbox_as_python_does(under_pyodide: Any, source: str) -> None:
    assert under_pyodide["runs"] == use_file_host(source)


@pytest.mark.integration
def test_first_command_waits_only_for_what_it_needs(under_pyodide: Any) -> None:
    found = dict(under_pyodide["start"])
    unneeded = {"importlib.resources", "raftviz.course.lessons.record", "raftviz.explore"}
    assert unneeded.isdisjoint(found.pop("modules"))
    assert found == {
        "ok": True,
        "collected": False,
        "schemas": ["open", "do"],
        "for tools": [None, []],
    }


def first_phrases(texts: list[str]) -> set[bytes]:
    """Return a phrase of each text that no markup, line break or escape would alter."""
    found = (re.search(r"[A-Za-z ]{30,40}|[\u4e00-\u9fff]{13,18}", text) for text in texts)
    return {each[0].strip().encode() for each in found if each}


def secrets() -> dict[str, set[bytes]]:
    """Return samples of what students must not get, from all built-in lessons and homework."""
    library = lessons.library()
    public = "".join(
        re.sub(r"(?m)^    notes:.*\n(?:\n*     .*\n)*", "", file.read_text("utf-8"))
        for file in (*LESSONS.glob("library/*.yaml"), *LESSONS.glob("*.yaml"))
    )
    public = " ".join(public.split()).encode()
    notes = [
        "\n".join(step.notes for step in each.steps)
        for lesson in library
        for each in (lesson, *lesson.texts.values())
    ]
    challenges = [file.read_bytes() for file in LESSONS.glob("challenges/*.yaml")]
    answers = (LESSONS / "exercises/answers.yaml").read_text("utf-8").splitlines()
    return {
        "notes": {each for each in first_phrases(notes) if each not in public},
        "challenges": {
            found[0] for text in challenges if (found := re.search(rb"  solution:\n.*\n", text))
        },
        "solutions": {file.read_bytes() for file in LESSONS.glob("exercises/solutions/*")},
        "answers": {each for each in first_phrases(answers) if each not in public},
    }


def find_secrets(file: Path, wanted: dict[str, set[bytes]]) -> set[tuple[str, bytes]]:
    content = b"\n".join(iter_decompressed(file.read_bytes()))
    assert b"raftviz/course/lessons/course.yaml" in content, "the search must reach the engine"
    return {(kind, each) for kind, samples in wanted.items() for each in samples if each in content}


@pytest.mark.integration
def test_no_part_of_a_students_copy_has_notes_or_solutions(
    lecture_engine: str, tmp_path: Path
) -> None:
    wanted = secrets()
    assert all(len(samples) >= 3 for samples in wanted.values())
    arguments = ("election", "partition", "--lang", "zh")
    students = write_live_file(tmp_path / "students.html", lecture_engine, *arguments)
    assert find_secrets(students, wanted) == set()
    teacher = write_live_file(tmp_path / "teacher.html", lecture_engine, *arguments, "--notes")
    assert find_secrets(teacher, {"notes": wanted["notes"]})


@pytest.mark.integration
def test_engine_carries_the_licenses_of_its_parts(lecture_engine: str) -> None:
    (packed,) = re.findall(r'id="engine-licenses">([^<]*)<', lecture_engine)
    notices = zlib.decompress(base64.b64decode(packed)).decode()
    for part in ("Mozilla Public License", "Pyodide", "Python", "msgspec", *ROOM_LIBRARIES):
        assert part in notices


@pytest.mark.integration
def test_cached_engine_needs_no_program(
    lecture_engine: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tools, "run", lambda command, **_: pytest.fail(f"{command} was started"))
    assert build_engine(on_step=pytest.fail) == lecture_engine


@pytest.mark.integration
def test_site_offers_the_same_engine(built_site: HostedSite, lecture_engine: str) -> None:
    (file,) = built_site.folder.glob("assets/*/engine/lecture.txt")
    assert file.read_bytes() == lecture_engine.encode()


def test_change_of_the_source_retires_a_cached_engine(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(offline_engine, "_PACKAGE_PARENT", tmp_path)
    (tmp_path / "raftviz").mkdir()
    keys = []
    for source in ("old", "old", "new"):
        (tmp_path / "raftviz/errors.py").write_text(source)
        keys.append(offline_engine.engine_key())
    assert keys[0] == keys[1] != keys[2]
