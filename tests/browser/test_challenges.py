"""Challenges: solved by clicks, by keyboard and on a phone, with their solutions and progress."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, Locator, Page, expect

from raftviz.course import challenges
from tests.browser.axe import PHONE, axe_violations
from tests.browser.challenge_pane import (
    download_in_new_tab,
    expect_progress,
    expect_solved,
    move,
    pane,
    press,
    wait_until_ready,
)
from tests.browser.room import POLL, Room
from tests.server.process import Server

OpenRoom = Callable[..., Room]


def best_link(challenge: str) -> str:
    return challenges.best_solution(challenges.builtin()[challenge]).to_link()


def expect_offer(room: Room, in_pane: bool, in_menu: bool) -> None:
    """Check where the page offers to download a stored solution."""
    offers = room.page.get_by_text("Download solution")
    expect(room.page.locator(".challenge-note").locator(offers)).to_have_count(int(in_pane))
    room.page.locator("#challenge-button").dispatch_event("click")  # A frame hides the header.
    menu = room.page.locator("#challenge-button-menu")
    expect(menu).not_to_be_empty()
    expect(menu.locator(offers)).to_have_count(int(in_menu))


@pytest.mark.proof
def test_stored_solution_is_offered_only_in_the_students_own_attempt(
    open_room: OpenRoom, server: Server
) -> None:
    path = "/challenge/two-leaders"
    room = open_room(path)
    best = {"moves": 3, "solution": {}, "link": best_link("two-leaders")}
    results = json.dumps({"two-leaders": {"moves": 3, "best": best}})
    room.page.evaluate("results => localStorage.setItem('raftviz:challenges', results)", results)
    room.page.reload()
    wait_until_ready(room)
    expect_offer(room, in_pane=True, in_menu=True)
    room.page.keyboard.press("Escape")
    move(room, "node2", "Time out")
    expect_offer(room, in_pane=False, in_menu=True)

    for ending in ("?framed=1", f"#solution={best['link']}"):
        room.page.goto(server.url + path + ending)
        room.wait_for("document.querySelector('.challenge-moves b')?.textContent")
        expect_offer(room, in_pane=False, in_menu=False)


def test_make_it_happen_by_clicks_then_hand_in_the_solution(
    open_room: OpenRoom, server: Server, tmp_path: Path
) -> None:
    room = open_room("/challenge/two-leaders")
    page = room.page
    press(room, "Show a hint")
    room.node("node2").click()
    expect(room.menu().locator(".menu-verb").first).to_have_text("Time out")
    expect(room.menu().get_by_role("button", name="Crash")).to_have_count(0)
    room.choose("Time out")
    expect_progress(room, goals=1, moves=1)
    press(room, "Undo")
    expect_progress(room, goals=0, moves=0)
    expect(room.button("Undo")).to_be_disabled()

    move(room, "node1", "Isolate")
    page.locator("#timeout-tool").click()
    room.node("node2").click()  # The card stands for its item in the open menu.
    expect_progress(room, goals=2, moves=2)
    page.reload()
    expect_progress(room, goals=2, moves=2)
    expect(pane(room).get_by_text("Move 2: time out node2")).to_have_count(2)
    expect(pane(room).get_by_text("Hint 1 of 3")).to_be_visible()
    assert axe_violations(page) == []
    move(room, "node2", "Write here")
    expect_solved(room, 3)
    expect(room.nodes("leader")).to_have_count(2)
    assert axe_violations(page, "#lesson") == []

    with page.expect_download() as download:
        room.press("Download solution")
    download.value.save_as(file := tmp_path / "solution.json")
    commands = json.loads(file.read_text("utf-8"))["commands"]
    assert challenges.verify(challenges.builtin()["two-leaders"], commands).solved

    page.goto(f"{server.url}/#challenges")
    card = page.locator('[data-challenge="two-leaders"]')
    expect(card).to_contain_text("Solved in 3 moves")
    assert axe_violations(page, "#chapter-core") == []
    page.evaluate("localStorage.setItem('raftviz:practice', '{}')")
    room.button("Reset my progress").click()
    assert page.evaluate("localStorage.getItem('raftviz:practice')") is None
    expect(card).not_to_contain_text("Solved")
    kept = page.evaluate("JSON.parse(localStorage['raftviz:challenges'])['two-leaders']")
    assert kept["best"]["solution"]["commands"] == commands


@pytest.mark.proof
def test_solution_outlasts_a_reset_and_its_file_opens_as_a_replay(
    open_room: OpenRoom, server: Server, tmp_path: Path
) -> None:
    room = open_room("/challenge/two-leaders")
    page = room.page
    for node, verb in [("node1", "Isolate"), ("node2", "Time out"), ("node2", "Write here")]:
        move(room, node, verb)
    with page.expect_download() as download:
        room.press("Download solution")
    download.value.save_as(file := tmp_path / "solution.json")
    stored = download_in_new_tab(page, f"{server.url}/challenge/two-leaders")
    assert stored == file.read_text("utf-8")

    page.goto(f"{server.url}/#challenges")
    room.button("Reset my progress").click()
    assert download_in_new_tab(page, f"{server.url}/challenge/two-leaders") == stored
    after_reset = page.evaluate("localStorage['raftviz:challenges']")
    page.locator("#saved summary").click()
    picker = page.locator("#session-file")
    picker.set_input_files({"name": "notes.json", "mimeType": "text/plain", "buffer": b"{}"})
    expect(page.locator("#opener").get_by_role("alert")).not_to_be_empty()
    picker.set_input_files(file)
    expect_solved(room, 3)
    expect(pane(room).get_by_text("Replay of a solution")).to_be_visible()
    assert page.evaluate("localStorage['raftviz:challenges']") == after_reset, (
        "a replay is no progress"
    )


@pytest.mark.proof
def test_break_it_by_clicks_with_a_pause_and_a_reset(open_room: OpenRoom) -> None:
    room = open_room("/challenge/skip-the-log-check")
    press(room, "Crash leader")
    press(room, "Reset")
    expect_progress(room, goals=0, moves=0)

    move(room, "node3", "Restart")
    press(room, "Pause")
    move(room, "node3", "Time out")
    expect(room.page.locator("#stage .message")).to_have_count(2)
    press(room, "Step")
    expect(room.node("node3", "candidate")).to_be_visible()
    press(room, "Resume")
    expect_progress(room, goals=1, moves=2)
    move(room, "node3", "Write here")
    expect_solved(room, 3)
    room.press("Next challenge")
    expect_progress(room, goals=0, moves=0)


def test_be_the_node_by_clicks(open_room: OpenRoom) -> None:
    solution = challenges.best_solution(challenges.builtin()["grant-the-vote"])
    answers = ["Yes" if each["decide"] else "No" for each in solution.commands]
    room = open_room("/challenge/grant-the-vote")
    expect(pane(room).get_by_role("group", name="RequestVote")).to_contain_text("lastLogTerm")
    expect(pane(room).get_by_role("group", name="You (node2)")).to_contain_text("votedFor")
    question = pane(room).get_by_role("heading", level=2).inner_text()
    choices = pane(room).get_by_role("group", name=question).get_by_role("button")
    expect(choices).to_have_text(["Yes", "No"])
    premise = pane(room).get_by_text("You are node2")
    expect(premise).to_be_in_viewport(ratio=1)
    tops = [
        each.evaluate("e => e.getBoundingClientRect().top") for each in (premise, choices.first)
    ]
    assert tops == sorted(tops)
    press(room, "No" if answers[0] == "Yes" else "Yes")
    expect(pane(room).get_by_text("Not quite")).to_be_in_viewport(ratio=1)
    expect(pane(room).get_by_role("progressbar")).to_have_attribute("aria-valuenow", "0")
    assert axe_violations(room.page, "#lesson") == []

    for number, answer in enumerate(answers, 1):
        expect(pane(room).get_by_text(f"Decision {number} of {len(answers)}")).to_be_visible()
        press(room, answer)
        expect(pane(room).get_by_text("Correct", exact=True)).to_be_visible()
        if number == 2:
            room.page.reload()
        elif number < len(answers):
            press(room, "Next message")
    expect(pane(room).get_by_text("1 answer was wrong at first.")).to_be_in_viewport(ratio=1)
    expect(pane(room).locator(".lesson-title:visible")).to_be_in_viewport(ratio=1)
    expect(pane(room).locator(".challenge-success .mark-correct")).to_be_visible()


def tab_to(page: Page, target: Locator) -> None:
    """Press Tab until `target` has the focus."""
    expect(target).to_be_visible()
    element = target.element_handle()
    for _ in range(40):
        if element.evaluate("each => each === document.activeElement"):
            return
        page.keyboard.press("Tab")
    pytest.fail(f"Tab never reaches {target}")


def test_keyboard_alone_solves_a_challenge(open_room: OpenRoom) -> None:
    room = open_room("/challenge/two-leaders")
    page = room.page

    def use(target: Locator, key: str = "Enter") -> None:
        tab_to(page, target)
        page.keyboard.press(key)
        wait_until_ready(room)

    use(room.button("Partition"))
    use(page.get_by_role("checkbox", name="node1"), "Space")
    use(room.button("Separate them"))
    use(room.button("Time out"))
    use(room.button("node2"))
    use(room.button("Write x=1"))
    expect_solved(room, 3)
    expect(page.get_by_role("region", name="Solved")).to_be_focused()


def test_a_phone_solves_a_challenge_in_chinese(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    room = Room(context(viewport=PHONE, has_touch=True, is_mobile=True).new_page())
    page = room.page
    page.goto(f"{server.url}/challenge/two-leaders?lang=zh")
    for node, verb in [("node1", "隔离"), ("node2", "触发超时"), ("node2", "向它写入")]:
        wait_until_ready(room)
        page.locator(f'g.node[data-node="{node}"]').tap()
        page.locator(".menu").get_by_role("button", name=verb, exact=True).tap()
    expect(pane(room).get_by_role("heading", name="用 3 步完成")).to_be_in_viewport()
    expect(room.button("下一个挑战")).to_be_in_viewport()
    assert axe_violations(page, "#header, #lesson, #bar") == []


def test_a_phone_shows_the_task_then_a_dead_end_and_the_way_back(open_room: OpenRoom) -> None:
    room = open_room("/challenge/lost-write", viewport={"width": 390, "height": 664})
    task, main = (pane(room).locator(f"{each}:visible") for each in (".lesson-text", ".primary"))
    expect(task).to_be_in_viewport(ratio=1)
    expect(main).to_have_count(0)
    room.page.locator("[data-tool=write]").click()
    wait_until_ready(room)
    expect(pane(room).locator(".challenge-note")).to_be_in_viewport(ratio=1)
    main.click()
    expect_progress(room, goals=0, moves=0)
    expect(task).to_be_in_viewport(ratio=1)


def test_an_attempt_outlives_its_room_and_a_toolbar_move_closes_the_popover(
    open_room: OpenRoom,
) -> None:
    room = open_room("/challenge/two-leaders")
    move(room, "node1", "Isolate")
    # Make the next load look for a room that the server does not have.
    first = room.model("room")
    room.page.evaluate(
        f"""addEventListener('pagehide', () => {{
          const lose = (text) => text.replaceAll('{first}', '{first[::-1]}');
          for (const [key, value] of Object.entries(sessionStorage)) {{
            sessionStorage[lose(key)] = lose(value);
          }}
        }})"""
    )
    room.page.reload()
    expect_progress(room, goals=0, moves=1)
    assert room.model("room") != first
    move(room, "node2", "Time out")
    expect_progress(room, goals=2, moves=2)

    room.node("node3").click()
    expect(room.menu()).to_be_visible()
    room.page.get_by_role("toolbar").get_by_role("button", name="Write x=1").click()
    expect_progress(room, goals=3, moves=3)
    expect(room.menu()).to_be_hidden()


def test_a_damaged_link_opens_the_challenge_and_a_drawn_line_is_one_move(
    open_room: OpenRoom,
) -> None:
    room = open_room(f"/challenge/two-leaders#solution={best_link('two-leaders')[:40]}")
    expect(room.page.get_by_role("alert").filter(has_text="damaged")).to_be_visible()
    expect_progress(room, goals=0, moves=0)

    room.arrange("Rows")
    upper, lower = (room.node(name).bounding_box() for name in ("node1", "node2"))
    assert upper and lower
    between = (upper["y"] + upper["height"] + lower["y"]) / 2
    room.page.mouse.move(upper["x"] - 8, between)
    room.page.mouse.down()
    room.page.mouse.move(upper["x"] + upper["width"] + 60, between, steps=4)
    room.page.mouse.up()
    expect(room.page.locator(".wall-heal")).to_be_visible()
    wait_until_ready(room)
    expect_progress(room, goals=0, moves=1)


def test_a_frame_reports_the_solution_and_replays_it(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context().new_page()
    page.goto(f"{server.url}/glossary")
    frame_page = """src => {
      addEventListener('message', ({ data }) => (window.posted = data));
      const frame = Object.assign(document.createElement('iframe'), { src, width: 1300, height: 800 });
      document.body.replaceChildren(frame);
    }"""
    page.evaluate(frame_page, "/challenge/two-leaders?framed=1")
    frame = page.frame_locator("iframe")
    for node, verb in [("node1", "Isolate"), ("node2", "Time out"), ("node2", "Write here")]:
        expect(frame.locator(".challenge:not([data-busy])")).to_be_attached()
        frame.locator(f'g.node[data-node="{node}"]').click()
        frame.locator(".menu").get_by_role("button", name=verb, exact=True).click()
    assert page.evaluate(f"({POLL})(() => window.posted?.type === 'raftviz:solved')")
    assert page.evaluate("posted.solution.challenge") == "two-leaders"
    expect(frame.get_by_role("banner")).to_be_hidden()

    replay = f"/challenge/two-leaders?framed=1&projector=1#solution={best_link('two-leaders')}"
    page.evaluate(frame_page, replay)
    expect(frame.get_by_role("heading", name="Solved in 3 moves")).to_be_visible()
    expect(frame.get_by_role("toolbar")).to_be_hidden()


def test_projected_challenge_has_the_size_of_lesson_text_unless_it_must_shrink(
    open_room: OpenRoom,
) -> None:
    frame = {"width": 1280, "height": 664}
    room = open_room("/challenge/elect-node3?framed=1&projector=1", viewport=frame)
    body = pane(room).locator(".lesson-body:visible")
    expect(body).to_have_css("font-size", "23px")
    expect(pane(room).get_by_text("Allowed moves")).to_be_hidden()
    body.evaluate("body => body.append('More text. '.repeat(100))")
    room.page.evaluate("raftviz.dispatch({ type: 'pause' })")
    expect(body).not_to_have_css("font-size", "23px")
    open_room("/challenge/commit-or-wait?framed=1&projector=1", page=room.page)
    expect(body.locator(".challenge-decision")).to_be_in_viewport(ratio=1)
