"""Safety properties and coverage goals for Raft."""
