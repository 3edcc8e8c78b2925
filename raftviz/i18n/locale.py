"""Detection of the operating system's language."""

from __future__ import annotations

import os
import sys

from raftviz.i18n.errors import DEFAULT_LANGUAGE
from raftviz.i18n.narration import language


def system_language() -> str:
    """Return the system's most preferred language that raftviz supports, or English."""
    supported = filter(None, map(language, _preferred_locales()))
    return next(supported, DEFAULT_LANGUAGE)


def _preferred_locales() -> list[str]:
    """Return the system's locale names, most preferred first."""
    set_to = next(filter(None, map(os.environ.get, ("LC_ALL", "LC_MESSAGES", "LANG"))), "")
    if set_to:
        plain = set_to.partition(".")[0] in ("C", "POSIX")
        return [set_to] if plain else [*os.environ.get("LANGUAGE", "").split(":"), set_to]
    return _windows_locales()


def _windows_locales() -> list[str]:
    """Return the Windows UI locale, which is not in the environment, or [] on other platforms."""
    if sys.platform == "win32":
        import ctypes
        import locale

        number = ctypes.windll.kernel32.GetUserDefaultUILanguage()
        return [locale.windows_locale.get(number, "")]
    return []
