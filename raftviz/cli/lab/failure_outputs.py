"""The choice of a folder for a failure's files, so that they neither replace another's nor go stale."""

import argparse
import hashlib
import json
import os
import re
from contextlib import suppress
from pathlib import Path

from raftviz.cli.outputs import PageOutput, SessionOutput, Source
from raftviz.errors import Error
from raftviz.lab.grading import StageResult

_MAX_LABEL = 40
_EARLIER = "earlier"


def write_failure_run(
    arguments: argparse.Namespace, stem: str, content: str
) -> tuple[str, PageOutput]:
    """Write a failure's saved run, and return its path and the output for its page. Raise Error.

    The files go into the `--output` folder or, if their names are taken, into the program's subfolder.
    """
    source = _source(arguments)
    if arguments.json or arguments.junit or getattr(arguments, "gradescope", None):
        # A grader may copy one submission after another to the same path. A report names these
        # files, so only the same failure may replace them.
        _remove_if_same(Path(arguments.output, f"{stem}.json"), source, content)
        source = Source(source.paths, [_checksum(content.encode())])
    try:
        return _write_run(Path(arguments.output), stem, source, content)
    except Error as error:
        if error.kind != "file.taken":
            raise
    return _write_run(_subfolder(arguments, source), stem, source, content)


def put_away_fixed(arguments: argparse.Namespace, result: StageResult, seed: int) -> Path | None:
    """Move this program's unedited failures of a stage that now passes, and return where to, if any.

    They are not deleted, because a rare failure can pass by chance.
    """
    source, target, has_moved = _source(arguments), Path(arguments.output, _EARLIER), False
    for folder in (Path(arguments.output), _subfolder(arguments, source)):
        for run in sorted(folder.glob(f"stage{result.stage}-*.json")):
            if not (own := _own_files(run, source)):
                continue
            content = run.read_bytes()
            failure = json.loads(content)["failure"]
            is_stricter = failure["exploring"] or (failure.get("strict") and not arguments.strict)
            if is_stricter or failure["seed"] != seed or failure["schedule"] > result.schedules:
                continue  # This test did not try it again.
            with suppress(OSError):  # The pass matters more than the old files.
                target.mkdir(exist_ok=True)
                for file in own:
                    file.replace(target / f"{run.stem}-{_checksum(content)[:8]}{file.suffix}")
                has_moved = True
    return target if has_moved else None


def _remove_if_same(run: Path, source: Source, content: str) -> None:
    """Make way for a report's files, if a test without a report has saved this very failure."""
    own = _own_files(run, source)
    if own and run.read_text("utf-8").startswith(content.removesuffix(SessionOutput.ending)):
        with suppress(OSError):  # The new files then go into a subfolder.
            for file in own:
                file.unlink()


def _own_files(run: Path, source: Source) -> list[Path]:
    """Return a saved run if it is this program's and unedited, with its page if that is too."""
    if not SessionOutput(str(run), source).is_unedited():
        return []
    page = run.with_suffix(".html")
    return [run, page] if PageOutput(str(page), source).is_unedited() else [run]


def _words(arguments: argparse.Namespace) -> list[str]:
    return [arguments.mit] if arguments.mit else list(arguments.command)


def _source(arguments: argparse.Namespace) -> Source:
    words = _words(arguments)
    # What `cargo run` or `java Main` starts depends on the working folder.
    return Source(words if all(map(os.path.exists, words)) else [*words, os.curdir])


def _subfolder(arguments: argparse.Namespace, source: Source) -> Path:
    label = re.sub(r"\W+", "-", " ".join(_words(arguments)))[-_MAX_LABEL:].strip("-") or "program"
    return Path(arguments.output, f"{label}-{source.identify(arguments.output)[:8]}")


def _checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def _write_run(folder: Path, stem: str, source: Source, content: str) -> tuple[str, PageOutput]:
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise Error(kind="file.unwritten", where=str(folder), why=error.strerror) from None
    run = SessionOutput(str(folder / f"{stem}.json"), source)
    page = PageOutput(str(folder / f"{stem}.html"), source)
    page.check()
    run.write(content)
    return run.name, page
