"""The Teach page's Download, on a server that offers the engine."""

from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, expect

from tests.browser.editor_bar import menu_item
from tests.server.process import Server


@pytest.mark.usefixtures("server_has_engine")
def test_downloaded_lecture_ends_with_the_engine(
    context: Callable[..., BrowserContext], lecture_engine: str
) -> None:
    server = Server(port=0)
    try:
        page = context().new_page()
        page.goto(f"{server.url}/teach")
        with page.expect_download() as download:
            menu_item(page, "Download", "For students").click()
        file = download.value.path().read_text("utf-8")
        expect(page.locator("#download-problem")).to_be_empty()
    finally:
        server.stop()
    assert file.endswith(lecture_engine) and "data-has-engine>" in file
    assert len(file.encode()) <= 15_000_000
