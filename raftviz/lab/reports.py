"""Test results as text, as JSON and as JUnit XML. None contains a duration, so equal runs give equal bytes."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any
from xml.etree import ElementTree

from raftviz.checks import property_label
from raftviz.i18n.console import console_text
from raftviz.i18n.narration import Sentence
from raftviz.lab import course_network, stages, triage
from raftviz.lab.confinement_advice import OUTSIDE_GO_MODULE
from raftviz.lab.go_notes import notes_in
from raftviz.lab.grading import Skip, StageResult
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.schedules import SEARCH
from raftviz.lab.stages.failure import Message
from raftviz.protocols.raft.checks.node_invariants import COMMIT_WITHIN_LOG

MAX_OUTPUT_LINES = 20

_APPLY_VIOLATIONS = frozenset(
    f"broken.{case}"
    for case in ("apply.early", "apply.order", "snapshot.back", "snapshot.far", "snapshot.lost")
)

_EXITS = ("exit", "unstartable", "panic", "fatal")
"""The faults that a denied file can cause."""

_JUNIT_PROBLEMS = {"unimplemented": "failure", "unchecked": "error"}
"""The element for a stage that has not passed, although none of its scenes has failed."""

_UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


def printable(text: str) -> str:
    """Escape the characters in a program's output that would corrupt a terminal or an XML file."""
    return _UNPRINTABLE.sub(lambda match: ascii(match[0])[1:-1], text)


def stage_name(stage: int, lang: str) -> str:
    """Return the name of a stage, such as "Elections"."""
    return console_text(f"lab.stage.{stage}", lang)


def stage_line(result: StageResult, lang: str) -> str:
    """Return the line that gives a stage's outcome."""
    scenes = sum(name != SEARCH and status == "passed" for name, status in result.scenes.items())
    done = [console_text("lab.count.scenes", lang, count=scenes)] if scenes else []
    if result.schedules:
        done.append(console_text("lab.count.schedules", lang, count=result.schedules))
    name, where = stage_name(result.stage, lang), failure_place(result, lang)
    if result.part:
        name = console_text("lab.mit.part", lang, name=name, part=result.part)
    facts = {"stage": result.stage, "name": name, "done": done, "where": where}
    return console_text(f"lab.result.{result.outcome}", lang, **facts)


def failure_place(result: StageResult, lang: str) -> str:
    """Return the scene or schedule in which a stage failed."""
    scene = result.finding.failure.scene if result.finding else SEARCH
    if scene != SEARCH:
        return console_text("lab.where.scene", lang, scene=stages.scene_title(scene, lang))
    key = "lab.where.schedule" if result.schedules else "lab.where.quiet"
    return console_text(key, lang, number=result.schedules)


def skip_lines(result: StageResult, lang: str) -> Iterator[str]:
    """Yield the reason why a stage has no verdict, and the reason for each other skipped scene."""
    if whole := result.stage_skip:
        yield _reason(whole, lang)
    for scene, skip in result.skips.items():
        if skip != whole:
            title, reason = stages.scene_title(scene, lang), _reason(skip, lang)
            yield console_text("lab.skipped_scene", lang, scene=title, reason=reason)


def _reason(skip: Skip, lang: str) -> str:
    return console_text(skip.reason.key, lang, **skip.reason.params)


def not_checked_line(properties: Sequence[str], lang: str) -> str:
    """Return the line that lists the properties for which the program reports too little."""
    names = [f"“{property_label(name, lang)}”" for name in properties]
    return console_text("lab.not_checked", lang, names=names, count=len(names))


def concerns_state_machine(failure: stages.Failure) -> bool:
    """Return whether a failure is about lastApplied, whose property's label names only commitIndex."""
    key = failure.sentence.key if isinstance(failure.sentence, Sentence) else None
    return failure.check == COMMIT_WITHIN_LOG.name and key in _APPLY_VIOLATIONS


def failure_sentence(failure: stages.Failure, lang: str) -> str:
    """Return what went wrong, with the name of the safety property if one is violated."""
    text = failure.text(lang)
    if isinstance(failure.sentence, Sentence) and failure.sentence.key == "broken.apply.order":
        return console_text("lab.violation.apply_order", lang, text=text)
    if failure.check in stages.PROPERTIES[-1] and not concerns_state_machine(failure):
        label = property_label(failure.check, lang)
        return console_text("lab.violation", lang, property=label, text=text)
    return text


def failure_paragraphs(found: Reproduction, lang: str) -> list[str]:
    """Return the first wrong step, if there is a clear one, and then the check that failed."""
    text = failure_sentence(found.failure, lang)
    first = found.mistake.sentence.localize(lang) if found.mistake else text
    if found.caveat:
        first = console_text("lab.mit.assuming", lang, caveat=found.caveat, text=first)
    if found.mistake is None:
        return [first]
    key = "lab.consequence"
    if found.follows_warning:
        is_same_step = found.fails_in_first_wrong_step
        key = "lab.consequence.same_step" if is_same_step else "lab.consequence.warning"
    return [first, console_text(key, lang, text=text)]


