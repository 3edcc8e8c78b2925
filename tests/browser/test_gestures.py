"""Direct manipulation of the cluster: cutting links, dragging nodes, menus and undo."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.browser.phone import open_on_phone
from tests.browser.room import Room

Open = Callable[..., Room]
Point = tuple[float, float]

CUT = "Object.values(model.view.links).filter(link => link.cut).length"


def middle(room: Room, name: str) -> Point:
    """Return the screen coordinates of a node's center."""
    room.settle()
    box = room.node(name).locator(".card-frame").bounding_box()
    assert box is not None
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def drag(room: Room, start: Point, end: Point) -> None:
    """Press the mouse at `start` and move it to `end` without releasing it."""
    room.page.mouse.move(*start)
    room.page.mouse.down()
    room.page.mouse.move((start[0] + end[0]) / 2, (start[1] + end[1]) / 2)
    room.page.mouse.move(*end)


LINK_POINT = """([link, share]) => {
  const path = document.querySelector(`#stage .link[data-link="${link}"] .link-hit`);
  const { x, y } = path.getPointAtLength(path.getTotalLength() * share).matrixTransform(path.getScreenCTM());
  return [x, y];
}"""


def on_link(room: Room, link: str, share: float) -> Point:
    """Return the screen coordinates of the point at a fraction of a link's length."""
    x, y = room.evaluate(LINK_POINT, [link, share])
    return x, y


def around_node1(room: Room) -> tuple[Point, Point]:
    """Return the endpoints of a line across node1's four links. Neither end is on a wall."""
    start, end = on_link(room, "node1>node2", 0.85), on_link(room, "node1>node5", 0.9)
    return (start[0] - 30, start[1]), (end[0], end[1] + 15)


