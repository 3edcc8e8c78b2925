"""The `site` command, which writes a static website."""

import argparse
import sys
from functools import partial
from pathlib import Path

from raftviz.cli.exit_codes import FAILED, OK
from raftviz.cli.options import available_cores
from raftviz.cli.progress import showing_progress
from raftviz.cli.serve import own_lesson_files
from raftviz.i18n.console import console_text
from raftviz.i18n.locale import system_language
from raftviz.site.base import base_warnings, parse_base

_MAX_WORKERS = 4


def configure(site: argparse.ArgumentParser) -> None:
    """Add the arguments of the `site` command to its parser."""
    site.add_argument("out", metavar="OUT", help="a new or empty folder, or an earlier site")
    site.add_argument(
        "--base", default="", metavar="PATH",
        help="the site's path, such as /raft, or its whole address (default: /)",
    )  # fmt: skip
    site.add_argument(
        "--lesson", action="append", default=[], metavar="PATH",
        help="also include this lesson, or the lessons in this folder (can be repeated)",
    )  # fmt: skip
    site.add_argument(
        "--notes", action="store_true", help="include presenter notes, which makes them public"
    )
    site.add_argument(
        "--solutions", action="store_true",
        help="include the solutions of all challenges and exercises, which makes them public",
    )  # fmt: skip
    site.add_argument(
        "--force", action="store_true", help="replace the site's files even if you have edited them"
    )
    engine = site.add_mutually_exclusive_group()
    engine.add_argument(
        "--no-engine", action="store_true",
        help="leave out the parts that run Python in the browser; needs no Node and no download",
    )  # fmt: skip
    engine.add_argument(
        "--runtime", metavar="DIR", default=None,
        help="take Pyodide and msgspec from this folder instead of downloading them",
    )  # fmt: skip
    site.set_defaults(run=_site)


def _site(arguments: argparse.Namespace) -> int:
    from raftviz.cli.lesson_checks import check_before_publishing
    from raftviz.course import lessons
    from raftviz.course.challenges.authoring import as_written
    from raftviz.server.content.builtin_notes import has_builtin_notes
    from raftviz.site.build import build_site

    lang = system_language()
    base = parse_base(arguments.base)
    for warning in base_warnings(arguments.base):
        print(f"raftviz: {warning.localize(lang)}", file=sys.stderr)
    files = own_lesson_files(arguments)
    with showing_progress(lang):
        published = [as_written(lessons.load(file), is_published=False) for file in files]
        runs = [lessons.run(lesson) for lesson in published]
    if not check_before_publishing(runs, lang):
        return FAILED
    with showing_progress(lang) as progress:
        size = build_site(
            Path(arguments.out).expanduser(),
            base=base,
            lessons=[Path(file) for file in files],
            engine=not arguments.no_engine,
            runtime=Path(arguments.runtime).expanduser() if arguments.runtime else None,
            notes=arguments.notes,
            solutions=arguments.solutions,
            force=arguments.force,
            workers=min(available_cores(), _MAX_WORKERS),
            on_progress=lambda key, count: progress.update(
                partial(console_text, key, lang, count=count), now=count == 0
            ),
        )
    megabytes = round(size.bytes / 1e6)
    print(console_text("site.done", lang, path=arguments.out, count=size.files, size=megabytes))
    print(console_text("site.serve", lang, base=f"{base}/"))
    remarks = {
        "site.public": True,
        "site.public.notes": arguments.notes,
        "site.public.solutions": arguments.solutions,
        "site.notes.omitted": arguments.notes and not has_builtin_notes(),
    }
    for key, applies in remarks.items():
        if applies:
            print(f"raftviz: {console_text(key, lang)}", file=sys.stderr)
    return OK
