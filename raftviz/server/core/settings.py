"""Server settings, read from the RAFTVIZ_* environment variables."""

import json
import os
import re
import sys
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from platformdirs import user_data_path

from raftviz.errors import Error, format_user_value
from raftviz.server.core.proxy import Deployment, IpNetwork, parse_networks, parse_prefix

HOST, PORT = "127.0.0.1", 5000
DATA_MB, DAYS = 1000, 30
MAX_COUNT = 1_000_000
MIN_TEACHER_KEY_LENGTH = 8
LEASE, MIN_LEASE, MAX_LEASE = 3.0, 0.5, 60.0

_SECONDS = re.compile(r"[0-9]{1,3}(\.[0-9]{1,3})?")

_DESKTOP = ("DISPLAY", "WAYLAND_DISPLAY")


@dataclass(frozen=True, slots=True)
class Settings:
    """Parsed server settings.

    - RAFTVIZ_HOST, RAFTVIZ_PORT: where to listen. The port is None if the user gave none.
    - RAFTVIZ_STRICT_PORT: yes or no, whether a taken port is an error. If it is None, that depends
      on where the port came from.
    - RAFTVIZ_OPEN: whether to open the browser: yes, no, or auto (only on a desktop).
    - RAFTVIZ_LESSONS: additional lesson files, separated as in PATH or given as a JSON list.
    - RAFTVIZ_PREFIX, RAFTVIZ_PROXIES: the URL prefix and the trusted proxies.
    - RAFTVIZ_DATA: the folder for persisted rooms, or "none" to keep rooms only in memory.
    - RAFTVIZ_DAYS, RAFTVIZ_DATA_MB: how long rooms are stored after their last visit, and their
      total size limit.
    - RAFTVIZ_METRICS: the networks allowed to read the metrics.
    - RAFTVIZ_LOG: the log format, text or json.
    - RAFTVIZ_REDIS_URL: a Redis server through which several processes share rooms. It replaces
      RAFTVIZ_DATA.
    - RAFTVIZ_LEASE: the seconds after which other processes take over an unresponsive process's
      rooms.
    - RAFTVIZ_TEACHER_KEY: the key that is needed to read presenter notes, answer keys and solutions.
      Without it, the server generates one. "none" makes them public, and the generated key then
      protects only the list of classes.
    - RAFTVIZ_NETWORK_BUTTON: yes or no, whether the Teach dialog may open the server to the network.
    - RAFTVIZ_ENGINE: yes or no, whether lecture files get the engine. `raftviz export` reads it too.
    """

    host: str
    port: int | None
    open_browser: bool
    lesson_files: list[str]
    deployment: Deployment
    data: Path | None = None
    data_bytes: int = DATA_MB * 1_000_000
    days: int = DAYS
    metrics: tuple[IpNetwork, ...] = ()
    redis: str = ""
    lease: float = LEASE
    teacher_key: str | None = field(default=None, repr=False)
    """The user's own key, "" if the answers are public, or None by default."""
    network_button: bool = True
    json_log: bool = False
    strict_port: bool | None = None
    engine: bool = True

    @property
    def is_service(self) -> bool:
        """Whether the server is set up for a proxy or as a service, rather than for one person.

        A service's output is kept in a log, so it must not print a link that signs in.
        """
        deployment = self.deployment
        return bool(deployment.proxies or deployment.prefix or self.redis or self.json_log)

    @property
    def protects_answers(self) -> bool:
        """Whether presenter notes, answer keys and solutions need the teacher key."""
        return self.teacher_key != ""

    @property
    def offers_network_access(self) -> bool:
        """Whether the server's owner may open it to the network."""
        return self.network_button and not self.is_service

    @property
    def data_folder(self) -> Path | None:
        """The data folder, unless rooms are kept in Redis or only in memory."""
        return None if self.redis else self.data

    @classmethod
    def from_environment(cls, environment: Mapping[str, str]) -> Settings:
        """Parse the settings from `environment`, using defaults for missing or empty variables. Raises Error."""
        log = environment.get("RAFTVIZ_LOG") or "text"
        if log not in ("text", "json"):
            raise Error(kind="setting.log", where="RAFTVIZ_LOG", text=format_user_value(log))
        return cls(
            environment.get("RAFTVIZ_HOST") or HOST,
            _port(environment.get("RAFTVIZ_PORT") or ""),
            _should_open_browser(environment.get("RAFTVIZ_OPEN") or "auto"),
            _files(environment.get("RAFTVIZ_LESSONS") or ""),
            Deployment(
                parse_prefix(environment.get("RAFTVIZ_PREFIX") or ""),
                _networks(environment, "RAFTVIZ_PROXIES"),
            ),
            _folder(environment.get("RAFTVIZ_DATA") or ""),
            _count(environment, "RAFTVIZ_DATA_MB", DATA_MB) * 1_000_000,
            _count(environment, "RAFTVIZ_DAYS", DAYS),
            _networks(environment, "RAFTVIZ_METRICS"),
            environment.get("RAFTVIZ_REDIS_URL") or "",
            _seconds(environment, "RAFTVIZ_LEASE", LEASE),
            _teacher_key(environment.get("RAFTVIZ_TEACHER_KEY") or ""),
            _yes_or_no(environment, "RAFTVIZ_NETWORK_BUTTON") is not False,
            log == "json",
            _yes_or_no(environment, "RAFTVIZ_STRICT_PORT"),
            wants_engine(environment),
        )

    @classmethod
    def for_program(cls, environment: Mapping[str, str]) -> Settings:
        """Return the settings for a server that runs the user's program. Raises Error.

        It listens on loopback, cannot be opened to the network, stores nothing and has no teacher
        key, whatever `environment` says.
        """
        names = ("RAFTVIZ_PORT", "RAFTVIZ_STRICT_PORT", "RAFTVIZ_OPEN", "RAFTVIZ_ENGINE")
        kept = {name: environment.get(name, "") for name in names}
        fixed = {
            "RAFTVIZ_DATA": "none",
            "RAFTVIZ_NETWORK_BUTTON": "no",
            "RAFTVIZ_TEACHER_KEY": "none",
        }
        return replace(cls.from_environment(kept | fixed), deployment=Deployment(local_only=True))


