"""What a person sets for a server by variables of the environment: RAFTVIZ_HOST, RAFTVIZ_PORT and others."""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from platformdirs import user_data_path

from raftviz.errors import Error, shown
from raftviz.server.core.proxy import Deployment, IpNetwork, networks_of, prefix_of

HOST, PORT = "127.0.0.1", 5000
DATA_MB, DAYS = 1000, 30
MOST = 1_000_000
LEASE, SHORTEST, LONGEST = 3.0, 0.5, 60.0

_SECONDS = re.compile(r"[0-9]{1,3}(\.[0-9]{1,3})?")

_DESKTOP = ("DISPLAY", "WAYLAND_DISPLAY")


@dataclass(frozen=True, slots=True)
class Settings:
    """How to serve.

    RAFTVIZ_HOST and RAFTVIZ_PORT say where; the next free port is taken where that one is not free.
    RAFTVIZ_OPEN says whether to open the browser: yes, no, or auto (only on a desktop).
    RAFTVIZ_LESSONS names lesson files to offer beside the shipped ones, separated as in PATH or as a list of JSON.
    RAFTVIZ_PREFIX and RAFTVIZ_PROXIES say how the server is reached.
    RAFTVIZ_DATA names the folder in which rooms are kept, or "none" to keep them in memory alone; RAFTVIZ_DAYS says
    for how long after the last visit, and RAFTVIZ_DATA_MB how much they may take.
    RAFTVIZ_METRICS names who may read the server's figures; RAFTVIZ_LOG says whether the log is text or json.
    RAFTVIZ_REDIS_URL names a Redis by which several processes share all rooms, in place of RAFTVIZ_DATA; RAFTVIZ_LEASE
    says after how many seconds of silence others take over the rooms of one.
    """

    host: str
    port: int
    opens: bool
    lesson_files: list[str]
    deployment: Deployment
    data: Path | None = None
    data_bytes: int = DATA_MB * 1_000_000
    days: int = DAYS
    metrics: tuple[IpNetwork, ...] = ()
    redis: str = ""
    lease: float = LEASE

    @classmethod
    def of(cls, environment: Mapping[str, str]) -> Settings:
        """Read them; what is left out or empty is as usual. Raises Error."""
        log = environment.get("RAFTVIZ_LOG") or "text"
        if log not in ("text", "json"):
            raise Error(kind="setting.log", where="RAFTVIZ_LOG", text=shown(log))
        return cls(
            environment.get("RAFTVIZ_HOST") or HOST,
            _port(environment.get("RAFTVIZ_PORT") or str(PORT)),
            _opens(environment.get("RAFTVIZ_OPEN") or "auto"),
            _files(environment.get("RAFTVIZ_LESSONS") or ""),
            Deployment(
                prefix_of(environment.get("RAFTVIZ_PREFIX") or ""),
                _networks(environment, "RAFTVIZ_PROXIES"),
            ),
            _folder(environment.get("RAFTVIZ_DATA") or ""),
            _count(environment, "RAFTVIZ_DATA_MB", DATA_MB) * 1_000_000,
            _count(environment, "RAFTVIZ_DAYS", DAYS),
            _networks(environment, "RAFTVIZ_METRICS"),
            environment.get("RAFTVIZ_REDIS_URL") or "",
            _seconds(environment, "RAFTVIZ_LEASE", LEASE),
        )


def _networks(environment: Mapping[str, str], name: str) -> tuple[IpNetwork, ...]:
    return networks_of(environment.get(name) or "", name)


def _folder(text: str) -> Path | None:
    if text.lower() == "none":
        return None
    return Path(text).expanduser() if text else user_data_path("raftviz", appauthor=False)


def _count(environment: Mapping[str, str], name: str, usual: int) -> int:
    text = environment.get(name) or str(usual)
    if not text.isascii() or not text.isdigit() or not 0 < int(text) <= MOST:
        raise Error(kind="setting.count", where=name, text=shown(text), most=str(MOST))
    return int(text)


def _seconds(environment: Mapping[str, str], name: str, usual: float) -> float:
    text = environment.get(name) or str(usual)
    if not _SECONDS.fullmatch(text) or not SHORTEST <= float(text) <= LONGEST:
        facts = {"least": f"{SHORTEST:g}", "most": f"{LONGEST:g}"}
        raise Error(kind="setting.seconds", where=name, text=shown(text), **facts)
    return float(text)


def _port(text: str) -> int:
    if not text.isascii() or not text.isdigit() or int(text) > 65_535:
        raise Error(kind="setting.port", where="RAFTVIZ_PORT", text=shown(text))
    return int(text)


def _files(text: str) -> list[str]:
    """Return the names of files; of one file, also where its name holds what separates others."""
    if text.startswith("["):
        with suppress(ValueError):
            return [str(name) for name in json.loads(text)]
    if os.path.isfile(text):
        return [text]
    return [name for name in text.split(os.pathsep) if name]


def _opens(text: str) -> bool:
    if text == "auto":
        on_desktop = sys.platform in ("darwin", "win32") or any(map(os.environ.get, _DESKTOP))
        return on_desktop and not os.environ.get("CI") and not os.environ.get("SSH_CONNECTION")
    if text not in ("yes", "no", "1", "0"):
        raise Error(kind="setting.open", where="RAFTVIZ_OPEN", text=shown(text))
    return text in ("yes", "1")
