"""What one room, one client, one browser, one address and one server may use."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Limits:
    """Every bound of the server in one place. Sizes are in bytes, times in seconds."""

    # One message from a client. The longest is a saved session, which comes deflated where it is long.
    message_bytes: int = 512 * 1024
    discarded_bytes: int = 32 * 1024 * 1024
    text_characters: int = 4096
    command_depth: int = 8
    command_parts: int = 400

    # One request over HTTP.
    body_bytes: int = 64 * 1024

    # One client.
    messages_per_second: float = 20.0
    messages_burst: float = 60.0
    packets_unread: int = 10  # less than a second of frames
    slow_seconds: float = 5.0  # for which a client is told less that did not keep up
    unread_seconds: float = 20.0

    # One room.
    commands_waiting: int = 64
    viewers: int = 600
    branches: int = 24
    events_saved: int = (
        10_000_000  # that a saved session may come to: six hours at the speed of a clock
    )
    session_bytes: int = 8_000_000  # of a saved session, inflated
    events_sent_whole: int = 20_000
    events_after_snapshot: int = 10_000
    events_when_slow: int = 500
    events_earlier: int = 50_000  # that a page gets at once when it asks for what came before
    virtual_ms_at_once: int = 10_000
    occurrences_at_once: int = 5_000
    events_at_once: int = 30_000
    name_characters: int = 60
    replay_seconds: float = 600.0  # of work, to carry out a saved session anew
    wake_seconds: float = 600.0  # of work, to carry out a room anew that was written down
    class_acts_per_second: float = 4.0  # of all together who may act in a class
    class_acts_burst: float = 12.0
    acts_per_second: float = 0.5  # of one of them
    acts_burst: float = 3.0
    helpers: int = 20  # keys with which others steer
    questions: int = 500
    place_bytes: int = 2_000
    codes_per_second: float = 0.1  # wrong ones from one browser
    codes_burst: float = 10.0
    address_codes_per_second: float = 0.05  # from one address: a lecture hall may share it
    address_codes_burst: float = 300.0
    variant_events: int = 20_000
    variant_seconds: float = 10.0  # of work, to carry out a run under other rules
    variant_events_followed: int = 100_000  # where it goes on while somebody looks

    draft_events: int = 20_000
    draft_seconds: float = 5.0  # of work, to run a lesson that is being written
    drafts_at_once: int = 2
    drafts_wait_seconds: float = 40.0  # for one's turn; proxies wait for a minute
    drafts_per_second: float = 2.0  # from one browser
    drafts_burst: float = 60.0
    address_drafts_per_second: float = 20.0  # from one address: a school may share it
    address_drafts_burst: float = 600.0

    # One server.
    rooms: int = 1_000
    rooms_per_browser: int = 50
    rooms_per_address: int = 800  # a lecture hall may share one address
    events_in_all: int = 12_000_000
    clients: int = 1_000
    variants_kept: int = 400_000  # events
    variants_at_once: int = 4
    days_kept: float = 30.0  # that a room stays on disk after the last visit
    left_alone_seconds: float = 30 * 60.0
    spared_seconds: float = 60.0
    silent_seconds: float = 6 * 3600.0


class ServerQuota:
    """How many events all rooms together keep, and how many more they may."""

    __slots__ = ("kept", "most")

    def __init__(self, most: int) -> None:
        self.most = most
        self.kept = 0

    @property
    def left(self) -> int:
        """How many more events may be kept."""
        return self.most - self.kept
