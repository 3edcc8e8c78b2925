"""Draw the picture of a PDF deck with its runs, for the README and `docs/teaching.md`."""

from manual_screenshots import save_picture
from playwright.sync_api import Browser, ViewportSize

from tests.browser.pdf_decks import Slide, make_pdf

SIZE: ViewportSize = {"width": 1080, "height": 768}
SERVER = "https://raft.example"

SLIDES = [
    Slide("Week 3: Raft\nElections, logs and partitions"),
    Slide("Elections\nA follower times out.\nIt asks for votes.", [f"{SERVER}/lesson/election"]),
    Slide("Majorities\nAny two majorities overlap.\nSo a term has at most one leader."),
    Slide(
        "Committing\nThe leader appends an entry.\nA majority stores it.",
        [f"{SERVER}/lesson/partition?step={step}" for step in (9, 11)],
    ),
    Slide("Your turn\nHow many of five nodes may crash?", [f"{SERVER}/sandbox?nodes=5"]),
    Slide("Next week\nSnapshots and membership changes"),
]


def draw_deck(browser: Browser, url: str) -> None:
    """Open a deck on the Teach page, and save a picture of its card."""
    with browser.new_page(viewport=SIZE, locale="en-US") as page:
        page.goto(f"{url}/teach", wait_until="networkidle")
        page.locator("#deck-file").set_input_files(
            {"name": "Week 3.pdf", "mimeType": "application/pdf", "buffer": make_pdf(SLIDES)}
        )
        page.locator("#deck-card").wait_for()
        save_picture(page, "deck", "#deck-card")
