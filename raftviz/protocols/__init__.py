"""The protocols, one folder each. They implement `raftviz.engine.interface`."""

from typing import TYPE_CHECKING

from raftviz.utils.lazy import lazy_exports

if not TYPE_CHECKING:
    # Until 0.11.0, the interface's modules were attributes of this package (see `raftviz.moved`).
    __getattr__, __dir__ = lazy_exports(__name__, {})
