"""What a server counts for those who run it, in the form that Prometheus reads.

What can be looked at is looked at when somebody reads it. Only frames and refusals are counted as they happen, a
frame once for all who get it. Nothing here has the name of a room or of anybody in it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from prometheus_client import (
    CollectorRegistry,
    Counter,
    Histogram,
    ProcessCollector,
    disable_created_metrics,
)
from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest
from prometheus_client.metrics_core import GaugeMetricFamily
from prometheus_client.registry import Collector

from raftviz.errors import Error
from raftviz.server.core.errors import Code, code_of
from raftviz.server.manager.registry import Rooms

DELAYS = (0.001, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 5.0)
"""Seconds; with 12 frames a second, most of an event's delay is the wait for the next frame."""

CONTENT_TYPE = CONTENT_TYPE_LATEST

# Else each figure has another line, with when it was counted first.
disable_created_metrics()  # type: ignore[no-untyped-call]


class Metrics:
    """The figures of one server. `unread` gives how many packets wait for each client that is connected."""

    def __init__(self, rooms: Rooms) -> None:
        self.unread: Callable[[], Iterable[int]] = tuple
        self._registry = CollectorRegistry()
        self._registry.register(_Present(rooms, lambda: list(self.unread())))
        ProcessCollector(registry=self._registry)

        def counter(name: str, help_text: str, labels: Iterable[str] = ()) -> Counter:
            return Counter(name, help_text, labels, registry=self._registry)

        self._frames = counter("raftviz_frames", "Frames sent, counted for each client")
        self._bytes = counter("raftviz_frame_bytes", "Bytes of these frames")
        refusals = counter("raftviz_refusals", "Requests that were refused, by code", ["code"])
        self._refusals = {code: refusals.labels(code.value) for code in Code}
        self._delay = Histogram(
            "raftviz_frame_delay_seconds",
            "From the first event of a frame until the frame is on its way to everybody",
            buckets=DELAYS,
            registry=self._registry,
        )

    def sent(self, clients: int, size: int) -> None:
        """Count a frame of `size` bytes that so many clients get."""
        self._frames.inc(clients)
        self._bytes.inc(clients * size)

    def delayed(self, seconds: float) -> None:
        """Note how long a frame's first event has waited."""
        self._delay.observe(seconds)

    def refused(self, error: Error) -> None:
        """Count a request that was refused."""
        self._refusals[code_of(error)].inc()

    def text(self) -> bytes:
        """Return all figures as Prometheus reads them."""
        return generate_latest(self._registry)


class _Present(Collector):
    """What there is at the moment when somebody looks."""

    def __init__(self, rooms: Rooms, unread: Callable[[], list[int]]) -> None:
        self._rooms = rooms
        self._unread = unread

    def collect(self) -> Iterable[GaugeMetricFamily]:
        """Look around."""
        unread = self._unread()
        for name, what, value in (
            ("rooms", "Rooms in memory", len(self._rooms)),
            ("rooms_playing", "Rooms in which time goes on", self._rooms.playing),
            ("viewers", "Clients connected", len(unread)),
            ("events", "Events kept in memory", self._rooms.server_quota.kept),
            ("requests_waiting", "Requests in the queues of rooms", self._rooms.waiting),
            ("packets_unread", "Packets that clients have not read yet", sum(unread)),
            ("packets_unread_most", "The same of the slowest client", max(unread, default=0)),
        ):
            yield GaugeMetricFamily(f"raftviz_{name}", what, value)
