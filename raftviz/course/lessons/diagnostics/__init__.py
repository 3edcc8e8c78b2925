"""Checks of a lesson file, and errors worded for its author."""
