"""Where the page's files are: `app.py`, `templates/` and `static/`, at the top of a checkout.

An installed copy has them in the package, in the folder `web`, where the wheel puts them.
"""

from __future__ import annotations

from pathlib import Path

_PACKAGE = Path(__file__).resolve().parents[2]
_INSTALLED = _PACKAGE / "web"

WEB = _INSTALLED if _INSTALLED.is_dir() else _PACKAGE.parent
