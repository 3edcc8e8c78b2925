"""Each protocol's additions to the search."""
