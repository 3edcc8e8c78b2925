"""The contents of exported images, videos, files and links."""

import itertools
import json
import random
import re
import string
import struct
import xml.etree.ElementTree as ElementTree
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import BrowserContext, Page, expect

from raftviz.course import lessons
from raftviz.server.wire.requests import Do
from tests.browser.room import Room
from tests.browser.sharing import PLAYED, choose, dialog, save
from tests.server.process import Server
from tests.server.room_helpers import sandbox

Open = Callable[..., Room]
SVG = "{http://www.w3.org/2000/svg}"

CLOSE_AND_PRESS_S = """select => {
    select.focus();
    select.closest('dialog').close();
    select.dispatchEvent(new KeyboardEvent('keydown', {key: 's', bubbles: true}));
}"""


def image_colors(page: Page, data: str, kind: str) -> dict[str, Any]:
    """Decode an image in the browser, and return its size and its colors by frequency."""
    looked: dict[str, Any] = page.evaluate(
        """async ([data, kind]) => {
          const bytes = Uint8Array.from(atob(data), (each) => each.charCodeAt(0));
          const image = new Image();
          image.src = URL.createObjectURL(new Blob([bytes], { type: kind }));
          await image.decode();
          const canvas = document.createElement('canvas');
          [canvas.width, canvas.height] = [image.naturalWidth, image.naturalHeight];
          const context = canvas.getContext('2d');
          context.drawImage(image, 0, 0);
          const pixels = new Uint32Array(context.getImageData(0, 0, canvas.width, canvas.height).data.buffer);
          const found = new Map();
          for (let start = 0, end = 0; start < pixels.length; start = end) {
            while (pixels[end] === pixels[start]) end += 1;
            found.set(pixels[start], (found.get(pixels[start]) ?? 0) + end - start);
          }
          const rgb = ([pixel]) => new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3).join();
          const colours = [...found].sort((a, b) => b[1] - a[1]).slice(0, 40).map(rgb);
          return { width: canvas.width, height: canvas.height, colours };
        }""",
        [data, kind],
    )
    return looked


def base64_of(file: Path) -> str:
    import base64

    return base64.b64encode(file.read_bytes()).decode()


def test_svg_export_is_self_contained_and_printable(open_room: Open, tmp_path: Path) -> None:
    room = open_room("/lesson/partition?step=9", color_scheme="dark")
    room.expect_step(9)
    sheet = dialog(room)
    choose(sheet, "Theme", "Light (for printing)")
    file = save(sheet, "SVG", tmp_path)
    text = file.read_text("utf-8")
    assert not re.search(r"var\(|light-dark|class=|style=|<script|href=|url\((?!#)", text)
    root = ElementTree.fromstring(text)
    title, desc = root.find(f"{SVG}title"), root.find(f"{SVG}desc")
    assert title is not None and "A client writes" in (title.text or "")
    assert desc is not None and "node3: candidate" in (desc.text or "")
    texts = [each.text for each in root.iter(f"{SVG}text")]
    for expected in (
        "node1",
        "AppendEntries",
        "key=value",
        "Quorum",
    ):
        assert expected in texts, expected
    assert ("term", "3") in itertools.pairwise(texts)  # A disc has two lines.
    assert texts.count("cut link") == 1
    assert "PreVote" not in texts
    known = {"0", "none", *(f"url(#{name})" for name in ("hatch", "window"))}
    for each in root.iter():
        for name in ("fill", "stroke"):
            paint = each.get(name, "none")
            assert paint in known or re.fullmatch("#[0-9a-f]{6}", paint), paint
    seen = image_colors(room.page, base64_of(file), "image/svg+xml")
    assert (seen["width"], seen["colours"][0]) == (1120, "255,255,255")
    assert "143,219,224" in seen["colours"]  # Term 1 in the light theme.
    assert "still in flight" in texts and "time axis is stretched where events are dense" in texts
    assert "paint-order" not in text and len(text) < 40_000  # No embedded fonts.
    for font in ("serif", "monospace", "Inter Variable"):
        wide = widths(room.page, text, font)
        assert max(wide) < 1.5, (font, wide)


def widths(page: Page, text: str, font: str) -> list[float]:
    """Render an SVG in `font`, and return each text's deviation from its intended width in px."""
    found: list[float] = page.evaluate(
        """([text, font]) => {
          const root = new DOMParser().parseFromString(text, 'image/svg+xml').documentElement;
          for (const each of [root, ...root.querySelectorAll('[font-family]')]) {
            const mono = /Mono/.test(each.getAttribute('font-family'));
            each.setAttribute('font-family', font.startsWith('Inter') && mono ? 'JetBrains Mono Variable' : font);
          }
          document.body.append(root);
          const plain = font.startsWith('Inter') ? (each) => each.removeAttribute('textLength') : () => {};
          const found = [...root.querySelectorAll('text')].map((each) => {
            const wanted = Number(each.getAttribute('textLength'));
            plain(each);
            return Math.abs(each.getBBox().width - wanted);
          });
          root.remove();
          return found;
        }""",
        [text, font],
    )
    return found


