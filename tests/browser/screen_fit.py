"""Checks that node cards and lessons fit each screen."""

from collections.abc import Callable, Iterable
from typing import Any

from playwright.sync_api import BrowserContext, Locator, Page, expect

from raftviz.course import lessons
from raftviz.simulation import Simulation
from tests.browser.layout import LAPTOP, PHONE, measure, room_path
from tests.browser.projector import present_in_class
from tests.browser.room import Room
from tests.server.process import Server

Open = Callable[..., Room]


def part(room: Room, node: str, selector: str) -> Locator:
    """Return a part of a node's card."""
    return room.page.locator(f"#stage .node[data-node='{node}'] {selector}")


def extreme_cluster(nodes: int, entries: int) -> Simulation:
    """Return a cluster with the longest names, long keys and values, and long logs."""
    names = [f"Warehouse-Mombasa-W{number}" for number in range(1, nodes + 1)]
    log = [1] * (entries // 2) + [2] * (entries // 2)
    given = {name: {"term": 2, "log": log, "commitIndex": len(log)} for name in names}
    if nodes > 2:  # One node lags far behind, so the cards must show two distant ranges.
        given[names[-1]] = {"term": 2, "log": log[:40]}
    simulation = Simulation(nodes=names, given=given)
    if nodes > 2:
        simulation.do({"crash": names[-1]})
    simulation.do({"timeout": names[0]})
    simulation.do({"settle": True})
    for key in ("shipping_address_of_the_customer", "收货地址"):
        simulation.do({"write": {"key": key, "value": "WWW Wide Meadow Way " * 5}})
        simulation.do({"settle": True})
    return simulation


def assert_extreme_cards_fit(
    open_room: Open, server: Server, nodes: int, entries: int = 10_000
) -> None:
    room = open_room(room_path(server, extreme_cluster(nodes, entries)), viewport=LAPTOP)
    room.page.evaluate("raftviz.seekSeq(raftviz.last)")
    expect(room.page.locator("#stage .node[data-node]")).to_have_count(nodes)
    expect(part(room, "Warehouse-Mombasa-W1", f"[data-index='{entries + 2}']")).to_be_visible()
    faults = []
    for arrangement in ("Ring", "Rows"):
        room.arrange(arrangement)
        faults += [f"{arrangement}: {each}" for each in measure(room, "stageFaults")]
    room.resize(**PHONE)
    faults += [f"phone: {each}" for each in measure(room, "stageFaults")]
    assert not faults, "\n".join(faults)


NewContext = Callable[..., BrowserContext]

TOUCH = {"has_touch": True, "is_mobile": True}
SCREENS: dict[str, dict[str, Any]] = {
    "laptop": {"viewport": LAPTOP},
    "phone": {"viewport": PHONE, **TOUCH},
    "tablet": {"viewport": {"width": 820, "height": 1106}, **TOUCH},
    "large_projector": {"viewport": {"width": 1920, "height": 1080}},
    "small_projector": {"viewport": {"width": 1024, "height": 768}},
}
VIEWS = [*((screen, "en") for screen in SCREENS), ("phone", "zh"), ("small_projector", "zh")]


def open_lesson(
    context: NewContext, server: Server, lesson: str, screen: str, language: str = "en"
) -> Room:
    room = Room(context(**SCREENS[screen]).new_page())
    room.page.goto(f"{server.url}/lesson/{lesson}?lang={language}")
    room.wait_for("model.connection === 'open' && document.querySelector('#stage .node')")
    assert room.page.evaluate("document.documentElement.lang").startswith(language)
    return present_in_class(room) if screen.endswith("projector") else room


def broken_rules(room: Room, indexes: Iterable[int]) -> list[str]:
    """Visit the given steps, answer their questions wrongly, and return a message for each fault."""
    wanted = list(indexes)
    states = measure(room, "walkRules", wanted)
    assert [each["index"] for each in states if each["state"] == "opened"] == wanted
    return [
        f"step {each['index'] + 1}, {each['state']}: {fault}"
        for each in states
        for fault in each["faults"]
    ]


def assert_rules_hold(room: Room) -> None:
    faults = broken_rules(room, range(room.model("lesson.steps.length")))
    assert not faults, "\n".join(faults)


TOUCH_PHONE: dict[str, Any] = {
    "viewport": PHONE,
    "has_touch": True,
    "is_mobile": True,
}


def completion(room: Room) -> Locator:
    """Return the completion screen."""
    return room.page.get_by_role("region", name="Summary", exact=True)


def assert_completion_fits(open_room: Open, name: str, page: Page | None = None) -> Room:
    """Assert that a lesson's completion screen fits a laptop, with no question answered."""
    last = len(lessons.find(name).steps)
    room = open_room(f"/lesson/{name}?step={last}", page=page, viewport=LAPTOP)
    room.page.keyboard.press("ArrowRight")
    expect(completion(room).locator(".lesson-onward")).to_be_in_viewport(ratio=1)
    room.page.evaluate("document.fonts.ready")
    overflow = (
        "each => [each.scrollWidth - each.clientWidth, each.scrollHeight - each.clientHeight]"
    )
    assert completion(room).evaluate(overflow) == [0, 0], name
    return room


MAX_CONTROLS = 16


def walk(room: Room, indexes: Iterable[int]) -> list[str]:
    """Visit the given steps at the current window size, and return a message for each fault."""
    wanted = list(indexes)
    steps = measure(room, "walk", wanted)
    assert [step["index"] for step in steps] == wanted
    faults = []
    for step in steps:
        found = list(dict.fromkeys(step["faults"]))
        if step["next"] is None:
            found.append("Next is unreachable")
        elif step["next"] != steps[0]["next"]:
            found.append(f"Next moved: from {steps[0]['next']} to {step['next']}")
        if step["arrangement"] != steps[0]["arrangement"]:
            found.append(f"arrangement changed: to {step['arrangement']}")
        if len(step["controls"]) > MAX_CONTROLS:
            found.append(f"too many controls: {len(step['controls'])}, {step['controls']}")
        faults += [f"step {step['index'] + 1}: {fault}" for fault in found]
    return faults


def assert_every_step_fits(
    context: Callable[..., BrowserContext], server: Server, lesson: str, language: str
) -> None:
    # `open_room` waits for English text.
    room = Room(context().new_page())
    room.page.set_viewport_size(LAPTOP)
    room.page.goto(f"{server.url}/lesson/{lesson}?lang={language}")
    room.wait_for("model.lesson && document.querySelector('#stage .node')")
    assert room.page.evaluate("document.documentElement.lang").startswith(language)
    steps = range(room.model("lesson.steps.length"))
    faults = []
    for size in (LAPTOP, PHONE):
        room.resize(**size)
        faults += [f"{lesson} {language} {size['width']} px, {each}" for each in walk(room, steps)]
    assert not faults, "\n".join(faults)
