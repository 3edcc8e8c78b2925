"""Helpers that request an offline file, and read its compressed parts."""

import base64
import json
import re
import zlib
from typing import Any
from urllib.parse import quote

from flask.testing import FlaskClient

from raftviz.server.http.offline_file import Wrapper
from tests.server.publishing_helpers import post


def lecture_file(
    client: FlaskClient, lessons: list[str], query: str = "", title: str = "Raft"
) -> str:
    """Request a lecture's file as a browser does. Each lesson is an id, or YAML of several lines."""
    items = [
        post(client, f"/api/lecture/draft?{query}", each)
        if "\n" in each
        else post(client, f"/api/lecture/lessons/{each}?{query}", "")
        for each in lessons
    ]
    parts = post(client, f"/api/lecture/wrapper?{query}&title={quote(title)}", "")
    assert all(each["ok"] for each in items), [each.get("error") for each in items]
    return Wrapper(parts["start"], parts["middle"], parts["end"]).around(items)


def _parts(file: str) -> list[str]:
    packed = re.findall(r'<script type="text/plain"[^>]*>([^<]*)</script>', file)
    return [zlib.decompress(base64.b64decode(each)).decode() for each in packed]


def pages(file: str) -> list[str]:
    """Return the page of each lesson or saved run, as the file's script builds it."""
    *items, app = _parts(file)
    pictures = dict(re.findall(r'<img data-picture="(\w+)"[^>]* src="([^"]+)"', file))
    return [app + re.sub(r"\0(\w+)\0", lambda match: pictures[match[1]], item) for item in items]


def only_page(file: str) -> str:
    """Return the page in a file that has a single lesson or saved run."""
    (page,) = pages(file)
    return page


def baked(page: str, name: str = "recording") -> Any:
    """Return a resource that is embedded in a page."""
    (text,) = re.findall(f'data-baked="{re.escape(name)}">([^<]*)</script>', page)
    return json.loads(text)


def sources(file: str) -> Any:
    """Return what a teacher's copy has for reopening it, or None for any other file."""
    found = re.findall(
        r'<script type="application/json" id="raftviz-lecture">([^<]*)</script>', file
    )
    assert len(found) <= 1
    return json.loads(found[0]) if found else None