def failure_text(found: Reproduction, lang: str) -> str:
    """Return what went wrong in a failure, and how to reproduce it."""
    reproduction = "\n".join(reproduction_lines(found, lang))
    paragraphs = failure_paragraphs(found, lang)
    if found.exchange:
        # The exchange says more than the goroutines' stacks, which follow the first line.
        text, _, stacks = paragraphs.pop().partition("\n")
        paragraphs += filter(None, (text, printable(found.exchange.localize(lang)), stacks))
    notes = [printable(note.localize(lang)) for note in _go_notes(found)]
    return "\n\n".join([*paragraphs, *notes, reproduction])


def _go_notes(found: Reproduction) -> Iterator[Message]:
    """Yield the notes on an MIT solution's run, with advice if a slow service explains the failure."""
    for note in notes_in(found.simulation.event_log):
        is_overtaken = note.key == "lab.mit.note.busy" and concerns_state_machine(found.failure)
        yield Message("lab.mit.note.overtaken", {"note": note}) if is_overtaken else note


def stage_failure_text(result: StageResult, lang: str) -> str:
    """Return the account of a stage's failure, which is short if an earlier stage had the same."""
    found = result.finding
    assert found
    assumed = [result.assumption.localize(lang)] if result.assumption else []
    if result.same_as is not None:
        same = console_text("lab.same_failure", lang, stage=result.same_as)
        if not found.mistake:
            return "\n\n".join([headline(found, lang), same, *assumed])
        # The stages share the first wrong step, but may differ in the harm that followed.
        step, harm = failure_paragraphs(found, lang)
        return "\n\n".join([step, harm.partition("\n")[0].rstrip(":："), same, *assumed])
    faults = result.needs
    needs = [course_network.describe(faults, lang, is_mit=result.is_mit)] if faults else []
    access = [note] if (note := _access_note(result, lang)) else []
    return "\n\n".join([failure_text(found, lang), *needs, *assumed, *access])


def _access_note(result: StageResult, lang: str) -> str | None:
    """Return how to give the program more files or variables, if their lack may be why it exited."""
    if result.finding is None or result.finding.fault not in _EXITS:
        return None
    lines = [console_text(each.key, lang, **each.params) for each in result.advice]
    # Outside its Go module, a program would not start with more variables either.
    if all(each.key != OUTSIDE_GO_MODULE for each in result.advice):
        lines.append(console_text("lab.variables", lang))
    return "\n".join(lines)


def headline(found: Reproduction, lang: str) -> str:
    """Return a failure in one line, which names the check that failed."""
    text = failure_sentence(found.failure, lang).partition("\n")[0].rstrip(":：")
    if found.caveat:
        return console_text("lab.mit.assuming", lang, caveat=found.caveat, text=text)
    return text


def distinct_failures(results: Sequence[StageResult]) -> list[StageResult]:
    """Return the first stage that had each failure, with safety violations first."""
    first = [(each, each.finding) for each in results if each.finding and each.same_as is None]
    return [each for each, _ in sorted(first, key=lambda pair: triage.severity(pair[1].failure))]


def warning_lines(result: StageResult, lang: str) -> Iterator[str]:
    """Yield each warning with its first scene, unless the stage's failure starts with it."""
    found = result.finding
    told = found.failure.departure if found and found.follows_warning else None
    for warning in result.warnings:
        if told and warning.check == told.check:
            continue
        key = "lab.warning.search" if warning.scene == SEARCH else "lab.warning.scene"
        scene = stages.scene_title(warning.scene, lang)
        yield console_text(key, lang, scene=scene, text=warning.text(lang))


def labgob_lines(result: StageResult, lang: str) -> list[str]:
    """Return labgob's warnings, which the terminal shows before the stages instead."""
    return [warning.localize(lang) for warning in result.labgob_warnings]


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
    if not found.repeats:
        yield console_text("lab.unshrunk", lang)


def _flow(value: object) -> str:
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{name}: {_flow(each)}" for name, each in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_flow, value)) + "]"
    return value if isinstance(value, str) else json.dumps(value)


