"""Benchmarks of raftviz's speed and size, printed next to their targets (`make bench`)."""
