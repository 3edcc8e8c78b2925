"""The `explore` command, which searches for a property violation and saves it as a lesson."""

import argparse
import sys
import textwrap
import time
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import yaml

from raftviz import explore
from raftviz.checks import property_label
from raftviz.cli.explore_rules import find_rule_failure
from raftviz.cli.language import add_lang, output_language
from raftviz.cli.options import MAX_WORKERS, available_cores, int_in_range
from raftviz.cli.outputs import LessonOutput, Source
from raftviz.cli.progress import showing_progress
from raftviz.engine.core.spelling import normalize_options
from raftviz.engine.interface import cluster_options
from raftviz.errors import Error, OptionError, format_user_value, suggestion_params
from raftviz.explain import narrate
from raftviz.explore import Report, SearchConfig
from raftviz.explore.rule_search import DEFAULT_RUNS
from raftviz.i18n.console import console_text
from raftviz.simulation import DEFAULT_PROTOCOL, PROTOCOLS, Simulation
from raftviz.utils import files
from raftviz.utils.program_name import program_name
from raftviz.utils.shell import quote_file
from raftviz.utils.validation import match_name

FOUND, NOTHING = 1, 0
DEFAULT_BUDGET = 6_000_000
"""Default event budget: about a minute on two cores, and enough to find each injected bug."""
MAX_BUDGET = 1_000_000_000
_LISTS = (*cluster_options.NODE_LISTS, cluster_options.TIMEOUTS)
MAX_RUNS = 1_000_000
_WITH_RULE: dict[str, tuple[object, ...]] = {
    "protocol": (DEFAULT_PROTOCOL,),
    "bugs": ("",),
    "faults": ("",),
    "budget": (DEFAULT_BUDGET,),
    "workers": (None, 1),
    "nodes": (None,),
    "options": ("",),
    "extended": (False,),
    "property": (None,),
}
"""The only values that these arguments may have with `--rule`, whose search chooses its clusters."""
_SEARCH_OPTIONS = (*(name for name in _WITH_RULE if name != "workers"), "seed", "rule", "runs")
"""The arguments that decide what a search finds."""


def configure(parser: argparse.ArgumentParser) -> None:
    """Add the arguments of the `explore` command to its parser."""
    parser.description = _wrapped(
        "Run random schedules until one violates a safety property, shrink that schedule, and "
        "save it as a lesson. The same seed gives the same result with any number of workers. "
        "Exit status: 0 if no violation was found, 1 if one was found, 2 for a usage error."
    )
    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    parser.add_argument(
        "--protocol",
        type=lambda name: match_name(name, PROTOCOLS),
        choices=tuple(PROTOCOLS),
        default=DEFAULT_PROTOCOL,
        help=f"the protocol to test (default: {DEFAULT_PROTOCOL})",
    )
    parser.add_argument(
        "--bugs", default="", metavar="NAME,…",
        help="bugs to inject",
    )  # fmt: skip
    parser.add_argument(
        "--faults", default="", metavar="NAME,…",
        help=f"also inject faults that no protocol tolerates: {', '.join(explore.FAULTS)}",
    )  # fmt: skip
    parser.add_argument(
        "--budget", type=int_in_range(1, MAX_BUDGET), default=DEFAULT_BUDGET, metavar="N",
        help=f"stop after this many events (default: {DEFAULT_BUDGET:,})",
    )  # fmt: skip
    parser.add_argument(
        "--seed",
        type=int_in_range(0, 2**53),
        default=1,
        metavar="N",
        help="random seed (default: 1)",
    )
    parser.add_argument(
        "--workers", type=int_in_range(1, MAX_WORKERS), default=None, metavar="N",
        help="number of worker processes (default: one per core)",
    )  # fmt: skip
    parser.add_argument(
        "--nodes",
        type=int_in_range(2, 7),
        default=None,
        metavar="N",
        help="number of nodes (default: 3 to 5 at random, or the fewest that the options need)",
    )
    parser.add_argument(
        "--options",
        default="",
        metavar="NAME=VALUE,…",
        help="protocol options for all nodes",
    )
    parser.add_argument(
        "--extended", action="store_true",
        help="also try node roles, safe quorum sizes, per-node timeouts, follower reads and sync",
    )  # fmt: skip
    parser.add_argument(
        "--property", default=None, metavar="NAME",
        help="the property to check (default: the one that the injected bug violates, otherwise all)",
    )  # fmt: skip
    parser.add_argument(
        "--rule", action="append", default=[], metavar="NAME=EXPRESSION",
        help="change a rule of Raft, and search for a failure that it causes; may be repeated",
    )  # fmt: skip
    parser.add_argument(
        "--runs", type=int_in_range(1, MAX_RUNS), default=None, metavar="N",
        help=f"with --rule, stop after this many runs (default: {DEFAULT_RUNS:,})",
    )  # fmt: skip
    parser.add_argument(
        "-o", "--output", default="found.yaml", metavar="FILE",
        help="output file for the lesson, or - for standard output (default: found.yaml)",
    )  # fmt: skip
    parser.add_argument("--force", action="store_true", help="overwrite an existing file")
    add_lang(parser)
    for name, protocol in PROTOCOLS.items():
        parser.add_argument_group(f"bugs for {name}", _wrapped(", ".join(protocol.bugs)))
    parser.set_defaults(run=run)