def test_png_export_respects_size_theme_and_legend(open_room: Open, tmp_path: Path) -> None:
    room = open_room("/lesson/partition?step=9", viewport={"width": 390, "height": 844})
    room.press("Export")
    sheet = room.unfold("Export")
    choose(sheet, "Content", "Space-time diagram")
    choose(sheet, "Format", "PNG")
    choose(sheet, "Size", "3×")
    choose(sheet, "Theme", "Dark")
    preview = sheet.locator(".takeaway-preview")
    legend = str(preview.get_attribute("height"))
    sheet.get_by_role("checkbox", name="Legend").uncheck()
    expect(preview).not_to_have_attribute("height", legend)
    file = save(sheet, "PNG", tmp_path)
    data = file.read_bytes()
    assert data[:8] == b"\x89PNG\r\n\x1a\n"
    width, height = struct.unpack(">II", data[16:24])
    assert width == 3360
    assert height == 3 * int(str(preview.get_attribute("height"))) < 3 * int(legend)
    seen = image_colors(room.page, base64_of(file), "image/png")
    assert seen["colours"][0] == "26,30,36"
    assert "224,170,78" in seen["colours"]  # Term 2 in the dark theme.
    room.page.keyboard.press("Escape")
    expect(sheet).to_be_hidden()


def gif_frames(data: bytes) -> tuple[int, int, list[int]]:
    """Return a GIF's width, height and frame delays in hundredths of a second."""
    assert data[:6] == b"GIF89a"
    assert data[-1:] == b";"
    width, height, flags = struct.unpack("<HHB", data[6:11])
    at = 13 + (3 * 2 ** ((flags & 7) + 1) if flags & 0x80 else 0)
    delays: list[int] = []

    def skip(at: int) -> int:
        while data[at]:
            at += data[at] + 1
        return at + 1

    while data[at] != 0x3B:
        if data[at] == 0x21:
            if data[at + 1] == 0xF9:
                delays.append(struct.unpack("<H", data[at + 4 : at + 6])[0])
            at = skip(at + 2)
        else:
            local = data[at + 9]
            at = skip(at + 10 + (3 * 2 ** ((local & 7) + 1) if local & 0x80 else 0) + 1)
    return width, height, delays


def test_gif_export_has_every_frame_and_can_be_canceled(open_room: Open, tmp_path: Path) -> None:
    room = open_room("/lesson/partition?step=2")
    room.speed(0)
    sheet = dialog(room)
    choose(sheet, "Format", "GIF")
    choose(sheet, "Size", "0.75×")
    choose(sheet, "Content", "Cluster")
    choose(sheet, "Range to export", "Custom")
    sheet.get_by_role("spinbutton", name="From").fill("0")
    sheet.get_by_role("spinbutton", name="to").fill("99999")
    expect(sheet.get_by_role("alert")).to_contain_text("limit: 30 seconds")
    expect(sheet.get_by_role("button", name="Save GIF")).to_be_disabled()
    choose(sheet, "Range to export", "This step")
    sheet.get_by_role("combobox", name="Speed").select_option("Current speed (1/100×)")
    sheet.get_by_role("button", name="Save GIF").click()
    sheet.get_by_role("button", name="Cancel").press("Enter")
    expect(sheet.get_by_role("button", name="Save GIF")).to_be_visible()
    expect(sheet.get_by_role("status")).to_be_empty()
    file = save(sheet, "GIF", tmp_path)
    width, _, delays = gif_frames(file.read_bytes())
    step = room.model("lesson.steps[1]")
    took = room.model(f"pOf({step['end']})") - room.model(f"pOf({step['start'] - 1})")
    assert width == 840
    assert file.stat().st_size < 8_000 * len(delays)  # Frames store only what has changed.
    assert len(delays) == round(took / 1e6 * 100 * 20) + 1
    assert (set(delays[:-1]), delays[-1]) == ({5}, 160)

    sheet.get_by_role("combobox", name="Speed").evaluate(CLOSE_AND_PRESS_S)
    expect(sheet).to_be_visible()


