"""The `slide` key, which makes a step show only its text or a picture, in place of the cluster."""

import base64
import re

from raftviz.course.lessons.format import shorthand

CLUSTER_KEYS = ("do", "predict", "beside", "try", *shorthand.DETAILS)
"""The keys that a slide cannot have, because the reader would need to see the cluster."""

# SVG can hold scripts, and an address would tell its host who is reading.
_DATA_URL = re.compile(r"data:image/(?:png|jpeg|webp);base64,(.+)")
_SIGNATURE = re.compile(rb"\x89PNG|\xff\xd8\xff|RIFF....WEBP", re.DOTALL)


def read_picture(written: str) -> str | None:
    """Return a picture's data URL without line breaks, or None unless it holds a PNG, JPEG or WebP."""
    url = "".join(written.split())
    found = _DATA_URL.fullmatch(url)
    try:
        content = base64.b64decode(found[1], validate=True) if found else b""
    except ValueError:
        return None
    return url if _SIGNATURE.match(content) else None
