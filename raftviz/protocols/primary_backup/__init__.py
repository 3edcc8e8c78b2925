"""Primary-backup replication without a quorum, which shows what goes wrong without consensus.

The primary forwards each write to its backups, and a backup that stops hearing from the primary
takes over without asking anyone. Each takeover starts a new epoch, and a node follows the newest
primary that it hears from. Epochs decide whose store survives when two primaries meet, but they do
not keep two primaries from serving clients until then.
"""

from raftviz.protocols.primary_backup.description import PRIMARY_BACKUP

__all__ = ["PRIMARY_BACKUP"]
