"""Playing a whole lesson, exporting video and printing slides in Firefox."""

from __future__ import annotations

import struct
from collections.abc import Iterator

import pytest

from raftviz.course import lessons
from tests.browser.firefox import Firefox
from tests.browser.sharing import page_sizes
from tests.campaigns import sweep
from tests.server.process import Server

LESSON = lessons.run(lessons.find("election"))

AT_FULL_SPEED = """(() => {
  const speed = document.querySelector('.takeaway select');
  speed.value = '1';
  speed.dispatchEvent(new Event('change'));
})()"""
"""Script that selects real-time speed, which makes the video very short."""


@pytest.fixture
def window(firefox: str) -> Iterator[Firefox]:
    window = Firefox(firefox)
    yield window
    window.close()


def test_lesson_plays_and_exports_video(window: Firefox, server: Server) -> None:
    window.open(server.url)
    # Firefox reports requests that are pending on navigation as errors.
    window.expect("document.querySelector('#opener *') !== null", True)
    window.evaluate("document.fonts.ready.then(() => true)")
    window.open(f"{server.url}/lesson/{LESSON.lesson.id}")
    window.follow(LESSON)

    window.press("More options")
    window.press("Export")
    window.press("WebM")
    window.evaluate(AT_FULL_SPEED)
    assert seconds(export_video(window)) == 1.65  # Two frames; the last one is held.
    # Older versions, and remote pages served without TLS, have only MediaRecorder.
    window.evaluate("delete window.VideoEncoder")
    assert b"webm" in export_video(window)[:64]
    assert window.console_errors == []


@pytest.mark.parametrize(
    "path", sweep("/sandbox?nodes=3&seed=1&play=no", f"/lesson/{LESSON.lesson.id}")
)
def test_each_slide_is_one_wide_page(window: Firefox, server: Server, path: str) -> None:
    window.open(server.url + path)
    window.expect("window.raftviz?.model().connection", "open")
    for name in ("More options", "Export", "Handout"):
        window.press(name)
    window.expect("document.querySelector('.handout-preview section') !== null", True)
    window.evaluate("document.querySelector('[name=handout-format][value=slides]').click()")
    window.expect("document.querySelector('.handout-preview > *').dataset.format", "slides")
    slides = window.evaluate("document.querySelectorAll('.handout-preview .handout-page').length")
    assert slides > 1
    aspects = [width / height for width, height in page_sizes(window.print())]
    assert aspects == [pytest.approx(16 / 9, abs=0.01)] * slides


def export_video(window: Firefox) -> bytes:
    """Export a WebM video and return its bytes."""
    window.press("Save WebM")
    status = "document.querySelector('.takeaway [role=status]').textContent"
    window.wait_for(f"{status}.includes('.webm')")
    # Firefox first writes to a file with another name.
    saved = window.downloads / window.evaluate(f"{status}.match(/[\\w-]+\\.webm/)[0]")
    while not (saved.exists() and saved.stat().st_size):
        window.evaluate("new Promise(requestAnimationFrame)")
    data = saved.read_bytes()
    saved.unlink()
    return data


def seconds(data: bytes) -> float:
    """Return the duration in seconds from a WebM header."""
    name, size = b"\x44\x89", 8
    start = data.index(name) + len(name) + size
    return float(struct.unpack(">d", data[start : start + 8])[0]) / 1000
