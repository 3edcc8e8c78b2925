"""Programs and data of the previous release still work with the working tree.

Run this after you change a command's output, or a stored format.

The commands come from that release's manual, and that release writes the data. Both versions run
with the installed libraries. `BASELINE=commit` chooses another release.
"""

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
from functools import cache
from itertools import product
from pathlib import Path
from typing import Any

import pytest
import requests
import yaml

from bench.comparison.versions import Pair, Version, unpack
from bench.server import free_port
from raftviz import VERSION
from tests.conventions.files import ROOT
from tests.docs.example_setup import HEAD, SETUP_COMMANDS, WRITTEN
from tests.docs.pages import command_examples, examples, table_urls
from tests.server.process import DEADLINE, Client, Server

SHORT_CASE = "test_term_before_a_log_is_read_as_before[HEAD]"
"""A shallow clone has no earlier commit."""

PREVIOUS_RELEASE = "a25b486f"

RELEASES = {"0.5.0": "5b77526f", "0.6.0": "ee55a61a", "0.7.0": "25d3bfde"}
"""The commits of the releases that some checks need, whatever the baseline is."""

INTENDED = {
    r"raftviz lab test .*--json .*\[input\] was": "The checksum now also covers the reported run.",
    r"\[events\]\[\d+\]\[moment\]": "Moments and headlines are reworded, and not stored.",
    r"\[say\].* is 'broken.paxos.agreement.again'$": "Only one acceptor completes a majority.",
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
    "raftviz quiz --count 2 --seed 1 --generator 1 --format json",
    "raftviz schema session",
    # The node imports from outside its folder. A wrapper lifts the confinement, in every release.
    "RAFTVIZ_LAB_WRAPPER=env raftviz lab test --stage 1 --json -- python ../nodes small-quorum",
)
"""Output that the manual describes without an example."""

STALE_READ = [
    {"isolate": "node2"},
    {"write": {"key": "x", "value": 2}},
    {"settle": True},
    {"read": {"key": "x", "mode": "local", "to": "node2"}},
]

Results = dict[str, Any]
Release = Callable[[str], Version]


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Release:
    """Return a function that unpacks a release, given its number or its commit."""
    unpacked = cache(lambda commit: unpack(ROOT, commit, tmp_path_factory.mktemp("release")))
    return lambda name: unpacked(RELEASES.get(name, name))


@pytest.fixture(scope="module")
def pair(release: Release) -> Pair:
    return Pair(release(os.environ.get("BASELINE") or PREVIOUS_RELEASE), Version(ROOT))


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
        if (realigned := in_order_of(old, new)) is not None:
            yield f"{where} has another order"
            new = realigned
        for index, items in enumerate(zip(old, new, strict=False)):
            if found := breaks(*items, f"{where}[{index}]"):
                yield from found[:3]
                break  # After one changed event, all the later ones differ.
    elif old != new:
        yield f"{where} was {old!r:.100}, and is {new!r:.100}"


def in_order_of(old: list[Any], new: list[Any]) -> list[Any] | None:
    """Return the new versions of the old items if their ids have changed places, or else None."""
    if not all(isinstance(each, dict) for each in (*old, *new)):
        return None
    old_ids, new_ids = (
        [str(each.get("id", each.get("path"))) for each in items] for items in (old, new)
    )
    are_unique = len(set(old_ids)) == len(old) and len(set(new_ids)) == len(new)
    if not are_unique or not set(old_ids) <= set(new_ids) or old_ids == new_ids[: len(old)]:
        return None
    return [new[new_ids.index(each)] for each in old_ids]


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
                        yield line.replace("raftviz quiz", "raftviz quiz --seed 1 --generator 1")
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


# Results that 0.7.0 broke.

TERMS_BEFORE_LOGS = """
import json
from raftviz import analyze

found = {}
for grid in (
    "S1: term=3 1 1 2; S2: term=3 1 1; S3: term=3 1",
    "S1: term: 3 1 1 2; S2: term: 3 1 1; S3: term: 3 1",
    "S1: term 3, 1 1 2; S2: term 3, 1 1; S3: term 3, 1",
    "S1: currentTerm=5, 1, 2, 4; S2: currentTerm=5, 1, 2; S3: currentTerm=4, 1",
):
    result = analyze(grid)
    found[grid] = {"given": result.given, "possible": result.possible}
print(json.dumps(found))
"""


@pytest.mark.parametrize("baseline", ["0.6.0", "HEAD"])
def test_term_before_a_log_is_read_as_before(release: Release, baseline: str) -> None:
    versions = release(baseline), Version(ROOT)
    right, new = (json.loads(each.python("-c", TERMS_BEFORE_LOGS)) for each in versions)
    assert new == right


# The server.


@contextmanager
def serving(version: Version, data: Path, port: int = 0) -> Iterator[Server]:
    # The checks read answers without signing in. Versions that generate no key reject "none".
    generates_key = (version.root / "raftviz" / "server" / "credentials.py").exists()
    settings = {"RAFTVIZ_DATA": str(data), "RAFTVIZ_TEACHER_KEY": "none" if generates_key else ""}
    server = Server(["app.py"], port, folder=version.root, **settings)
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


def publish(server: Server, draft: str) -> requests.Response:
    headers = {"Content-Type": "application/yaml"}
    return requests.post(f"{server.url}/api/publish", draft, headers=headers, timeout=DEADLINE)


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
            response = publish(server, json.dumps(draft))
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


