"""A real Redis server for tests, and a client that reconnects like a page."""

from __future__ import annotations

from typing import Any

import redis
import requests
from own_redis import LocalRedis

from tests.server.process import DEADLINE, RUN_APP, Client, Server

LEASE = 2.0
"""Lease duration in seconds. A process that stalls for longer loses its rooms."""

FREQUENT_ECHOES = f"""
from raftviz.server.storage import redis_subscription
redis_subscription.ECHO_SECONDS = 0.2
{RUN_APP}
"""
"""Script for a server that notices a lost or restored subscription sooner."""


class RedisServer(LocalRedis):
    """Redis server with helpers for inspecting raftviz's data."""

    def start(self) -> None:
        """Start or restart the server, keeping any existing data."""
        super().start()
        self.client: Any = redis.Redis.from_url(self.url)

    def stop(self) -> None:
        """Stop the server abruptly, like a machine failure."""
        self.client.close()
        super().stop()

    def expire_leases(self) -> None:
        """Delete all process leases, as after a long outage. The server must be stopped."""
        aside = LocalRedis(self._folder)
        client: Any = redis.Redis.from_url(aside.url)
        client.delete(*client.keys("raftviz:process:*"))
        client.close()
        aside.stop()

    def log(self, room: str) -> list[Any]:
        """Return everything that is stored for a room."""
        key = f"raftviz:room:{room}"
        entries = self.client.xrange(f"raftviz:log:{room}")
        return [entries, self.client.hget(key, "passing"), self.client.hget(key, "fence")]

    def server(self, port: int, lease: float = LEASE) -> Server:
        """Start a raftviz process that uses this Redis."""
        return Server(port=port, RAFTVIZ_REDIS_URL=self.url, RAFTVIZ_LEASE=str(lease))


def readiness(server: Server) -> str:
    """Return the kind of error that /readyz reports, or "" if the server is ready."""
    response = requests.get(f"{server.url}/readyz", timeout=DEADLINE)
    assert response.status_code == (200 if response.json()["ok"] else 503)
    return str(response.json().get("error", {}).get("kind", ""))


class Page:
    """Client that acts like a page: it accumulates events and resumes from them on reconnect."""

    def __init__(self, server: Server, room: str, token: str | None = None) -> None:
        self.open_params = {"room": room, **({"token": token} if token else {})}
        self.events: list[dict[str, Any]] = []
        self.client: Client | None = None
        self.enter(server)

    def enter(self, server: Server) -> dict[str, Any]:
        """Join the room through `server`, resuming from the events received so far."""
        if self.client is not None:
            # The client may have missed frames just before the disconnect.
            self.collect_events(whole=False)
            self.client.close()
        self.client = Client(server)
        have = {"have": {"branch": self.branch, "seq": len(self.events)}} if self.events else {}
        opening = {"protocol": 1, **self.open_params, **have}
        for _ in range(5):  # A page also retries while the room's process is out of reach.
            try:
                self.response = self.client.request("open", opening)
            except AssertionError:
                if self.client.connected:
                    raise
                # A process that has just noticed an outage disconnects even a joining client.
                self.client.close()
                self.client = Client(server)
                self.response = self.client.request("open", opening)
            if self.response["ok"] or self.response["error"]["kind"] != "room.moved":
                break
        assert self.response["ok"], self.response
        self.branch = self.response["branch"]
        self.collect_events()
        return self.response

    def collect_events(self, whole: bool = True) -> list[dict[str, Any]]:
        """Append newly received events, which must be contiguous, and return all events."""
        assert self.client is not None
        before = self.response["from"] - 1
        assert before <= len(self.events)
        self.events[before:] = self.client.events(self.response, whole=whole, relayed=True)
        return self.events

    def wait_for_frames(self, more: int) -> None:
        """Wait for `more` additional frames."""
        assert self.client is not None
        client, wanted = self.client, len(self.client.received("frame")) + more
        client.wait_for(lambda: len(client.received("frame")) >= wanted, "frames")

    def close(self) -> None:
        """Close the current connection."""
        assert self.client is not None
        self.client.close()
