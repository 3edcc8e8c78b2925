"""Every keyboard shortcut listed in the help works as described."""

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.room import Room

Open = Callable[..., Room]

STEPS = (
    # Label in the help, key to press, and expected condition (`was` is the previous model).
    ("Shift →", "Shift+ArrowRight", "model.seq > was.seq"),
    ("Shift ←", "Shift+ArrowLeft", "model.seq < was.seq"),
    ("→", "ArrowRight", "model.step === was.step + 1"),
    ("←", "ArrowLeft", "model.step === was.step - 1"),
    ("Page ↓", "PageDown", "model.step === was.step + 1"),
    ("Page ↑", "PageUp", "model.step === was.step - 1"),
    ("E", "e", "model.p > was.p && at(['election'])"),
    ("C", "c", "model.p > was.p && at(['commit'])"),
    ("N", "n", "model.p > was.p && at()"),
    ("Shift N", "Shift+N", "model.p < was.p && at()"),
    ("+", "+", "model.timeWindow.p1 - model.timeWindow.p0 < was.long"),
    ("−", "-", "model.timeWindow.p1 - model.timeWindow.p0 > was.long"),
    ("0", "0", "model.timeWindow === model.whole"),
    ("]", "]", "model.rate > was.rate"),
    ("[", "[", "model.rate < was.rate"),
    ("W", "w", "model.question !== null"),
    ("I", "i", "!model.inspect"),
    ("I", "i", "model.inspect"),
    ("L", "l", "model.screen.arrangement !== was.arrangement"),
    ("L", "l", "model.screen.arrangement !== was.arrangement"),
    ("P", "p", "model.guess"),
    ("P", "p", "!model.guess"),
    ("End", "End", "model.step === model.lesson.steps.length - 1"),
    ("Home", "Home", "model.step === 0"),
    ("Space", " ", "model.playing"),
    ("Space", " ", "!model.playing"),
    ("Ctrl Z", "Control+z", "!model.playing"),
    ("Ctrl Shift Z", "Control+Shift+Z", "model.step === was.step + 1"),
    ("Ctrl Z", "Control+z", "model.step === was.step - 1"),
    ("Ctrl Y", "Control+y", "model.step === was.step + 1"),
)

AT = """window.at = (kinds) => {
  const { marks, p, seq } = raftviz.model();
  return marks.some((mark) => (mark.p === p || mark.seq === seq) && (!kinds || kinds.includes(mark.kind)));
};"""
"""Defines `at(kinds)`: whether the cursor is on a mark of one of these kinds, or of any kind."""

DIALOGS = (
    ("Shift S", "Shift+S", "Run on one slide"),
    ("D", "d", "Compare with"),
    ("S", "s", "Export"),
    ("?", "?", "Shortcuts"),
)


@pytest.mark.proof
def test_shortcuts_control_playback_and_the_view(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=3")
    page = room.page
    page.evaluate(AT)
    for _, key, comes in STEPS:
        page.evaluate(
            "(({ seq, step, p, rate, timeWindow, screen: { arrangement } }) => {"
            " window.was = { seq, step, p, rate, arrangement, long: timeWindow.p1 - timeWindow.p0 };"
            " })(raftviz.model())"
        )
        page.keyboard.press(key)
        room.wait_for(comes)


def test_every_other_listed_shortcut_works(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=3")
    page = room.page
    page.evaluate("window.print = () => { window.printed = true; }; window.open = () => null;")
    theme = room.model("theme")
    page.keyboard.press("t")
    room.wait_for(f"model.theme !== '{theme}'")
    # tests/js/playback/navigation.test.js presses the keys of STEPS.
    done = {"T", *(shown for shown, _, _ in STEPS)}
    for shown, key, name in DIALOGS:
        page.keyboard.press(key)
        expect(page.get_by_role("dialog", name=name)).to_be_visible()
        if shown == "?":
            listed = set(page.locator("dialog.help kbd").all_text_contents())
        page.keyboard.press("Escape")
        done.add(shown)
    page.goto(room.page.url.partition("?")[0] + "?step=5&compare=paper")
    room.wait_until_open()
    page.evaluate("window.print = () => { window.printed = true; }; window.open = () => null;")
    room.wait_for("model.compare !== null")
    page.keyboard.press("o")
    room.wait_for("model.toOtherModel !== null")
    page.keyboard.press("Shift+O")
    room.wait_for("model.notice?.includes('two branches')")
    page.keyboard.press("Escape")
    room.wait_for("model.notice === null")
    page.keyboard.press("x")
    room.wait_for("model.compare === null")
    page.keyboard.press("Control+p")
    expect(page.locator(".print-sheet")).to_be_attached()
    page.evaluate("dispatchEvent(new Event('afterprint'))")
    page.keyboard.press("v")
    expect(page.locator(".talk-panel")).to_be_visible()
    page.keyboard.press("v")
    expect(page.locator(".talk-panel")).to_have_count(0)
    for key in ("f", "F5"):
        page.keyboard.press(key)
        expect(page.locator("html[data-screen=projector]")).to_be_attached()
        room.wait_for("document.fullscreenElement !== null")
        for is_shown in (False, True):
            page.keyboard.press("z")
            expect(page.locator(".lesson-text")).to_be_visible(visible=is_shown)
        page.keyboard.press("Escape")
        expect(page.locator("html[data-screen=projector]")).to_have_count(0)
        room.wait_for("!document.fullscreenElement")
    page.emulate_media(reduced_motion="no-preference")  # Otherwise a replay ends at once.
    room.speed(0)
    page.keyboard.press("r")
    room.wait_for("model.playing && model.seq < model.lesson.steps[model.step].end")
    page.keyboard.press(" ")
    page.emulate_media(reduced_motion="reduce")
    page.evaluate("raftviz.store.setRole('viewer')")
    page.keyboard.press("b")
    room.wait_for("model.classroom.following")
    page.evaluate("raftviz.store.setRole('presenter')")
    page.evaluate("raftviz.dispatch({type: 'select', selection: {kind: 'node', id: 'node1'}})")
    expect(room.menu()).to_be_visible()
    page.keyboard.press("Escape")
    room.wait_for("model.selection === null")
    page.keyboard.press("y")
    room.wait_for("model.showsAlgorithm")
    page.keyboard.press("y")
    room.wait_for("!model.showsAlgorithm")
    done |= {"Y", "O", "Shift O", "X", "Ctrl P", "V", "F", "F5", "Z", "R", "B", "Esc"}

    # On a focused tab, an arrow selects the next tab, and Shift+arrow still steps by event.
    page.keyboard.press("Home")
    room.wait_for("model.step === 0")
    room.inspect("Why?")
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Shift+ArrowRight")
    expect(page.get_by_role("tab", name="Events")).to_have_attribute("aria-selected", "true")
    room.wait_for("model.step === 1")

    # Focus moves between nodes on the stage, and to a menu and back.
    room.node("node1").focus()
    page.keyboard.press("ArrowRight")
    expect(room.node("node2")).to_be_focused()
    for key in ("Enter", "Shift+F10"):
        page.keyboard.press(key)
        expect(room.menu()).to_be_visible()
        page.keyboard.press("Escape")
        expect(room.node("node2")).to_be_focused()
    page.keyboard.press("Tab")
    expect(room.node("node2")).not_to_be_focused()
    done |= {"← ↑ ↓ →", "Enter", "Shift F10", "Tab"}
    assert done == listed
