"""Who asks: one browser of the many that a school may have behind one address.

A browser is known by a number that the first page gives it and that it forgets when it is closed. It says nothing
about anybody. Whoever leaves it out, or makes one up, is still bounded with the whole address.
"""

from __future__ import annotations

import re
import secrets
from dataclasses import dataclass
from ipaddress import IPv6Address, ip_address, ip_network

import flask

from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.http.middleware import EMBED

COOKIE = "visitor"
MOST_KNOWN = 10_000
"""Of so many it is known how often they asked; beyond, those who asked longest ago are forgotten."""

_NUMBER = re.compile(r"[\w-]{16}", re.ASCII)
_IPV6_SITE = 64
"""Bits of an IPv6 address that a provider gives out; all others are up to whoever got it."""


@dataclass(frozen=True, slots=True)
class Visitor:
    """Where a request comes from, and from which browser there; None where it does not say."""

    address: str
    browser: str | None = None


def visitor() -> Visitor:
    """Return who sent the request that is being answered."""
    number = flask.request.cookies.get(COOKIE, "")
    return Visitor(
        subnet(flask.request.remote_addr or "unknown"),
        number if _NUMBER.fullmatch(number) else None,
    )


def subnet(address: str) -> str:
    """Return what stands for all addresses that one person can have at once."""
    try:
        found = ip_address(address.partition("%")[0])
    except ValueError:
        return address
    if not isinstance(found, IPv6Address) or found.ipv4_mapped:
        return str(getattr(found, "ipv4_mapped", None) or found)
    return str(ip_network((found, _IPV6_SITE), strict=False))


def install(app: flask.Flask) -> None:
    """Give each browser its number with the first page that it opens."""

    @app.after_request
    def number(response: flask.Response) -> flask.Response:
        page = response.mimetype == "text/html" and flask.request.path != EMBED
        if page and visitor().browser is None:
            response.set_cookie(
                COOKIE,
                secrets.token_urlsafe(12),
                path=f"{flask.request.script_root}/",
                httponly=True,
                samesite="Lax",
            )
        return response


@dataclass(frozen=True, slots=True)
class Rate:
    """So much a second, and so much at once."""

    second: float
    burst: float


class Allowances:
    """What each browser, and each address with all its browsers, may still do."""

    def __init__(self, browser: Rate, address: Rate) -> None:
        self._browser = browser
        self._address = address
        self._buckets: dict[Visitor, TokenBucket] = {}

    def take(self, visitor: Visitor, now: float) -> tuple[float, Rate]:
        """Take one where there is one; return how long to wait, 0 if not at all, and by which bound."""
        asked = [(self._bucket(Visitor(visitor.address), self._address), self._address)]
        if visitor.browser is not None:
            asked.append((self._bucket(visitor, self._browser), self._browser))
        longest = max(
            ((bucket.wait(now), rate) for bucket, rate in asked), key=lambda each: each[0]
        )
        if longest[0] == 0:
            for bucket, _ in asked:
                bucket.take(now)
        return longest

    def wait(self, visitor: Visitor, now: float) -> float:
        """Return how long to wait until there is one again, and take none."""
        asked = [self._bucket(Visitor(visitor.address), self._address)]
        if visitor.browser is not None:
            asked.append(self._bucket(visitor, self._browser))
        return max(bucket.wait(now) for bucket in asked)

    def _bucket(self, whose: Visitor, rate: Rate) -> TokenBucket:
        bucket = self._buckets.pop(whose, None) or TokenBucket(rate.second, rate.burst)
        self._buckets[whose] = bucket
        if len(self._buckets) > MOST_KNOWN:
            del self._buckets[next(iter(self._buckets))]
        return bucket
