"""The Redis connection, and the lease that keeps other processes from claiming this one's rooms."""

import logging
import operator
import secrets
import threading
import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

import redis

from raftviz.errors import Error
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.storage import redis_scripts
from raftviz.server.storage.redis_connections import TIMEOUT_SECONDS, Connector, RunBlocking
from raftviz.server.storage.redis_errors import UNREACHABLE, Failure, diagnose
from raftviz.server.storage.redis_scripts import PROCESS

MAX_CONNECTIONS = 32
"""Size of the connection pool, which all playing rooms share."""

RETRY_SECONDS = 0.2
"""Delay before retrying a lost connection."""

SYNC_SECONDS = 1.5
"""Time to wait for a sync, which Redis starts once a second. It must be below `TIMEOUT_SECONDS`."""

_NO_EVICTION = "noeviction"
_SYNC_KEY = "raftviz:sync"
_PROBE_CHANNEL = "raftviz:to:probe"

_log = logging.getLogger("raftviz.shared")


class RedisClient:
    """Client for the Redis server at `url`.

    Failures raise RequestError and are logged once per outage. `run_blocking` runs name lookups,
    which would otherwise block every room.
    """

    def __init__(self, url: str, lease: float, run_blocking: RunBlocking = operator.call) -> None:
        self.process = secrets.token_hex(8)
        self.connector = Connector(url, run_blocking)
        self.lease = lease
        self.lapsed = False
        """Whether the lease has expired and the rooms lost as a result have not been identified yet."""
        self._lease_expiry = 0.0
        self._command_failure: Failure | None = None
        self._unsubscribed: dict[str, Failure | None] = {}
        """The channels without a working subscription. The failure is None during startup."""
        self._all_subscribed = threading.Event()
        self._all_subscribed.set()
        self._logged_kind = ""
        self._probed = False
        """Whether Redis has passed `_probe` since the last failure."""
        self._eviction_policy = _NO_EVICTION
        self._redis = self.connector.client(MAX_CONNECTIONS)
        self._scripts = {
            text: self._redis.register_script(text)
            for name, text in vars(redis_scripts).items()
            if name.isupper() and isinstance(text, str) and "redis." in text
        }

    def run(self, script: str, keys: Sequence[str], *values: object) -> Any:
        """Run a Lua script from `redis_scripts` and return its result. Raises RequestError."""
        return self._call(self._scripts[script], keys, values)

    def execute(self, *command: object) -> Any:
        """Execute a Redis command and return its result. Raises RequestError."""
        return self._call(self._redis.execute_command, *command)

    def wait_for_sync(self) -> bool:
        """Wait until all earlier writes are on Redis's drive, and return whether they are.

        Raises RequestError.
        """
        # WAITAOF covers only its own connection's writes. But the log is sequential, so a new
        # write on that connection stands for everyone's earlier ones.
        pipeline = self._redis.pipeline(transaction=False)
        pipeline.set(_SYNC_KEY, 1, px=round(SYNC_SECONDS * 1000))
        pipeline.execute_command("WAITAOF", 1, 0, round(SYNC_SECONDS * 1000))
        replies = self._call(partial(pipeline.execute, raise_on_error=False))
        if any(isinstance(reply, redis.ResponseError) for reply in replies):
            # Redis has WAITAOF only since 7.2, and rejects the write while it is full.
            time.sleep(SYNC_SECONDS)
            return True
        _, (local_syncs, _) = replies
        return bool(local_syncs)

    def _call(self, function: Callable[..., object], *arguments: object) -> Any:
        try:
            result = function(*arguments)
        except redis.RedisError as error:
            failure = self._command_failure = diagnose(error)
            self._probed = False
            if failure.kind in (UNREACHABLE, "redis.replica"):
                # The other pooled connections are dead too, or lead to the same former primary.
                self.connector.reconnect()
            self._log_change()
            raise failure.error() from None
        if self._command_failure and self._command_failure.kind == UNREACHABLE:
            self._recover()
        return result

    # Health

    @property
    def _failure(self) -> Failure | None:
        return next(filter(None, (self._command_failure, *self._unsubscribed.values())), None)

    @property
    def failure_kind(self) -> str:
        """The error kind that currently prevents writing or receiving, or "" if there is none."""
        return self._failure.kind if self._failure else ""

    def outage_error(self) -> RequestError:
        """Return the error that describes the current Redis outage."""
        return (self._failure or Failure(UNREACHABLE)).error()

    @property
    def subscribed(self) -> bool:
        """Whether every subscription is known to work."""
        return not self._unsubscribed

    def expect_subscription(self, channel: str) -> None:
        """Treat Redis as unavailable until a subscription to `channel` is reported to work."""
        self._unsubscribed[channel] = None
        self._all_subscribed.clear()

    def report_subscription(self, channel: str, failure: Failure | None) -> None:
        """Record that the subscription to `channel` has failed, or works if `failure` is None."""
        if failure:
            self._unsubscribed[channel] = failure
            self._all_subscribed.clear()
            # Whatever broke the subscription has probably broken the idle connections too.
            self.connector.reconnect()
        else:
            del self._unsubscribed[channel]
            if self.subscribed:
                self._all_subscribed.set()
        self._log_change()

    def require_available(self) -> None:
        """Raise RequestError unless Redis is usable, after a brief wait for any resubscription."""
        if not self._command_failure and self.failure_kind in ("", UNREACHABLE):
            self._all_subscribed.wait(TIMEOUT_SECONDS)
        if self._failure:
            raise self.outage_error()
        if not self.subscribed:
            raise RequestError(ErrorCode.BUSY, kind="ready.starting")

    def _recover(self) -> None:
        self._command_failure = None
        self._log_change()

    def _log_change(self) -> None:
        if self.failure_kind == self._logged_kind:
            return
        self._logged_kind = self.failure_kind
        text = "available again"
        if failure := self._failure:
            text = (
                f"{failure.error()} [{failure.detail}]" if failure.detail else str(failure.error())
            )
        _log.warning("Redis at %s: %s", self.connector.endpoint, text)

    def _try_writing(self) -> None:
        """Test Redis with a write that allocates memory, because a full Redis still accepts many other commands."""
        self.execute("SET", PROCESS + self.process, 1, "PX", round(self.lease * 1000))
        if not self._probed:
            self._probe()
            self._probed = True
        self._recover()

    def _probe(self) -> None:
        """Try every command and key prefix, so that a missing right shows before a class needs it."""
        self.run(redis_scripts.PROBE, redis_scripts.PROBE_KEYS)
        self.execute("PUBLISH", _PROBE_CHANNEL, "")
        self.subscriber_counts(_PROBE_CHANNEL)
        self.check_eviction_policy()

    def check_eviction_policy(self) -> None:
        """Warn once if Redis may evict keys, or will not say whether it does. Raises RequestError."""
        policy = self.run(redis_scripts.EVICTION_POLICY, []).decode()
        if policy not in (self._eviction_policy, _NO_EVICTION):
            error = (
                Error(kind="redis.evicts", policy=policy) if policy else Error(kind="redis.info")
            )
            _log.warning("Redis at %s: %s", self.connector.endpoint, error)
        self._eviction_policy = policy

    # Leases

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
