"""The lifecycle of all rooms in a process: creation, loading, eviction and metrics."""
