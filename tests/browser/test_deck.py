"""A lecturer's PDF on the Teach page, from dropping it to reopening the teacher's copy."""

import base64
import re
from collections.abc import Callable
from pathlib import Path

from playwright.sync_api import BrowserContext, Page, expect

from tests.browser.pdf_decks import (
    BLACK_JBIG2,
    CORNER_COLOR,
    DROP,
    ENCRYPTION,
    RED_JPEG_2000,
    Slide,
    make_pdf,
)
from tests.server.process import Server

SLIDES = [
    Slide("Elections", links=["https://raft.example/lesson/election?step=7"]),
    Slide("Logs\n</script> is text"),
    Slide("Questions"),
]

WARNS_BEFORE_LEAVING = "() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))"


def open_teach_page(browser: BrowserContext, server: Server) -> Page:
    page = browser.new_page()
    page.goto(f"{server.url}/teach")
    expect(page.locator("#deck")).to_be_enabled()
    return page


def drop(page: Page, content: bytes) -> None:
    page.evaluate(DROP, base64.b64encode(content).decode())


def test_first_run_comes_into_view_and_the_pages_keep_their_columns(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = open_teach_page(context(viewport={"width": 1366, "height": 650}), server)
    drop(page, make_pdf([Slide(f"Slide {number}") for number in range(13)]))
    expect(page.locator("#deck-no-runs")).to_be_visible()
    columns = "(pages) => getComputedStyle(pages).gridTemplateColumns"
    before = page.locator("#deck-pages").evaluate(columns)
    page.get_by_role("button", name="Page 13").click()
    page.locator("#run-menu").select_option(label="Sandbox")
    page.locator("#run-save").click()
    expect(page.locator("#deck-pages ul > li")).to_be_in_viewport(ratio=0.9)
    assert page.locator("#deck-pages").evaluate(columns) == before
    expect(page.locator("#deck-no-runs")).to_be_hidden()
    expect(page.locator("#deck-status")).to_contain_text("1 run")


def test_placements_survive_the_teachers_copy_and_a_corrected_pdf(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    page = open_teach_page(context(), server)
    runs = page.locator("#deck-runs > li")
    drop(page, make_pdf(SLIDES))
    expect(runs).to_have_text([re.compile("Leader election.*page 1.*step 7")])
    page.get_by_role("button", name="Page 2").click()
    page.locator("#run-menu").select_option("election")
    page.locator("#run-first").select_option("2")
    page.locator("#run-last").select_option("3")
    page.locator("#run-save").click()
    page.get_by_role("button", name="Page 3").click()
    page.locator("#run-link").fill("raft.example/sandbox?nodes=5")
    page.locator("#run-link").press("Enter")
    expect(runs).to_have_count(3)
    assert page.evaluate(WARNS_BEFORE_LEAVING)
    with page.expect_download() as download:
        page.locator("#deck-teacher").click()
    download.value.save_as(tmp_path / "week.html")
    expect(page.locator("#deck-download-status")).to_contain_text(".html")
    assert not page.evaluate(WARNS_BEFORE_LEAVING)

    page.reload()
    expect(page.locator("#reopen")).to_be_enabled()
    page.locator("#reopen-file").set_input_files(tmp_path / "week.html")
    expect(page.locator("#deck-hint")).to_contain_text("week.pdf")
    corrected = make_pdf([Slide("News"), *SLIDES[:2], Slide("Homework")])
    page.locator("#reopen-file").set_input_files(
        {"name": "week.pdf", "mimeType": "application/pdf", "buffer": corrected}
    )
    places = ["5 nodes.*Questions", "page 2.*step 7", "page 3.*2 to 3"]
    expect(runs).to_have_text([re.compile(each) for each in places])
    page.locator("#deck-students").click()
    expect(page.locator("#deck-download-problem")).not_to_be_empty()
    page.get_by_role("button", name="Place Sandbox").click()
    page.get_by_role("button", name="Page 4").click()
    expect(runs.last).to_have_text(re.compile("5 nodes.*page 4"))


def test_what_cannot_be_read_or_drawn_is_reported(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = open_teach_page(context(may_log="Dependent image"), server)
    broken = [Slide("Broken", picture=b"not a picture")] * 4
    broken[-1] = Slide("Broken scan", picture=BLACK_JBIG2[:20])
    scan = Slide("Scan", picture=BLACK_JBIG2)
    drop(page, make_pdf([Slide("选举", picture=RED_JPEG_2000), *broken, scan]))
    tiles = page.locator("#deck-pages > li")
    expect(tiles).to_have_count(6)
    expect(tiles.locator(".teach-warning")).to_have_text([f"Page {each}" for each in range(2, 6)])
    assert tiles.first.locator("img").evaluate(CORNER_COLOR) == [1, 0, 0]
    assert tiles.last.locator("img").evaluate(CORNER_COLOR) == [0, 0, 0]

    whole = make_pdf(SLIDES)
    for content, cause in [
        (b"", "empty"),
        (b"PK\3\4", "not a PDF"),
        (make_pdf([]), "no pages"),
        (whole[: len(whole) // 2], "incomplete"),
        (make_pdf(SLIDES, ENCRYPTION), "password"),
        (b"%PDF-1.5\n%%EOF", "damaged"),
        (make_pdf(SLIDES * 167), "501 pages"),
    ]:
        drop(page, content)
        expect(page.locator("#deck-problem")).to_contain_text(cause)
    drop(page, make_pdf(SLIDES * 166))
    expect(page.locator("#deck-status")).to_contain_text("498")
    page.locator("#deck-cancel").click()
    expect(page.locator("#deck-progress")).to_be_hidden()
    expect(tiles).to_have_count(6)
