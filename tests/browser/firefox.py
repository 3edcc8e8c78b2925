"""Minimal WebDriver BiDi client for the installed Firefox.

Playwright supports only its own Firefox builds, or needs features that Firefox still lacks.
"""

import base64
import itertools
import json
import os
import re
import subprocess
import tempfile
import threading
from pathlib import Path
from typing import IO, Any

import websocket

from tests.browser.window import Window
from tests.conventions.files import ROOT
from tests.server.process import DEADLINE

QUIET = {
    "app.normandy.enabled": False,
    "browser.download.dir": "",
    "browser.download.folderList": 2,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "services.settings.server": "data:,",
}
"""Preferences that disable background traffic and allow a custom download folder."""


def _drain(output: IO[str]) -> None:
    with output:
        output.read()


class Firefox(Window):
    """One window of a new Firefox process. `console_errors` collects console errors and warnings.

    It asks pages for reduced motion unless it `animates`, because animation is costly to draw.
    """

    def __init__(
        self, path: str, width: int = 1440, height: int = 900, *, animates: bool = False
    ) -> None:
        # Firefox installed as a snap can access only non-hidden paths in the home folder.
        (ROOT / "test-output").mkdir(exist_ok=True)
        self._folder = tempfile.TemporaryDirectory(dir=ROOT / "test-output", prefix="firefox-")
        self.downloads = Path(self._folder.name) / "downloads"
        prefs = {
            **QUIET,
            "browser.download.dir": str(self.downloads),
            "ui.prefersReducedMotion": int(not animates),
        }
        lines = [
            f"user_pref({json.dumps(key)}, {json.dumps(value)});" for key, value in prefs.items()
        ]
        (Path(self._folder.name) / "user.js").write_text("\n".join(lines), "utf-8")
        self._process = subprocess.Popen(
            [
                path,
                "--headless",
                "--no-remote",
                "--profile",
                self._folder.name,
                "--remote-debugging-port",
                "0",
            ],
            env={**os.environ, "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        )
        self._numbers = itertools.count(1)
        self.console_errors: list[str] = []
        self._socket = websocket.create_connection(
            f"{self._address()}/session", timeout=DEADLINE, suppress_origin=True
        )
        self.command("session.new", capabilities={})
        self.command("session.subscribe", events=["log.entryAdded"])
        self._viewport = {"width": width, "height": height}
        self._use_tab(self.command("browsingContext.getTree")["contexts"][0]["context"])

    def _use_tab(self, tab: str) -> None:
        self._page = tab
        self.command("browsingContext.setViewport", context=tab, viewport=self._viewport)

    def reset(self) -> None:
        """Replace the tab with one that has empty storage, which is faster than a new Firefox."""
        old, user = self._page, self.command("browser.createUserContext")["userContext"]
        new = self.command("browsingContext.create", type="tab", userContext=user)["context"]
        self.command("browsingContext.close", context=old)
        self._use_tab(new)
        self.console_errors.clear()

    def _address(self) -> str:
        """Read Firefox's output until it prints its BiDi address, and return that address."""
        output = self._process.stdout
        assert output is not None
        lines = []
        for line in output:
            if found := re.search(r"BiDi listening on (ws://\S+)", line):
                # Keep reading, or Firefox would block on a full pipe.
                threading.Thread(target=_drain, args=(output,), daemon=True).start()
                return found[1]
            lines.append(line)
        raise AssertionError(f"Firefox did not start: {''.join(lines)}")

    def command(self, method: str, **parameters: Any) -> dict[str, Any]:
        """Run a WebDriver BiDi command and return its result."""
        number = next(self._numbers)
        self._socket.send(json.dumps({"id": number, "method": method, "params": parameters}))
        while True:
            answer = json.loads(self._socket.recv())
            if answer.get("method") == "log.entryAdded":
                entry = answer["params"]
                if entry["level"] in ("error", "warn"):
                    self.console_errors.append(entry["text"])
            elif answer.get("id") == number:
                assert answer["type"] == "success", answer
                return dict(answer["result"])

    def open(self, address: str) -> None:
        """Navigate to a URL."""
        self.command("browsingContext.navigate", context=self._page, url=address, wait="complete")

    def evaluate(self, script: str) -> Any:
        """Evaluate a JavaScript expression in the page, await it, and return its value."""
        answer = self.command(
            "script.evaluate",
            expression=f"(async () => JSON.stringify(await ({script})) ?? 'null')()",
            target={"context": self._page},
            awaitPromise=True,
        )
        assert answer["type"] == "success", answer["exceptionDetails"]["text"]
        return json.loads(answer["result"]["value"])

    def perform(self, actions: list[dict[str, Any]]) -> None:
        """Perform WebDriver input actions."""
        self.command("input.performActions", context=self._page, actions=actions)

    def choose_file(self, selector: str, file: Path) -> None:
        """Choose a file in the file input that a CSS selector names."""
        locator = {"type": "css", "value": selector}
        found = self.command("browsingContext.locateNodes", context=self._page, locator=locator)
        element = {"sharedId": found["nodes"][0]["sharedId"]}
        self.command("input.setFiles", context=self._page, element=element, files=[str(file)])

    def screenshot(self) -> bytes:
        """Return a screenshot as PNG."""
        return base64.b64decode(
            self.command("browsingContext.captureScreenshot", context=self._page)["data"]
        )

    def print(self) -> bytes:
        """Print the page, and return the PDF."""
        return base64.b64decode(self.command("browsingContext.print", context=self._page)["data"])

    def close(self) -> None:
        """Quit Firefox and delete its profile."""
        self.command("browser.close")
        self._socket.close()
        self._process.wait(DEADLINE)
        self._folder.cleanup()
