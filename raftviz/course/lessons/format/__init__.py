"""The lesson format: its schemas, its types and its notations."""
