"""Rooms on disk: what is done in a room is written down before anybody is told that it is done."""

from raftviz.server.storage.sqlite import Database
from raftviz.server.storage.sqlite_rooms import KeptRoom, RoomsOnDisk

__all__ = ["Database", "KeptRoom", "RoomsOnDisk"]