def stage_json(result: StageResult, files: Mapping[str, str], lang: str) -> dict[str, Any]:
    """Return a stage's result as JSON. `files` has the paths of its failure's "run" and "page"."""
    failure = result.finding.failure if result.finding else None
    caveat = result.finding.caveat if result.finding else None
    access = _access_note(result, lang)
    return {
        "stage": result.stage,
        "name": stage_name(result.stage, lang),
        **({"part": result.part} if result.part else {}),
        "status": result.status,
        **_skip_json(result.stage_skip, lang),
        "scenes": [
            {"name": name, "status": status, **_skip_json(result.skips.get(name), lang)}
            for name, status in result.scenes.items()
        ],
        "schedules": result.schedules,
        "not_checked": list(result.not_checked),
        "failure": failure
        and {
            "scene": failure.scene,
            "check": failure.check,
            "message": failure.text(lang),
            "diagnosis": result.finding and _diagnosis_json(result.finding, lang),
            **({"assumption": result.assumption.localize(lang)} if result.assumption else {}),
            **({"caveat": caveat.localize(lang)} if caveat else {}),
            **({"confinement": access} if access else {}),
            "output": result.finding and result.finding.output,
            "cluster": dict(failure.cluster),
            "commands": list(failure.commands),
            "run": files.get("run"),
            "page": files.get("page"),
            "same_as": result.same_as,
            "needs": list(result.needs),
        },
        "warnings": [
            {
                "scene": warning.scene,
                "check": warning.check,
                "message": warning.text(lang),
                "cluster": dict(warning.cluster),
                "commands": list(warning.commands),
            }
            for warning in result.warnings
        ],
        "labgob_warnings": labgob_lines(result, lang),
    }


def _diagnosis_json(found: Reproduction, lang: str) -> dict[str, Any] | None:
    if (mistake := found.mistake) is None:
        return None
    return {"kind": mistake.name, "event": mistake.seq, "message": mistake.sentence.localize(lang)}


def _skip_json(skip: Skip | None, lang: str) -> dict[str, Any]:
    return {"skipped": {"kind": skip.kind, "reason": _reason(skip, lang)}} if skip else {}


def junit_xml(
    results: Sequence[StageResult],
    lang: str,
    *,
    error: str = "",
    note: str = "",
    files: Mapping[int, Mapping[str, str]] | None = None,
) -> str:
    """Return results as JUnit XML, with a test suite for each stage and a case for each scene.

    `error` is the reason why the test did not finish. It becomes a case of its own. `note`
    concerns the whole test, and goes into the first suite's output. `files` has the paths of the
    "page" and "run" of each stage's failure.
    """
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
                suite, "testcase", classname=f"stage{result.stage}", name=scene, time="0"
            )
            if status == "skipped":
                element = ElementTree.SubElement(case, "skipped")
                if skip := result.skips.get(scene):
                    element.text = element.attrib["message"] = printable(_reason(skip, lang))
            elif status == "failed" and result.finding:
                failure, mistake = result.finding.failure, result.finding.mistake
                text = mistake.sentence.localize(lang) if mistake else failure.text(lang)
                message = printable(text)
                element = ElementTree.SubElement(
                    case, "failure", message=message, type=failure.check
                )
                # GitLab ignores the attribute, so the text repeats the message.
                paths = (files or {}).get(result.stage, {})
                paragraphs = [stage_failure_text(result, lang), _file_lines(paths, lang)]
                element.text = printable("\n\n".join(filter(None, paragraphs)))
        if problem := _JUNIT_PROBLEMS.get(result.outcome):
            case = ElementTree.SubElement(
                suite, "testcase", classname=f"stage{result.stage}", name="stage", time="0"
            )
            reason = printable(next(skip_lines(result, lang)))
            ElementTree.SubElement(case, problem, message=reason, type=result.outcome).text = reason
        notes = [note] if note and result is results[0] else []
        if text := "\n".join([*notes, *labgob_lines(result, lang), *warning_lines(result, lang)]):
            ElementTree.SubElement(suite, "system-out").text = printable(text)
    if error:
        _add_error(root, printable(error))
    ElementTree.indent(root)
    return f'<?xml version="1.0" encoding="utf-8"?>\n{ElementTree.tostring(root, "unicode")}\n'


def _file_lines(paths: Mapping[str, str], lang: str) -> str:
    kinds = {"page": "lab.page", "run": "lab.run"}
    return "\n".join(
        console_text(key, lang, path=paths[kind]) for kind, key in kinds.items() if kind in paths
    )


def _add_error(root: ElementTree.Element, text: str) -> None:
    for name in ("tests", "errors"):
        root.attrib[name] = str(int(root.attrib[name]) + 1)
    counts = _counts([]) | {"tests": "1", "errors": "1"}
    suite = ElementTree.SubElement(root, "testsuite", counts, name="raftviz")
    case = ElementTree.SubElement(suite, "testcase", classname="raftviz", name="run", time="0")
    ElementTree.SubElement(case, "error", message=text).text = text


def _counts(results: Sequence[StageResult]) -> dict[str, str]:
    statuses = [status for result in results for status in result.scenes.values()]
    problems = [
        _JUNIT_PROBLEMS[each.outcome] for each in results if each.outcome in _JUNIT_PROBLEMS
    ]
    return {
        "tests": str(len(statuses) + len(problems)),
        "failures": str(statuses.count("failed") + problems.count("failure")),
        "errors": str(problems.count("error")),
        "skipped": str(statuses.count("skipped")),
        "time": "0",  # Some readers require it.
    }
