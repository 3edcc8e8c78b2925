"""Who may steer a room: whoever shows the token that its maker was given, or a key that was handed on."""

from __future__ import annotations

import hashlib
import hmac
import secrets
from collections.abc import Iterable
from enum import StrEnum

_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"
"""For ids that people read aloud: without i, l, o, 0 and 1."""


class ClientRole(StrEnum):
    """What a client is in its room."""

    PRESENTER = "presenter"
    HELPER = "helper"
    """Steers by a key that the presenter handed on, and can take back."""
    VIEWER = "viewer"

    @property
    def steers(self) -> bool:
        """Whether it may change what happens in the room."""
        return self is not ClientRole.VIEWER


def new_token() -> str:
    """Make a token that cannot be guessed (192 bits)."""
    return secrets.token_urlsafe(24)


def token_hash(token: str) -> str:
    """Return what is kept of a token: enough to know it again, and no way back to it."""
    return hashlib.sha256(token.encode("utf-8", "replace")).hexdigest()


def new_room_id() -> str:
    """Make a room's id: short enough to read aloud, too rare to be found by trying (about 49 bits)."""
    return "".join(secrets.choice(_LETTERS) for _ in range(10))


def role_of(key: str, helpers: Iterable[str], shown: str | None) -> ClientRole:
    """Tell the role of a client that shows a token, or none, in a room whose token has the hash `key`; `helpers`
    are the hashes of the keys that were handed on.

    Each comparison takes the same time wherever the two differ.
    """
    return ClientRole.VIEWER if shown is None else role_by_hash(key, helpers, token_hash(shown))


def role_by_hash(key: str, helpers: Iterable[str], theirs: str) -> ClientRole:
    """Tell the role of a client of whose token only the hash is known here."""
    if hmac.compare_digest(key, theirs):
        return ClientRole.PRESENTER
    known = [hmac.compare_digest(each, theirs) for each in helpers]
    return ClientRole.HELPER if any(known) else ClientRole.VIEWER
