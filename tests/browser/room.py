"""Page object for the room page."""

import os
import re
from collections.abc import Callable
from typing import Any

from playwright.sync_api import Error, Locator, Page, expect

TIMEOUT_MS = int(os.environ.get("BROWSER_TIMEOUT_MS", "60000"))
"""The limit for every wait. It is generous because only a failing test reaches it."""

CLOSED_ROOM = "status of 404"
"""The message that a browser logs when it opens the page of a room that has closed."""

POLL = f"""async (holds) => {{
  const end = performance.now() + {TIMEOUT_MS};
  while (!holds()) {{
    if (performance.now() > end) return false;
    await new Promise((resume) => setTimeout(resume, 20));
  }}
  return true;
}}"""
"""JavaScript function that waits for a condition, and returns whether it came to hold.

Playwright's `wait_for_function` would first load a 340 KB script into every page.
"""

SETTLED = f"""() => new Promise((resolve) => {{
  const timer = setTimeout(resolve, {TIMEOUT_MS}, false);
  Promise.resolve(window.raftviz?.settled()).then(() => {{ clearTimeout(timer); resolve(true); }});
}})"""
"""JavaScript function that awaits `raftviz.settled()` on a room page, and returns whether it came in time."""

SPEEDS = (-2, -1.7, -1.3, -1, -0.7, -0.3, 0, 0.3, 0.7, 1)
"""Preset slider values: log10 of virtual seconds per real second."""

JUMP_ITEMS = (
    "Jump to the start",
    "Jump to the end",
    "Next election",
    "Next commit",
    "Next key moment",
    "Previous key moment",
)
OVERFLOW_ITEMS = (
    "Try it",
    "Share",
    "Export",
    "Edit as a lesson",
    "Teach",
    "Large text",
    "Present",
    "Presenter notes",
    "Predict",
    "Show everything",
    "Show less",
    "Toggle theme",
    "Shortcuts",
    "Take the tour",
)
DRAWER_BUTTONS = ("Play", "Pause", "Previous event", "Next event")
TAB_OF_BUTTON = {
    "Compare": "Compare",
    "Copy": "Raw state",
    "Zoom in": "Space-time",
    "Zoom out": "Space-time",
    "Check linearizability": "Safety",
    "Rename": "Branches",
}
"""With the three lists above: where `Room.press` finds a button that is not on the screen."""

VIEWS = {
    "Why?": ("Why?", None),
    "Events": ("Events", "List"),
    "Space-time": ("Events", "Space-time"),
    "Logs": ("State", "Logs"),
    "Key-value": ("State", "Key-value"),
    "Raw state": ("State", "Raw state"),
    "Safety": ("Safety", None),
    "Branches": ("Branches", "Tree"),
    "Compare": ("Branches", "Compare"),
}
"""The tab of each view in Inspect, and the button in that tab that selects the view."""

DRAWN = (
    "(!stage.clientWidth || document.querySelector('.stage-picture').getAttribute('viewBox')"
    " === `0 0 ${stage.clientWidth} ${stage.clientHeight}`)"
)
"""JavaScript condition: the stage is hidden or drawn at its current size."""


def with_any_move(label: str) -> str | re.Pattern[str]:
    """Return what matches a button's label, whichever move "Next step" names."""
    return re.compile(r"^Next step(: .+)?$") if label == "Next step" else label


