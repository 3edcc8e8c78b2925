"""What everybody in a room is told, in its order: what has happened, which branch is shown, what plays."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from raftviz.errors import Error
from raftviz.server.core.errors import told
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.room.branches import Branch, Branches
from raftviz.server.room.playback import Playback
from raftviz.server.wire.serialize import Encoded

FRAMES_PER_SECOND = 12.0
"""More would not look smoother, as pages draw what lies between, but would take more of everybody's network."""


@dataclass(frozen=True, slots=True)
class RoomMessage:
    """Something that every client of the room is told."""

    name: str
    payload: dict[str, Any]
    steers: bool | None = None
    """Whether it is for those who steer, or for the others; None for everybody."""
    since: float | None = None
    """When the first that a frame tells of has happened."""


class RoomMessages:
    """The messages of a room that are still to be sent. Events are told in frames, of which there are not too
    many a second.
    """

    def __init__(self, branches: Branches, playback: Playback) -> None:
        self._branches = branches
        self._playback = playback
        self._frames = TokenBucket(FRAMES_PER_SECOND, 3.0)
        self._waiting: list[RoomMessage] = []
        self._untold_since: float | None = None
        self.time_passed = False
        """Whether virtual time has gone on since the last frame, even if nothing happened."""

    def take(self, now: float) -> list[RoomMessage]:
        """Return what is to be sent now, with a frame if there is something to tell and it is time for one."""
        since = now if self._untold_since is None else self._untold_since
        if self._has_news and self._frames.take(now):
            self._add_frame()
        self._untold_since = since if self._has_news else None
        out, self._waiting = self._waiting, []
        return [replace(each, since=since) if each.name == "frame" else each for each in out]

    def wait(self, now: float) -> float | None:
        """Tell in how many seconds it is time for a frame; None where there is nothing to tell."""
        return self._frames.wait(now) if self._has_news else None

    def flush(self) -> None:
        """Tell what has happened before anything else is told."""
        if self._has_news:
            self._add_frame()

    def playing(self, **why: Any) -> None:
        """Tell whether the room plays, and why it does not."""
        self._waiting.append(RoomMessage("playing", {**self._playback.to_json(), **why}))

    def branch(self, branch: Branch, gone: Branch | None = None) -> None:
        """Tell what is new about a branch, which one is active, and which one is no more."""
        payload: dict[str, Any] = {"branch": branch.to_json(), "active": self._branches.active.id}
        if gone is not None:
            payload["gone"] = gone.id
        self._waiting.append(RoomMessage("branch", payload))

    def place(self, place: dict[str, Any]) -> None:
        """Tell where the teacher is. What was to be told of an earlier place is no news any more."""
        self._waiting = [each for each in self._waiting if each.name != "place"]
        self._waiting.append(RoomMessage("place", place))

    def notice(self, level: str, said: Error) -> None:
        """Tell people something."""
        self._waiting.append(RoomMessage("notice", {"level": level, **told(said)}))

    @property
    def _has_news(self) -> bool:
        active = self._branches.active
        return self.time_passed or active.sent < active.last

    def _add_frame(self) -> None:
        """Tell everything that has happened on the active branch since the last frame."""
        branch = self._branches.active
        payload = {
            "branch": branch.id,
            "first": branch.sent + 1,
            "last": branch.last,
            "events": Encoded(branch.encoded[branch.sent :]),
            "now": branch.simulation.now_us,
            "playing": self._playback.to_json(),
            "log": branch.tell(),
        }
        branch.sent = branch.last
        self.time_passed = False
        self._waiting.append(RoomMessage("frame", payload))
