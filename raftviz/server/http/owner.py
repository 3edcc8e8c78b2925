"""Authentication of the server's owner, the person who started it.

A loopback address proves nothing, because proxied visitors and other users of the machine have one
too. As in Jupyter, the owner opens a URL with a token, which is exchanged for a cookie.
"""

from __future__ import annotations

import hmac
import secrets

import flask

NETWORK_PATH = "/api/network"
"""The only route that needs the cookie, and the only path to which browsers send it."""


class Owner:
    """The secrets that identify the owner of the server on `port`. They last until it stops."""

    def __init__(self, port: int) -> None:
        self.token = secrets.token_hex(24)
        self.browser_token = secrets.token_hex(24)
        """A single-use token for launching a browser, whose command line other users can read."""
        self._browser_token_used = False
        self._cookie_name = f"raftviz_owner_{port}"  # All ports of a host share its cookies.
        self._cookie_value = secrets.token_hex(24)

    def sign_in(self, token: str, response: flask.Response) -> None:
        """Set the owner's cookie on `response` if `token` is valid."""
        if not self._browser_token_used and _matches(token, self.browser_token):
            self._browser_token_used = True
        elif not _matches(token, self.token):
            return
        response.set_cookie(
            self._cookie_name,
            self._cookie_value,
            path=NETWORK_PATH,
            httponly=True,
            samesite="Strict",
        )

    def is_signed_in(self, request: flask.Request) -> bool:
        """Return whether `request` has the owner's cookie."""
        return _matches(request.cookies.get(self._cookie_name, ""), self._cookie_value)


def _matches(given: str, secret: str) -> bool:
    return given.isascii() and hmac.compare_digest(given, secret)
