"""The steps of a site's build."""

import hashlib
import tempfile
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple

from raftviz.course.challenges.rules import prepare
from raftviz.course.lessons.ids import is_builtin_file
from raftviz.course.practice.catalog import KINDS, VERSION, VERSIONS
from raftviz.explore.workers import map_in_order
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.reload import LessonFiles
from raftviz.server.content.wheel import build_wheel
from raftviz.server.http.locale import ui_catalogs
from raftviz.server.http.site import WHEEL_NAME, Site
from raftviz.site.engine import check_tools, write_engine
from raftviz.site.lecture_engine import lecture_engine
from raftviz.site.lesson_copies import copy_for_site
from raftviz.site.output import list_files, replace_site
from raftviz.site.question_cache import read_packs, write_packs
from raftviz.site.questions import Batch, Packed, pack_questions
from raftviz.site.render import Files, Renderer
from raftviz.site.routes import Contents

QUESTIONS_PER_KIND = 200

Progress = Callable[[str, int], None]
"""A callback that takes a step's key in the console catalog, and how many items it has done."""


class Size(NamedTuple):
    """The size of a site."""

    files: int
    bytes: int


def build_site(
    out: Path,
    *,
    base: str = "",
    lessons: Sequence[Path] = (),
    engine: bool = True,
    runtime: Path | None = None,
    notes: bool = False,
    solutions: bool = False,
    force: bool = False,
    questions: int = QUESTIONS_PER_KIND,
    only: Collection[str] | None = None,
    workers: int = 1,
    on_progress: Progress = lambda key, count: None,
) -> Size:
    """Write a site to the folder `out`, to be served under the URL path `base`. Raises Error.

    `lessons` are a teacher's own files, and `runtime` is as for `write_engine`. `solutions`
    includes those of all challenges and exercises, and `force` is as for `replace_site`.

    For a quick build, lower the number of practice `questions` per kind, and name the `only`
    lessons and challenges to render. The others are still listed. `workers` processes generate the
    questions.
    """
    lessons = [file for file in lessons if not is_builtin_file(file)]
    library = _load_library(lessons)
    with replace_site(out, force=force) as folder:
        assets = folder / "assets" / "unversioned"
        if engine:
            on_progress("site.step.engine", 0)
            check_tools(runtime)
            _write_engine(assets / "engine", lessons, runtime, notes, solutions)
        # Links to an earlier version's questions need files only if no engine can generate them.
        versions = [VERSION] if engine else VERSIONS
        practice = _write_practice(assets, questions, versions, workers, on_progress)
        contents = Contents(
            site=Site(
                base=base, engine=engine, notes=notes, solutions=solutions, questions=practice
            ),
            library=library,
            lessons=[each.id for each in library.outlines() if only is None or each.id in only],
            challenges=[
                each for each in library.challenges.outlines() if only is None or each in only
            ],
            languages=list(ui_catalogs()),
        )
        _write(assets, Renderer(contents).assets(), partial(on_progress, "site.step.assets"))
        version = _digest(assets)
        assets.rename(assets.with_name(version))
        site = replace(contents.site, assets=f"{base}/assets/{version}")
        pages = Renderer(replace(contents, site=site)).pages()
        _write(folder, pages, partial(on_progress, "site.step.pages"))
        (folder / WHEEL_NAME).write_bytes(build_wheel(notes=notes, solutions=solutions))
        (folder / ".nojekyll").touch()  # GitHub Pages then publishes the files as they are.
        sizes = [(folder / name).stat().st_size for name in list_files(folder)]
    return Size(len(sizes), sum(sizes))


def _load_library(lessons: Sequence[Path]) -> LessonLibrary:
    """Return the library with a teacher's lessons, which run now so that errors come early."""
    files = LessonFiles([str(file) for file in lessons])
    library = LessonLibrary(files=files)
    for lesson in files.lessons.values():
        if lesson.challenge:
            prepare(lesson)
        if not lesson.is_only_a_challenge:
            library.start(lesson.id)
            for language in library.find(lesson.id).texts:
                library.texts(lesson.id, language)
    return library


def _write_engine(
    folder: Path, lessons: Sequence[Path], runtime: Path | None, notes: bool, solutions: bool
) -> None:
    with tempfile.TemporaryDirectory() as copies:
        published = [
            copy_for_site(file, Path(copies, str(number)), notes=notes, solution=solutions)
            for number, file in enumerate(lessons)
        ]
        write_engine(folder, lessons=published, runtime=runtime, notes=notes, solutions=solutions)
    (folder / "lecture.txt").write_bytes(lecture_engine(runtime).encode())


def _write_practice(
    folder: Path, count: int, versions: Sequence[int], workers: int, on_progress: Progress
) -> dict[str, dict[int, int]]:
    """Write the packs of practice questions, and return the number of seeds by kind and version."""
    batches = [Batch(kind, count, version) for kind in KINDS.values() for version in versions]
    seeds: dict[str, dict[int, int]] = {kind: {} for kind in KINDS}
    packs = read_packs(batches)
    if missing := [batch for batch in batches if batch not in packs]:
        generated = _generate_packs(missing, workers, on_progress)
        write_packs(generated)
        packs |= generated
    for batch in batches:
        _write(folder, iter(packs[batch].files.items()), lambda _: None)
        seeds[batch.kind.id][batch.version] = packs[batch].seeds
    return seeds


def _generate_packs(
    batches: Sequence[Batch], workers: int, on_progress: Progress
) -> dict[Batch, Packed]:
    packs: dict[Batch, Packed] = {}
    on_progress("quiz.progress", 0)
    with map_in_order(pack_questions, iter(batches), workers, error_kind="site.worker") as results:
        for batch, packed in zip(batches, results, strict=True):
            packs[batch] = packed
            on_progress("quiz.progress", sum(each.seeds for each in packs.values()))
    return packs


def _write(folder: Path, files: Files, on_file: Callable[[int], None]) -> None:
    for done, (path, content) in enumerate(files):
        on_file(done)
        file = folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)


def _digest(folder: Path) -> str:
    """Return a short hash of the names and contents of the files in `folder`."""
    digest = hashlib.sha256()
    for name in list_files(folder):
        digest.update(name.encode() + hashlib.sha256((folder / name).read_bytes()).digest())
    return digest.hexdigest()[:12]
