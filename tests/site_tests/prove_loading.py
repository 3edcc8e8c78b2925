"""A site's pages while the engine loads, or fails to, in Chromium.

Run this after you change how a site loads its engine or shows the progress. It needs Chromium and
Node.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from raftviz.site.build import build_site
from tests.browser.bundles import fresh_bundles  # noqa: F401 (an autouse fixture)
from tests.browser.room import Room
from tests.site_tests.hosting import BASE, HostedSite, host

SHORT_CASE = "test_progress_blocks_no_control_and_can_be_canceled[/sandbox/-laptop]"


COVERED = """panel => {
  const isCovered = ({ left, top, width, height }) => {
    const above = document.elementFromPoint(left + width / 2, top + Math.min(2, height / 2));
    return panel.contains(above) && !above.matches('button');
  };
  return [...(panel.closest('dialog') ?? document).querySelectorAll('a, button, input, select, textarea, [tabindex]')]
    .filter((each) => !each.contains(panel) && !panel.contains(each) && isCovered(each.getBoundingClientRect()))
    .map((each) => each.outerHTML.slice(0, 100));
}"""

SKIP_WAIT = "button => button.getAnimations().forEach((each) => (each.currentTime = 10_000))"
"""Script that skips ten seconds, because an animation shows Cancel only during a slow start."""

STARTED_BY = {
    "/sandbox/": None,
    "/challenge/elect-node3/": None,
    "/lesson/partition/?step=2": "Try it",
    "/edit/": None,
    "/practice/vote/?seed=7301": None,
}
"""Pages that use the engine, each with the button that starts it, if it does not start at once."""


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_context(reduced_motion="reduce") as context:
        yield context.new_page()


@pytest.mark.parametrize("size", [(1366, 768), (390, 844)], ids=["laptop", "phone"])
@pytest.mark.parametrize("path", STARTED_BY)
def test_progress_blocks_no_control_and_can_be_canceled(
    page: Page, built_site: HostedSite, path: str, size: tuple[int, int]
) -> None:
    page.add_init_script("window.Worker = class { postMessage() {} terminate() {} }")
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.goto(built_site.url + path)
    if button := STARTED_BY[path]:
        Room(page).press(button)
    panel = page.locator("[data-engine=loading]")
    expect(panel).to_have_css("position", "fixed")
    assert panel.evaluate(COVERED) == []
    panel.locator("button").evaluate(SKIP_WAIT)
    expect(panel.get_by_role("button")).to_be_in_viewport(ratio=1)
    panel.get_by_role("button").click()
    expect(panel).to_be_hidden()


def test_failed_download_of_the_client_is_retried(page: Page, built_site: HostedSite) -> None:
    page.route("**/dist/*-raftviz-engine.*", lambda route: route.abort())
    page.goto(f"{built_site.url}/lesson/partition/?step=2")
    room = Room(page)
    room.press("Try it")
    retry = page.locator("[data-engine=failed]").get_by_role("button", name="Retry")
    retry.click()
    expect(retry).to_be_in_viewport()
    page.unroute("**/dist/*-raftviz-engine.*")
    retry.click()
    room.wait_for("model.connection === 'open' && model.room")
    expect(page.locator("[data-engine]")).to_be_hidden(timeout=30_000)


def test_best_solution_is_replayed(page: Page, tmp_path: Path) -> None:
    with host(tmp_path) as site:
        build_site(site.folder, base=BASE, solutions=True, questions=1, only=["elect-node3"])
        page.goto(f"{site.url}/challenge/elect-node3/solution")
        page.wait_for_url(f"{site.url}/challenge/elect-node3/*", timeout=5000)
        expect(page.get_by_role("button", name="Download solution")).to_be_visible(timeout=40_000)
