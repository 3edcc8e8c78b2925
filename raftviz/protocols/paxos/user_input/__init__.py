"""Parsing and validation of the initial states and messages that a user writes."""
