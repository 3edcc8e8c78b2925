"""Triggers for errors of the server's copies of the teacher's lessons; see error_cases.py."""

from collections.abc import Callable, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from raftviz.errors import Error
from raftviz.server.storage.own_records import FORMAT, newer_format_error
from raftviz.server.storage.sqlite_own_records import FILE_NAME, SqliteRecordStore
from tests.server.own_records import TEACHER, VERSIONS, records_client, upload


def upload_case(*uploads: object, stored: str = "", **limits: int) -> Callable[[], Any]:
    """Return a case in which the last of `uploads` is rejected. `stored` is the file's content."""

    def cause() -> Any:
        with TemporaryDirectory() as folder:
            Path(folder, FILE_NAME).write_text(stored)
            client = records_client(SqliteRecordStore(Path(folder)), **limits)
            responses = [client.put(VERSIONS, json=each, headers=TEACHER) for each in uploads]
        return responses[-1].json["error"]

    return cause


CAUSES: dict[str, Callable[[], Error | Mapping[str, Any]]] = {
    "an invalid own lesson": upload_case({}),
    "a large own lesson": upload_case(upload("A" * 1000), own_record_bytes=1000),
    "an own lesson too many": upload_case(upload("A"), own_records=0),
    "a deletion too many": upload_case(
        upload("A"),
        upload(None, a=2),
        upload("B", id="y"),
        upload(None, id="y", a=2),
        restorable_versions=1,
    ),
    "a damaged file of lessons": upload_case(upload("A"), stored="This is not a database."),
    "a later format of lessons": lambda: newer_format_error(FORMAT + 1),
}
