"""Programs and data of the previous release still work with the working tree.

The commands come from that release's manual, and that release writes the data. Both versions run
with the installed libraries. `BASELINE=commit` chooses another release.
"""

from __future__ import annotations

import csv
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from itertools import product
from pathlib import Path
from typing import Any

import pytest
import requests
import yaml

from bench.comparison.versions import Pair, Version, unpack
from bench.server import free_port
from tests.conventions.files import ROOT
from tests.docs.pages import command_examples, examples, table_urls
from tests.docs.test_examples import HEAD, SETUP_COMMANDS, WRITTEN
from tests.server.process import DEADLINE, Client, Server

PREVIOUS_RELEASE = "ee55a61a"

RELEASE_0_5 = "5b77526f"
"""The baseline for the results that 0.6.0 broke."""

INTENDED: dict[str, str] = {
    r"^\[election .*\]\[passes\] was False, and is True": "An election passes while a fault lasts.",
    r"^\[election .*\]\[helps\] had \d+ items, and has 0": "It then needs no help.",
    r"^\[grid .*\] was 'grid\.title\.raft'": "A row that is shaped like its neighbors is a node.",
    r"^\[canvas\] had 1 items, and has 3": "A folder with a short file id is graded.",
    r"^\[stage 6\]\[tags\] had 1 items, and has 2": "A named stage 6 without snapshots has two tags.",
    r"^\[stage 6\]\[tags\]\[0\] was 'unimplemented', and is 'inapplicable'": "The tag of 0.5.0 comes first.",
    r"\[say\]\[0\] was .*\.(kept|behind|old_term|capped|waiting|gap)'$": "A rule holds a node back.",
    r"\[say\]\[0\] was .*(applied.*\.failed|\.cas\.absent)'$": "A compare-and-set says more.",
    r"\[say\]\[1\]\[(to|acceptors|term|type)\] is missing": "Those sentences have other placeholders.",
    r"\[say\]\[0\] was '(paxos|zab)\.delivered.*, and is '\1\.delivered\.": "A reply says what it means.",
    r"\[say\]\[1\]\[groups\] was ": "A partition's sides are named in words.",
    r"\[(shows|hides)\]\[anyOf\]": "A step can show or hide the verdicts.",
    r"^\[/api/(search/|lessons).*\[(body|goal)\] was ": "Lessons are reworded.",
    r"\[stages\]\[\d\]\[scenes\]( had |\[\d+\]\[name\] was '(search|overlapping-batches)')": "Stages have more scenes.",
    r"\[results\.xml\] had 34 items, and has 40": "Each of them is a test case.",
    r"raftviz quiz .*\[feedback\] was .*wins with votes from": "One voter gives “a vote”.",
}
"""Patterns of differences that break nothing, with the reason. Empty this after a release."""

PROSE = {
    "description",
    "details",
    "help",
    "message",
    "narration",
    "remedy",
    "summary",
    "text",
    "title",
    "topics",
}
"""Fields whose strings may be reworded."""

NOT_RUN = re.compile(r"^raftviz (serve|site|lab open)|--watch|--mit")
"""Commands that run until they are interrupted, or that need a download or Go."""

FORMAT_COMMANDS = (
    *(f"raftviz run partition --format {each}" for each in ("events", "states", "trace")),
    "raftviz run partition --format state-lines > states.lines",
    "raftviz replay session.json --format events",
    "raftviz replay missing.json",
    "raftviz quiz --count 2 --seed 1 --format json",
    "raftviz schema session",
    "raftviz lab test --stage 1 --json -- python ../nodes small-quorum",
)
"""Output that the manual describes without an example."""

STALE_READ = [
    {"isolate": "node2"},
    {"write": {"key": "x", "value": 2}},
    {"settle": True},
    {"read": {"key": "x", "mode": "local", "to": "node2"}},
]

Results = dict[str, Any]


