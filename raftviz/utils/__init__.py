"""General-purpose helpers that are independent of the consensus protocols."""
