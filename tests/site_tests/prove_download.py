"""A site's Download of a lecture file, in Chromium.

Run this after you change how a lecture file gets its engine. It needs Chromium and Node.
"""

from playwright.sync_api import Browser

from tests.browser.editor_bar import menu_item
from tests.site_tests.hosting import HostedSite

SHORT_CASE = "test_downloaded_lecture_ends_with_the_engine"


def test_downloaded_lecture_ends_with_the_engine(
    browser: Browser, built_site: HostedSite, lecture_engine: str
) -> None:
    with browser.new_page() as page:
        page.goto(f"{built_site.url}/teach/")
        for box in page.locator(".plan-lessons:visible input:checked").all()[:0:-1]:
            box.uncheck()  # The first lesson is enough, and Pyodide takes a while for each.
        with page.expect_download(timeout=180_000) as download:
            menu_item(page, "Download", "For students").click()
        file = download.value.path().read_text("utf-8")
    assert file.endswith(lecture_engine) and "data-has-engine>" in file
    assert built_site.missing == []
