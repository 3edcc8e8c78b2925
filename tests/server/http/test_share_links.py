"""The address in QR codes, links and worksheets."""

from __future__ import annotations

import flask
import pytest
import requests

from raftviz.server.http import share_links
from tests.server.process import DEADLINE, Server

LAN = "http://192.0.2.7:5000"


@pytest.mark.parametrize(
    ("host", "forwarded", "origin"),
    [
        ("localhost:5000", "class.example", "http://class.example"),
        ("inner", "Class.example:8080, inner", "http://class.example:8080"),
        ("inner", "[2001:db8::5]:8080", "http://[2001:db8::5]:8080"),
        ("class.example:8080", "class.example", "http://class.example:8080"),
        ("class.example", "", "http://class.example"),
        ("class.example", "ann@other.example/path", "http://class.example"),
        ("localhost:5000", "", LAN),
        ("localhost:5000", "localhost:8888", LAN),
    ],
)
def test_address_is_the_forwarded_host_then_the_lan_then_the_host(
    host: str, forwarded: str, origin: str
) -> None:
    app = flask.Flask(__name__)
    share_links.install(app, lambda: LAN)
    with app.test_request_context(headers={"Host": host, "X-Forwarded-Host": forwarded}):
        assert share_links.share_url("/join") == f"{origin}/join"


PROXIED = {
    "X-Forwarded-Host": "class.example",
    "X-Forwarded-Prefix": "/ann@class.example",
    "X-Forwarded-Proto": "https",
}


@pytest.mark.slow
def test_worksheet_prints_the_public_address(server: Server) -> None:
    sheet = requests.get(f"{server.url}/lesson/partition/sheet", headers=PROXIED, timeout=DEADLINE)
    assert ">https://class.example/ann@class.example/lesson/partition<" in sheet.text


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/", "/sandbox", "/lesson/partition/sheet", "/docs/", "/embed"])
def test_forwarded_headers_affect_only_their_own_response(server: Server, path: str) -> None:
    for headers in (PROXIED, {}, PROXIED):
        page = requests.get(
            server.url + path, headers={"Accept": "text/html", **headers}, timeout=DEADLINE
        )
        assert ("class.example" in page.text) == bool(headers)
        assert PROXIED.keys() <= set(page.headers["Vary"].split(", "))