@pytest.fixture(scope="module")
def pair(tmp_path_factory: pytest.TempPathFactory) -> Pair:
    commit = os.environ.get("BASELINE") or PREVIOUS_RELEASE
    return Pair(unpack(ROOT, commit, tmp_path_factory.mktemp("release")), Version(ROOT))


@pytest.fixture(scope="module")
def release_0_5(tmp_path_factory: pytest.TempPathFactory) -> Version:
    return unpack(ROOT, RELEASE_0_5, tmp_path_factory.mktemp("release"))


# Comparison.


def differences(old: Any, new: Any, where: str = "") -> Iterator[str]:
    """Describe what `new` lacks or changes. Added fields and reworded prose do not count."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            if key not in new:
                yield f"{where}[{key}] is missing"
            elif key not in PROSE or not isinstance(value, str):
                yield from differences(value, new[key], f"{where}[{key}]")
    elif isinstance(old, list) and isinstance(new, list):
        if len(old) != len(new):
            yield f"{where} had {len(old)} items, and has {len(new)}"
        for index, items in enumerate(zip(old, new, strict=False)):
            if found := breaks(*items, f"{where}[{index}]"):
                yield from found[:3]
                break  # After one changed event, all the later ones differ.
    elif old != new:
        yield f"{where} was {old!r:.100}, and is {new!r:.100}"


def breaks(old: Any, new: Any, where: str = "") -> list[str]:
    """Return the differences that are not intended."""
    found = differences(old, new, where)
    return [each for each in found if not any(re.search(known, each) for known in INTENDED)]


def assert_compatible(old: Results, new: Results) -> None:
    assert old, "nothing was compared"
    if found := breaks(old, new):
        pytest.fail("\n".join(found), pytrace=False)


def under_both(pair: Pair, folder: Path, work: Callable[[Version, Path], Results]) -> list[Results]:
    """Return each version's results. They work in the subfolders `old` and `new`."""
    with ThreadPoolExecutor() as pool:
        return list(pool.map(work, pair.versions, (folder / "old", folder / "new")))


def parse(content: bytes, suffix: str = "") -> Any:
    """Return the data in machine-readable output, or None for any other output."""
    text = content.decode("utf-8-sig", "replace")
    if suffix == ".csv":
        return list(csv.DictReader(text.splitlines()))
    if suffix == ".lines":
        return text.splitlines()
    if suffix == ".xml":
        return re.findall(r"<(\w+)", text)
    with suppress(ValueError):
        return json.loads(text)
    with suppress(ValueError):
        return [json.loads(line) for line in text.splitlines()] or None
    return None


# The command line.


def run(version: Version, folder: Path, line: str) -> subprocess.CompletedProcess[bytes]:
    """Run a shell command line, in which `raftviz` is the given version."""
    return subprocess.run(
        ["sh", "-c", f'raftviz() {{ "$0" -m raftviz "$@"; }}; {line}', sys.executable],
        cwd=folder,
        env={**os.environ, "PYTHONPATH": str(version.root)},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
    )


def outcome(version: Version, folder: Path, line: str) -> Results:
    """Run a command line, and return its exit code, its output and the files that it writes."""

    def files() -> set[tuple[Path, int]]:
        paths = (each for each in folder.rglob("[!.]*.*") if each.suffix != ".pyc")
        return {(each, each.stat().st_mtime_ns) for each in paths}

    before = files()
    done = run(version, folder, line)
    written = {
        str(path.relative_to(folder)): parse(path.read_bytes(), path.suffix)
        for path, _ in sorted(files() - before)
    }
    return {"exit code": done.returncode, "output": parse(done.stdout), **written}


