"""Room persistence. Every change is saved before it is acknowledged or broadcast."""

from raftviz.server.storage.sqlite import Database
from raftviz.server.storage.sqlite_rooms import RoomStore, StoredRoom

__all__ = ["Database", "RoomStore", "StoredRoom"]