class Room:
    """A browser page that shows a room."""

    def __init__(self, page: Page) -> None:
        self.page = page

    def wait_until_open(self) -> None:
        """Wait for the first state and for the connection."""
        self.wait_for(
            "model.connection === 'open' && document.querySelector('[data-node-line]')"
            " && /^(connected|watching)$/.test(document.querySelector('.connection').textContent)"
        )

    def wait_until_loaded(self) -> None:
        """Wait for the fonts and for the parts of the page that load when the browser is idle."""
        self.wait_for("document.querySelector('#panel-why > *')")
        self.page.evaluate("document.fonts.ready.then(() => true)")
        self.settle()

    # Queries

    def lines(self) -> list[str]:
        """Return the exact text of each line in the state panel."""
        return self.evaluate(
            "[...document.querySelectorAll('[data-node-line]')].map(line => line.textContent)"
        )

    def expect_lines(self, lines: list[str]) -> None:
        """Wait until the state panel shows exactly these lines."""
        expect(self.page.locator("[data-node-line]")).to_have_text(lines)

    def node(self, name: str, *traits: str) -> Locator:
        """Return the node on the stage whose label has all of `traits`, such as "leader" or "term
        2", before its log entries.
        """
        pattern = f"^{name} " + "".join(rf"(?=[^;]*{re.escape(trait)}\b)" for trait in traits)
        stage = self.page.get_by_role("group", name="Cluster", exact=True)
        return stage.get_by_role("button", name=re.compile(pattern))

    def nodes(self, *traits: str) -> Locator:
        """Return all nodes on the stage whose labels have all of `traits`."""
        return self.node(r"node\d+", *traits)

    def current_moment(self) -> Locator:
        """Return the current line of the story panel."""
        return self.page.locator("#story [aria-current]")

    def expect_step(self, number: int) -> None:
        """Wait until the lesson is at this step, counted from 1."""
        text = re.compile(rf"^Step {number} of \d+( · |$)")
        expect(self.page.locator(".lesson-count").get_by_text(text)).to_be_attached()

    def model(self, field: str) -> Any:
        """Return a field of the page's view model, for state that is not visible as text."""
        return self.evaluate(f"raftviz.model().{field}")

    def evaluate(self, expression: str, argument: object = None) -> Any:
        """Evaluate JavaScript once the page has settled."""
        self.settle()
        return self.page.evaluate(expression, argument)

    def wait_for(self, condition: str, *, settle: bool = True) -> None:
        """Wait until a JavaScript condition over `model` holds, and the page has settled.

        A test that holds back a request passes `settle=False`, or the request would time out.
        """
        check = (
            f"() => {{ const model = window.raftviz?.model(); return model && !!({condition}); }}"
        )
        self._wait(f"({POLL})({check})", condition)
        if settle:
            self.settle()

    def settle(self) -> None:
        """Wait until every request is answered, its events have arrived and the model is drawn."""
        self._wait(SETTLED, "the page to settle")

    def _wait(self, script: str, what: str) -> None:
        while True:
            try:
                held = self.page.evaluate(script)
                break
            except Error as error:
                if "navigation" not in error.message:  # Otherwise, wait in the new document.
                    raise
        assert held, f"timed out waiting for {what} at {self.debug_state()}"

    def debug_state(self) -> Any:
        """Return the playback and connection state, for failure messages."""
        return self.page.evaluate(
            "(({ seq, last, p, playing, live, connection, error }) =>"
            " JSON.stringify({ seq, last, p, playing, live, connection, error }))(raftviz.model())"
        )

    def wait_until_idle(self) -> None:
        """Wait until playback stops."""
        self.settle()  # The answer to a command may start playback.
        # The server may still be playing after the page has stopped.
        is_playing = "model.connection === 'open' && raftviz.store.playing().on"
        self.wait_for(f"!model.playing && !model.live && !({is_playing})")

    def resize(self, width: int, height: int) -> None:
        """Resize the window and wait until the stage is redrawn."""
        self.page.set_viewport_size({"width": width, "height": height})
        self.wait_for(f"innerWidth === {width} && {DRAWN}")

    # Actions

    def button(self, name: str) -> Locator:
        """Return a button by its exact name. "Next step" may be followed by a move."""
        return self.page.get_by_role("button", name=with_any_move(name), exact=True)

    def press(self, name: str) -> None:
        """Press a button, first opening the menu or the tab that contains it."""
        self.settle()
        may_be_hidden = name in (*OVERFLOW_ITEMS, *JUMP_ITEMS, *TAB_OF_BUTTON, *DRAWER_BUTTONS)
        button = self.button(name).and_(self.page.locator(":not(.tab-views *)"))
        if may_be_hidden and not button.is_visible():
            if name in OVERFLOW_ITEMS:
                self.open_overflow()
            elif name in JUMP_ITEMS:
                self.show_stepping()
                self.press("Jump")
            elif name in TAB_OF_BUTTON:
                self.inspect(TAB_OF_BUTTON[name])
            elif name in DRAWER_BUTTONS and (name.endswith("event") or self.model("lesson?.id")):
                self.show_stepping()
        button.click()
        self.settle()

    def show_stepping(self) -> None:
        """Open Inspect on a view with the playback bar, which Why? has only in a lesson."""
        lacks_bar = self.model("tab") == "panel-why" and not self.model("lesson?.id")
        self.inspect("Events" if lacks_bar else None)

    def next_step(self) -> None:
        """Go to the lesson's next step, skipping the question if it is unanswered."""
        self.settle()
        self.button("Next step").or_(self.button("Skip question")).click()
        self.settle()

    def inspect(self, view: str | None = None) -> Locator:
        """Open the Inspect drawer, optionally on one of `VIEWS`, and return the visible panel."""
        if not self.model("inspect"):
            # Unlike the button, the action also works before a lesson introduces it.
            self.page.evaluate("raftviz.dispatch({type: 'inspect', open: true})")
        drawer = self.page.get_by_role("region", name="Inspect", exact=True)
        expect(drawer.get_by_role("heading", name="Inspect", exact=True)).to_be_attached()
        if view is not None:
            tab, name = VIEWS[view]
            drawer.get_by_role("tab", name=re.compile(f"^{re.escape(tab)}")).click()
            self.settle()
            switch = drawer.locator(".tab-views").get_by_role("button", name=name, pressed=False)
            if name and switch.is_visible():
                switch.click()
        self.settle()
        return drawer.get_by_role("tabpanel")

    def log_entries(self, node: str) -> Locator:
        """Open the Logs tab, and return the cells of a node's column that are not empty."""
        return self.inspect("Logs").locator(f'td[data-log="{node}"][title]')

    def close_inspect(self) -> None:
        """Close the Inspect drawer if it is open."""
        if self.model("inspect"):
            self.page.locator(".tab-bar > button:visible").click()
            self.settle()

    def unfold(self, name: str) -> Locator:
        """Wait for a dialog or a menu, show all of its folded choices, and return it."""
        dialog = self.page.get_by_role("dialog", name=name, exact=True)
        expect(dialog).to_be_visible()
        while (folded := dialog.locator("details:not([open]) > summary")).count():
            folded.first.click()
        return dialog

    def open_overflow(self) -> Locator:
        """Open the header's overflow menu with its submenus, and return it."""
        self.press("More options")
        return self.unfold("More options")

    def share(self) -> Locator:
        """Open Share with the choices under More, and return it."""
        self.press("Share")
        return self.unfold("Share")

    def overflow(self, item: str) -> None:
        """Choose an item from the header's overflow menu."""
        self.open_overflow().get_by_text(item, exact=True).click()
        self.settle()

    def arrange(self, name: str) -> None:
        """Switch to "Ring" or "Rows" if necessary, and wait until the stage shows it."""
        self.settle()
        picture = self.page.locator("#stage .stage-picture")
        if picture.get_attribute("data-arrangement") != name.lower():
            self.press(name)
        expect(picture).to_have_attribute("data-arrangement", name.lower())

    def tools(self) -> Locator:
        """Return the sandbox tools. In a lesson, press "Try it" first if they are hidden."""
        tools = self.page.get_by_role("toolbar", name="Tools")
        if self.model("lesson?.id") and not self.model("trying"):
            self.press("Try it")
        return tools

    def tool(self, item: str, menu: str = "More") -> None:
        """Choose an item, by the start of its label, from More or its "Inject bug" menu."""
        self.tools().get_by_role("button", name="More", exact=True).click()
        items = self.page.get_by_role("menu").locator("[role^=menuitem]")
        if menu != "More":
            items.filter(has_text=menu).click()
        items.filter(has_text=re.compile(f"^{re.escape(item)}")).first.click()
        self.settle()

    def open_setup(self) -> Locator:
        """Open the Settings panel, and return it."""
        self.page.locator("#cluster-button").click()
        form = self.page.get_by_role("dialog", name="Settings")
        form.locator(".settings").wait_for()
        return form

    def submit_setup(self) -> None:
        """Press New sandbox, and wait for the new sandbox, which starts paused."""
        submit = self.button("New sandbox")
        submit.evaluate("button => Object.assign(button, { name: 'play', value: 'no' })")
        with self.page.expect_navigation():
            submit.click()
        self.wait_until_open()

    def menu(self) -> Locator:
        """Return the context menu."""
        return self.page.get_by_role("dialog", name="Actions", exact=True)

    def choose(self, verb: str) -> None:
        """Choose an item from the open context menu, looking under "All actions" if necessary."""
        self.settle()
        expect(self.menu()).to_be_visible()
        item = self.menu().get_by_role("button", name=verb, exact=True)
        more = self.menu().get_by_role("button", name="All actions", exact=True)
        if not item.is_visible() and more.is_visible():
            more.click()
        item.click()
        self.settle()

    def do_to_node(self, name: str, verb: str) -> None:
        """Choose an item from a node's context menu."""
        self.settle()
        self.node(name).click()
        self.choose(verb)

    def request_form(self) -> Locator:
        """Open the form beside Write, and return it."""
        self.settle()
        self.page.locator("[data-tool=choose-write]").click()
        return self.page.locator(".write-picker")

    def branches(self) -> Locator:
        """Open the tree of branches and return it; each branch is a treeitem."""
        return self.inspect("Branches").get_by_role("tree", name="Branches")

    def branch(self, name: str) -> Locator:
        """Return a branch in the tree by its stored name."""
        rows = self.branches().get_by_role("treeitem")
        return rows.filter(has=self.page.get_by_text(name, exact=True))

    def act(self, what: str) -> Locator:
        """Open the form titled `what` from the toolbar's More menu, and return it."""
        sheet = self.page.get_by_role("dialog", name=what)
        self.settle()
        if not sheet.is_visible():
            self.tool(f"{what}…")
        return sheet

    def seek(self, share: float) -> None:
        """Click the scrubber at a fraction of its length, above the marks, which are also
        clickable. In a lesson, the scrubber covers the current step.
        """
        self.settle()
        track = self.page.get_by_role("slider", name="Timeline", exact=True)
        box = track.bounding_box()
        assert box is not None
        self.page.mouse.click(box["x"] + box["width"] * share, box["y"] + box["height"] * 0.3)
        self.settle()

    def do(self, *commands: str) -> None:
        """Run commands, wait for all of their events, and jump to the end without animating."""
        for command in commands:
            self.page.evaluate(f"raftviz.dispatch({{type: 'command', command: {{{command}}}}})")
            error = self.evaluate("raftviz.model().error ?? raftviz.seekSeq(raftviz.last)")
            assert error is None, f"{command} failed: {error}"

    def speed(self, index: int) -> None:
        """Choose a preset speed: 0 is the slowest, 9 the fastest."""
        button = self.page.get_by_role("button", name=re.compile("^Speed: "))
        self.settle()
        needs_drawer = not button.is_visible()  # In a lesson, only the drawer has the button.
        if needs_drawer:
            self.inspect()
        button.click()
        self.page.get_by_role("slider", name="Speed").fill(str(SPEEDS[index]))
        self.page.keyboard.press("Escape")
        if needs_drawer:
            self.close_inspect()
        # Otherwise Space would open the menu again instead of toggling playback.
        self.page.evaluate("document.activeElement.blur()")


def elected(
    open_room: Callable[..., Room], path: str = "/sandbox?nodes=3&seed=1", **options: object
) -> Room:
    """Open a paused sandbox in which every node knows the leader."""
    room = open_room(path, **options)
    room.page.evaluate("raftviz.dispatch({type: 'rate', value: 1})")
    room.do("run_until: {leader: true}", "advance: 50")
    return room


def leader_of(room: Room) -> str:
    """Return the name of the leader."""
    return str(room.model("nodes.find(id => raftviz.model().view.nodes[id].state === 'leader')"))


def follower_of(room: Room) -> str:
    """Return the name of a node that is not the leader."""
    return str(room.model("nodes.find(id => raftviz.model().view.nodes[id].state !== 'leader')"))


COMMANDS = "events.filter((each) => each.kind === 'command').map((each) => Object.keys(each.data.command)[0])"
