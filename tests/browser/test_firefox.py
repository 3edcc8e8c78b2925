"""Playing a whole lesson, opening its downloads and printing slides in Firefox."""

import base64
import json
import struct
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from raftviz.course import lessons
from tests.browser.firefox import Firefox
from tests.browser.sharing import PLAYED, page_sizes
from tests.campaigns import sweep
from tests.server.process import Server

LESSON = lessons.run(lessons.find("election"))

AT_FULL_SPEED = """(() => {
  const speed = document.querySelector('.takeaway select');
  speed.value = '1';
  speed.dispatchEvent(new Event('change'));
})()"""
"""Script that selects real-time speed, which makes the video very short."""

PICTURE_WIDTH = """async (data, type) => {
  const image = new Image();
  image.src = `data:${type};base64,${data}`;
  await image.decode();
  return image.naturalWidth;
}"""
"""Script that decodes a picture, and returns its width."""


@pytest.fixture(scope="module")
def shared_window(firefox: str) -> Iterator[Firefox]:
    with closing(Firefox(firefox, animates=True)) as window:
        yield window


@pytest.fixture
def window(shared_window: Firefox) -> Iterator[Firefox]:
    yield shared_window
    shared_window.reset()


def test_lesson_plays_and_its_downloads_open(window: Firefox, server: Server) -> None:
    window.open(server.url)
    # Firefox reports requests that are pending on navigation as errors.
    window.expect("document.querySelector('#opener *') !== null", True)
    window.evaluate("document.fonts.ready.then(() => true)")
    window.open(f"{server.url}/lesson/{LESSON.lesson.id}")
    window.expect("window.raftviz?.model().connection", "open")
    window.evaluate("raftviz.dispatch({type: 'rate', value: 1})")
    window.follow(LESSON)
    window.wait_for("raftviz.model().seq === raftviz.model().last")
    state = window.evaluate("raftviz.model().view")

    window.press("More options")
    window.press("Export")
    unfold_export(window)
    window.press("Run on one slide")
    slide = download(window, "SVG")
    window.press("Cluster")
    picture = download(window, "PNG")
    run = download(window, "Session")
    window.press("WebM")
    window.evaluate(AT_FULL_SPEED)
    video = download(window, "WebM")
    assert seconds(video.read_bytes()) == 1.65  # Two frames; the last one is held.
    # Older versions, and remote pages served without TLS, have only MediaRecorder.
    window.evaluate("delete window.VideoEncoder")
    assert b"webm" in download(window, "WebM").read_bytes()[:64]
    assert window.console_errors == []

    window.choose_file("#session-file", run)
    window.wait_for("location.pathname === '/run' && window.raftviz?.model().connection === 'open'")
    window.expect("raftviz.model().view", state)

    window.open("about:blank")  # Our own pages may not play a video.
    assert b"leader t1" in slide.read_bytes()
    assert opened(window, PICTURE_WIDTH, slide, "image/svg+xml") > 0
    assert opened(window, PICTURE_WIDTH, picture, "image/png") > 0
    assert opened(window, PLAYED, video)["at"] == 0.5


@pytest.mark.parametrize(
    "path", sweep("/sandbox?nodes=3&seed=1&play=no", f"/lesson/{LESSON.lesson.id}")
)
def test_each_slide_is_one_wide_page(window: Firefox, server: Server, path: str) -> None:
    window.open(server.url + path)
    window.expect("window.raftviz?.model().connection", "open")
    window.press("More options")
    window.press("Export")
    unfold_export(window)
    window.press("Handout")
    window.expect("document.querySelector('.handout-preview section') !== null", True)
    window.evaluate("document.querySelector('[name=handout-format][value=slides]').click()")
    window.expect("document.querySelector('.handout-preview > *').dataset.format", "slides")
    slides = window.evaluate("document.querySelectorAll('.handout-preview .handout-page').length")
    assert slides > 1
    aspects = [width / height for width, height in page_sizes(window.print())]
    assert aspects == [pytest.approx(16 / 9, abs=0.01)] * slides


def unfold_export(window: Firefox) -> None:
    """Show the choices under More in the Export dialog."""
    window.expect("document.querySelector('.takeaway[open]') !== null", True)
    window.evaluate("document.querySelector('.takeaway summary').click()")


def download(window: Firefox, kind: str) -> Path:
    """Choose a format in the Export dialog, save the file, and return its path."""
    window.press(kind)
    window.press(f"Save {kind}")
    suffix = "json" if kind == "Session" else kind.lower()
    status = "document.querySelector('.takeaway [role=status]').textContent"
    name = window.wait_for(f"{status}.match(/[\\w.-]+\\.{suffix}/)?.[0]")
    # Firefox first writes to a file with another name.
    saved = window.downloads / name
    while not (saved.exists() and saved.stat().st_size):
        window.evaluate("new Promise(requestAnimationFrame)")
    # The next download may have the same name.
    return saved.rename(saved.with_stem(str(len(list(window.downloads.iterdir())))))


def opened(window: Firefox, script: str, file: Path, *arguments: str) -> Any:
    """Call a script with a file's content in Base64, and return its result."""
    content = base64.b64encode(file.read_bytes()).decode()
    return window.evaluate(f"({script})(...{json.dumps([content, *arguments])})")


def seconds(data: bytes) -> float:
    """Return the duration in seconds from a WebM header."""
    name, size = b"\x44\x89", 8
    start = data.index(name) + len(name) + size
    return float(struct.unpack(">d", data[start : start + 8])[0]) / 1000
