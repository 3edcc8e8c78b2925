"""Re-export `raftviz.cli.main` for launchers installed by earlier versions."""

from raftviz.cli import main

__all__ = ["main"]
