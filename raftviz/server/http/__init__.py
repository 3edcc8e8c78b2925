"""HTTP plumbing: static files, compression, response headers and locale negotiation."""
