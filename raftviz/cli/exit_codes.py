"""What a command says to whoever called it."""

from __future__ import annotations

OK = 0
"""All went well."""

FAILED = 1
"""It was carried out, and something does not hold."""

USAGE = 2
"""It could not be carried out as asked."""
