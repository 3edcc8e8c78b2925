"""*Is this possible?*: the parsers of pasted grids and histories, and the verdict on a grid."""
