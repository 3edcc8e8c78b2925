"""A real Redis for tests, and what several processes keep in it."""

from __future__ import annotations

from typing import Any

import redis
from own_redis import LocalRedis

from tests.server.process import Client, Server

LEASE = 2.0
"""Seconds. A process that a busy machine stalls for longer than this loses its rooms."""


class RedisServer(LocalRedis):
    """A real Redis, and what raftviz has in it."""

    def start(self) -> None:
        """Start it, also once more with what it had."""
        super().start()
        self.client: Any = redis.Redis.from_url(self.url)

    def stop(self) -> None:
        """End it at once, as a machine that fails would."""
        self.client.close()
        super().stop()

    def let_leases_run_out(self) -> None:
        """Make it forget who was alive, as if it had been away for long. It has to be stopped."""
        aside = LocalRedis(self._folder)
        client: Any = redis.Redis.from_url(aside.url)
        client.delete(*client.keys("raftviz:process:*"))
        client.close()
        aside.stop()

    def log(self, room: str) -> list[Any]:
        """Return all that is written down of a room."""
        key = f"raftviz:room:{room}"
        entries = self.client.xrange(f"raftviz:log:{room}")
        return [entries, self.client.hget(key, "passing"), self.client.hget(key, "fence")]

    def server(self, port: int, lease: float = LEASE) -> Server:
        """Start one of several processes of raftviz."""
        return Server(port=port, RAFTVIZ_REDIS_URL=self.url, RAFTVIZ_LEASE=str(lease))


class Page:
    """What a page does: it holds the events that it was told, and enters anew with them when it is disconnected."""

    def __init__(self, server: Server, room: str, token: str | None = None) -> None:
        self.wish = {"room": room, **({"token": token} if token else {})}
        self.held: list[dict[str, Any]] = []
        self.client: Client | None = None
        self.enter(server)

    def enter(self, server: Server) -> dict[str, Any]:
        """Enter the room by way of a server, with what it holds by now."""
        if self.client is not None:
            # Right before it was disconnected, it may have missed something.
            self.look(whole=False)
            self.client.close()
        self.client = Client(server)
        have = {"have": {"branch": self.branch, "seq": len(self.held)}} if self.held else {}
        self.answer = self.client.open(**self.wish, **have)
        self.branch = self.answer["branch"]
        self.look()
        return self.answer

    def look(self, whole: bool = True) -> list[dict[str, Any]]:
        """Take in all that came, which must follow on what it holds, and return the events."""
        assert self.client is not None
        before = self.answer["from"] - 1
        assert before <= len(self.held)
        self.held[before:] = self.client.events(self.answer, whole=whole)
        return self.held

    def wait_for_frames(self, more: int) -> None:
        """Wait until so many more frames have come."""
        assert self.client is not None
        client, wanted = self.client, len(self.client.told("frame")) + more
        client.wait_for(lambda: len(client.told("frame")) >= wanted, "frames")
