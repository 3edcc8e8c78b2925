"""Brotli and gzip compression of HTTP responses."""

from __future__ import annotations

import gzip

import brotli
import flask

SMALLEST = 1024

LARGE = 80 * 1024
"""From this size in bytes, Brotli runs below its top quality, which would take seconds to save
about 8%.
"""

CODINGS = ("br", "gzip")
"""Supported content encodings, in order of preference."""

_TEXT = ("text/", "application/json", "application/javascript", "image/svg+xml")


class Compression:
    """Response compressor. Responses with an ETag are static, so their compressed bodies are
    cached.
    """

    def __init__(self) -> None:
        self._kept: dict[tuple[str, str, str], bytes] = {}

    def apply(self, response: flask.Response, path: str) -> None:
        """Compress the body of the response for `path` in place, if the client supports it and it
        is worthwhile.
        """
        if not _is_worth_it(response):
            return
        response.vary.add("Accept-Encoding")
        accepted = flask.request.accept_encodings
        coding = next((each for each in CODINGS if accepted.quality(each) > 0), None)
        if coding is None:
            return
        etag, _ = response.get_etag()
        small = self._kept.get((path, etag, coding)) if etag else None
        if small is None:
            response.direct_passthrough = False
            small = packed(response.get_data(), coding, kept=etag is not None)
            if etag:
                for old in [key for key in self._kept if key[0] == path and key[2] == coding]:
                    del self._kept[old]
                self._kept[path, etag, coding] = small
        put_body(response, small)
        response.headers["Content-Encoding"] = coding
        if etag:
            response.set_etag(etag, weak=True)


def packed(body: bytes, coding: str, *, kept: bool) -> bytes:
    """Compress `body` with the given content encoding, at a higher level if `kept` says the result
    will be cached.
    """
    if coding == "br":
        small: bytes = brotli.compress(
            body, quality=4 if not kept else 11 if len(body) < LARGE else 9
        )
        return small
    return gzip.compress(body, 9 if kept else 6, mtime=0)


def put_body(response: flask.Response, body: bytes) -> None:
    """Replace a response's body, closing the old one if it is a file."""
    close = getattr(response.response, "close", None)
    if close is not None:
        close()
    response.direct_passthrough = False
    response.set_data(body)


def _is_worth_it(response: flask.Response) -> bool:
    size = response.content_length
    return (
        response.status_code == 200
        and flask.request.method == "GET"
        and "Content-Encoding" not in response.headers
        and "Range" not in flask.request.headers
        and (size is None or size >= SMALLEST)
        and (response.mimetype or "").startswith(_TEXT)
    )