def test_links_with_and_without_a_version_open_alike(release: Release, tmp_path: Path) -> None:
    steps = [{"title": "Read", "do": [*WRITTEN, *STALE_READ, {"settle": True}]}]
    draft = json.dumps({**HEAD, "cluster": {"protocol": "zab", "nodes": 3}, "steps": steps})
    with (
        serving(release("0.7.0"), tmp_path / "old") as old,
        serving(Version(ROOT), tmp_path / "new") as new,
    ):
        without, recorded = (publish(each, draft).json()["source"] for each in (old, new))
        assert f"# raftviz-version: {VERSION}" in recorded.splitlines()
        right = opened(old, {"draft": without})
        assert right["error"] is None
        assert opened(old, {"draft": recorded}) == right
        for event in right["events"]:
            event.pop("say", None)  # The releases since then have reworded the narration.
        # Later releases declare 0.7.0's behavior as a bug in the first event, which starts the run.
        del right["events"][0]
        for source in (without, recorded):
            found = opened(new, {"draft": source})
            assert_compatible(right, {**found, "events": found["events"][1:]})


# Classes.


class Teacher:
    """A teacher's connection to a class, in which they also vote."""

    def __init__(self, client: Client, room: Results) -> None:
        self.send = client.request_ok
        self._client, self._room = client, room
        self.state()

    def state(self) -> Results:
        """Open the room again, as a page does after a move, and return the state of its class."""
        return self._client.open(**self._room)["class"]

    def press(self, button: str, **fields: object) -> Results:
        """Press a button, and return the poll that the class then sees."""
        version = self.state().get("progress", {}).get("version", 0)
        press = {"button": button, "device": "laptop", "number": version + 1, "version": version}
        return self.send("press", {**press, **fields})["class"]["question"]

    def vote(self, poll: Results, choice: int) -> None:
        self.send("reply", {"question": poll["id"], "choice": choice})


@contextmanager
def teaching(server: Server, room: Results) -> Iterator[Teacher]:
    with closing(Client(server)) as client:
        yield Teacher(client, room)


def start_classes(server: Server) -> Iterator[tuple[str, int, Results]]:
    """Take a class to a second round in each lesson. Yield the lesson, the step and the room."""
    for card in get(server, "/api/lessons.json").json()["lessons"]:
        with closing(Client(server)) as client:
            welcome = client.open(lesson=card["id"])
            steps = welcome["session"]["lesson"]["steps"]
            step = next(each["index"] for each in steps if each["ask"] or each["predict"])
            room = {"room": welcome["room"], "token": welcome["token"]}
            teacher = Teacher(client, room)
            teacher.send("teach", {"on": True})
            teacher.vote(teacher.press("go", step=step, language="zh"), 0)
            teacher.vote(teacher.press("again"), 1)
        yield card["id"], step, room


def leave(teacher: Teacher, lesson: str, **fields: object) -> None:
    other = "partition" if lesson == "election" else "election"
    teacher.send("goto", {"lesson": other, **fields})


@pytest.mark.parametrize(
    ("starts", "leaves"), [("0.6.0", None), ("0.6.0", "0.7.0"), ("0.7.0", "0.7.0")]
)
def test_stored_classes_resume_with_their_rounds(
    release: Release, tmp_path: Path, starts: str, leaves: str | None
) -> None:
    port = free_port()
    with serving(release(starts), tmp_path, port) as server:
        classes = list(start_classes(server))
    with serving(release(leaves) if leaves else Version(ROOT), tmp_path, port) as server:
        for lesson, _, room in classes:
            with teaching(server, room) as teacher:
                # Before 0.15.0, a lesson started over unless the request had `keep`.
                leave(teacher, lesson, **({"keep": True} if leaves else {}))
    right, found = {}, {}
    with serving(Version(ROOT), tmp_path, port) as server:
        for lesson, step, room in classes:
            with teaching(server, room) as teacher:
                teacher.send("goto", {"lesson": lesson})
                state = teacher.state()
                poll = state["question"] or {}
                rounds = [*poll.get("earlier", []), poll.get("counts", [])]
                found[lesson] = [
                    state["progress"]["step"],
                    poll.get("open"),
                    [each[:2] for each in rounds],
                ]
                right[lesson] = [step, True, [[1, 0], [0, 1]]]
    assert_compatible(right, found)


@pytest.mark.parametrize("number", ["0.6.0", "0.7.0"])
def test_stored_poll_keeps_its_rounds_around_an_equal_poll(
    release: Release, tmp_path: Path, number: str
) -> None:
    port, question = free_port(), {"text": "Agreed?", "choices": ["Yes", "No"]}
    with serving(release(number), tmp_path, port) as server, closing(Client(server)) as client:
        welcome = client.open(sandbox={"nodes": 3})
        room = {"room": welcome["room"], "token": welcome["token"]}
        teacher = Teacher(client, room)
        teacher.send("teach", {"on": True})
        teacher.send("ask", {"question": question})
        teacher.vote(teacher.state()["question"], 0)
        teacher.vote(teacher.press("again"), 0)
    with serving(Version(ROOT), tmp_path, port) as server, teaching(server, room) as teacher:
        teacher.send("ask", {"question": question})
        teacher.vote(teacher.state()["question"], 1)
        teacher.press("skip")
        teacher.vote(teacher.press("again"), 0)
    with serving(Version(ROOT), tmp_path, port) as server, teaching(server, room) as teacher:
        report = teacher.send("report", {})["questions"]
    assert [each["rounds"] for each in report] == [[[1, 0]] * 3, [[0, 1]]]


# Deployment.


def test_dockerfile_finds_its_files(pair: Pair) -> None:
    dockerfile = (pair.baseline.root / "deploy" / "Dockerfile").read_text("utf-8")
    copied: set[Path] = set()
    for line in dockerfile.splitlines():
        if line.startswith("COPY "):
            for pattern in shlex.split(line)[1:-1]:
                paths = set(ROOT.glob(pattern))
                assert_compatible({pattern: True}, {pattern: True} if paths else {})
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
