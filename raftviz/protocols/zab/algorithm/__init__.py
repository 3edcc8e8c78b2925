"""Everything that a ZAB node executes. Start with `electing`."""
