"""Settings, limits, errors, authentication and logging for the whole server."""
