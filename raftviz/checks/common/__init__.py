"""Building blocks shared by the checks of all protocols."""
