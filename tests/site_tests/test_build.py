"""`raftviz site`, on a few routes. prove_build.py builds the whole site."""

import functools
import json
import sys
import zlib
from argparse import Namespace
from dataclasses import replace
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.cli.serve import check_lessons
from raftviz.course.practice.catalog import KINDS, VERSION, VERSIONS, Kind
from raftviz.errors import Error
from raftviz.i18n.console import console_text
from raftviz.site import build, questions, render
from raftviz.site.base import base_warnings, parse_base
from raftviz.site.output import list_files
from raftviz.site.questions import Batch, first_questions, pack_questions
from raftviz.site.routes import RENDERED
from tests.conventions.files import ROOT
from tests.errors import is_error
from tests.site_tests.inspection import Page, broken_links, files_containing, policy_problems
from tests.site_tests.rendering import create_app, prebuilt_votes
from tests.tables import for_each

pytestmark = pytest.mark.usefixtures("cache_folder")

FEW_ROUTES = ("api.ui_catalog", "api.run", "pages.lesson")

LESSON = """\
id: mine
title: Mine
summary: Short
cluster: {nodes: 3}
steps:
  - say: The end.
    notes: Whisper this.
"""


@for_each(
    ("typed", "base"),
    [
        *((typed, "") for typed in ("", "/", ".", "https://example.org", "ann.github.io/")),
        *((typed, "/raft") for typed in ("raft", "/raft/", "./raft", "\\raft", " '/raft' ")),
        ("HTTPS://ann.github.io/raft/index.html?lang=zh#lessons", "/raft"),
        ("ann.github.io/raft", "/raft"),
        ("localhost:8000//raft", "/raft"),
        ("/raft.js", "/raft.js"),
        ("6.824/raft", "/6.824/raft"),
        ("/~ann/cs 101", "/~ann/cs%20101"),
        ("/cs%20101/课", "/cs%20101/%E8%AF%BE"),
        ('/a"><b', "/a%22%3E%3Cb"),
    ],
)
def test_base_is_accepted_as_people_type_it(typed: str, base: str) -> None:
    assert parse_base(typed) == base


@for_each("typed", ["../raft", "/a/%2e%2e", "C:/Program Files/Git/raft", "file:///raft", "/a\nb"])
def test_base_that_is_not_a_url_path_is_rejected(typed: str) -> None:
    with pytest.raises(Error, check=is_error("site.base", where="--base")):
        parse_base(typed)


def test_base_that_the_shell_made_from_a_tilde_gets_a_warning(monkeypatch):
    homes = {"~": "/home/me", "~ann": "/users/ann"}
    monkeypatch.setattr("os.path.expanduser", lambda short: homes.get(short, short))
    for typed in ("/home/me", "/home/me/raft", "/users/ann/raft"):
        assert parse_base(typed) == typed
        assert [warning.kind for warning in base_warnings(typed)] == ["site.base.home"]
    for typed in ("/~ann/raft", "/ann/raft", "/home/raft", "https://example.edu/users/ann/raft"):
        assert base_warnings(typed) == []


def test_folder_gives_each_of_its_lessons_once(tmp_path: Path) -> None:
    names = ["first.yaml", "second.yml", "week.01.yaml"]
    for number, name in enumerate(names):
        (tmp_path / name).write_text(LESSON.replace("mine", f"mine{number}"), "utf-8")
    translation = "title: 我的\nsummary: 短\nsteps:\n  - say: 完。\n"
    (tmp_path / "first.zh.yaml").write_text(translation, "utf-8")
    files = check_lessons(Namespace(lesson=[str(tmp_path)], lang=None))
    assert [Path(file).name for file in files] == names


