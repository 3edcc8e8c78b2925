"""Cleanup for resources that helper functions open, where no fixture is at hand."""

from contextlib import ExitStack, closing

OPENED = ExitStack()
"""`conftest.py` closes this after each module, because a module's tests may share a resource."""


def close_later(resource):
    """Return `resource`, and close it when the current test module ends."""
    return OPENED.enter_context(closing(resource))