def _wrapped(text: str) -> str:
    """Wrap help text without breaking names at their hyphens."""
    return textwrap.fill(text, 76, break_on_hyphens=False)


def run(arguments: argparse.Namespace) -> int:
    """Run the search, print its result, save any finding as a lesson, and return the exit code.

    Raise Error if the arguments are invalid.
    """
    lang, output = output_language(arguments), arguments.output
    _check_combination(arguments)
    search = Source(options=[getattr(arguments, name) for name in _SEARCH_OPTIONS])
    found = LessonOutput(output, search, arguments.force)
    found.check()
    find = find_rule_failure if arguments.rule else _find_violation
    text = find(arguments, lang)
    if text is None:
        return NOTHING
    found.write(text)
    if output != files.STDIO:
        print()
        command = {"program": program_name(), "file": quote_file(output)}
        for key in ("explore.written", "explore.browser"):
            print(console_text(key, lang, path=output, **command))
    return FOUND


def _check_combination(arguments: argparse.Namespace) -> None:
    """Raise Error for an argument that the chosen search would ignore."""
    if arguments.rule:
        for name, allowed in _WITH_RULE.items():
            if getattr(arguments, name) not in allowed:
                raise Error(kind="cli.rule.conflict", where=f"--{name}")
    elif arguments.runs is not None:
        raise Error(kind="cli.rule.missing", where="--runs")


def _find_violation(arguments: argparse.Namespace, lang: str) -> str | None:
    """Search for a property violation, print the result, and return any finding as a lesson."""
    config = _search_config(arguments)
    workers = arguments.workers or available_cores()
    started, stream = time.monotonic(), files.status_stream(arguments.output)
    if config.nodes != arguments.nodes:
        print(console_text("explore.nodes", lang, nodes=config.nodes), file=stream)
    for warning in _sample_cluster(config).warnings:
        print(f"raftviz: {warning.localize(lang)}", file=sys.stderr)
    with showing_progress(lang) as progress:

        def on_progress(report: Report) -> None:
            seconds = time.monotonic() - started
            progress.update(lambda: _progress_text(report, arguments.budget, seconds, lang))

        report = explore.search(config, arguments.budget, workers, on_progress)
    for line in _summary_lines(report, time.monotonic() - started, lang):
        print(line, file=stream)
    return None if report.finding is None else explore.lesson_text(report.finding, arguments.seed)


