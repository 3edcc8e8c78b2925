"""What a room can start from (lessons, sandboxes, saved sessions, drafts), and views of lessons."""
