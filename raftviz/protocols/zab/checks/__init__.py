"""Safety properties for ZAB."""
