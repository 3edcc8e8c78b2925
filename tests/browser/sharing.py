"""Helpers for exporting a run and publishing a lesson in the browser."""

import re
import zlib
from pathlib import Path

from playwright.sync_api import Locator, Page, expect

from tests.browser.room import Room
from tests.conventions.files import ROOT

PLAYED = """async (data) => {
  const bytes = Uint8Array.from(atob(data), (each) => each.charCodeAt(0));
  const film = document.createElement('video');
  film.muted = true;
  film.src = URL.createObjectURL(new Blob([bytes], { type: 'video/webm' }));
  const told = (what) => new Promise((resolve, reject) => {
    film.addEventListener(what, resolve, { once: true });
    film.onerror = () => reject(new Error(film.error.message));
  });
  await told('loadeddata');
  const { duration, videoWidth } = film;
  film.currentTime = 0.5;
  await told('seeked');
  return { duration, width: videoWidth, at: film.currentTime };
}"""
"""Script that loads a video, seeks in it, and returns its duration, width and position."""


def dialog(room: Room) -> Locator:
    """Open Export with all of its choices, and return it."""
    room.page.keyboard.press("s")
    return room.unfold("Export")


def choose(sheet: Locator, group: str, name: str) -> None:
    sheet.get_by_role("group", name=group).get_by_role("radio", name=name, exact=True).check()


def save(sheet: Locator, kind: str, folder: Path) -> Path:
    with sheet.page.expect_download() as download:
        sheet.get_by_role("button", name=f"Save {kind}").click()
    file = folder / download.value.suggested_filename
    download.value.save_as(file)
    expect(sheet.get_by_role("status")).to_contain_text(file.name)
    return file


def handout_dialog(page: Page) -> Locator:
    """Return the Handout dialog once its pages are drawn."""
    found = page.get_by_role("dialog", name="Handout")
    expect(found.get_by_role("button", name="Print or save as PDF")).to_be_enabled()
    return found


def open_handout(room: Room) -> Locator:
    dialog(room).get_by_role("button", name="Handout").click()
    return handout_dialog(room.page)


def page_sizes(pdf: bytes) -> list[tuple[float, float]]:
    """Return the width and height of each of a PDF's pages."""
    # Firefox keeps its pages in compressed streams of objects.
    streams = re.findall(rb"/ObjStm.*?stream\r?\n(.*?)endstream", pdf, re.DOTALL)
    objects = pdf + b"".join(zlib.decompressobj().decompress(each) for each in streams)
    boxes = re.findall(rb"/MediaBox \[ ?0 0 ([\d.]+) ([\d.]+) ?\]", objects)
    return [(float(width), float(height)) for width, height in boxes]


def printed_pages(page: Page) -> list[tuple[float, float]]:
    """Print to a PDF, on the paper that the page asks for, and return the sizes of its pages."""
    return page_sizes(page.pdf(prefer_css_page_size=True))


SAMPLES = ROOT / "tests" / "fixtures" / "links"
SAMPLE = (SAMPLES / "lesson-v1.yaml").read_text("utf-8")
FRAGMENT = (SAMPLES / "lesson-v1.txt").read_text("utf-8").strip()


def link_in(parent: Page | Locator, name: str) -> str:
    field = parent.get_by_role("textbox", name=name, exact=True)
    expect(field).to_be_visible()
    return field.input_value()
