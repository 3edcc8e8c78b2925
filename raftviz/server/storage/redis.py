"""The connection to Redis, and this process's lease: others leave its rooms alone while it lasts."""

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
"""How long an answer of Redis may take."""

CONNECTIONS = 32
"""At once; all rooms that play take turns on them."""

AGAIN_SECONDS = 0.2
"""How soon a lost connection is tried again."""

_AWAY = "rooms.away"

_KINDS = (
    (redis.OutOfMemoryError, "redis.full"),
    ((redis.AuthenticationError, redis.exceptions.NoPermissionError), "redis.password"),
    (redis.exceptions.AuthenticationWrongNumberOfArgsError, "redis.password"),
    (redis.ResponseError, "redis.refuses"),
)
"""What is wrong with Redis, by its errors. Where it is none of these, Redis is away."""

_DATABASE = re.compile(r"/?|/[0-9]+")

_log = logging.getLogger("raftviz.shared")


class Store:
    """Redis at `url`. Whatever fails there is raised as a Refusal, and logged once until it is over."""

    def __init__(self, url: str, lease: float) -> None:
        self.process = secrets.token_hex(8)
        self.url = url
        self.lease = lease
        self.trouble = ""
        """Why nothing can be written at the moment, as the kind of an error."""
        self._error = ""
        self.lapsed = False
        """Whether our lease has run out, and it is not known yet which rooms that has cost us."""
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
        """Carry out one of our scripts. Raises Refusal."""
        return self._ask(self._scripts[script], keys, values)

    def do(self, *command: Any) -> Any:
        """Carry out a command of Redis. Raises Refusal."""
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
        """Say why nothing can be done now."""
        return Refusal(Code.BUSY, kind=self.trouble or _AWAY, why=self._error)

    def _recover(self) -> None:
        if self.trouble:
            _log.warning("Redis at %s: all goes on again", self._place)
        self.trouble = ""

    def _try_writing(self) -> None:
        """Write something that takes memory: a full Redis still does much else."""
        self.do("SET", PROCESS + self.process, 1, "PX", round(self.lease * 1000))
        self._recover()

    @property
    def lasts(self) -> bool:
        """Whether our lease lasts."""
        return time.monotonic() < self._lasts_until

    def renew(self) -> None:
        """Renew the lease. Raises Refusal."""
        begun = time.monotonic()
        span = round(self.lease * 1000)
        if not self.do("PEXPIRE", PROCESS + self.process, span):
            self.lapsed = True
            self.do("SET", PROCESS + self.process, 1, "PX", span)
        self._lasts_until = begun + self.lease
        with suppress(Refusal):  # The lease lasts all the same.
            self._try_writing()

    def dead(self, processes: Iterable[str]) -> set[str]:
        """Return those processes whose lease has run out."""
        return {each for each in processes if not self.do("EXISTS", PROCESS + each)}

    def listeners(self, *channels: str) -> list[int]:
        """Return how many listen to each of these channels. Raises Refusal."""
        return [number for _, number in self._ask(self._redis.pubsub_numsub, *channels)]

    def end(self, process: str) -> None:
        """End the lease of a process that has died, or ours when we stop, so that nobody waits until it runs out."""
        self.do("DEL", PROCESS + process)


def lasting_connection() -> dict[str, Any]:
    """Return the options of a connection that waits for messages, and makes itself anew whenever it is lost."""
    return {
        "socket_timeout": None,
        "socket_connect_timeout": PATIENCE_SECONDS,
        "socket_keepalive": True,
        "retry": Retry(ConstantBackoff(AGAIN_SECONDS), -1),
    }
