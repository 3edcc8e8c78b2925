"""Test actions in a browser that WebDriver controls, independent of its protocol."""

import json
import time
from abc import ABC, abstractmethod
from typing import Any

from raftviz.course.lessons.model import Run
from tests.server.process import DEADLINE

LINES = "[...document.querySelectorAll('[data-node-line]')].map((each) => each.textContent)"

BUTTON = """
(name) => {
  const label = (each) => each.getAttribute('aria-label') ?? [...each.childNodes]
    .filter((part) => !part.ariaHidden).map((part) => part.textContent).join('');
  const called = (each) => label(each).trim().replace(/^(Next step): .+/, '$1') === name;
  const enabled = (each) => !each.disabled && each.ariaDisabled !== 'true';
  const all = [...document.querySelectorAll('button, label')];
  const button = all.find((each) => called(each) && each.checkVisibility() && enabled(each));
  if (!button) return null;
  button.scrollIntoView({ block: 'nearest' });
  const { left, top, width, height } = button.getBoundingClientRect();
  const [x, y] = [Math.round(left + width / 2), Math.round(top + height / 2)];
  return button.contains(document.elementFromPoint(x, y)) ? [x, y] : null;
}
"""
"""Script that returns the center of a visible, enabled button, or null if none is clickable."""

POLL_SECONDS = 0.03
"""The pause between two polls, which would otherwise take a whole core."""


class Window(ABC):
    """One browser window."""

    @abstractmethod
    def evaluate(self, script: str) -> Any:
        """Evaluate a JavaScript expression in the page, await it, and return its value."""

    @abstractmethod
    def perform(self, actions: list[dict[str, Any]]) -> None:
        """Perform WebDriver input actions."""

    def wait_for(self, script: str) -> Any:
        """Wait until an expression is truthy, and return its value."""
        deadline = time.monotonic() + DEADLINE
        while not (found := self.evaluate(script)):
            assert time.monotonic() < deadline, f"timed out waiting for {script}"
            time.sleep(POLL_SECONDS)
        return found

    def expect(self, script: str, value: Any) -> None:
        """Wait until an expression equals `value`."""
        deadline = time.monotonic() + DEADLINE
        while (found := self.evaluate(script)) != value:
            assert time.monotonic() < deadline, f"{script} is {found!r}, not {value!r}"
            time.sleep(POLL_SECONDS)

    def press(self, name: str) -> None:
        """Click the button with this exact name. "Next step" may be followed by a move."""
        x, y = self.wait_for(f"({BUTTON})({json.dumps(name)})")
        mouse = [
            {"type": "pointerMove", "x": x, "y": y},
            {"type": "pointerDown", "button": 0},
            {"type": "pointerUp", "button": 0},
        ]
        self.perform([{"type": "pointer", "id": "mouse", "actions": mouse}])

    def follow(self, lesson: Run) -> None:
        """Step through the open lesson, and check each step's title and state lines."""
        for step in lesson.steps:
            self.expect("document.querySelector('.lesson h2')?.textContent", step.title)
            self.expect(LINES, step.lines)
            if step is not lesson.steps[-1]:
                self.press("Skip question" if step.ask or step.predict else "Next step")
