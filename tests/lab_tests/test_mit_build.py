"""The parts of `--mit` that need no Go: layouts, the cache, hints, parts and errors."""

import os
import pickle
import sys
from argparse import Namespace
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from raftviz.cli import main
from raftviz.cli.lab import mit
from raftviz.cli.lab.arguments import solution_from
from raftviz.cli.lab.mit import live_solution
from raftviz.errors import Error
from raftviz.lab.confinement import UNCONFINED
from raftviz.lab.doubts import Doubt
from raftviz.lab.mit import cache, hints, toolchain
from raftviz.lab.mit.build import Solution
from raftviz.lab.mit.go_file import GoFile
from raftviz.lab.mit.live import LiveSolution
from raftviz.lab.mit.parts import doubts, skips
from raftviz.lab.mit.probe import Finding, Probe, probe
from raftviz.lab.mit.sources import Sources, find_package, read_sources, require_inside
from raftviz.lab.mit.workspace import workspace_files
from raftviz.lab.process import ProcessProgram
from raftviz.server.content.program import LocalProgram
from raftviz.simulation.programs import InProcessProgram, Program, ProgramFault, simulate

RAFT = "package raft\n{imports}\ntype Raft struct{{ persister *Persister }}\n"
SNAPSHOT = "package raft\nfunc (rf *Raft) Snapshot(index int, data []byte) {}\n"
START = '{"in":"start"}'


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(cache, "user_cache_path", lambda *_, **__: tmp_path / "cache")


