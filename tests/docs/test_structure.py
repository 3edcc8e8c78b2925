"""The documentation's tables are complete and its links resolve.

Its examples are run in `test_examples.py`.
"""

import argparse
import json
import re
import tomllib
from pathlib import Path

import pytest

from raftviz import VERSION
from raftviz.checks import property_label
from raftviz.cli import COMMANDS, _parser
from raftviz.course import challenges
from raftviz.course.lessons import library
from raftviz.engine.interface import cluster_options
from raftviz.engine.reference import reference
from raftviz.protocols.raft.algorithm.bugs import BUGS
from raftviz.protocols.raft.checks.suite import PROPERTIES
from raftviz.server.content.sandbox import MAX_NODES
from raftviz.server.core.limits import Limits
from raftviz.simulation import PROTOCOLS
from tests.conventions.files import ROOT, assert_no_violations, source_files
from tests.docs.pages import MANUAL, anchors, links, prose, rows, section

DOCS = ROOT / "docs"
PAGES = [page for page in source_files() if page.suffix == ".md"]

PARSER = _parser()


def test_every_option_is_in_its_table() -> None:
    options = re.findall(r"^\| `(\w+)`", section(DOCS / "options.md", "Options"), re.MULTILINE)
    assert options == [
        name for name in PROTOCOLS["raft"].options if name not in cluster_options.DEFAULTS
    ]
    headings = ("Options without consensus", "Cluster options")
    text = "\n".join(section(DOCS / "options.md", heading) for heading in headings)
    more = re.findall(r"^\| `(\w+)` \|", text, re.MULTILINE)
    assert {*options, *more} == {name for each in PROTOCOLS.values() for name in each.options}


@pytest.mark.parametrize(
    ("heading", "protocol"),
    [
        ("Raft bugs", "raft"),
        ("Paxos bugs", "multipaxos"),
        ("ZAB bugs", "zab"),
        ("Two-phase commit bugs", "2pc"),
    ],
)
def test_every_bug_is_in_its_table(heading: str, protocol: str) -> None:
    bug_rows = re.findall(r"^\| `.*\|$", section(DOCS / "options.md", heading), re.MULTILINE)
    wanted = [
        f"| `{name}` | {property_label(prop, 'en')} | {wrong} |"
        for name, (prop, wrong) in PROTOCOLS[protocol].bugs.items()
        if name not in PROTOCOLS[protocol].fixed_bugs
    ]
    assert_no_violations(
        [f"docs/options.md lacks this row:\n{row}" for row in wanted if row not in bug_rows]
    )
    assert_no_violations(
        [f"docs/options.md has an extra row: {row}" for row in bug_rows if row not in wanted]
    )


def test_every_bug_of_an_earlier_version_is_in_its_table() -> None:
    table = rows(section(DOCS / "older-files.md", "Bugs that replay older runs"))[1:]
    assert {name.strip("`"): (title.lower(), wrong) for name, title, wrong in table} == {
        name: (protocol.name, protocol.bugs[name][1])
        for protocol in PROTOCOLS.values()
        for name in protocol.fixed_bugs
    }


def test_command_reference_is_up_to_date() -> None:
    written = (DOCS / "commands.md").read_text("utf-8")
    assert written == reference(), "docs/commands.md is stale: run `make generate`"


def row_of(action: argparse.Action) -> str:
    """Return the table row that documents a CLI argument."""
    default = f"{{{','.join(action.choices)}}}" if action.choices else action.dest.upper()
    value = "" if action.nargs == 0 else str(action.metavar or default)
    names = ", ".join(f"`{f'{name} {value}'.strip()}`" for name in action.option_strings or [""])
    return f"| {names} | {action.help} |"


def output_default(action: argparse.Action) -> str | None:
    """Return the default that the help of `-o FILE` describes, or None for another argument."""
    found = re.fullmatch(r"\| `-o FILE`.*\(default: (.*)\) \|", row_of(action))
    return found[1] if found else None


def test_every_cli_command_is_in_the_index() -> None:
    wanted = [f"| [`{name}`](#raftviz-{name}) | {summary} |" for name, summary in COMMANDS.items()]
    index = section(DOCS / "command-line.md", "Command line")
    assert re.findall(r"^\| \[.*\|$", index, re.MULTILINE) == wanted


def runnable_commands(parser: argparse.ArgumentParser) -> dict[str, argparse.ArgumentParser]:
    """Return the parser of each command by its name, such as "run" or "lab test"."""
    found = {
        f"{name} {subcommand}".strip(): leaf
        for action in parser._actions
        if isinstance(action, argparse._SubParsersAction)
        for name, child in action.choices.items()
        for subcommand, leaf in runnable_commands(child).items()
    }
    return found or {"": parser}


