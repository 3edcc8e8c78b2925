"""Reading a PDF deck on the Teach page: CPU time and memory for 40 and 400 pages of text."""

import re
from collections.abc import Iterator
from pathlib import Path

from bench.page import running_browser
from bench.report import Measurement
from bench.server import running_server
from tests.browser.pdf_decks import Slide, make_pdf

PAGE_COUNTS = (40, 400)
TIMEOUT_MS = 600_000


def _peak_megabytes(process: int) -> float:
    status = Path(f"/proc/{process}/status").read_text()
    return int(re.findall(r"VmHWM:\s+(\d+)", status)[0]) / 1000


def _read_deck(url: str, count: int) -> Iterator[Measurement]:
    """Read a deck in a new browser, so that the peak memory is this deck's."""
    lines = "\nA majority must store an entry." * 5
    pdf = make_pdf([Slide(f"Example {number}{lines}") for number in range(count)])
    with running_browser() as browser:
        session, page = browser.new_browser_cdp_session(), browser.new_page()
        page.goto(f"{url}/teach", wait_until="networkidle")
        before = session.send("SystemInfo.getProcessInfo")["processInfo"]
        page.locator("#deck-file").set_input_files(
            {"name": "deck.pdf", "mimeType": "application/pdf", "buffer": pdf}
        )
        page.locator("#deck-card").wait_for(timeout=TIMEOUT_MS)
        after = session.send("SystemInfo.getProcessInfo")["processInfo"]
        seconds = sum(each["cpuTime"] for each in after) - sum(each["cpuTime"] for each in before)
        peak = max(_peak_megabytes(each["id"]) for each in after if each["type"] == "renderer")
    yield Measurement(f"CPU time to read {count} pages", seconds, "s")
    yield Measurement(f"the tab's peak memory for {count} pages", peak, "MB")


def measure() -> Iterator[Measurement]:
    """Measure the CPU time and the memory that reading a PDF deck takes."""
    with running_server() as url:
        for count in PAGE_COUNTS:
            yield from _read_deck(url, count)
