"""The types, parsing and serialization of all messages that the server receives or sends."""
