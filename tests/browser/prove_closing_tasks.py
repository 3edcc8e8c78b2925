"""Every closing task of the course, in one lecture file without a network.

Each task is started in the page, and its commands (`closing_tasks.yaml`) must give the events that
they give outside a browser. Run this after you change a task, or what a file's engine contains.
"""

import json
from collections.abc import Iterator
from urllib.parse import parse_qs

import pytest
from playwright.sync_api import Browser, Page, expect

from raftviz import Simulation
from raftviz.course import lessons
from raftviz.course.lessons import Run
from raftviz.server.content.sandbox import start_sandbox
from raftviz.server.content.sandbox_query import parse_sandbox_query
from raftviz.server.core.limits import Limits
from tests.browser.closing_tasks import Task, tasks_of
from tests.browser.live_page import open_item
from tests.browser.room import Room
from tests.live_file import write_live_file

SHORT_CASE = "test_closing_tasks_can_be_done[same-partition]"


EVENTS = """(count) => Array.from({ length: count }, (_, at) => raftviz.store.journal().event(at + 1))
  .map((event) => [event?.kind, event?.node ?? null])"""


def _selected(request: pytest.FixtureRequest) -> list[str]:
    """List the lessons that this run covers, and one that a task links to."""
    cases = (each for each in request.session.items if each.path == request.path)
    return list(dict.fromkeys([*(each.callspec.params["name"] for each in cases), "check-quorum"]))


@pytest.fixture(scope="module")
def course(
    browser: Browser,
    lecture_engine: str,
    tmp_path_factory: pytest.TempPathFactory,
    request: pytest.FixtureRequest,
) -> Iterator[Page]:
    """Open one file for all cases, so that Python starts only once."""
    path = tmp_path_factory.mktemp("course") / "course.html"
    write_live_file(path, lecture_engine, *_selected(request))
    with browser.new_context(offline=True, reduced_motion="reduce") as context:
        page = context.new_page()
        page.goto(path.as_uri())
        yield page


def _do(room: Room, task: Task, simulation: Simulation) -> None:
    """Run a task's commands as one action, and compare their events with the simulation's."""
    room.page.evaluate("commands => raftviz.dispatch({type: 'gesture', commands})", task.commands)
    room.wait_for("!raftviz.hasPendingCommands")
    assert bool(room.model("error")) == task.is_refused, room.model("error")
    if task.is_refused:
        return
    for command in task.commands:
        simulation.do(command)
    expected = [[each.kind, each.node] for each in simulation.events]
    assert room.page.evaluate(EVENTS, len(expected)) == expected
    if task.compare:
        target = json.dumps(f"protocol:{task.compare}")
        room.evaluate(f"raftviz.dispatch({{type: 'compare', target: {target}}})")
        expect(room.page.locator(".stage-picture:visible")).to_have_count(2)
        room.evaluate("raftviz.dispatch({type: 'leaveCompare'})")


def _start(room: Room, index: int, task: Task) -> None:
    """Start an experiment for a task, with its own button if it has one."""
    branch = room.model("branch")
    if task.has_start_button:
        room.evaluate(f"raftviz.dispatch({{type: 'task', index: {index}}})")
        room.settle()
        room.page.locator("#lesson .task-start").dispatch_event("click")
    else:
        room.evaluate(f"raftviz.dispatch({{type: 'task', index: {index}, step: {task.step}}})")
    room.wait_for(f"model.branch !== {json.dumps(branch)}")


def _do_in_lesson(room: Room, run: Run, tasks: list[Task]) -> None:
    room.evaluate("raftviz.dispatch({type: 'tryOut'})")
    room.wait_for("!model.lesson")
    listed = room.evaluate("raftviz.model().session.lesson.try.split('<li').length - 1")
    assert listed == len(tasks)
    for index, task in enumerate(tasks):
        if not task.sandbox:
            _start(room, index, task)
            _do(room, task, run.simulation.fork(run.steps[task.step].end_seq))


@pytest.mark.parametrize("name", lessons.ORDER)
def test_closing_tasks_can_be_done(course: Page, name: str) -> None:
    run = lessons.run(lessons.find(name))
    tasks = tasks_of(run)
    place = course.locator("li[data-lesson]").evaluate_all(
        "(items, name) => items.findIndex((each) => each.dataset.lesson === name) + 1", name
    )
    _do_in_lesson(open_item(course, f"{place}.{len(run.steps)}"), run, tasks)
    for task in (each for each in tasks if each.sandbox):
        query = f"{task.sandbox}&seed=1"
        start = start_sandbox(parse_sandbox_query(parse_qs(query)), Limits())
        _do(open_item(course, f"sandbox/sandbox?{query}&play=no"), task, start.branch.simulation)
