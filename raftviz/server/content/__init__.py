"""Sources for new rooms (lessons, sandboxes, saved sessions, drafts), and views of lessons."""