@pytest.mark.proof
def test_gif_duration_is_shown_and_follows_the_chosen_speed(
    open_room: Open, tmp_path: Path
) -> None:
    room = open_room("/lesson/partition?step=9")
    room.expect_step(9)
    sheet = dialog(room)
    choose(sheet, "Format", "GIF")
    speed = sheet.get_by_role("combobox", name="Speed")
    expect(speed).to_have_accessible_description(re.compile(r"^Length: 4\ss at 1/400×\."))
    shown = sheet.locator(".takeaway-preview")
    # The last frame.
    expect(shown).to_have_attribute("alt", re.compile("node1: leader[^.]*log length 1"))
    choose(sheet, "Size", "0.75×")
    choose(sheet, "Content", "Space-time diagram")
    speed.focus()
    room.page.keyboard.press("ArrowDown")
    expect(speed).to_have_value("page")
    expect(speed).to_have_accessible_description(re.compile(r"^Length: 0\.5\ss at 1/50×\."))
    file = save(sheet, "GIF", tmp_path)
    _, _, delays = gif_frames(file.read_bytes())
    assert (len(delays), set(delays[:-1]), delays[-1]) == (11, {5}, 160)

    speed.select_option("1/1000×")
    expect(speed).to_have_accessible_description(re.compile(r"^Length: 10\ss at 1/1000×\."))
    speed.evaluate(CLOSE_AND_PRESS_S)
    expect(sheet).to_be_visible()  # The settings are remembered.
    speed = sheet.get_by_role("combobox", name="Speed")
    expect(speed).to_have_accessible_description(re.compile(r"^Length: 10\ss at 1/1000×\."))
    choose(sheet, "Range to export", "Custom")
    sheet.get_by_role("spinbutton", name="From").fill("0")
    expect(sheet.get_by_role("alert")).to_contain_text("seconds at 1/1000×")
    expect(sheet.get_by_role("alert")).to_contain_text("limit: 30 seconds")
    expect(sheet.locator(".takeaway-length")).to_be_empty()
    speed.select_option("1×")
    expect(sheet.get_by_role("alert")).to_be_hidden()
    expect(sheet.get_by_role("button", name="Save GIF")).to_be_enabled()


def test_webm_export_is_playable(open_room: Open, tmp_path: Path) -> None:
    room = open_room("/lesson/partition?step=2")
    sheet = dialog(room)
    choose(sheet, "Format", "WebM")
    choose(sheet, "Content", "Cluster")
    choose(sheet, "Size", "0.75×")
    speed = sheet.get_by_role("combobox", name="Speed")
    expect(speed).to_have_accessible_description(re.compile(r"^Length: 4\ss .* extra 1\.6\ss"))
    speed.select_option("1/200×")
    player = room.page.context.new_page()  # Our own page may not play the video.
    played = player.evaluate(PLAYED, base64_of(save(sheet, "WebM", tmp_path)))
    assert played == {"duration": 2.4, "width": 840, "at": 0.5}

    # VideoEncoder is unavailable on remote pages served without TLS.
    room.page.evaluate("delete window.VideoEncoder")
    speed.select_option("1/50×")
    data = save(sheet, "WebM", tmp_path).read_bytes()
    assert data[:4] == b"\x1a\x45\xdf\xa3"
    assert b"webm" in data[:64]
    assert len(data) > 1_000


def fork(room: Room) -> None:
    """Crash the leader in the middle of the lesson."""
    room.do_to_node("node1", "Crash")
    room.wait_for("model.branches.length === 2 && model.view.nodes.node1.crashed")
    # The experiment plays until its last message has arrived.
    room.wait_for("Object.keys(model.view.messages).length === 0 && !model.playing")
    room.wait_until_idle()


