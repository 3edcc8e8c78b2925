"""Explanations of a run: narration, the story, diagnosis, drawings and raft.tla traces."""
