"""The shared code of *Why?*: what a cluster is waiting for, and what would unblock it.

`answers` is the entry point. It reads the engine through `situation`, `trials` and `instability`.
Each protocol's `waiting` code builds its reasons from the other modules.
"""
