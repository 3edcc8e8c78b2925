"""Translations of narration, error messages and console output.

The catalogs are JSON files, one per language, in `narration/`, `errors/` and `console/`. The
`catalogs` module loads and renders them, and the server's UI catalog too. Callers supply a key and
the values for its placeholders. A room has no language: its events carry keys and parameters, and
each browser renders them in its user's language.
"""
