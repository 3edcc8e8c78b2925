"""Triggers for errors and warnings about typos in lessons and node names; see error_cases.py."""

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.errors import Error
from raftviz.server.content.drafts import DraftRunner
from raftviz.server.content.reload import changed_notice
from raftviz.server.core.limits import Limits
from raftviz.server.core.rate_limit import Visitor
from raftviz.simulation import Simulation

LESSON = """\
id: mine
title: Mine
summary: Mine.
cluster: {nodes: 3}
steps:
  - title: One
    do: [{timeout: node1}]
"""


def typo_case(right: str, wrong: str) -> Callable[[], Mapping[str, Any]]:
    """Return a case that yields the error or warning for typing `wrong` instead of `right`."""

    def cause() -> Mapping[str, Any]:
        runner = DraftRunner(Limits(), lambda: 0.0, lambda _: None)
        result = runner.attempt(LESSON.replace(right, wrong), Visitor("here", "mine"))
        problem: Mapping[str, Any] = result["warnings"][0] if result["ok"] else result["error"]
        return problem

    return cause


def command_case(command: Mapping[str, Any]) -> Callable[[], Error]:
    """Return a case in which `command` fails in a cluster without a leader."""

    def cause() -> Error:
        try:
            Simulation(nodes=3).do(command)
        except Error as error:
            return error
        raise AssertionError("expected an error")

    return cause


CAUSES: dict[str, Callable[[], Error | Mapping[str, Any]]] = {
    "a leader where nobody leads": command_case({"crash": "leader"}),
    "a lesson whose file has changed": changed_notice,
    "a colon of a Chinese keyboard": typo_case("title: One", "title：One"),
    "a comma of a Chinese keyboard": typo_case("{nodes: 3}", "{nodes: 3，seed: 1}"),
    "a list comma of a Chinese keyboard": typo_case(
        "[{timeout: node1}]", "{partition: [[node1、node2]]}"
    ),
    "a bracket of a Chinese keyboard": typo_case("{nodes: 3}", "｛nodes: 3}"),
    "a digit of a Chinese keyboard": typo_case("{nodes: 3}", "{nodes: ３}"),
    "a quote of a word processor": typo_case("id: mine", "id: “mine”"),
    "a dash of a word processor": typo_case("  - title", "  – title"),
    "a colon without its space": typo_case("summary: Mine.", "summary:Mine."),
    "a round bracket of a Chinese keyboard": typo_case("{nodes: 3}", "（nodes: 3）"),
    "a bullet of a word processor": typo_case("  - title", "  • title"),
    "a hyphen without its space": typo_case("  - title", "  -title"),
    "a text that begins with a brace": typo_case("title: One", "title: {node1.term} is its term"),
    "a text that goes on after its quotes": typo_case("summary: Mine.", "summary: 'It's mine.'"),
    "a text that ends in a comment": typo_case("Mine.", "Mine #1"),
    "a table in a text": typo_case("title: One", 'title: One\n    say: "a | b ---|---"'),
    "a number that is a text": typo_case(
        "timeout: node1", "write: {key: x, value: 007, to: node1}"
    ),
}
