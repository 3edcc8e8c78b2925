"""The solution format, as a JSON file and as a link. Both are untrusted input."""

import base64
import json
import zlib
from typing import Any, Literal, NotRequired, TypedDict

from raftviz.errors import Error, format_user_value
from raftviz.simulation.session import parse
from raftviz.utils.immutable import Immutable

VERSION = 1

MAX_SOLUTION_BYTES = 256 * 1024

Rejection = Literal["forbidden", "invalid", "too_large"]

_REJECTIONS: dict[str, Rejection] = {
    "solution.forbidden": "forbidden",
    "solution.forbidden.node": "forbidden",
    "challenge.timers": "forbidden",
    "grade.exercise.forbidden": "forbidden",
    "grade.archive": "too_large",
    "grade.size": "too_large",
    "solution.bytes": "too_large",
    "solution.commands": "too_large",
    "solution.command.large": "too_large",
    "solution.events": "too_large",
}


class SolutionError(Error):
    """A solution cannot be read or replayed."""

    @property
    def status(self) -> Rejection:
        """The reason for rejecting the solution."""
        return _REJECTIONS.get(self.kind, "invalid")


class SolutionDocument(TypedDict):
    """The content of a solution file."""

    raftviz_solution: int
    challenge: str
    commands: list[Any]
    corrected: NotRequired[list[str]]


class Solution(Immutable):
    """The commands that someone offers as a solution to the challenge with the id `challenge`.

    Besides cluster commands, an item can be `{"decide": bool}` or `{"run_to": µs}`. As in a command
    log, an item that was cut short has the number of its last event in `stop`.

    `corrected` names the fixes that it was made with, of those that can affect its challenge.
    """

    challenge: str
    commands: list[Any]
    corrected: tuple[str, ...] = ()

    def to_json(self) -> SolutionDocument:
        """Serialize the solution as the content of a solution file."""
        saved: SolutionDocument = {
            "raftviz_solution": VERSION,
            "challenge": self.challenge,
            "commands": self.commands,
        }
        return {**saved, "corrected": list(self.corrected)} if self.corrected else saved

    def to_link(self) -> str:
        """Encode the solution as the text that follows `#solution=` in a link."""
        packed = zlib.compress(json.dumps(self.to_json(), separators=(",", ":")).encode())
        return f"{VERSION}.{base64.urlsafe_b64encode(packed).decode().rstrip('=')}"


def read_solution(value: object) -> Solution:
    """Read a solution from parsed JSON, without checking its commands. Raise SolutionError."""
    if not isinstance(value, dict) or "raftviz_solution" not in value:
        raise SolutionError(kind="solution.format")
    if (version := value["raftviz_solution"]) not in (VERSION, str(VERSION)):
        raise SolutionError(kind="solution.version", version=format_user_value(version))
    challenge, commands = value.get("challenge"), value.get("commands")
    if not isinstance(challenge, str) or not isinstance(commands, list):
        raise SolutionError(kind="solution.format")
    fixes = listed if isinstance(listed := value.get("corrected"), list) else []
    return Solution(challenge, commands, tuple(fix for fix in fixes if isinstance(fix, str)))


def parse_solution(content: str | bytes) -> Solution:
    """Parse the content of a solution file. Raise SolutionError if it is damaged or too large."""
    if len(content) > MAX_SOLUTION_BYTES:
        raise SolutionError(kind="solution.bytes", most=MAX_SOLUTION_BYTES)
    try:
        if isinstance(content, bytes):
            content = content.decode(json.detect_encoding(content))
        value = parse(content)
    except Error, UnicodeDecodeError:
        raise SolutionError(kind="solution.format") from None
    return read_solution(value)


def parse_link(text: str) -> Solution:
    """Decode the text that follows `#solution=` in a link. Raise SolutionError if it is damaged."""
    version, dot, packed = text.partition(".")
    if dot and version.isdecimal() and version != str(VERSION):
        raise SolutionError(kind="solution.version", version=format_user_value(version))
    return parse_solution(inflate(packed))


def inflate(packed: str) -> bytes:
    """Decode the data in a link. Raise SolutionError if it is damaged or too large."""
    unpacker = zlib.decompressobj()
    try:
        data = base64.urlsafe_b64decode(f"{packed}===")
        content = unpacker.decompress(data, MAX_SOLUTION_BYTES + 1)
    except ValueError, zlib.error:
        raise SolutionError(kind="solution.link") from None
    if len(content) > MAX_SOLUTION_BYTES:
        raise SolutionError(kind="solution.bytes", most=MAX_SOLUTION_BYTES)
    if not unpacker.eof:
        raise SolutionError(kind="solution.link")
    return content
