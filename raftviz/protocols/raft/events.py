"""The names that Raft's description and its checks share."""

RESTORED_ENTRIES = "restored-entries"
"""The fix that stopped the checks from reporting deleted entries that the same message restores."""