@pytest.mark.parametrize("name", runnable_commands(PARSER))
def test_every_cli_argument_is_in_its_table(name: str) -> None:
    page = DOCS / "command-line.md"
    common = section(page, "Common arguments")
    shared = common + section(page, "raftviz lab")
    outputs = {each: row[1] for row in rows(common) for each in row[0].replace("`", "").split(", ")}
    own = []
    for action in runnable_commands(PARSER)[name]._actions:
        if default := output_default(action):
            assert outputs[name].replace("`", "").lower() == default.lower()
        elif row_of(action) not in shared and not isinstance(action, argparse._HelpAction):
            own.append(row_of(action))
    assert re.findall(r"^\| `.*\|$", section(page, f"raftviz {name}"), re.MULTILINE) == own


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_every_link_resolves(page: Path) -> None:
    broken = []
    for link in links(page):
        if re.match(r"\w+:", link):
            continue
        name, _, anchor = link.partition("#")
        target = (page.parent / name).resolve() if name else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(f"{page.relative_to(ROOT)}: broken link {link}")
    assert_no_violations(broken)


def test_index_links_to_every_page() -> None:
    index = DOCS / "index.md"
    linked = {index, *((DOCS / link).resolve() for link in links(index))}
    assert_no_violations(
        [f"docs/index.md lacks {page.name}" for page in MANUAL if page not in linked]
    )


def test_package_description_has_no_relative_links() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    text = project["readme"]["text"]
    assert "raftviz" in text
    assert re.findall(r"\]\((?!https?://)|src=", text) == []


def test_version_is_the_same_everywhere() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    package = json.loads((ROOT / "package.json").read_text("utf-8"))
    newest = re.findall(r"^## (\S+)", prose(ROOT / "CHANGELOG.md"), re.MULTILINE)[0]
    assert project["version"] == package["version"] == VERSION
    assert newest.strip("[]").lower() in (VERSION, "unreleased")


def test_documented_server_limits_are_up_to_date() -> None:
    limits = Limits()
    text = section(DOCS / "operations.md", "Limits")
    wanted = [
        f"| rooms | {limits.rooms_per_browser} | {limits.rooms_per_address} | {limits.rooms:,} |",
        f"| {limits.drafts_per_second:.0f}, in bursts of {limits.drafts_burst:.0f} "
        f"| {limits.address_drafts_per_second:.0f}, in bursts of {limits.address_drafts_burst:.0f} "
        f"| {limits.concurrent_drafts} run at a time",
        f"| connected clients | | | {limits.clients:,} |",
        f"| events in memory | | | {limits.total_events:,} |",
        f"| users | {limits.viewers} |",
        f"| messages in flight before playback stops | {limits.messages_in_flight:,} |",
        f"| messages in flight before a command is canceled | {limits.command_messages_in_flight:,} |",
        f"| branches | {limits.branches} |",
        f"| events in an uploaded session | {limits.session_events:,} |",
    ]
    assert_no_violations([f"docs/operations.md lacks {row}" for row in wanted if row not in text])


def test_every_setting_is_in_its_table() -> None:
    read = set(
        re.findall(r"RAFTVIZ_\w+", (ROOT / "raftviz/server/core/settings.py").read_text("utf-8"))
    )
    text = section(DOCS / "operations.md", "Settings")
    assert_no_violations(
        [
            f"docs/operations.md does not mention {name}"
            for name in read
            if f"| `{name}` |" not in text
        ]
    )


def test_readme_counts_are_up_to_date() -> None:
    text = " ".join((ROOT / "README.md").read_text("utf-8").split())
    teaching_bugs = BUGS.keys() - set(PROTOCOLS["raft"].fixed_bugs)
    wanted = [
        f"**{len(library())} lessons**",
        f"**{len(challenges.builtin())} challenges**",
        f"**{len(PROPERTIES)} safety properties**",
        f"**{len(teaching_bugs)} bugs**",
        f"| Nodes per cluster | {MAX_NODES} |",
        f"at most {Limits().clients:,} connections",
    ]
    assert_no_violations([f"README.md should say: {each}" for each in wanted if each not in text])


def test_documented_browsers_are_the_build_targets() -> None:
    oldest = json.loads((ROOT / "package.json").read_text("utf-8"))["browserslist"]
    text = section(DOCS / "install.md", "Platforms")
    for name, version in map(str.split, oldest):
        assert re.search(rf"{name}[^,|]*\b{re.escape(version)}\b", text, re.IGNORECASE), name
