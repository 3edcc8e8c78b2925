"""Regenerate the outlines of the built-in lessons and challenges, which the home page lists.

Run `make generate` after you add or change one.
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from raftviz.server.content.outlines import FILE, outlines_json

if __name__ == "__main__":
    FILE.write_text(outlines_json(), encoding="utf-8", newline="\n")
