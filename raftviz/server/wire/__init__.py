"""Socket message parsing, and serialization of events and lessons for the browser."""
