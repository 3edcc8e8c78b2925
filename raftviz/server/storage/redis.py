"""The Redis connection, and the lease that keeps other processes from claiming this one's rooms."""

from __future__ import annotations

import logging
import re
import secrets
import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from typing import Any
from urllib.parse import urlsplit

import redis
from redis.backoff import ConstantBackoff, NoBackoff
from redis.retry import Retry

from raftviz.errors import Error
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.storage import redis_scripts
from raftviz.server.storage.redis_scripts import PROCESS

TIMEOUT_SECONDS = 2.0
"""Timeout for a Redis command."""

MAX_CONNECTIONS = 32
"""Size of the connection pool, which all playing rooms share."""

RETRY_SECONDS = 0.2
"""Delay before retrying a lost connection."""

_UNREACHABLE = "rooms.away"

_KINDS = (
    (redis.OutOfMemoryError, "redis.full"),
    ((redis.AuthenticationError, redis.exceptions.NoPermissionError), "redis.password"),
    (redis.exceptions.AuthenticationWrongNumberOfArgsError, "redis.password"),
    (redis.ResponseError, "redis.refuses"),
)
"""Error kind for each Redis exception. Any other exception means that Redis is unreachable."""

_DATABASE = re.compile(r"/?|/[0-9]+")

_log = logging.getLogger("raftviz.shared")


class RedisClient:
    """Client for the Redis server at `url`.

    Failures raise RequestError and are logged once per outage.
    """

    def __init__(self, url: str, lease: float) -> None:
        self.process = secrets.token_hex(8)
        self.url = url
        self.lease = lease
        self.failure_kind = ""
        """The error kind that currently prevents writes, or "" if Redis is healthy."""
        self._error = ""
        self.lapsed = False
        """Whether the lease has expired and the rooms lost as a result have not been identified yet."""
        self._lease_expiry = 0.0
        try:
            parts = urlsplit(url)
            if parts.scheme not in ("redis", "rediss") or not _DATABASE.fullmatch(parts.path):
                raise ValueError
            self._endpoint = f"{parts.hostname or 'localhost'}:{parts.port or 6379}"
            connections = redis.BlockingConnectionPool.from_url(
                url,
                max_connections=MAX_CONNECTIONS,
                timeout=TIMEOUT_SECONDS,
                socket_timeout=TIMEOUT_SECONDS,
                socket_connect_timeout=TIMEOUT_SECONDS,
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

    def run(self, script: str, keys: Sequence[str], *values: object) -> Any:
        """Run a Lua script from `redis_scripts` and return its result. Raises RequestError."""
        return self._call(self._scripts[script], keys, values)

    def execute(self, *command: object) -> Any:
        """Execute a Redis command and return its result. Raises RequestError."""
        return self._call(self._redis.execute_command, *command)

    def _call(self, function: Callable[..., object], *arguments: object) -> Any:
        try:
            result = function(*arguments)
        except redis.RedisError as error:
            kind = next((kind for known, kind in _KINDS if isinstance(error, known)), _UNREACHABLE)
            if kind == "redis.refuses" and "DB index" in str(error):
                kind = "redis.database"
            new = kind != self.failure_kind
            self.failure_kind, self._error = kind, type(error).__name__
            if new:
                _log.warning("Redis at %s: %s", self._endpoint, self.outage_error().message)
            raise self.outage_error() from None
        if self.failure_kind == _UNREACHABLE:
            self._recover()
        return result

    def outage_error(self) -> RequestError:
        """Return the error that describes the current Redis outage."""
        return RequestError(ErrorCode.BUSY, kind=self.failure_kind or _UNREACHABLE, why=self._error)

    def _recover(self) -> None:
        if self.failure_kind:
            _log.warning("Redis at %s: all goes on again", self._endpoint)
        self.failure_kind = ""

    def _try_writing(self) -> None:
        """Test Redis with a write that allocates memory, because a full Redis still accepts many other commands."""
        self.execute("SET", PROCESS + self.process, 1, "PX", round(self.lease * 1000))
        self._recover()

    @property
    def has_lease(self) -> bool:
        """Whether this process's lease is still valid."""
        return time.monotonic() < self._lease_expiry

    def renew(self) -> None:
        """Renew this process's lease. Raises RequestError."""
        started = time.monotonic()
        span = round(self.lease * 1000)
        if not self.execute("PEXPIRE", PROCESS + self.process, span):
            self.lapsed = True
            self.execute("SET", PROCESS + self.process, 1, "PX", span)
        self._lease_expiry = started + self.lease
        with suppress(RequestError):  # The lease has been renewed regardless.
            self._try_writing()

    def dead(self, processes: Iterable[str]) -> set[str]:
        """Return those of `processes` whose lease has expired."""
        return {each for each in processes if not self.execute("EXISTS", PROCESS + each)}

    def subscriber_counts(self, *channels: str) -> list[int]:
        """Return the number of subscribers to each channel. Raises RequestError."""
        return [number for _, number in self._call(self._redis.pubsub_numsub, *channels)]

    def revoke_lease(self, process: str) -> None:
        """Revoke the lease of a dead or stopping process, so that peers need not wait for it to expire."""
        self.execute("DEL", PROCESS + process)


def subscriber_options() -> dict[str, Any]:
    """Return the connection options for a subscriber that blocks indefinitely and always reconnects."""
    return {
        "socket_timeout": None,
        "socket_connect_timeout": TIMEOUT_SECONDS,
        "socket_keepalive": True,
        "retry": Retry(ConstantBackoff(RETRY_SECONDS), -1),
    }
