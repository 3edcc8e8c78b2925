"""Helpers for checking what a student's phone shows of a poll."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Any

from playwright.sync_api import BrowserContext

from tests.browser.room import Room
from tests.server.process import Client, Server

SMALL_PHONE = {"viewport": {"width": 390, "height": 664}, "has_touch": True, "is_mobile": True}

SHOWS_OWN_CHOICE = """() => {
  const box = (selector) => document.querySelector(selector).getBoundingClientRect();
  const own = box('li:has(> [data-mine])');
  return own.top >= box('#class-question').bottom - 1 && own.bottom <= box('.class-question-ends').top + 1;
}"""
"""Returns whether the student's choice and its explanation are between the heading and the status."""

_IS_OPEN = "model.connection === 'open'"
_HIDDEN_CHOICES = """() => [...document.querySelectorAll('button.class-choice')].filter((choice) => {
    const { left, top, bottom } = choice.getBoundingClientRect();
    return [top + 3, bottom - 3].some((y) => !choice.contains(document.elementFromPoint(left + 20, y)));
}).map((choice) => choice.dataset.letter)"""


class Ballot:
    """A class with a teacher on a socket and a student in a browser."""

    def __init__(self, teacher: Client, student: Room) -> None:
        self.teacher, self.student = teacher, student
        self._presses = 0

    def move_to(self, lesson: str) -> None:
        """Move the class to another lesson, and wait for the student's new page."""
        with self.student.page.expect_navigation():
            self.teacher.request_ok("goto", {"lesson": lesson})
        self.student.wait_for(_IS_OPEN)

    def ask_step(self, step: int) -> None:
        """Move the class to a 0-based step, and wait for its poll."""
        self._presses += 1
        version = self.student.model("classroom.progress?.version ?? 0")
        press = {"button": "go", "step": step, "device": "test", "number": self._presses}
        state = self.teacher.request_ok("press", {**press, "version": version})["class"]
        self._wait_for_poll(state["question"]["id"])

    def ask(self, **request: Any) -> None:
        """Ask the teacher's own question or a practice question, and wait for it."""
        self._wait_for_poll(self.teacher.request_ok("ask", request)["question"])

    def hidden_choices(self) -> list[str]:
        """Return the letters of the choices that are not fully in view."""
        letters: list[str] = self.student.evaluate(_HIDDEN_CHOICES)
        return letters

    def _wait_for_poll(self, question: int) -> None:
        self.student.wait_for(f"model.classroom.question?.id === {question}")
        self.student.page.wait_for_selector("[data-ballot] button.class-choice")


@contextmanager
def open_ballot(phone: BrowserContext, server: Server, **source: Any) -> Iterator[Ballot]:
    """Start a class in a lesson or a sandbox, and join it on the phone."""
    with closing(Client(server)) as teacher:
        room = teacher.open(**source)["room"]
        teacher.request_ok("teach", {"on": True})
        student = Room(phone.new_page())
        student.page.goto(f"{server.url}/room/{room}")
        student.wait_for(_IS_OPEN)
        yield Ballot(teacher, student)
