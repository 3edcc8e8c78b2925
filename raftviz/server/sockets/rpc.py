"""Remote procedure calls between server processes, over Redis pub/sub."""

from __future__ import annotations

import itertools
import json
import logging
import threading
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import redis

from raftviz.server.core.errors import ElsewhereError, Refusal, UnansweredError
from raftviz.server.storage.redis import AGAIN_SECONDS, Store, lasting_connection
from raftviz.server.wire.serialize import Json

_log = logging.getLogger("raftviz.shared")

CHANNEL = "raftviz:to:"

LONGEST_SECONDS = 60.0
"""Timeout for a call. Browsers wait no longer than this for a response."""


@dataclass(slots=True)
class _Asked:
    """A call that is waiting for its response."""

    process: str
    answered: threading.Event = field(default_factory=threading.Event)
    answer: dict[str, Any] | None = None

    def settle(self, answer: dict[str, Any] | None) -> None:
        """Store the response and wake the caller. None means that no response will arrive."""
        self.answer = answer
        self.answered.set()


class Between:
    """One process's RPC endpoint.

    `answer` handles each incoming call in a task that `start` spawns. `missed` is called after
    every subscription, because Redis does not buffer messages for disconnected subscribers.
    """

    def __init__(
        self,
        store: Store,
        start: Callable[..., Any],
        answer: Callable[[dict[str, Any]], dict[str, Any]],
        missed: Callable[[], object],
    ) -> None:
        self._store = store
        self._start = start
        self._answer = answer
        self._missed = missed
        self.hears = False
        """Whether calls and responses are known to arrive."""
        self._deaf = ""
        """The last subscription error that was logged."""
        self._numbers = itertools.count(1)
        self._asked: dict[int, _Asked] = {}

    def listen(self) -> None:
        """Receive messages from other processes forever, reconnecting after Redis errors."""
        while True:
            try:
                self._listen()
            except redis.RedisError as error:
                why = type(error).__name__
                if why != self._deaf:
                    _log.warning("nothing can be heard of other processes: %s", why)
                self._deaf = why
                time.sleep(AGAIN_SECONDS)

    def _listen(self) -> None:
        connection: Any = redis.Redis.from_url(self._store.url, **lasting_connection())
        channel = connection.pubsub()
        channel.subscribe(CHANNEL + self._store.process)
        for message in channel.listen():
            if message["type"] != "message":
                self._begin_to_listen()
                continue
            told = json.loads(message["data"])
            if "echo" in told:
                self.hears = True
            elif "question" in told:
                self._start(self._reply, told)
            elif told["number"] in self._asked:
                self._asked.pop(told["number"]).settle(told["answer"])

    def _begin_to_listen(self) -> None:
        """Fail all pending calls after subscribing, because even a brief disconnection may have
        lost their messages.
        """
        self._deaf = ""
        self.give_up(self.waits_for())
        self._missed()

    def listen_for_myself(self) -> None:
        """Publish an echo to this process, to confirm that the subscription works after an outage."""
        self._send(self._store.process, {"echo": True})

    def tell(self, process: str, question: dict[str, Any]) -> None:
        """Send a request to another process without waiting for a response."""
        self._send(process, {"number": 0, "from": self._store.process, "question": question})

    def ask(self, process: str, question: dict[str, Any]) -> dict[str, Any]:
        """Send a request to another process and return its response.

        Raises `ElsewhereError` if the process is not listening, and `UnansweredError` if the
        outcome is unknown.
        """
        number = next(self._numbers)
        asked = self._asked[number] = _Asked(process)
        told = {"number": number, "from": self._store.process, "question": question}
        try:
            if not self._send(process, told):
                raise ElsewhereError
            asked.answered.wait(LONGEST_SECONDS)
        finally:
            self._asked.pop(number, None)
        if asked.answer is None:
            raise UnansweredError
        return asked.answer

    def silent(self, processes: Collection[str]) -> set[str]:
        """Return those of `processes` that are not subscribed to their channel, as happens when a
        process dies.
        """
        heard = self._store.listeners(*(CHANNEL + each for each in processes)) if processes else []
        return {each for each, number in zip(processes, heard, strict=True) if number == 0}

    def waits_for(self) -> set[str]:
        """Return the processes with pending calls."""
        return {asked.process for asked in self._asked.values()}

    def give_up(self, processes: set[str]) -> None:
        """Fail the pending calls to `processes`, which are dead or unreachable."""
        for asked in [*self._asked.values()]:
            if asked.process in processes:
                asked.settle(None)

    def _send(self, process: str, told: dict[str, Any]) -> bool:
        """Publish a message to a process, and return whether the process was subscribed."""
        text = Json.dumps(told, separators=(",", ":"))
        return bool(self._store.do("PUBLISH", CHANNEL + process, text))

    def _reply(self, told: dict[str, Any]) -> None:
        answer = {"number": told["number"], "answer": self._answer(told["question"])}
        while True:
            with suppress(Refusal):
                self._send(told["from"], answer)
                return
            time.sleep(AGAIN_SECONDS)
