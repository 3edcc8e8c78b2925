"""Small helpers that know nothing about consensus."""