def test_drawn_line_cuts_links_and_a_second_one_heals_them(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    lit = room.page.locator(".will-cut")
    line = around_node1(room)
    before = room.model("last")

    drag(room, *line)
    expect(lit).to_have_count(4)
    expect(room.page.get_by_text("Cuts 4 links.")).to_be_visible()
    room.page.keyboard.press("Escape")
    expect(lit).to_have_count(0)
    room.page.mouse.up()
    assert room.model("last") == before

    drag(room, *around_node1(room))
    expect(lit).to_have_count(4)
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 8")
    expect(room.page.get_by_role("dialog", name="Actions", exact=True)).to_be_hidden()
    drag(room, *around_node1(room))
    expect(room.page.get_by_text("Heals 4 links.")).to_be_visible()
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 0")

    room.page.keyboard.press("Control+z")
    room.wait_for(f"{CUT} === 8")
    room.page.keyboard.press("Control+z")
    room.wait_for(f"{CUT} === 0")


HOLD_CUT_OF_NODE4 = """() => {
  const send = WebSocket.prototype.send;
  WebSocket.prototype.send = function (data) {
    if (String(data).includes('["node1","node4"]')) window.release = () => send.call(this, data);
    else send.call(this, data);
  };
}"""


def test_undo_takes_back_a_whole_gesture_that_is_still_being_sent(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    before = room.model("last")
    room.page.evaluate(HOLD_CUT_OF_NODE4)
    commands = [{"cut": ["node1", f"node{number}"]} for number in (2, 3, 4)]
    room.page.evaluate("commands => raftviz.dispatch({type: 'gesture', commands})", commands)
    room.wait_for(f"{CUT} === 4 && window.release", settle=False)
    room.page.keyboard.press("Control+z")
    room.page.evaluate("release()")
    room.wait_for(f"{CUT} === 0 && model.last === {before}")


def test_node_can_be_dragged_between_partition_sides(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    stage = room.page.get_by_role("group", name="Cluster", exact=True).bounding_box()
    assert stage is not None
    corner = (stage["x"] + stage["width"] - 30, stage["y"] + 30)

    drag(room, middle(room, "node2"), corner)
    expect(room.page.get_by_text("Moves node2 to its own partition.")).to_be_visible()
    expect(room.page.get_by_text("Quorum · 4 of 5 nodes on this side", exact=True)).to_be_visible()
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 8")
    expect(room.page.get_by_role("dialog", name="Actions", exact=True)).to_be_hidden()

    drag(room, middle(room, "node3"), middle(room, "node2"))
    expect(room.page.get_by_text("Moves node3 to the same partition as node2.")).to_be_visible()
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 12 && !model.view.links['node2>node3']?.cut")

    drag(room, middle(room, "node3"), (middle(room, "node3")[0] + 20, middle(room, "node3")[1]))
    expect(room.page.get_by_text("node3 stays in its current partition.")).to_be_visible()
    room.page.mouse.up()
    assert room.model("view.links['node1>node2'].cut")

    x = sum(middle(room, f"node{n}")[0] for n in range(1, 6)) / 5
    y = sum(middle(room, f"node{n}")[1] for n in range(1, 6)) / 5
    drag(room, middle(room, "node2"), (x, y))
    expect(room.page.get_by_text("Reconnects all nodes.")).to_be_visible()
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 0")


# Returns the midpoint of the partition wall, where it can be grabbed.
WALL = """(() => {
  const line = document.querySelector('.layer-walls:not(.preview) .wall-hit');
  const { x, y } = line.getPointAtLength(line.getTotalLength() / 2);
  const stage = document.querySelector('.stage-picture').getBoundingClientRect();
  return [stage.x + x, stage.y + y];
})()"""


def test_partition_wall_can_be_dragged_and_healed(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=1")
    watching = open_room(f"/room/{room.model('room')}")
    heal_button = room.button("Heal the partition")
    crosses = room.page.locator(".cut-mark")
    expect(heal_button).to_be_hidden()
    room.page.evaluate(
        "raftviz.dispatch({ type: 'command', command: { cut: ['node3', 'node4'] } })"
    )
    expect(crosses).to_have_count(1)
    expect(room.page.locator(".wall")).to_have_count(0)

    drag(room, *around_node1(room))
    expect(room.page.locator(".preview .wall")).to_have_count(1)
    room.page.mouse.up()
    expect(heal_button).to_be_visible()
    expect(crosses).to_have_count(1)
    expect(watching.page.locator(".wall-label.on")).to_have_text("Partition")
    expect(watching.button("Heal the partition")).to_be_hidden()

    before = room.model("last")
    drag(room, tuple(room.page.evaluate(WALL)), middle(room, "node2"))
    hint = room.page.get_by_text("Moves node2 to the same partition as node1.")
    expect(hint).to_be_visible()
    room.page.keyboard.press("Escape")
    expect(hint).to_be_hidden()
    room.page.mouse.up()
    assert room.model("last") == before

    drag(room, tuple(room.page.evaluate(WALL)), middle(room, "node2"))
    room.page.mouse.up()
    room.wait_for(f"{CUT} === 12 && !model.view.links['node1>node2']?.cut")
    assert room.model("events.filter(each => each.data.command?.partition).length") == 1
    expect(crosses).to_have_count(0)

    heal_button.focus()
    room.page.keyboard.press("Enter")
    room.wait_for(f"{CUT} === 0")
    expect(heal_button).to_be_hidden()


def test_branches_are_reached_and_renamed_by_keyboard(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    page, keys = room.page, room.page.keyboard
    room.do("crash: 'node2'")
    keys.press("Control+z")
    room.wait_for("model.branches.length === 2")
    room.do("pause: 'node3'")
    tree = room.branches()
    views = page.locator(".tab-views:visible button:visible")
    for control in (views.first, views.last, tree.locator("[aria-selected=true]")):
        keys.press("Tab")
        expect(control).to_be_focused()
    keys.press("ArrowLeft")
    expect(tree.locator("[data-branch=main]")).to_be_focused()
    keys.press("Enter")
    room.wait_for("model.view.nodes.node2.crashed")
    field = page.locator(".branch-rename input")
    field.fill("")
    page.locator(".branch-rename button").click()
    expect(field).to_be_focused()


@pytest.mark.proof
def test_undo_redo_and_branch_renaming(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    watching = open_room(f"/room/{room.model('room')}")
    hint = watching.page.get_by_text("You are watching live. Click any node for details.")
    expect(hint.filter(visible=True)).to_have_count(1)
    expect(watching.page.get_by_role("toolbar", name="Tools")).to_be_hidden()
    for name in ("node1", "node2"):
        room.do_to_node(name, "Crash")
        expect(room.node(name, "crashed")).to_be_visible()
    keys = room.page.keyboard
    keys.press("Control+z")
    expect(room.page.get_by_text("Action undone.").first).to_be_visible()
    expect(room.node("node2", "follower")).to_be_visible()
    expect(watching.node("node2", "follower")).to_be_visible()
    keys.press("Control+z")
    expect(room.node("node1", "follower")).to_be_visible()
    keys.press("Control+z")
    expect(room.page.get_by_text("Nothing to undo.").first).to_be_visible()
    for key, name in (("Control+Shift+Z", "node1"), ("Control+y", "node2")):
        keys.press(key)
        expect(room.node(name, "crashed")).to_be_visible()
    assert [each["id"] for each in room.model("branches")] == ["main"]
    keys.press("Control+y")
    expect(room.page.get_by_text("Nothing to redo.").first).to_be_visible()

    keys.press("Control+z")
    expect(room.node("node2", "follower")).to_be_visible()
    room.do_to_node("node3", "Pause")
    expect(room.node("node3", "paused")).to_be_visible()
    tree = room.branches()
    expect(tree.get_by_role("treeitem")).to_have_count(2)
    here = tree.get_by_role("treeitem", selected=True)
    expect(here).to_contain_text("What if 1")
    expect(here.locator("strong")).to_contain_text("node3 is paused")
    expect(here).to_contain_text(f"from event {room.model('branches[1].at')}")
    views = room.page.locator(".tab-views:visible").get_by_role("button")
    for control in (views.first, views.last, here):
        keys.press("Tab")
        expect(control).to_be_focused()
    keys.press("ArrowLeft")
    expect(tree.locator("[data-branch=main]")).to_be_focused()
    keys.press("Enter")
    expect(room.node("node2", "crashed")).to_be_visible()

    room.branch("What if 1").click()
    expect(room.node("node3", "paused")).to_be_visible()
    room.branches()
    field = room.page.get_by_role("textbox", name="Current branch name")
    for name, expected in (
        ("", "Enter a name."),
        ("  \t ", "Enter a name."),
        ("x" * 500, "Name is too long (500 characters; maximum is 60)."),
    ):
        field.fill(name)
        room.press("Rename")
        expect(tree.locator("..").get_by_role("alert")).to_have_text(expected)
        expect(field).to_be_focused()
        assert room.model("branches.map(each => each.name)") == ["Main", "What if 1"]
    field.fill("Two are down")
    room.press("Rename")
    room.branch("Two are down").click()
    expect(watching.branch("Two are down")).to_have_attribute("aria-selected", "true")
    expect(watching.branches().get_by_role("treeitem")).to_have_count(2)


def test_context_menus_work_by_mouse_and_keyboard(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1")
    menu, keys = room.menu(), room.page.keyboard
    stage = room.page.get_by_role("group", name="Cluster", exact=True)
    link = stage.get_by_role("button", name="Link between node1 and node2")

    room.node("node1").click(button="right")
    room.choose("All actions")
    off = menu.get_by_role("button", name="Send heartbeats")
    expect(off).to_have_attribute("aria-disabled", "true")
    off.hover()
    expect(
        menu.get_by_text("node1 is not the leader. Only leaders send heartbeats.")
    ).to_be_visible()
    off.click(force=True)
    keys.press("Escape")
    room.do_to_node("node1", "Time out")
    expect(room.node("node1", "candidate")).to_be_visible()

    message = room.page.get_by_role("button", name=re.compile("^RequestVote .*node1 to node2"))
    room.node("node1").focus()
    keys.press("Tab")
    expect(stage.get_by_role("button", name="Link between node1 and node2")).to_be_focused()
    keys.press("ArrowRight")
    expect(stage.get_by_role("button", name="Link between node1 and node3")).to_be_focused()
    keys.press("Shift+F10")
    room.choose("Custom…")
    menu.get_by_label("Loss (%)").fill("101")
    room.choose("Apply")
    expect(menu.get_by_role("alert")).to_contain_text("from 0 to 100")
    menu.get_by_label("Loss (%)").fill("25")
    menu.get_by_label("Direction").select_option(label="node3 → node1")
    room.choose("Apply")
    room.wait_for("model.view.links['node3>node1']?.loss === 0.25")
    assert room.model("view.links['node1>node3']") is None
    keys.press("Tab")
    expect(stage.get_by_role("button", name=re.compile("^Client client"))).to_be_focused()
    keys.press("Tab")
    expect(room.page.locator(".message:focus")).to_have_count(1)
    message.focus()
    keys.press("Enter")
    expect(menu).to_contain_text("RequestVote, node1 → node2")
    room.choose("Deliver now")
    expect(room.node("node2", "term 1")).to_be_visible()

    room.page.mouse.click(*on_link(room, "node1>node2", 0.5))
    room.choose("Cut node1 → node2")
    expect(link).to_have_accessible_name("Link between node1 and node2, cut from node1 to node2")

    room.node("node3").focus()
    keys.press("ContextMenu")
    room.choose("Move to partition…")
    room.button("Separate them").press("Enter")
    room.wait_for(f"{CUT} === 4 && !model.view.links['node1>node2']?.cut")

    stage.get_by_role("button", name=re.compile("^Client client")).click()
    expect(menu.get_by_role("button", name="Retry", exact=True)).to_be_disabled()
    room.choose("Write…")
    form = room.page.locator(".write-picker")
    form.get_by_label("key").fill("colour")
    form.get_by_role("combobox", name=re.compile("^to")).select_option("node1")
    room.press("Send")
    client = stage.get_by_role("button", name=re.compile("^Client client: .*colour=1"))
    client.click()
    room.choose("Retry")
    assert room.model("events.filter(e => e.data.command?.retry).length") == 1


def test_swipe_scrolls_a_large_cluster_and_never_changes_it(open_room: Open) -> None:
    room = open_on_phone(open_room, "/sandbox?nodes=7&seed=1")
    room.do("partition: [['node1', 'node2'], ['node3', 'node4'], ['node5', 'node6', 'node7']]")
    last = room.model("last")
    device = room.page.context.new_cdp_session(room.page)

    def swipe(start: Point, end: Point) -> None:
        for step in range(6):
            x, y = (a + (b - a) * step / 5 for a, b in zip(start, end, strict=True))
            kind = "touchMove" if step else "touchStart"
            device.send(
                "Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": y}]}
            )
        device.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    sign = room.page.locator(".more-nodes")
    expect(sign).to_have_text(re.compile(r"^[12] more nodes?$"))
    expect(sign).to_be_in_viewport(ratio=1)
    # A browser cancels a touch that scrolls. The page must also ignore one that does not.
    set_touch_action = "(value) => (document.querySelector('#stage').style.touchAction = value)"
    room.evaluate(set_touch_action, "none")
    swipe(middle(room, "node3"), middle(room, "node1"))
    room.evaluate(set_touch_action, "")
    # With a mouse, these would cut links, move the wall, and move node4 to node1's side.
    gap = (middle(room, "node1")[1] + middle(room, "node2")[1]) / 2
    swipe((40, gap), (370, gap))
    wall = (middle(room, "node4")[1] + middle(room, "node5")[1]) / 2
    swipe((100, wall), (100, wall + 60))
    swipe(middle(room, "node4"), middle(room, "node1"))
    expect(sign).to_be_hidden()
    assert room.evaluate("document.querySelector('#cluster').scrollTop") > 0
    assert room.model("last") == last


def test_one_direction_is_cut_from_a_row_by_touch_and_healed_by_keyboard(open_room: Open) -> None:
    room = open_room(
        "/sandbox?nodes=9&seed=1", viewport={"width": 390, "height": 664}, has_touch=True
    )
    room.node("node2").tap()
    for name in ("All actions", "↔ node9", "Cut node9 → node2"):
        item = room.menu().get_by_role("button", name=name, exact=True)
        expect(item).to_be_in_viewport()
        item.tap()
    room.wait_for(f"{CUT} === 1 && model.view.links['node9>node2'].cut")

    room.node("node9").press("Enter")
    for name in ("All actions", "↔ node2", "Heal node9 → node2"):
        item = room.menu().get_by_role("button", name=name, exact=True)
        expect(item).to_be_visible()
        expect(room.menu().locator(":focus")).to_have_count(1)
        item.press("Enter")
    room.wait_for(f"{CUT} === 0")
    expect(room.node("node9")).to_be_focused()
