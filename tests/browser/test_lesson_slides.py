"""A lecturer adds slides in the editor's form, and presents them."""

from collections.abc import Callable
from urllib.parse import quote

from playwright.sync_api import BrowserContext, expect

from tests.browser.classroom import join, project, start_class
from tests.browser.editor_bar import latest_draft
from tests.browser.pdf_decks import CORNER_COLOR
from tests.browser.room import Room
from tests.lessons.slide_lessons import WITH_QUESTION
from tests.server.process import Server

PASTE_NOISE = """async ([width, height]) => {
  const canvas = new OffscreenCanvas(width, height);
  const pixels = new ImageData(width, height);
  let state = 1;
  pixels.data.forEach((_, i) => (pixels.data[i] = i % 4 === 3 ? 255 : (state = (state * 48271) % 2147483647) % 256));
  canvas.getContext('2d').putImageData(pixels, 0, 0);
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File([await canvas.convertToBlob()], 'noise.png', { type: 'image/png' }));
  document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
}"""
"""Pastes a picture that hardly compresses."""


DIAGRAM = """<svg xmlns="http://www.w3.org/2000/svg" width="100%" viewBox="0 0 320 160">
  <foreignObject width="320" height="160">
    <p xmlns="http://www.w3.org/1999/xhtml" style="color: {color}">Leader</p>
  </foreignObject>
  {more}
</svg>"""
"""An SVG as diagram tools write it: transparent, with HTML labels and without a size."""


def bullets(count: int) -> str:
    return "\n".join(f"- Point {number}" for number in range(count))


def test_slide_that_the_editor_accepts_fits_a_projector(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context(viewport={"width": 1280, "height": 720}).new_page()
    page.goto(f"{server.url}/edit?new")
    page.get_by_role("button", name="Slide", exact=True).click()
    page.get_by_label("Step title").fill("Quorums")
    page.evaluate(PASTE_NOISE, [160, 90])
    expect(page.frame_locator("#preview").get_by_role("img", name="Quorums")).to_be_visible()

    def choose_diagram(color: str, more: str = "") -> None:
        content = DIAGRAM.format(color=color, more=more).encode()
        file = {"name": "diagram.svg", "mimeType": "image/svg+xml", "buffer": content}
        page.locator(".steps-form input[type=file]").set_input_files(file)

    choose_diagram("black")
    picture = page.frame_locator("#preview").get_by_role("img", name="Quorums")
    expect(picture).to_have_js_property("naturalWidth", 1280)
    assert picture.evaluate(CORNER_COLOR) == [1, 1, 1]
    on_white = picture.get_attribute("src") or ""
    choose_diagram("white", '<circle cx="260" cy="40" r="30" fill="orange"/>')
    expect(picture).not_to_have_attribute("src", on_white)
    assert picture.evaluate(CORNER_COLOR) == [0, 0, 0]

    saved = latest_draft(page)
    choose_diagram("white", '<text x="10" y="100">Follower</text>')
    expect(page.get_by_role("alert").filter(has_text="light and dark")).to_be_visible()
    choose_diagram("transparent")
    expect(page.get_by_role("alert").filter(has_text="blank")).to_be_visible()
    page.evaluate(PASTE_NOISE, [640, 360])
    expect(page.get_by_role("alert").filter(has_text="does not fit in the lesson")).to_be_visible()
    assert latest_draft(page) == saved

    warning = page.locator("#problems").get_by_text("too much text")
    page.get_by_label("Text, in Markdown").fill(bullets(12))
    expect(warning).to_be_visible()
    page.get_by_label("Text, in Markdown").fill(bullets(8))
    expect(warning).to_have_count(0)

    page.goto(f"{server.url}/draft?screen=projector")
    Room(page).wait_until_open()
    expect(page.locator(".lesson-title")).to_have_text("My lesson")
    page.keyboard.press("PageDown")
    for part in (page.get_by_text("Point 7"), page.get_by_role("img", name="Quorums")):
        expect(part).to_be_in_viewport(ratio=1)
    expect(page.locator("#stage")).to_be_hidden()


def test_slide_stays_in_view_while_the_class_answers_its_question(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    path = f"/published#yaml={quote(WITH_QUESTION)}"
    teacher, code = start_class(context(), server, path)
    project(teacher)
    student = join(context(viewport={"width": 390, "height": 664}).new_page(), server, code)
    for _ in range(2):  # Leave the join screen, and the title slide.
        teacher.page.keyboard.press("PageDown")
        teacher.wait_for("!model.classroom.joining")
    student.page.get_by_role("button", name="Impossible").click()
    for page in (teacher.page, student.page):
        expect(page.get_by_role("cell", name="Term")).to_be_in_viewport()
        expect(page.get_by_role("img", name="One log")).to_be_visible()
        expect(page.locator("#stage")).to_be_hidden()
    teacher.page.keyboard.press("PageDown")
    expect(teacher.page.locator(".projector-note")).to_contain_text("Terms never decrease")


def test_preview_offers_a_summary_only_with_a_recap_or_a_task(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    for ending, label in [("", "Last step"), ("try: Crash a node.", "Summary")]:
        page = context().new_page()
        page.goto(f"{server.url}/edit#yaml={quote(WITH_QUESTION + ending)}")
        preview = page.frame_locator("#preview")
        expect(preview.get_by_text("Step 1 of 2")).to_be_visible()
        preview.get_by_role("button", name="Next").click()
        expect(preview.locator("#transport .primary")).to_have_text(label)
    preview.get_by_role("button", name="Summary").click()
    expect(preview.get_by_text("Crash a node.")).to_be_visible()
