"""Running a lesson, and recording a run as one."""