def follow_manual(manual: Path, folder: Path) -> Iterator[str]:
    """Yield a manual's command lines, and write the files that it shows into `folder`."""
    yield from (*SETUP_COMMANDS, "raftviz lab new python", *FORMAT_COMMANDS)
    for page in sorted(manual.glob("*.md")):
        blocks = examples(page)
        for block in blocks:
            if block.language in ("sh", "console"):
                for line in re.findall(r"(?m)^(?:\$ )?(raftviz [a-z].*?)(?: +#.*)?$", block.text):
                    if not NOT_RUN.search(line):
                        yield line.replace("raftviz quiz", "raftviz quiz --seed 1")
            elif file := re.match(r"(?s)# (\S+\.\w+)\n(.*)", block.text):
                (folder / file[1]).write_text(file[2], "utf-8")
        if doctests := [each.text for each in blocks if each.text.startswith(">>>")]:
            (folder / page.name).write_text("\n".join(doctests), "utf-8")
            yield f"python -m doctest {page.name}"


def test_documented_commands_give_the_same_results(pair: Pair, tmp_path: Path) -> None:
    (tmp_path / "nodes").symlink_to(pair.baseline.root / "tests/lab_tests/nodes")

    def follow(version: Version, folder: Path) -> Results:
        (folder / "submissions" / "ann").mkdir(parents=True)
        lines = follow_manual(pair.baseline.root / "docs", folder)
        return {f"{n}. {line}": outcome(version, folder, line) for n, line in enumerate(lines, 1)}

    old, new = under_both(pair, tmp_path, follow)
    written = tmp_path / "old"
    sessions = (each for each in written.rglob("*.json") if b'"digest"' in each.read_bytes())
    for line in (
        *(f"raftviz replay --format events {each.relative_to(written)}" for each in sessions),
        *(f"raftviz check {each.name}" for each in written.glob("*.yaml")),
    ):
        old[line], new[line] = (outcome(each, written, line) for each in pair.versions)
    for line, result in old.items():
        print(result["exit code"], line)
    assert_compatible(old, new)


@pytest.mark.parametrize("printer", ["baseline", "current"])
def test_printed_seed_repeats_its_bank(pair: Pair, tmp_path: Path, printer: str) -> None:
    line = "raftviz quiz --kind vote --kind commit --count 10 --format json"
    first = run(getattr(pair, printer), tmp_path, line)
    # 0.5.0 printed a seed that needs its generator. A new seed must be enough by itself.
    flags = "seed|generator" if printer == "baseline" else "seed"
    printed = " ".join(re.findall(rf"--(?:{flags}) \w+", first.stderr.decode()))
    again = run(pair.current, tmp_path, f"{line} {printed}")
    assert_compatible({printed: json.loads(first.stdout)}, {printed: parse(again.stdout)})


# Results that 0.6.0 broke.

ELECTIONS = """
import json
from itertools import product
from raftviz import Simulation

found = {}
for protocol, nodes, seed in product(("raft", "multipaxos", "zab"), (3, 5), range(3)):
    sim = Simulation(protocol=protocol, nodes=nodes, seed=seed, timers="auto")
    for command in ({"run_until": {"leader": True}}, {"advance": 100}, {"crash": "leader"}):
        sim.do(command)
    wait = sim.waiting()[0]
    found[f"election {protocol} {nodes} {seed}"] = {"passes": wait.passes, "helps": wait.helps}
print(json.dumps(found))
"""

GRIDS = """
import json
from raftviz import Error, analyze

found = {}
for grid in (
    "majority: 1 1 2; minority: 1 1; other: 1",
    "part1 1 1; part2 1; part3 1",
    "Case A: 1 1; Case B: 1; Case C:",
    "S1: 1 1; quorum: 1 1; S3: 1",
):
    try:
        found[f"grid {grid}"] = " ".join(analyze(grid).given)
    except Error as error:
        found[f"grid {grid}"] = error.kind
print(json.dumps(found))
"""


def election_waits(version: Version, folder: Path) -> Results:
    return json.loads(version.python("-c", ELECTIONS))


def grid_nodes(version: Version, folder: Path) -> Results:
    return json.loads(version.python("-c", GRIDS))