def test_duplicate_questions_do_not_count(monkeypatch: pytest.MonkeyPatch) -> None:
    generate = Kind.generate
    monkeypatch.setattr(
        Kind, "generate", lambda kind, seed, _: replace(generate(kind, seed // 2), seed=seed)
    )
    assert [each.seed for each in first_questions(KINDS["vote"], 3, 1)] == [0, 1, 2, 3, 4]


@pytest.mark.slow
def test_packs_have_the_questions_and_proofs_that_a_server_sends(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(questions, "SEEDS_PER_PACK", 2)
    seeds, files = pack_questions(Batch(KINDS["election"], 3, 2))
    packs = {Path(path).stem: json.loads(zlib.decompress(each)) for path, each in files.items()}
    assert (seeds, [*packs]) == (3, ["en", "zh", "proofs-0", "proofs-2"])
    server = create_app("server").test_client()
    for seed, name in enumerate(("proofs-0", "proofs-0", "proofs-2")):
        url = f"/api/practice/2/election/{seed}"
        assert packs["zh"][seed] == server.get(f"{url}.zh.json").json
        runs, key = packs[name]["runs"], f"{seed}/1"
        column = [row[[*runs].index(key)] for row in packs[name]["events"]]
        run = {**runs[key], "events": [*filter(None, column)]}
        assert run == server.get(f"{url}/proof/1.json").json


def test_pages_expect_as_many_seeds_per_pack_as_the_build_writes() -> None:
    script = (ROOT / "static/js/features/practice/loading.js").read_text("utf-8")
    assert f"SEEDS_PER_PACK = {questions.SEEDS_PER_PACK};" in script


@pytest.fixture
def lesson(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Make builds small, and return a teacher's lesson with the id `mine`."""
    small = functools.partial(build.build_site, questions=1, only=["mine"])
    monkeypatch.setattr(build, "build_site", small)
    monkeypatch.setattr(build, "build_wheel", lambda **_: b"")
    monkeypatch.setattr("raftviz.cli.site.available_cores", lambda: 1)
    monkeypatch.setattr(build, "KINDS", {"vote": KINDS["vote"]})
    monkeypatch.setattr(render, "RENDERED", {name: RENDERED[name] for name in FEW_ROUTES})
    file = tmp_path / "mine.yaml"
    file.write_text(LESSON, "utf-8")
    return file


def site(out: Path, lesson: Path, *more: str) -> int:
    return main(["site", str(out), "--no-engine", "--lesson", str(lesson), *more])


@pytest.mark.slow
@pytest.mark.parametrize("has_notes", [False, True])
def test_copy_without_builtin_notes_warns_if_they_are_requested(
    lesson: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    has_notes: bool,
) -> None:
    monkeypatch.setattr("raftviz.server.content.builtin_notes.has_builtin_notes", lambda: has_notes)
    assert site(lesson.parent / "out", lesson, "--notes") == 0
    assert (console_text("site.notes.omitted", "en") in capsys.readouterr().err) != has_notes


@pytest.mark.slow
def test_site_with_an_engine_has_files_only_for_the_latest_questions(
    tmp_path: Path, lesson: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(build, "check_tools", lambda *_: None)
    monkeypatch.setattr(build, "_write_engine", lambda *_: None)
    build.build_site(tmp_path / "out", lessons=[lesson])
    folders = (tmp_path / "out").glob("assets/*/api/practice/*")
    assert [each.name for each in folders] == [str(VERSION)]


@pytest.mark.slow
def test_practice_page_knows_how_many_questions_the_packs_have(
    tmp_path: Path, lesson: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(render, "RENDERED", {"practice.page": lambda _: ["/practice/vote"]})
    build.build_site(tmp_path / "out", engine=False)
    page = (tmp_path / "out/practice/vote/index.html").read_text("utf-8")
    assert prebuilt_votes(page) == {str(version): 1 for version in VERSIONS}


@pytest.mark.slow
def test_pages_of_each_language_share_assets_that_move_when_they_change(
    tmp_path: Path,
    lesson: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    out, generated, generate = tmp_path / "out", [], Kind.generate
    monkeypatch.setattr(Kind, "generate", lambda *args: generated.append(args) or generate(*args))
    assert site(out, lesson, "--base", "cs 101/") == 0
    assert console_text("site.public", "en") in capsys.readouterr().err
    assert len(generated) == len(VERSIONS)
    [assets] = (out / "assets").iterdir()
    packs = [f"{version}/vote/{name}" for version in (1, 2) for name in ("en", "zh", "proofs-0")]
    assert {f"api/practice/{name}.bin" for name in packs} < {*list_files(assets)}
    assert files_containing(assets / "api/lessons", "The end.") == ["mine/run.json"]
    page = Page(out / "zh/lesson/mine/index.html", "/cs%20101")
    assert f"/cs%20101/assets/{assets.name}/static/words/zh.json" in page.urls
    assert not policy_problems(out, "/cs%20101")
    assert all(
        each == "'self'" or each.startswith("'sha256-") for each in page.policy["script-src"]
    )
    assert not files_containing(out, "Whisper", str(tmp_path), "localhost")
    assert "404.html: /cs%20101/" in broken_links(out, "/cs%20101")  # This site has no home page.

    lesson.write_text(LESSON.replace("The end.", "Done."), "utf-8")
    assert site(out, lesson, "--base", "cs 101/") == 0
    [moved] = (out / "assets").iterdir()
    assert moved != assets
    assert len(generated) == len(VERSIONS), "the questions come from the cache"
    assert {f"api/practice/{name}.bin" for name in packs} < {*list_files(moved)}


def test_lesson_that_fails_is_reported_before_anything_is_written(
    tmp_path: Path, lesson: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = LESSON + "    do:\n      - resume: node1\n"
    lesson.write_text(text, "utf-8")
    assert site(tmp_path / "out", lesson) == 2
    assert f"{lesson}:{len(text.splitlines())}" in capsys.readouterr().err
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
def test_worker_that_dies_fails_the_build_and_writes_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(build, "pack_questions", sys.exit)
    with pytest.raises(Error, check=is_error("site.worker")):
        build.build_site(tmp_path / "out", engine=False, workers=2)
    assert not (tmp_path / "out").exists()