@pytest.mark.proof
def test_exported_session_can_be_reopened(
    open_room: Open, context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    room = open_room("/lesson/partition?step=9")
    fork(room)
    sheet = dialog(room)
    choose(sheet, "Format", "Session")
    file = save(sheet, "Session", tmp_path)
    saved = json.loads(file.read_text("utf-8"))
    assert saved["moment"]["event"] == room.model("seq")
    views = room.model("view")

    page = context().new_page()
    page.goto(server.url)
    page.locator("#session-file").set_input_files(file)
    back = Room(page)
    back.wait_until_open()
    assert page.url.startswith(f"{server.url}/run#s=")
    assert back.model("view") == views
    assert back.model("branches.map(each => each.name)") == ["The lesson", "What if 1"]
    expect(back.node("node1", "crashed")).to_have_count(1)
    back.press("Back to lesson")
    back.expect_step(9)


@pytest.mark.proof
def test_saved_run_lacks_an_undone_branch_and_opens_again_over_itself(
    open_room: Open, tmp_path: Path
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    room.do("isolate: 'node1'")
    seq = room.model("last")
    room.do("crash: 'node1'")
    room.evaluate("(seq) => raftviz.seekSeq(seq)", seq)
    room.do("crash: 'node2'")
    room.press("Undo")
    room.wait_for("model.branch === 'main'")
    room.do("crash: 'node2'")
    sheet = dialog(room)
    choose(sheet, "Format", "Session")
    file = save(sheet, "Session", tmp_path)
    saved = json.loads(file.read_bytes())
    assert (room.model("branches.length"), len(saved["branches"])) == (3, 2)
    assert saved["moment"]["event"] == room.model("seq")

    for _ in range(2):
        with room.page.expect_event("load"):
            room.page.locator("#session-file").set_input_files(file)
        room.wait_until_open()
        assert room.model("view.links['node1>node3'].cut")
        expect(room.button("Switch")).to_be_visible()
        room.do("heal: true")
        dialog(room)


def test_invalid_session_file_shows_an_inline_error(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    page = context().new_page()
    page.goto(server.url)
    alert = page.get_by_role("alert")
    (tmp_path / "file.json").write_text("{")
    page.locator("#session-file").set_input_files(tmp_path / "file.json")
    expect(alert).to_contain_text("This file is not valid JSON")
    expect(alert).to_be_in_viewport()  # The picker starts in a collapsed section.
    page.evaluate(
        """() => {
          const data = new DataTransfer();
          const wrong = { format: 'raftviz-session', version: 1, cluster: {}, branches: [] };
          data.items.add(new File([JSON.stringify(wrong)], 'run.json'));
          for (const name of ['dragover', 'drop']) {
            document.body.dispatchEvent(new DragEvent(name, { bubbles: true, cancelable: true, dataTransfer: data }));
          }
        }"""
    )
    veil = page.get_by_role("alertdialog")
    expect(veil).to_contain_text("This run cannot be opened")
    expect(veil).to_contain_text("nodes is missing")


def test_long_session_opens_from_its_file(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    harness, rng = sandbox(), random.Random(1)
    for _ in range(450):
        value = "".join(
            rng.choices(string.digits + string.ascii_letters + string.punctuation, k=1000)
        )
        harness.request(Do({"write": {"key": "x", "value": value, "to": "node1"}}, None))
    file = tmp_path / "long.json"
    moment = {"branch": "main", "event": harness.room.active.last - 1}
    file.write_text(json.dumps({**harness.room.save(None)["session"], "moment": moment}, indent=1))
    page = context().new_page()
    page.goto(server.url)
    page.locator("#session-file").set_input_files(file)
    back = Room(page)
    expect(page.get_by_text("connected", exact=True)).to_be_attached()
    back.wait_until_open()
    assert back.model("last") == harness.room.active.last
    assert back.model("seq") == moment["event"]
    assert back.model("session.replayed") == {"differs": []}


def links(room: Room) -> dict[str, str]:
    """Open the Share dialog and return its links by label."""
    sheet = room.share()
    run = sheet.get_by_role("textbox", name="Permanent link to this run")
    expect(run).to_have_value(re.compile("/run#s="))
    found = {
        str(each.get_attribute("aria-label")): each.input_value()
        for each in sheet.get_by_role("textbox").all()
        if each.is_visible()
    }
    room.page.keyboard.press("Escape")
    expect(sheet).to_be_hidden()
    return found


def open_link(guest: BrowserContext, link: str) -> Room:
    room = Room(guest.new_page())
    room.page.goto(link)
    room.wait_until_open()
    return room


@pytest.mark.proof
def test_links_open_the_same_moment(
    open_room: Open, context: Callable[..., BrowserContext]
) -> None:
    room = open_room("/lesson/partition?step=9")
    room.page.keyboard.press("Shift+ArrowLeft")
    seq, view = room.model("seq"), room.model("view")
    moment = links(room)["Link to this step"]
    assert moment.endswith(f"/lesson/partition?step=9&event={seq}")
    guest = context()
    other = open_link(guest, moment)
    assert (other.model("seq"), other.model("view")) == (seq, view)
    assert other.model("room") != room.model("room")
    other.page.close()

    fork(room)
    room.page.keyboard.press("Shift+ArrowLeft")
    seq, view = room.model("seq"), room.model("view")
    found = links(room)
    assert f"?branch=b1&event={seq}" in found["Current event"]
    watching = open_link(guest, found["Current event"])
    assert watching.model("role") == "viewer"
    assert (watching.model("seq"), watching.model("view")) == (seq, view)
    assert set(links(watching)) == set(found)  # Viewers can share too.
    watching.page.close()

    room.branch("Lesson").click()
    room.wait_for("model.branch === 'main'")
    late = open_link(guest, found["Current event"])  # The room has switched branches.
    late.wait_for(f"model.branch === 'b1' && model.seq === {seq}")
    assert late.model("view") == view
    assert room.model("branch") == "main"

    alone = open_link(guest, found["Permanent link to this run"])
    alone.wait_for(f"model.branch === 'b1' && model.seq === {seq}")
    assert alone.model("view") == view
    assert alone.model("role") == "presenter"


def test_sandbox_shares_one_link_and_a_page_that_needs_no_server(
    open_room: Open, context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&play=no")
    room.do("run_until: {leader: true}", "crash: 'node2'")
    room.press("Share")
    sheet = room.page.get_by_role("dialog", name="Share")
    expect(sheet.get_by_role("textbox")).to_have_value(re.compile("/run#s="))
    expect(sheet.get_by_role("button")).to_have_text(["Download HTML", "Copy"])
    with room.page.expect_download() as download:
        room.page.keyboard.press("Enter")
    download.value.save_as(tmp_path / "run.html")
    reader = Room(context(offline=True).new_page())
    reader.page.goto((tmp_path / "run.html").as_uri())
    expect(reader.node("node2", "crashed")).to_be_visible()
    assert reader.model("view") == room.model("view")


def test_focus_ring_of_more_clears_the_first_choice(open_room: Open) -> None:
    more = dialog(open_room("/lesson/election")).locator(".fold > summary")
    more.press("Shift")  # A key makes the ring show.
    clearance = """(more) => {
      const { outlineOffset, outlineWidth } = getComputedStyle(more);
      const gap = more.nextElementSibling.getBoundingClientRect().top - more.getBoundingClientRect().bottom;
      return gap - parseFloat(outlineOffset) - parseFloat(outlineWidth);
    }"""
    assert more.evaluate(clearance) > 0


def test_damaged_link_shows_an_error(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/run#s=abc")
    expect(page.get_by_role("alertdialog")).to_contain_text("is corrupted")


def test_sandbox_exports_its_last_action_without_the_idle_time(
    open_room: Callable[..., Room], tmp_path: Path
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&play=no")
    room.do("run_until: {leader: true}", "write: {key: 'x', value: 1}", "advance: 3000")
    room.page.keyboard.press("End")
    room.wait_for("model.time > 3e6")
    sheet = dialog(room)
    sheet.get_by_role("radio", name="GIF").check()
    expect(sheet.get_by_role("radio", name="Last action")).to_be_checked()
    expect(sheet.locator(".takeaway-length")).to_contain_text(re.compile(r"\b4(\.\d)? s"))

    sheet.get_by_role("radio", name="Lesson").check()
    run = lessons.run(lessons.loads(save(sheet, "Lesson", tmp_path).read_text("utf-8"), "a.yaml"))
    assert run.ok
    assert run.simulation.now_us < 1_000_000
    nodes = run.simulation.view()["nodes"].values()
    assert [node["stateMachine"] for node in nodes] == [{"x": 1}] * 3


def test_menu_and_download_record_a_step_for_each_turning_point(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=paxos&nodes=3&seed=1&play=no")
    room.do("write: {key: 'x', value: 1, to: 'node1'}", "settle: true")
    with room.page.context.expect_page() as opened:
        room.press("Edit as a lesson")
    draft = room.evaluate("JSON.parse(localStorage.getItem('raftviz:lessons')).lessons[0].text")
    opened.value.wait_for_url("**/edit*")
    opened.value.close()
    assert len(lessons.loads(draft, "draft.yaml").steps) > 3
    dialog = room.page.get_by_role("dialog", name="Export")
    expect(dialog).to_be_hidden()

    room.press("Export")
    expect(dialog.get_by_role("radio", name="SVG")).to_be_checked()
    expect(dialog.get_by_role("group").locator("legend:visible")).to_have_text(["Format"])
    expect(dialog.locator(".takeaway-form").get_by_role("button")).to_have_text(["Save SVG"])
    room.page.keyboard.press("Escape")
    room.evaluate("localStorage.removeItem('raftviz:lessons')")  # A listed text needs no space.
    room.evaluate("void (Storage.prototype.setItem = () => { throw new Error('full'); })")
    room.press("Edit as a lesson")
    expect(dialog).to_contain_text("This browser cannot store the draft.")
    with room.page.expect_download() as download:
        dialog.get_by_role("button", name="Save Lesson").click()
    assert Path(download.value.path()).read_text("utf-8") == draft