def write(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(text.encode())


def sources(*imports: str, files: dict[str, str] | None = None) -> Sources:
    """Write src/raft/raft.go with these imports, and other `files`, and read the solution."""
    text = RAFT.format(imports="".join(f'import "{path}"\n' for path in imports))
    write({"src/raft/raft.go": text, **(files or {})})
    return read_sources(find_package("src/raft"))


def error_of(function: Callable[..., object], *arguments: object) -> Error:
    with pytest.raises(Error) as caught:
        function(*arguments)
    return caught.value


def script(name: str, body: str) -> Path:
    path = Path(name).absolute()
    write({name: f"#!/bin/sh\n{body}\n"})
    path.chmod(0o755)
    return path


@pytest.mark.parametrize("path", [".", "src", "src/raft1", "src/raft1/", "src/raft1/util.go"])
def test_package_is_found_from_the_repository_or_one_of_its_files(path: str) -> None:
    write({"src/raft1/raft.go": "syntax error", "src/raft1/util.go": "", "src/kv/server.go": ""})
    assert find_package(path) == Path("src/raft1").absolute()


def test_only_raft_is_found_in_any_folder_but_the_course_name_comes_first() -> None:
    write({"ann/lab3/raft.go": "", "ann/kv/server.go": "", "__MACOSX/ann/lab3/._raft.go": ""})
    assert find_package(".") == Path("ann/lab3").absolute()
    write({"backup/raft.go": ""})
    assert error_of(find_package, ".").kind == "mit.path.several"
    write({"src/raft/raft.go": ""})
    assert find_package(".") == Path("src/raft").absolute()


@pytest.mark.parametrize(
    ("path", "kind"),
    [("typo", "missing"), ("", "missing"), ("a/notes", "none"), ("a/kv", "none"), (".", "several")],
)
def test_path_without_exactly_one_raft_is_rejected(path: str, kind: str) -> None:
    write({"a/raft/raft.go": "", "b/raft1/raft.go": "", "a/kv/server.go": "", "a/notes": ""})
    assert error_of(find_package, path).kind == f"mit.path.{kind}"


@pytest.mark.parametrize(
    ("prefix", "module"),
    [
        ("../", {}),
        ("", {}),
        ("6.824/src/", {}),
        ("6.5840/", {"src/go.mod": "module 6.5840\n"}),
        ("6.824/", {"src/go.mod": '\ufeffmodule "6.824"\r\n'}),
        ("example.org/ann/labs/src/", {"go.mod": "module example.org/ann/labs\n"}),
    ],
)
def test_course_and_helper_imports_are_redirected(prefix: str, module: dict[str, str]) -> None:
    helpers = {
        "src/debug/debug.go": f'package debug\nimport (\n\tc "{prefix}color"\n\t"time"\n)',
        "src/color/color.go": "package color",
    }
    found = sources(f"{prefix}labrpc", f"{prefix}debug", "fmt", files=module | helpers)
    files = workspace_files(found, (1, 25))

    def imports(name: str) -> list[str]:
        return list(GoFile(Path(name), files[name].decode()).imports)

    assert imports("student/raft/raft.go") == ["raftviz/course/labrpc", "student/helper1", "fmt"]
    assert imports("student/helper1/debug.go") == ["student/helper2", "raftviz/std/time"]
    assert "student/helper2/color.go" in files


def test_own_raftapi_and_vendored_packages_are_used() -> None:
    module = {"src/go.mod": "module m"}
    assert sources("m/raftapi", files=module).raft.imports == {"m/raftapi": "raftapi"}
    own = {"src/raftapi/api.go": "", "src/vendor/example.org/log/log.go": ""}
    found = sources("m/raftapi", "example.org/log", files=own)
    assert [package.folder.name for package in found.packages] == ["raft", "raftapi", "log"]


@pytest.mark.parametrize(("path", "kind"), [("example.org/log", "foreign"), ("m/gone", "missing")])
def test_unusable_import_is_reported_at_its_line(path: str, kind: str) -> None:
    write({"src/go.mod": "module m"})
    error = error_of(sources, "fmt", path)
    assert error.kind == f"mit.import.{kind}"
    assert error.where == f"{Path('src/raft/raft.go').absolute()}:3"


def test_only_real_imports_count() -> None:
    text = '// import "a"\npackage p\n/* import "b" */ import `c`\nvar s = `\nimport "d"`'
    assert GoFile(Path(), text).imports == {"c": 3}


def test_only_package_level_constants_are_listed() -> None:
    text = """package p
        const ( Follower Role = Role(iota) // Gone
            Candidate; Leader )
        const A, B = 1, 2
        func f() { const Local = "}" }
    """
    assert GoFile(Path(), text).constants == ["Follower", "Candidate", "Leader", "A", "B"]


@pytest.mark.parametrize(
    ("name", "text", "is_students"),
    [
        ("config.go", 'import "testing"', False),
        ("test.go", 'import "testing"', False),
        ("server.go", 'import "m/tester1"', False),
        ("proxy.go", 'import "m/tester1"', False),
        ("persister.go", "type Persister struct{}", False),
        ("log_test.go", "", False),
        (".#raft.go", "", False),
        ("tool.go", "//go:build ignore", False),
        ("config.go", "const heartbeat = 100", True),
        ("server.go", 'import "m/tester1"\nfunc (rf *Raft) serve() {}', True),
        ("log.go", 'import "m/tester1"', True),
    ],
)
def test_course_files_are_left_out(name: str, text: str, is_students: bool) -> None:
    found = sources(files={f"src/raft/{name}": f"package raft\n{text}\n"})
    assert (name in [file.path.name for file in found.raft.files]) == is_students


@pytest.mark.parametrize(
    ("line", "language"),
    [("", "1.21"), ("go 1.15", "1.21"), ("go 1.22", "1.25"), ("go 1.99", "1.25")],
)
def test_language_version_keeps_the_meaning_of_loops(line: str, language: str) -> None:
    files = workspace_files(sources(files={"src/go.mod": f"module m\n{line}\n"}), (1, 25))
    assert files["student/go.mod"].split()[-1].decode() == language


def test_go_must_be_recent_enough(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("GO", raising=False)
    monkeypatch.setattr(toolchain, "_USUAL_PATHS", (str(tmp_path / "usual"),))
    assert error_of(toolchain.find_go).kind == "mit.go.missing"
    old = script("go", "echo go version go1.24.9 linux/amd64")
    assert error_of(toolchain.find_go).params["version"] == "1.24"
    script("usual", "echo go version go1.25rc1 linux/amd64")
    assert toolchain.find_go().version == (1, 25)
    monkeypatch.setenv("GO", str(old))
    assert error_of(toolchain.find_go).kind == "mit.go.old"
    monkeypatch.setenv("GO", str(tmp_path))
    assert error_of(toolchain.find_go).kind == "mit.go.variable"


@pytest.mark.parametrize("command", ["test", "explore", "open"])
def test_mit_excludes_a_command(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["lab", command, "--mit", "my", "labs/raft"]) == 2
    assert "labs/raft" in capsys.readouterr().err


@pytest.mark.parametrize("route", ["import", "linked file", "linked folder"])
def test_submission_cannot_use_files_outside_it(route: str) -> None:
    imports = 'import "../../bob/raft"' if route == "import" else ""
    write({"bob/raft/raft.go": RAFT.format(imports=""), "ann/notes": ""})
    if route == "linked folder":
        Path("ann/raft").symlink_to("../bob/raft")
    else:
        write({"ann/raft/raft.go": RAFT.format(imports=imports)})
    if route == "linked file":
        Path("ann/raft/more.go").symlink_to("../../bob/raft/raft.go")
    arguments = Namespace(command=[], mit="ann", unconfined=False)
    assert error_of(solution_from, arguments, sys.stdout).kind == "mit.path.outside"


@pytest.mark.parametrize("folder", [".", "raft1"])
def test_home_folder_is_not_part_of_a_solution(folder: str, monkeypatch) -> None:
    monkeypatch.setenv("HOME", str(Path.cwd()))
    write({f"{folder}/raft.go": RAFT.format(imports=""), "notes/exam.go": "package raft"})
    require_inside(read_sources(find_package(folder)), folder)
    Path(folder, "more.go").symlink_to(Path("notes/exam.go").absolute())
    error = error_of(require_inside, read_sources(find_package(folder)), folder)
    assert error.kind == "mit.path.outside"


def test_sandbox_rejects_a_link_that_is_added_later() -> None:
    write({"bob/raft/raft.go": "package raft", "ann/raft/raft.go": RAFT.format(imports="")})
    solution = live_solution(str(Path("ann/raft").absolute()), (5, 5), "en", UNCONFINED, "ann")
    Path("ann/raft/more.go").symlink_to("../../bob/raft/raft.go")
    with pytest.raises(ProgramFault) as fault:
        solution.exchange("node1", "{}")
    assert "--unconfined" in fault.value.detail


def test_helpers_and_links_within_a_solution_are_its_own() -> None:
    sources("../debug", files={"src/debug/debug.go": "package debug", "src/shared.go": ""})
    Path("src/raft/more.go").symlink_to("../shared.go")
    found = read_sources(find_package("src/raft"))
    require_inside(found, "src/raft")
    assert [len(package.files) for package in found.packages] == [2, 1]


def test_cache_key_changes_with_any_name_or_content() -> None:
    versions = [
        {"a.go": b"x < y", "b.go": b"z"},
        {"a.go": b"x > y", "b.go": b"z"},  # An edit that keeps the length.
        {"a.go": b"x < y", "b.go": b"w"},
        {"a.go": b"x < y", "c.go": b"z"},
        {"a.go": b"z", "b.go": b"x < y"},
        {"a.go": b"x < ", "b.go": b"yz"},
        {"a.go": b"x < y", "b.go": b""},
        {"a.go": b"x < y"},
    ]
    assert len({cache.key(files) for files in versions}) == len(versions)


def test_cache_key_ignores_the_order_of_files() -> None:
    assert cache.key({"a.go": b"x", "b.go": b"y"}) == cache.key({"b.go": b"y", "a.go": b"x"})


def filler(text: str) -> Callable[[Path], None]:
    return lambda folder: write({str(folder / "node"): text})


def test_cache_fills_an_entry_once_unless_it_is_damaged() -> None:
    node = cache.entry("a", "node", filler("first")) / "node"
    cache.entry("a", "node", filler("second"))
    assert node.read_text() == "first"
    node.rename(node.with_name("other"))
    cache.entry("a", "node", filler("third"))
    assert node.read_text() == "third"


def test_cache_keeps_the_entry_of_a_process_that_finished_first() -> None:
    def slow(folder: Path) -> None:
        cache.entry("a", "node", filler("fast"))
        filler("slow")(folder)

    folder = cache.entry("a", "node", slow)
    assert (folder / "node").read_text() == "fast"
    assert list(folder.parent.iterdir()) == [folder]


def test_cache_drops_only_old_entries_beyond_its_size(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cache, "KEPT_BUILDS", 1)
    folders = {name: cache.entry(name, "node", filler("")) for name in ("old", "reused", "recent")}
    for name in ("old", "reused"):
        os.utime(folders[name], (0, 0))
    cache.entry("reused", "node", filler(""))
    assert [name for name, folder in folders.items() if folder.exists()] == ["reused", "recent"]


def test_unusable_cache_is_an_error() -> None:
    Path("cache").touch()
    assert error_of(cache.entry, "a", "node", filler("")).kind == "mit.cache"


def test_probe_keeps_the_last_report_before_a_panic() -> None:
    report = """echo '{"implemented":{"start":%s},"match":{}}'"""
    node = script("node", f"{report % 'true'}; {report % 'false'}; echo '{{1 2}}'; exit 2")
    assert probe(node).unimplemented == {"start"}
    node.unlink()
    assert probe(node).unimplemented == {"start"}


@pytest.mark.parametrize(
    ("function", "found"),
    [("student/raft.f", ("panic", "raft.go:8")), ("raftviz/match.f", ("", ""))],
)
def test_probe_blames_a_panic_only_on_the_solutions_code(
    function: str, found: tuple[str, str]
) -> None:
    panicked = (
        f"goroutine 7 [running]:\npanic()\n\t/panic.go:1\n{function}()\n\t/a b/raft.go:8 +0x1"
    )
    other = "goroutine 8 [sleep]:\nstudent/raft.g()\n\t/a b/raft.go:20"
    Path("errors").write_text(f"panic: oops\n\n{panicked}\n\n{other}\n")
    node = script("node", """echo '{"implemented":{},"match":{}}'; cat errors >&2; exit 2""")
    for _ in range(2):  # The second report is the saved one.
        result = probe(node)
        assert (result.stall, result.place) == found


def test_probe_that_was_killed_is_not_reused() -> None:
    assert probe(script("node", "kill -9 $$")).unimplemented == set()
    node = script("node", """echo '{"implemented":{"start":false},"match":{}}'""")
    assert probe(node).unimplemented == {"start"}


def report(*unimplemented: str, missing: str = "") -> Probe:
    findings = (Finding(missing, reason="not_found"),) if missing else ()
    return Probe(Path(), (), findings, "package raft\n", frozenset(unimplemented))


@pytest.mark.parametrize(
    ("found", "first", "kind"),
    [
        (report("snapshot"), 6, "unimplemented"),
        (report("persist", "snapshot"), 3, "unimplemented"),
        (report("start", "persist", missing="log"), 2, "unimplemented"),
        (report(missing="log"), 2, "unchecked"),
        (report(missing="snapshotIndex"), 6, "unchecked"),
        (report(missing="snapshotTerm"), 6, "unchecked"),
        (replace(report(), missing=(Finding("log", after_snapshot=True),)), 6, "unchecked"),
    ],
)
def test_unfinished_part_skips_only_later_stages(found: Probe, first: int, kind: str) -> None:
    skipped = skips(Solution(sources(files={"src/raft/snapshot.go": SNAPSHOT}), Path(), found))
    assert {stage: skip.kind for stage, skip in skipped.items()} == dict.fromkeys(
        range(first, 7), kind
    )


@pytest.mark.parametrize(("item", "first"), [("votedFor", 0), ("log", 2), ("snapshotTerm", 6)])
def test_unconfirmed_item_puts_the_stages_that_read_it_in_doubt(item: str, first: int) -> None:
    matched = (Finding("term", confirmed=True), Finding(item))
    found = doubts(Probe(Path(), matched, stall="apply"))
    assert found == {n: Doubt((item,), "apply" if n else "") for n in range(first, 7)}


def test_snapshots_do_not_apply_to_the_layout_of_2020() -> None:
    skipped = skips(Solution(sources(), Path(), report("snapshot")))
    assert {stage: skip.kind for stage, skip in skipped.items()} == {6: "inapplicable"}


def test_untouched_skeleton_gets_no_hint_file() -> None:
    assert hints.ask_for_hints(report("election", missing="term"), Path()).kind == "mit.unstarted"
    assert not Path(hints.HINT_FILE).exists()


def test_hint_file_is_created_only_when_needed_and_never_replaced() -> None:
    file = Path(hints.HINT_FILE)
    assert hints.ask_for_hints(report("start", missing="log"), Path()) is None
    assert not file.exists()
    assert hints.ask_for_hints(report(missing="term"), Path()).kind == "mit.hints.created"
    assert file.read_text() == "package raft\n"
    file.write_text("mine")
    assert "package raft" in str(hints.ask_for_hints(report(missing="log"), Path()))
    assert file.read_text() == "mine"


def test_state_in_channels_gets_no_hint_file() -> None:
    found = replace(report(), missing=(Finding("term", "rf.termCh", reason="channel"),))
    error = hints.ask_for_hints(found, Path())
    assert (error.kind, error.params["fields"]) == ("mit.channels", ["rf.termCh"])
    assert not Path(hints.HINT_FILE).exists()


def test_unfilled_hint_names_its_item_and_file() -> None:
    Path(hints.HINT_FILE).touch()
    unfilled = replace(report(), missing=(Finding("votedFor", reason="unfilled"),))
    error = hints.ask_for_hints(unfilled, Path())
    assert (error.params["items"], error.params["path"]) == (["votedFor"], hints.HINT_FILE)


@pytest.mark.parametrize("reason", ["not_found", "unfilled"])
def test_every_request_for_hints_rules_out_channels(reason: str) -> None:
    found = replace(report(), missing=(Finding("votedFor", reason=reason),))
    for _ in range(2):  # The second request finds the hint file.
        assert "channel" in hints.ask_for_hints(found, Path()).localize("en")


def test_log_that_only_a_snapshot_hides_is_not_called_missing_altogether() -> None:
    log = Finding("log", reason="not_found")
    whole, late = hints.describe(log), hints.describe(replace(log, after_snapshot=True))
    assert whole.localize("en") == "log"
    assert "snapshot" in late.localize("en")


def test_rejected_match_index_is_printed_with_its_reason(monkeypatch, capsys) -> None:
    detail = "rf.matchIndex[1] = 8 ≠ 9"
    unused = Finding("matchIndex", "rf.matchIndex", reason="contradicted", detail=detail)
    solution = Solution(sources(), Path("node"), Probe(Path("probe.json"), unused=(unused,)))
    monkeypatch.setattr(mit, "build", lambda *_: solution)
    mit.load_solution(solution.sources, "en", sys.stdout, UNCONFINED)
    output = capsys.readouterr().out
    assert detail in output and "RaftvizMatchIndex" in output


def test_sandbox_shows_a_failed_build_until_the_sources_are_fixed() -> None:
    def load(found: Sources) -> Program:
        if len(found.raft.files) == 1:
            raise Error(kind="mit.compile", output="undefined: tick")
        return InProcessProgram(lambda: lambda _: "answer")

    errors: list[Error] = []
    solution = LiveSolution(sources().raft.folder, load, "en", on_error=errors.append)
    local = LocalProgram(solution, sources=solution.files)
    for node in ("node1", "node2"):
        with pytest.raises(ProgramFault, match="undefined: tick"):
            solution.exchange(node, START)
    assert [error.kind for error in errors] == ["mit.compile"]
    before = local.stamps()
    write({"src/raft/tick.go": "package raft"})
    assert local.stamps() != before
    solution.reset()
    assert solution.exchange("node1", START).line == "answer"


def test_process_is_replaced_after_its_last_start() -> None:
    code = "import os, sys\nfor _ in sys.stdin: print({os.getpid()}, flush=True)"
    original = ProcessProgram([sys.executable, "-S", "-c", code], max_starts=2)
    with pickle.loads(pickle.dumps(original)) as program:
        lines = [START, START, '{"in":"message","body":{"in":"start"}}', START]
        *first, last = (program.exchange("node1", line).line for line in lines)
    assert len(set(first)) == 1
    assert last not in first


@pytest.mark.parametrize(
    ("last_words", "status", "reason", "detail"),
    [
        ("panic: boom\n    in Start (raft.go:8)", 2, "panic", "boom\n    in Start (raft.go:8)"),
        ("deadlock: the lock taken at a.go:1 is never released.\n x", 2, "deadlock", "a.go:1\n x"),
        ("fatal error: stack overflow" + "\nf()" * 20, 2, "fatal", "stack overflow" + "\nf()" * 20),
        ("panic: only a debug line", 1, "fatal", "exit status 1"),
    ],
)
def test_exit_is_reported_by_its_cause(last_words, status, reason, detail) -> None:
    command = ["sh", "-c", f'echo "$1" >&2; exit {status}', "sh", last_words]
    with pickle.loads(pickle.dumps(ProcessProgram(command, is_mit=True))) as program:
        (event,) = simulate(program, nodes=1).faults
    params = event.data["params"]
    assert (event.data["reason"], params["detail"] + params["stacks"]) == (reason, detail)
    assert event.data["message"].endswith(params["stacks"])
    assert event.data["input"] not in event.data["message"]