def canvas_grades(version: Version, folder: Path) -> Results:
    solution = {"raftviz_solution": 1, "challenge": "two-leaders", "commands": []}
    for name in ("ann_21_100_hw", "bob_22_26_hw", "cy_23_98_hw"):
        (folder / name).mkdir()
        (folder / name / "solution.json").write_text(json.dumps(solution), "utf-8")
    done = run(version, folder, "raftviz grade . --challenge two-leaders --gradebook canvas")
    return {"canvas": parse(done.stdout, ".csv")}


def gradescope_tags(version: Version, folder: Path) -> Results:
    program = f"python {shlex.quote(str(version.root / 'tests/lab_tests/nodes'))} correct"
    line = f"raftviz lab test --stage 6 --gradescope results.json -- {program}"
    (test,) = outcome(version, folder, line)["results.json"]["tests"]
    return {"stage 6": {"score": test["score"], "tags": test["tags"]}}


@pytest.mark.parametrize("work", [election_waits, grid_nodes, canvas_grades, gradescope_tags])
def test_results_of_0_5_are_restored(
    pair: Pair,
    release_0_5: Version,
    tmp_path_factory: pytest.TempPathFactory,
    work: Callable[[Version, Path], Results],
) -> None:
    right, old, new = (
        work(each, tmp_path_factory.mktemp("work")) for each in (release_0_5, *pair.versions)
    )
    assert_compatible(old, new)
    if work is gradescope_tags:
        right["stage 6"]["tags"].append("unimplemented")  # The tag of 0.6.0 stays too.
    assert new == right


# The server.


@contextmanager
def serving(version: Version, data: Path, port: int = 0) -> Iterator[Server]:
    server = Server(["app.py"], port, folder=version.root, RAFTVIZ_DATA=str(data))
    try:
        yield server
    finally:
        server.stop()


def get(server: Server, path: str) -> requests.Response:
    return requests.get(server.url + path, timeout=DEADLINE)


def test_documented_urls_respond_alike(pair: Pair, tmp_path: Path) -> None:
    paths = table_urls(pair.baseline.root / "docs" / "embedding.md")

    def visit(version: Version, folder: Path) -> Results:
        with serving(version, folder) as server:
            responses = {path: get(server, path) for path in paths}
        found = {path: [each.status_code, parse(each.content)] for path, each in responses.items()}
        # The socket messages are a set of names, to which a release may add.
        commands = found["/api/commands.json"][1]
        commands["messages"] = dict.fromkeys(commands["messages"])
        return found

    assert_compatible(*under_both(pair, tmp_path, visit))


def test_solution_files_and_links_get_the_same_grades(pair: Pair, tmp_path: Path) -> None:
    folder = tmp_path / "submissions"
    folder.mkdir()
    with serving(pair.baseline, tmp_path) as server:
        for card in get(server, "/api/challenges.json").json()["challenges"]:
            name = card["id"]
            solution = get(server, f"/api/challenges/{name}/solution.json")
            (folder / f"{name}.json").write_bytes(solution.content)
            link = get(server, f"/challenge/{name}/solution").url
            (folder / f"{name}.txt").write_text(link, "utf-8")
    line = "raftviz grade submissions --force -o grades.csv"
    old, new = (outcome(each, tmp_path, line) for each in pair.versions)
    assert {row["result"] for row in old["grades.csv"]} == {"solved"}
    assert_compatible(old, new)


