"""Flask routes: pages, the JSON API, health checks and error pages."""
