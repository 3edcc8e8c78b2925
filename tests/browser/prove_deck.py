"""Reading a PDF deck in Firefox and WebKit. `test_deck.py` covers Chromium.

Run this after you change the version of pdf.js.
WebKit needs Debian's `webkit2gtk-driver` and `xvfb`.
"""

import base64

from tests.browser.firefox import Firefox
from tests.browser.pdf_decks import CORNER_COLOR, DROP, RED_JPEG_2000, Slide, make_pdf
from tests.browser.webkit import WebKit
from tests.server.process import Server

SHORT_CASE = "test_pages_pictures_and_addresses_are_read[firefox]"

SLIDES = [
    Slide("选举\n演示 a.test/lesson/election", picture=RED_JPEG_2000),
    Slide("Broken", picture=b"not a picture"),
]


def test_pages_pictures_and_addresses_are_read(window: Firefox | WebKit, server: Server) -> None:
    window.open(f"{server.url}/teach")
    window.wait_for("!document.querySelector('#deck').disabled")
    window.evaluate(f"({DROP})('{base64.b64encode(make_pdf(SLIDES)).decode()}')")
    window.wait_for(
        "document.querySelector('#deck-card:not([hidden]), #deck-problem:not(:empty)') !== null"
    )

    def texts(selector: str) -> list[str]:
        found = f"[...document.querySelectorAll('{selector}')]"
        return window.evaluate(f"{found}.map((each) => each.textContent)")

    assert texts("#deck-problem") == [""]
    assert texts("#deck-runs strong") == ["Leader election"]
    assert texts("#deck-pages .teach-warning") == ["Page 2"]
    color = window.evaluate(f"({CORNER_COLOR})(document.querySelector('#deck-pages img'))")
    assert color == [1, 0, 0]
