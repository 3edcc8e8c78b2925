"""What students work on: lessons, challenges, practice, grids and the manual."""
