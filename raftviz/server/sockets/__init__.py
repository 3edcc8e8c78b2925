"""Socket.IO handlers, broadcasts, and the relay between server processes."""
