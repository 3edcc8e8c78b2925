"""Test results as text, as JSON and as JUnit XML. None contains a time, so equal runs give equal bytes."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any
from xml.etree import ElementTree

from raftviz.i18n.console import console_text
from raftviz.lab_runner.grading import StageResult
from raftviz.lab_runner.reproduce import Reproduction

MAX_OUTPUT_LINES = 20

_UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


def printable(text: str) -> str:
    """Escape the characters in a program's output that would corrupt a terminal or an XML file."""
    return _UNPRINTABLE.sub(lambda match: ascii(match[0])[1:-1], text)


def stage_name(stage: int, lang: str) -> str:
    """Return the name of a stage, such as "Elections"."""
    return console_text(f"lab.stage.{stage}", lang)


def reproduction_lines(found: Reproduction, lang: str) -> Iterator[str]:
    """Yield the program's last output, if it broke down, and the commands in lesson notation."""
    if found.output:
        yield console_text("lab.last_output", lang)
        yield from (f"  | {line}" for line in found.output.splitlines()[-MAX_OUTPUT_LINES:])
        yield ""
    failure = found.failure
    cluster, count = failure.cluster, len(failure.commands)
    key = f"lab.commands.{cluster['timers']}" if count else "lab.commands.none"
    yield console_text(key, lang, count=count, nodes=cluster["nodes"])
    for number, command in enumerate(failure.commands, 1):
        yield f"{number:>4}. {_flow(command)[1:-1]}"


def _flow(value: object) -> str:
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{name}: {_flow(each)}" for name, each in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_flow, value)) + "]"
    return value if isinstance(value, str) else json.dumps(value)


def stage_json(result: StageResult, files: Mapping[str, str], lang: str) -> dict[str, Any]:
    """Return a stage's result as JSON. `files` has the paths of its failure's "run" and "page"."""
    failure = result.finding.failure if result.finding else None
    return {
        "stage": result.stage,
        "name": stage_name(result.stage, lang),
        "status": result.status,
        "scenes": [{"name": name, "status": status} for name, status in result.scenes.items()],
        "schedules": result.schedules,
        "not_checked": list(result.not_checked),
        "failure": failure
        and {
            "scene": failure.scene,
            "check": failure.check,
            "message": failure.text(lang),
            "output": result.finding and result.finding.output,
            "cluster": dict(failure.cluster),
            "commands": list(failure.commands),
            "run": files.get("run"),
            "page": files.get("page"),
        },
    }


def junit_xml(results: Sequence[StageResult], lang: str) -> str:
    """Return results as JUnit XML, with a test suite for each stage and a case for each scene."""
    root = ElementTree.Element("testsuites", _counts(results), name="raftviz")
    for result in results:
        name = f"{result.stage} {stage_name(result.stage, lang)}"
        suite = ElementTree.SubElement(root, "testsuite", _counts([result]), name=name)
        if result.not_checked:
            value = ", ".join(result.not_checked)
            properties = ElementTree.SubElement(suite, "properties")
            ElementTree.SubElement(properties, "property", name="not_checked", value=value)
        for scene, status in result.scenes.items():
            case = ElementTree.SubElement(
                suite, "testcase", classname=f"stage{result.stage}", name=scene
            )
            if status == "skipped":
                ElementTree.SubElement(case, "skipped")
            elif status == "failed" and result.finding:
                failure = result.finding.failure
                message = printable(failure.text(lang))
                element = ElementTree.SubElement(
                    case, "failure", message=message, type=failure.check
                )
                element.text = printable("\n".join(reproduction_lines(result.finding, lang)))
    ElementTree.indent(root)
    return f'<?xml version="1.0" encoding="utf-8"?>\n{ElementTree.tostring(root, "unicode")}\n'


def _counts(results: Sequence[StageResult]) -> dict[str, str]:
    statuses = [status for result in results for status in result.scenes.values()]
    return {
        "tests": str(len(statuses)),
        "failures": str(statuses.count("failed")),
        "errors": "0",
        "skipped": str(statuses.count("skipped")),
    }
