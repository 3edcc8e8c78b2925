"""Questions from one process to another, and the answers, by channels of Redis."""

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
"""No page waits longer for an answer from a room."""


@dataclass(slots=True)
class _Asked:
    """A question that waits for its answer."""

    process: str
    answered: threading.Event = field(default_factory=threading.Event)
    answer: dict[str, Any] | None = None

    def settle(self, answer: dict[str, Any] | None) -> None:
        """Let whoever asked go on; without an answer where none can come any more."""
        self.answer = answer
        self.answered.set()


class Between:
    """Sends questions, and has those of others answered by `answer`, each in a task of its own that `start` starts.
    `missed` is called when the connection has been made, as Redis keeps nothing for those who are away.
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
        """Whether questions and answers arrive, as far as is known."""
        self._deaf = ""
        """Why nothing could be heard the last time, as far as it is in the log."""
        self._numbers = itertools.count(1)
        self._asked: dict[int, _Asked] = {}

    def listen(self) -> None:
        """Take what comes from other processes, for ever."""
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
        """Whatever was asked or answered before may be lost, also where Redis was away for a moment only."""
        self._deaf = ""
        self.give_up(self.waits_for())
        self._missed()

    def listen_for_myself(self) -> None:
        """Find out whether we hear what others say, after a time in which we may not have."""
        self._send(self._store.process, {"echo": True})

    def tell(self, process: str, question: dict[str, Any]) -> None:
        """Send a question without waiting for the answer."""
        self._send(process, {"number": 0, "from": self._store.process, "question": question})

    def ask(self, process: str, question: dict[str, Any]) -> dict[str, Any]:
        """Return the answer of another process. Raises ElsewhereError where it is not there, and UnansweredError where
        nobody knows what became of the question.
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
        """Return those processes that do not listen: the connection of one that dies ends with it."""
        heard = self._store.listeners(*(CHANNEL + each for each in processes)) if processes else []
        return {each for each, number in zip(processes, heard, strict=True) if number == 0}

    def waits_for(self) -> set[str]:
        """Return the processes of which answers are awaited."""
        return {asked.process for asked in self._asked.values()}

    def give_up(self, processes: set[str]) -> None:
        """Wait no longer for processes that are dead or cannot be reached."""
        for asked in [*self._asked.values()]:
            if asked.process in processes:
                asked.settle(None)

    def _send(self, process: str, told: dict[str, Any]) -> bool:
        """Return whether the process is there to hear it."""
        text = Json.dumps(told, separators=(",", ":"))
        return bool(self._store.do("PUBLISH", CHANNEL + process, text))

    def _reply(self, told: dict[str, Any]) -> None:
        answer = {"number": told["number"], "answer": self._answer(told["question"])}
        while True:
            with suppress(Refusal):
                self._send(told["from"], answer)
                return
            time.sleep(AGAIN_SECONDS)