def _search_config(arguments: argparse.Namespace) -> SearchConfig:
    options = _options(arguments.options)
    bugs = [name for name in arguments.bugs.split(",") if name]
    protocol = arguments.protocol
    options = normalize_options({**options, "bugs": bugs} if bugs else options, PROTOCOLS[protocol])
    config = SearchConfig(
        arguments.seed, arguments.nodes, options, protocol=protocol, extended=arguments.extended
    )
    _sample_cluster(config)  # Raises for unknown options or bugs.
    known_properties = explore.property_names(protocol)
    names_by_label = {property_label(name): name for name in known_properties}
    requested = match_name(arguments.property, names_by_label)
    requested = names_by_label.get(requested, requested)
    properties: tuple[str, ...] = (requested,) if requested else ()
    if not properties and len(bugs) == 1:
        properties = explore.properties_violated_by(options["bugs"][0], protocol)
    for name in properties:
        if name not in known_properties:
            raise Error(
                kind="property",
                where="--property",
                name=format_user_value(name),
                **suggestion_params(name, list(names_by_label)),
            )
    known = explore.faults(protocol)
    faults = tuple(match_name(name, known) for name in arguments.faults.split(",") if name)
    for name in faults:
        if name not in known:
            raise Error(
                kind="fault",
                where="--faults",
                name=format_user_value(name),
                **suggestion_params(name, known),
            )
    return replace(config, properties=properties, faults=faults)


def _sample_cluster(config: SearchConfig) -> Simulation:
    return Simulation(config.nodes or 3, protocol=config.protocol, options=config.options)


def _options(text: str) -> dict[str, Any]:
    """Parse NAME=VALUE pairs. A list of nodes or timeouts continues up to the next pair."""
    values: dict[str, str] = {}
    last = ""
    for pair in filter(None, text.split(",")):
        name, equals, value = pair.partition("=")
        if equals:
            last = match_name(name.strip(), _LISTS)
            values[last] = value
        elif last in _LISTS:
            values[last] += f",{pair}"
        else:
            raise OptionError(
                kind="option.pair", where="--options", pair=format_user_value(pair), name=name
            )
    return {name: _option_value(name, value) for name, value in values.items()}


def _option_value(name: str, text: str) -> object:
    """Parse a value as YAML. Text that is not meant as YAML is left for the option to parse."""
    if name in _LISTS and "[" not in text:
        return text
    try:
        return yaml.safe_load(text)
    except yaml.YAMLError:
        return text


def _progress_text(report: Report, budget: int, seconds: float, lang: str) -> str:
    return console_text(
        "explore.progress",
        lang,
        share=f"{min(1.0, report.events / budget):4.0%}",
        schedules=report.schedules,
        events=report.events,
        rate=round(report.events / max(0.1, seconds)),
    )


def _summary_lines(report: Report, seconds: float, lang: str) -> Iterator[str]:
    """Yield the lines of a search's summary, including the shrunk schedule if there is a finding."""
    yield console_text(
        "explore.done",
        lang,
        schedules=report.schedules,
        events=report.events,
        seconds=f"{seconds:.1f}",
        rate=round(report.events / max(seconds, 0.001)),
    )
    seen = sorted(report.reached.items(), key=lambda pair: -pair[1])
    goals = [f"{_goal(name, lang)} ({count:,})" for name, count in seen]
    if goals:
        yield console_text("explore.reached", lang, goals=goals)
    finding = report.finding
    if finding is None:
        yield console_text("explore.none", lang)
        return
    found, schedule = finding.found, finding.schedule
    yield ""
    yield console_text(
        "explore.found",
        lang,
        property=property_label(found.property, lang),
        number=str(finding.number),
        what=narrate.text(found.said, lang) if found.said else found.message,
        before=str(finding.commands),
        after=str(len(schedule.commands)),
    )
    yield f"    {console_text('explore.cluster', lang, cluster=schedule.cluster)}"
    for command in schedule.commands:
        yield f"    {command}"
    if finding.ending:
        yield console_text("explore.stuck", lang)
    if finding.is_expected:
        yield console_text("explore.expected", lang)
    if finding.mistakes:
        yield console_text("explore.mistakes", lang, names=finding.mistakes)


def _goal(name: str, lang: str) -> str:
    return console_text(f"goal.{name.lower().replace(' ', '_')}", lang)