def published_lessons(server: Server, manual: Path) -> Iterator[tuple[str, str]]:
    """Publish a lesson for each protocol and documented command, and yield its name and source."""
    scenes = {name: [yaml.safe_load(text)] for name, text in command_examples(manual)}
    # node1 leads, and a fault has other effects on a follower.
    on_leader = [name for name, commands in scenes.items() if commands == [{name: "node1"}]]
    scenes |= {f"{name} node2": [{name: "node2"}] for name in on_leader}
    scenes["stale read"] = STALE_READ
    schema = get(server, "/api/lesson-schema.json").json()
    protocols = schema["properties"]["cluster"]["properties"]["protocol"]["enum"]
    for protocol, (name, commands) in product(protocols, scenes.items()):
        for setup in (WRITTEN, WRITTEN[-2:]):  # Some protocols have no election.
            steps = [{"title": name, "do": [*setup, *commands, {"settle": True}]}]
            draft = {**HEAD, "cluster": {"protocol": protocol, "nodes": 3}, "steps": steps}
            response = requests.post(
                f"{server.url}/api/publish",
                json.dumps(draft),
                headers={"Content-Type": "application/yaml"},
                timeout=DEADLINE,
            )
            if response.ok:
                yield f"{name} in {protocol}", response.json()["source"]
                break
            assert response.status_code in (400, 404), response.text  # The command does not apply.


def store_lessons(server: Server, manual: Path) -> Iterator[tuple[str, Results]]:
    """Open built-in and published lessons, and yield each way to open them again."""
    cards = get(server, "/api/lessons.json").json()["lessons"]
    sources = {card["id"]: {"lesson": card["id"]} for card in cards}
    sources |= {name: {"draft": text} for name, text in published_lessons(server, manual)}
    for name, source in sources.items():
        with closing(Client(server)) as client:
            room = client.open(**source)["room"]
            client.request_ok("do", {"command": {"advance": 50}})
            saved = {"session": client.request_ok("save", {})["session"]}
        if "draft" in source:
            yield f"link to {name}", source
            saved |= source
        yield f"saved run of {name}", saved
        yield f"stored room of {name}", {"room": room}


def opened(server: Server, source: Results) -> Results:
    """Open a room, and return its steps and history, or the error."""
    with closing(Client(server)) as client:
        welcome = client.request("open", {"protocol": 1, **source})
    if not welcome["ok"]:
        return {"error": welcome["error"]["message"]}
    session = welcome["session"]
    return {
        "error": None,
        "steps": len(session.get("lesson", {}).get("steps", [])),
        "differs": session.get("replayed", {}).get("differs"),
        "events": welcome["events"],
    }


def test_links_saved_runs_and_stored_rooms_open_whole(pair: Pair, tmp_path: Path) -> None:
    port = free_port()  # A server finds its database by its port.
    with serving(pair.baseline, tmp_path / "old", port) as server:
        sources = dict(store_lessons(server, pair.baseline.root / "docs"))
    shutil.copytree(tmp_path / "old", tmp_path / "new")

    def reopen(version: Version, folder: str) -> Results:
        with serving(version, tmp_path / folder, port) as server:
            return {name: opened(server, source) for name, source in sources.items()}

    old = reopen(pair.baseline, "old")
    print(*old, sep="\n")
    assert {name: each["error"] for name, each in old.items() if each["error"]} == {}
    assert_compatible(old, reopen(pair.current, "new"))


# Deployment.


def test_dockerfile_finds_its_files(pair: Pair) -> None:
    dockerfile = (pair.baseline.root / "deploy" / "Dockerfile").read_text("utf-8")
    copied: set[Path] = set()
    for line in dockerfile.splitlines():
        if line.startswith("COPY "):
            for pattern in shlex.split(line)[1:-1]:
                paths = set(ROOT.glob(pattern))
                assert paths, f"{pattern} is missing"
                copied |= paths
        elif line.startswith("RUN pip "):
            for file in requirement_files(line, ROOT):
                assert copied & {file, *file.parents}, f"pip needs {file}, which is not copied"


def requirement_files(text: str, folder: Path) -> Iterator[Path]:
    """Yield the files that pip's options in `text` name, and the files that those include."""
    for name in re.findall(r"(?m)^(?:RUN .* )?(?:-[rc]|--requirement|--constraint) (\S+)", text):
        file = (folder / name).resolve()
        yield file
        yield from requirement_files(file.read_text("utf-8"), file.parent)
