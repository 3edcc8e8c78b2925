"""Banners and badges stay readable and cover no controls."""

from collections.abc import Callable

from playwright.sync_api import expect

from tests.browser.room import Room

Open = Callable[..., Room]

SIZE = {"width": 1366, "height": 650}


def test_banner_covers_no_header_control(open_room: Open) -> None:
    page = open_room("/sandbox?protocol=2pc&nodes=5").page
    page.set_viewport_size(SIZE)
    page.get_by_role("button", name="Play", exact=True).click()
    banner = page.locator("#status .banner:visible")
    expect(banner).to_have_count(1, timeout=20_000)
    box = banner.bounding_box()
    for control in page.locator("#header :is(a, button):visible").all():
        other = control.bounding_box()
        assert other["x"] + other["width"] <= box["x"] or box["x"] + box["width"] <= other["x"]


def test_banner_on_a_phone_leaves_the_way_back_to_the_lesson(open_room: Open) -> None:
    room = open_room("/lesson/election?step=2", viewport={"width": 390, "height": 664})
    room.do_to_node("node1", "Crash")
    room.evaluate("raftviz.dispatch({type: 'undo'})")
    banner = room.page.get_by_role("alert").filter(has_text="Action undone").bounding_box()
    back = room.button("Back to lesson").bounding_box()
    assert back["x"] + back["width"] <= banner["x"] and banner["x"] + banner["width"] <= 390


def test_finished_transaction_shows_no_banner(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=2pc&nodes=3")
    room.speed(6)
    room.press("Write x=1")
    room.wait_for("raftviz.store.playing().why === 'quiet'")
    assert room.model("notice") is None


def test_badge_of_a_liar_is_larger_than_its_name(open_room: Open) -> None:
    page = open_room("/lesson/lying-node?step=3").page
    page.set_viewport_size(SIZE)
    page.wait_for_function(
        "document.querySelector('[data-badge=buggy] text')?.getBoundingClientRect().height >= 20"
    )


def test_warning_about_a_link_stays_while_the_sandbox_plays(open_room: Open) -> None:
    page = open_room("/sandbox?logs=S1 (leader): 1 2;S2: 1;S3: 1&play=yes").page
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()
    expect(page.get_by_role("alert").filter(has_text="S1 (leader): 1 2")).to_be_visible()