def wants_engine(environment: Mapping[str, str]) -> bool:
    """Return whether lecture files get the engine. Raises Error."""
    return _yes_or_no(environment, "RAFTVIZ_ENGINE") is not False


def _yes_or_no(environment: Mapping[str, str], name: str) -> bool | None:
    text = environment.get(name)
    if not text:
        return None
    if text not in ("yes", "no", "1", "0"):
        raise Error(kind="setting.yes_no", where=name, text=format_user_value(text))
    return text in ("yes", "1")


def _teacher_key(text: str) -> str | None:
    if not text:
        return None
    key = text.strip()
    if key.lower() == "none":
        return ""
    check_key_length(key, "RAFTVIZ_TEACHER_KEY")
    return key


def check_key_length(key: str, where: str) -> None:
    """Raise Error if the key that was read from `where` is short enough to guess."""
    if len(key) < MIN_TEACHER_KEY_LENGTH:
        raise Error(kind="setting.teacher_key", where=where, least=str(MIN_TEACHER_KEY_LENGTH))


def _networks(environment: Mapping[str, str], name: str) -> tuple[IpNetwork, ...]:
    return parse_networks(environment.get(name) or "", name)


def _folder(text: str) -> Path | None:
    if text.lower() == "none":
        return None
    return Path(text).expanduser() if text else user_data_path("raftviz", appauthor=False)


def _count(environment: Mapping[str, str], name: str, default: int) -> int:
    text = environment.get(name) or str(default)
    if not text.isascii() or not text.isdigit() or not 0 < int(text) <= MAX_COUNT:
        raise Error(
            kind="setting.count", where=name, text=format_user_value(text), most=str(MAX_COUNT)
        )
    return int(text)


def _seconds(environment: Mapping[str, str], name: str, default: float) -> float:
    text = environment.get(name) or str(default)
    if not _SECONDS.fullmatch(text) or not MIN_LEASE <= float(text) <= MAX_LEASE:
        params = {"least": f"{MIN_LEASE:g}", "most": f"{MAX_LEASE:g}"}
        raise Error(kind="setting.seconds", where=name, text=format_user_value(text), **params)
    return float(text)


def _port(text: str) -> int | None:
    if not text:
        return None
    if not text.isascii() or not text.isdigit() or int(text) > 65_535:
        raise Error(kind="setting.port", where="RAFTVIZ_PORT", text=format_user_value(text))
    return int(text)


def _files(text: str) -> list[str]:
    """Parse RAFTVIZ_LESSONS into file names.

    The name of an existing file is not split, even if it has a separator.
    """
    if text.startswith("["):
        with suppress(ValueError):
            return [str(name) for name in json.loads(text)]
    if os.path.isfile(text):
        return [text]
    return [name for name in text.split(os.pathsep) if name]


def _should_open_browser(text: str) -> bool:
    if text == "auto":
        on_desktop = sys.platform in ("darwin", "win32") or any(map(os.environ.get, _DESKTOP))
        return on_desktop and not os.environ.get("CI") and not os.environ.get("SSH_CONNECTION")
    if text not in ("yes", "no", "1", "0"):
        raise Error(kind="setting.open", where="RAFTVIZ_OPEN", text=format_user_value(text))
    return text in ("yes", "1")
