"""Options that several commands have."""

from __future__ import annotations

import argparse

EVENTS_MOST = 1_000_000
"""Longer sessions are carried out only when asked for."""


def add_output(command: argparse.ArgumentParser, usual: str) -> None:
    """Let a command be told where to write, and whether it may write over a file that is there."""
    command.add_argument(
        "-o", "--output", metavar="FILE", default=None,
        help=f"where to write, - for standard output (default: {usual})",
    )  # fmt: skip
    command.add_argument("--force", action="store_true", help="replace a file that exists")


def add_max_events(command: argparse.ArgumentParser) -> None:
    """Let a command be told how long a saved session it may carry out."""
    command.add_argument(
        "--max-events", type=int, default=EVENTS_MOST, metavar="N",
        help=f"refuse a session with more events (default: {EVENTS_MOST:,}, about a minute)",
    )  # fmt: skip
