"""The teacher's own lessons and lectures in Redis, in one hash that never expires."""

from collections.abc import Sequence

from raftviz.server.storage import redis_scripts
from raftviz.server.storage.own_records import FORMAT, Change, newer_format_error
from raftviz.server.storage.redis import RedisClient

KEY = "raftviz:lessons"
"""Hash with the field `format`, and for each entry, the fields `head:KEY` and `content:KEY`.

The field `writes` counts the changes, so that reading an unchanged hash need not wait for a sync.
"""


class RedisRecordStore:
    """A `RecordStore` that all processes of a server share."""

    def __init__(self, client: RedisClient) -> None:
        self._client = client
        self._synced_writes: bytes | None = None

    def read_heads(self) -> dict[str, str]:
        """Return every entry's head by its key."""
        fields = [field.decode() for field in self._client.execute("HKEYS", KEY)]
        found = self._read_fields([field for field in fields if field.startswith("head:")])
        return {field.removeprefix("head:"): head for field, head in found.items()}

    def read_entries(self, keys: Sequence[str]) -> dict[str, tuple[str, str]]:
        """Return the head and the content for each of the `keys` that exists."""
        found = self._read_fields([f"{part}:{key}" for key in keys for part in ("head", "content")])
        return {
            key: (found[f"head:{key}"], found[f"content:{key}"])
            for key in keys
            if f"head:{key}" in found
        }

    def compare_and_set(self, changes: Sequence[Change]) -> bool:
        """Apply all changes atomically if each key has its expected head, and return whether so."""
        values = [
            value
            for each in changes
            for value in (each.key, each.expected_head or "", each.head or "", each.content)
        ]
        return bool(self._client.run(redis_scripts.SET_OWN_RECORDS, [KEY], FORMAT, *values))

    def is_durable(self) -> bool:
        """Return whether Redis never evicts the hash, and has synced its writes to the drive."""
        policy = self._client.run(redis_scripts.EVICTION_POLICY, []).decode()
        may_evict = policy.startswith("allkeys")
        if may_evict or not self._client.run(redis_scripts.IS_APPEND_ONLY, []):
            return False
        writes = self._client.execute("HGET", KEY, "writes")
        if writes != self._synced_writes and not self._client.wait_for_sync():
            return False
        self._synced_writes = writes
        return True

    def _read_fields(self, fields: Sequence[str]) -> dict[str, str]:
        """Return the values of the `fields` that exist. Raises RequestError for a later format."""
        found, *values = self._client.execute("HMGET", KEY, "format", *fields)
        if found and int(found) > FORMAT:
            raise newer_format_error(int(found))
        return {field: value.decode() for field, value in zip(fields, values, strict=True) if value}
