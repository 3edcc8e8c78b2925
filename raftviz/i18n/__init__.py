"""Translations of narration, error messages and console output.

The catalogs are JSON files, one per language, in `narration/`, `errors/` and `console/`. Callers
supply a key and the values for its placeholders. A room has no language: its events carry keys and
parameters, and each browser renders them in its user's language.
"""
