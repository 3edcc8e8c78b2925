"""The Redis connection and this process's lease. While the lease is valid, no other process takes
its rooms.
"""

from __future__ import annotations

import logging
import re
import secrets
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Any
from urllib.parse import urlsplit

import redis
from redis.backoff import ConstantBackoff, NoBackoff
from redis.retry import Retry

from raftviz.errors import Error
from raftviz.server.core.errors import Code, Refusal
from raftviz.server.storage import redis_scripts
from raftviz.server.storage.redis_scripts import PROCESS

PATIENCE_SECONDS = 2.0
"""Timeout for a Redis command."""

CONNECTIONS = 32
"""Size of the connection pool, which all playing rooms share."""

AGAIN_SECONDS = 0.2
"""Delay before retrying a lost connection."""

_AWAY = "rooms.away"

_KINDS = (
    (redis.OutOfMemoryError, "redis.full"),
    ((redis.AuthenticationError, redis.exceptions.NoPermissionError), "redis.password"),
    (redis.exceptions.AuthenticationWrongNumberOfArgsError, "redis.password"),
    (redis.ResponseError, "redis.refuses"),
)
"""Error kind for each Redis exception. Any other exception means that Redis is unreachable."""

_DATABASE = re.compile(r"/?|/[0-9]+")

_log = logging.getLogger("raftviz.shared")


class Store:
    """Client for the Redis server at `url`. Failures raise RequestError and are logged once per
    outage.
    """

    def __init__(self, url: str, lease: float) -> None:
        self.process = secrets.token_hex(8)
        self.url = url
        self.lease = lease
        self.trouble = ""
        """The error kind that currently prevents writes, or "" if Redis is healthy."""
        self._error = ""
        self.lapsed = False
        """Whether the lease has expired and the rooms lost as a result have not been identified
        yet.
        """
        self._lasts_until = 0.0
        try:
            place = urlsplit(url)
            if place.scheme not in ("redis", "rediss") or not _DATABASE.fullmatch(place.path):
                raise ValueError
            self._place = f"{place.hostname or 'localhost'}:{place.port or 6379}"
            connections = redis.BlockingConnectionPool.from_url(
                url,
                max_connections=CONNECTIONS,
                timeout=PATIENCE_SECONDS,
                socket_timeout=PATIENCE_SECONDS,
                socket_connect_timeout=PATIENCE_SECONDS,
                retry=Retry(NoBackoff(), 0),
            )
        except ValueError:
            raise Error(kind="setting.redis", where="RAFTVIZ_REDIS_URL") from None
        self._redis = redis.Redis(connection_pool=connections)
        self._scripts = {
            text: self._redis.register_script(text)
            for name, text in vars(redis_scripts).items()
            if name.isupper() and "redis." in text
        }

    def run(self, script: str, keys: Sequence[str], *values: Any) -> Any:
        """Run a Lua script from `redis_scripts` and return its result. Raises RequestError."""
        return self._ask(self._scripts[script], keys, values)

    def do(self, *command: Any) -> Any:
        """Execute a Redis command and return its result. Raises RequestError."""
        return self._ask(self._redis.execute_command, *command)

    def _ask(self, ask: Any, *arguments: Any) -> Any:
        try:
            answer = ask(*arguments)
        except redis.RedisError as error:
            kind = next((kind for known, kind in _KINDS if isinstance(error, known)), _AWAY)
            if kind == "redis.refuses" and "DB index" in str(error):
                kind = "redis.database"
            new = kind != self.trouble
            self.trouble, self._error = kind, type(error).__name__
            if new:
                _log.warning("Redis at %s: %s", self._place, self.refusal().message)
            raise self.refusal() from None
        if self.trouble == _AWAY:
            self._recover()
        return answer

    def refusal(self) -> Refusal:
        """Return the error that describes the current Redis outage."""
        return Refusal(Code.BUSY, kind=self.trouble or _AWAY, why=self._error)

    def _recover(self) -> None:
        if self.trouble:
            _log.warning("Redis at %s: all goes on again", self._place)
        self.trouble = ""

    def _try_writing(self) -> None:
        """Test Redis with a write that allocates memory, because a full Redis still accepts many
        other commands.
        """
        self.do("SET", PROCESS + self.process, 1, "PX", round(self.lease * 1000))
        self._recover()

    @property
    def lasts(self) -> bool:
        """Whether this process's lease is still valid."""
        return time.monotonic() < self._lasts_until

    def renew(self) -> None:
        """Renew this process's lease. Raises RequestError."""
        begun = time.monotonic()
        span = round(self.lease * 1000)
        if not self.do("PEXPIRE", PROCESS + self.process, span):
            self.lapsed = True
            self.do("SET", PROCESS + self.process, 1, "PX", span)
        self._lasts_until = begun + self.lease
        with suppress(Refusal):  # The lease has been renewed regardless.
            self._try_writing()

    def dead(self, processes: Iterable[str]) -> set[str]:
        """Return those of `processes` whose lease has expired."""
        return {each for each in processes if not self.do("EXISTS", PROCESS + each)}

    def listeners(self, *channels: str) -> list[int]:
        """Return the number of subscribers to each channel. Raises RequestError."""
        return [number for _, number in self._ask(self._redis.pubsub_numsub, *channels)]

    def end(self, process: str) -> None:
        """Revoke the lease of a dead or stopping process, so that peers need not wait for it to
        expire.
        """
        self.do("DEL", PROCESS + process)


def lasting_connection() -> dict[str, Any]:
    """Return the connection options for a subscriber that blocks indefinitely and always
    reconnects.
    """
    return {
        "socket_timeout": None,
        "socket_connect_timeout": PATIENCE_SECONDS,
        "socket_keepalive": True,
        "retry": Retry(ConstantBackoff(AGAIN_SECONDS), -1),
    }
