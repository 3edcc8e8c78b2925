"""A room: one cluster's history with its branches, playback and classroom state."""
