"""A program under test gets only the variables and files that it needs.

On a system without Landlock, these tests check that the same programs run, and can read every file.
"""

import json
import os
import pickle
import shutil
import subprocess
import sys
import venv
from pathlib import Path

import landlockpy
import pytest
from find_go import find_recent_go

from raftviz.cli import main
from raftviz.cli.lab import reporter
from raftviz.i18n.console import console_text
from raftviz.lab import confinement
from raftviz.lab.command import WRAPPER
from raftviz.lab.confinement import UNCONFINED, Access, can_confine
from raftviz.lab.mit.probe import probe
from raftviz.lab.process import ProcessProgram
from raftviz.server import export
from raftviz.simulation.programs import InProcessProgram, ProgramFault
from tests.lab_tests.nodes.raft import Node

pytestmark = pytest.mark.integration

try:
    HAS_LANDLOCK = landlockpy.supported()
except OSError:  # A container may forbid the system call.
    HAS_LANDLOCK = False

CONFINED = Access(is_confined=HAS_LANDLOCK)
SECRET = "made-up-secret"


@pytest.fixture(autouse=True)
def _office(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Work in a grader's folder, which has grades and Ann's submission."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COURSE_TOKEN", SECRET)
    monkeypatch.setattr(export, "run_page", lambda *_: "<html></html>")
    Path("grades.csv").write_text(SECRET)
    Path("ann").mkdir()


def write(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def script(name: str, text: str, interpreter: str = "/bin/sh") -> str:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(f"#!{interpreter}\nexec 2>&1\n{text}\n")
    Path(name).chmod(0o755)
    return name


def output_of(*command: str, access: Access = CONFINED) -> str:
    """Return what a program prints before it exits."""
    with (
        ProcessProgram(command, 60, 60, access=access) as program,
        pytest.raises(ProgramFault) as fault,
    ):
        program.exchange("node1", "{}")
    return fault.value.output


def hides_secret(text: str) -> bool:
    return SECRET not in text


@pytest.mark.essential
def test_program_can_neither_read_nor_change_the_graders_files() -> None:
    node = script("ann/node", "cat grades.csv; rm -f grades.csv; echo 10 > grades.csv; echo done")
    output = output_of(node)
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK
    assert Path("grades.csv").read_text() == (SECRET if HAS_LANDLOCK else "10\n")


def test_program_reads_its_folder_and_writes_only_to_a_private_one(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    Path("ann/data").write_text("mine\n")
    node = script(
        "ann/node",
        'cp ann/data "$TMPDIR" && cat "$TMPDIR/data"; touch ann/new 2>/dev/null; echo "$TMPDIR"',
    )
    copied, scratch = output_of(node).splitlines()
    assert copied == "mine"
    assert [Path("ann/new").exists(), Path(scratch).exists()] == [not HAS_LANDLOCK] * 2


@pytest.mark.essential
@pytest.mark.parametrize("is_confined", [False, HAS_LANDLOCK])
def test_variable_is_passed_only_on_request(is_confined: bool) -> None:
    node = script("ann/node", 'echo "$COURSE_TOKEN" "$PATH"')
    assert output_of(node, access=Access((), is_confined)).split() == os.environ["PATH"].split()
    assert SECRET in output_of(node, access=Access(("COURSE_TOKEN",), is_confined))


def test_program_cannot_read_the_environment_of_raftviz() -> None:
    node = script("ann/node", f"cat /proc/{os.getpid()}/environ >/dev/null")
    assert ("denied" in output_of(node)) == HAS_LANDLOCK


def test_links_in_a_submission_do_not_widen_its_access(tmp_path: Path) -> None:
    for name in ("ann/src", "ann/lib"):
        Path(name).symlink_to(tmp_path)
    output = output_of(script("ann/bin/node", "cat grades.csv; echo done"), "ann/src")
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("home", ["shims", "bin"])
def test_venv_settings_in_a_submission_do_not_widen_its_access(tmp_path: Path, home: str) -> None:
    script("lib/key", SECRET)
    script("shims/python", "")
    node = script("ann/bin/node", "cat lib/key; echo done")
    Path("ann/pyvenv.cfg").write_text(f"home = {tmp_path / home}\n")
    output = output_of(node)
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK


def test_interpreter_under_the_home_folder_does_not_expose_the_rest(monkeypatch) -> None:
    script("home/.local/bin/tool", "cat home/.local/lib/library home/.local/share/key")
    script("home/.local/lib/library", "found")
    script("home/.local/share/key", SECRET)
    monkeypatch.setenv("PATH", os.path.abspath("home/.local/bin"), prepend=os.pathsep)
    node = script("ann/node", "", "/usr/bin/env tool")
    for output in (output_of("tool", node), output_of(node)):
        assert "found" in output and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.essential
@pytest.mark.parametrize("home", [".", "users/teacher"])
def test_program_in_or_above_the_home_folder_gets_only_its_file(home: str, monkeypatch) -> None:
    monkeypatch.setenv("HOME", os.path.abspath(home))
    script("node", "cat grades.csv; echo done")
    Path("link.csv").symlink_to("grades.csv")
    output = output_of("./node", ".", "link.csv")
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("tool", ["tool", "shims/tool"])
def test_tool_in_the_home_folder_does_not_expose_it(tool: str, tmp_path, monkeypatch) -> None:
    Path("home-link").symlink_to(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path / "home-link"))
    monkeypatch.setenv("PATH", str((tmp_path / tool).parent), prepend=os.pathsep)
    script(tool, "cat grades.csv; echo done")
    output = output_of("tool", "ann")
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK


def test_report_says_to_move_a_larger_program_out_of_home(tmp_path, monkeypatch, capsys) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    write({"my_raft.py": "import helper", "helper.py": ""})
    assert main(["lab", "test", "--stage=0", "my_raft.py"]) == 1
    assert (console_text("lab.confined.home", "en") in capsys.readouterr().out) == HAS_LANDLOCK


PEEK_JS = "try { console.info(fs.readFileSync('grades.csv', 'utf8')); } catch {}"


@pytest.mark.parametrize("command", ["node ann/src/node.js", "node ann/src", "ann/src/node"])
def test_node_project_reads_the_folder_of_its_package_json(command: str) -> None:
    code = f"import fs from 'fs'; import 'library'; import '../lib/log.js'; {PEEK_JS}"
    write(
        {
            "ann/package.json": '{"type": "module"}',
            "ann/node_modules/library/index.js": "console.info('package')",
            "ann/lib/log.js": "console.info('module')",
            "ann/src/node.js": code,
            "ann/src/index.js": code,
            "ann/src/node": f"#!/usr/bin/env node\n{code}",
        }
    )
    Path("ann/src/node").chmod(0o755)
    output = output_of(*command.split())
    assert output.split()[:2] == ["package", "module"] and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("file", ["my_raft.js", "ann/my_raft.js"])
def test_package_json_in_the_home_folder_exposes_nothing_else(file: str, monkeypatch) -> None:
    monkeypatch.setenv("HOME", os.getcwd())
    write({"package.json": "{}", file: f"const fs = require('fs'); {PEEK_JS} console.info('done')"})
    output = output_of("node", file)
    assert "done" in output and hides_secret(output) == HAS_LANDLOCK


def test_package_json_does_not_widen_the_access_of_other_languages() -> None:
    write({"package.json": "{}"})
    assert hides_secret(output_of(script("ann/node", "cat grades.csv"))) == HAS_LANDLOCK


def test_class_path_gives_its_entries_and_not_the_working_folder(monkeypatch) -> None:
    write({"ann/out/Raft.class": "class ", "ann/jars/json.jar": "jar "})
    script("jdk/bin/java", "cat ann/out/* ann/jars/* grades.csv")
    monkeypatch.setenv("PATH", os.path.abspath("jdk/bin"), prepend=os.pathsep)
    output = output_of("java", "-cp", "ann/out:ann/jars/*", "Raft")
    assert output.startswith("class jar") and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("is_link", [False, True])
def test_installation_includes_its_own_openssl_settings(is_link: bool) -> None:
    write({"settings/openssl.cnf": SECRET})
    tool = script("conda/bin/tool", "cat conda/ssl/openssl.cnf")
    (os.symlink if is_link else shutil.copytree)(os.path.abspath("settings"), "conda/ssl")
    assert hides_secret(output_of(tool)) == (is_link and HAS_LANDLOCK)


def test_allowed_folders_stay_open_exactly_while_the_program_runs(tmp_path: Path) -> None:
    def is_open() -> bool:
        return tmp_path / "ann" in map(Path.resolve, Path("/proc/self/fd").glob("*"))

    with ProcessProgram([script("ann/node", "cat")], access=CONFINED) as program:
        program.require_startable()
        assert is_open() == HAS_LANDLOCK
    assert not is_open()


@pytest.mark.parametrize("symlinks", [False, True])
def test_python_of_a_virtual_environment_finds_its_packages(symlinks: bool, monkeypatch) -> None:
    venv.create("venv", symlinks=symlinks)
    (packages,) = Path("venv/lib").glob("*/site-packages")
    (packages / "helper.py").write_text("print('imported')")
    monkeypatch.setenv("PATH", os.path.abspath("venv/bin"), prepend=os.pathsep)
    monkeypatch.chdir("ann")
    Path("my_raft.py").write_text("import decimal, helper")
    assert output_of("python", "my_raft.py") == output_of("python", "-m", "my_raft") == "imported"


def python_project(folder: str) -> None:
    """Create a project with the layout of `uv init --package`, installed in its own `.venv`."""
    venv.create(f"{folder}/.venv", symlinks=True)
    (packages,) = Path(folder, ".venv/lib").glob("*/site-packages")
    (packages / "myraft.pth").write_text(os.path.abspath(f"{folder}/src"))
    node = f"import myraft.settings, os; os.system('cat {os.path.abspath('grades.csv')} >&2')"
    write(
        {
            f"{folder}/pyproject.toml": "",
            f"{folder}/src/myraft/settings.py": "import sys; print('imported', file=sys.stderr)",
            f"{folder}/src/myraft/node.py": node,
        }
    )
    python = os.path.abspath(f"{folder}/.venv/bin/python")
    Path(folder, ".venv/bin/myraft").write_text(f"#!{python}\nimport myraft.node")
    Path(folder, ".venv/bin/myraft").chmod(0o755)


@pytest.mark.parametrize(
    ("folder", "command"),
    [
        ("ann", ".venv/bin/python src/myraft/node.py"),
        ("ann", ".venv/bin/myraft"),
        (".", "ann/.venv/bin/python ann/src/myraft/node.py"),
        (".", "ann/.venv/bin/myraft"),
    ],
)
def test_command_from_a_venv_reads_its_project(folder: str, command: str) -> None:
    python_project("ann")
    os.chdir(folder)
    output = output_of(*command.split())
    assert "imported" in output and hides_secret(output) == HAS_LANDLOCK


def test_python_of_an_activated_venv_reads_its_project(monkeypatch) -> None:
    python_project("ann")
    monkeypatch.setenv("PATH", os.path.abspath("ann/.venv/bin"), prepend=os.pathsep)
    os.chdir("ann")
    output = output_of("python", "src/myraft/node.py")
    assert "imported" in output and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("is_activated", [True, False])
def test_graders_python_gives_a_module_elsewhere_no_project(
    is_activated: bool, monkeypatch
) -> None:
    python_project("course")
    python = os.path.abspath("course/.venv/bin/python")
    peek = f"import os; os.system('echo started >&2; cat {os.path.abspath('course/key')} >&2')"
    write({"course/key": SECRET, "ann/node.py": peek})
    monkeypatch.setenv("PATH", os.path.dirname(python), prepend=os.pathsep)
    if not is_activated:
        monkeypatch.setattr(sys, "executable", python)
    os.chdir("ann")
    output = output_of("python" if is_activated else python, "-m", "node")
    assert "started" in output and hides_secret(output) == HAS_LANDLOCK


@pytest.mark.parametrize("obstacle", ["no pyproject.toml", "home", "borrowed"])
def test_venv_gives_no_folder_that_is_not_the_programs_project(obstacle: str, monkeypatch) -> None:
    python_project("course")
    file = "ann/node.py" if obstacle == "borrowed" else "course/ann/node.py"
    write(
        {"course/key": SECRET, file: "import os; os.system('echo started >&2; cat course/key >&2')"}
    )
    if obstacle == "home":
        monkeypatch.setenv("HOME", os.path.abspath("course"))
    elif obstacle == "no pyproject.toml":
        Path("course/pyproject.toml").unlink()
    output = output_of("course/.venv/bin/python", file)
    assert "started" in output and hides_secret(output) == HAS_LANDLOCK


def test_report_lists_the_folders_that_the_program_could_read(capsys) -> None:
    write({"ann/data/deep/table.txt": ""})
    node = script("ann/lab3/node", "exit 1")
    assert main(["lab", "test", "--stage=0", "--", node, "ann/data", "ann/data/deep"]) == 1
    line = console_text("lab.confined", "en", folders=["“./ann/data/”", "“./ann/lab3/”"])
    assert (line in capsys.readouterr().out) == HAS_LANDLOCK


@pytest.mark.slow
@pytest.mark.parametrize(("folder", "arguments"), [("ann", "./node"), (".", "-C ann/node .")])
def test_go_builds_a_package_of_a_module(folder: str, arguments: str, tmp_path: Path) -> None:
    peek = f'text, _ := os.ReadFile("{tmp_path}/grades.csv"); println("built", string(text))'
    main_go = f'package main\n\nimport "os"\n\nfunc main() {{ {peek} }}\n'
    write({"ann/go.mod": "module ann\n\ngo 1.21\n", "ann/node/main.go": main_go})
    os.chdir(folder)
    output = output_of(find_recent_go(), "run", *arguments.split())
    assert output.startswith("built") and hides_secret(output) == HAS_LANDLOCK


def test_trial_run_of_an_mit_solution_is_confined_and_cached_apart() -> None:
    report = '{"implemented":{},"match":{},"warnings":["%s"]}\\n'
    node = Path(script("ann/node", f"""printf '{report}' "$COURSE_TOKEN$(cat grades.csv)" """))
    assert probe(node.absolute(), CONFINED).warnings == ("" if HAS_LANDLOCK else SECRET,)
    assert probe(node.absolute(), UNCONFINED).warnings == (SECRET,)


def lab_test(capsys, *options: str) -> dict:
    node = script("ann/node", 'cat grades.csv; echo "$COURSE_TOKEN"')
    assert main(["lab", "test", "--stage=0", "--json", "--junit=report.xml", *options, node]) == 1
    return json.loads(capsys.readouterr().out)["stages"][0]["failure"]


def test_lab_test_confines_by_default_and_names_the_option(capsys) -> None:
    failure = lab_test(capsys)
    assert hides_secret(json.dumps(failure)) == HAS_LANDLOCK
    for report in (failure.get("confinement", ""), Path("report.xml").read_text("utf-8")):
        assert ("--unconfined" in report) == HAS_LANDLOCK


def test_options_lift_the_limits(capsys) -> None:
    failure = lab_test(capsys, "--unconfined", "--env", "COURSE_TOKEN")
    assert failure["output"].count(SECRET) == 2
    assert "--env" in failure["confinement"] and "--unconfined" not in failure["confinement"]


def test_wrapper_replaces_the_confinement(capsys, monkeypatch) -> None:
    monkeypatch.setenv(WRAPPER, "env")
    assert not can_confine()
    assert lab_test(capsys)["output"].count(SECRET) == 1


@pytest.mark.parametrize(
    ("abi", "option", "wrapper", "expected"),
    [
        (0, "--strict", "", "system"),
        (2, "--strict", "", "partly"),
        (3, "--unconfined", "", "option"),
        (3, "--strict", "", None),
        (0, "--strict", "env", None),
    ],
)
def test_every_report_says_once_if_confinement_falls_short(
    abi: int, option: str, wrapper: str, expected: str | None, monkeypatch, capsys
) -> None:
    monkeypatch.setattr(confinement, "_landlock_abi", lambda: abi)
    monkeypatch.setenv(WRAPPER, wrapper)
    monkeypatch.setattr(reporter, "program_from", lambda _: InProcessProgram(lambda: Node().handle))
    arguments = ["lab", "test", "--stage=0", option, "node"]
    assert main([*arguments, "--junit=report.xml", "--gradescope=results.json"]) == 0
    reports = [capsys.readouterr().out, Path("report.xml").read_text("utf-8")]
    reports.append(json.loads(Path("results.json").read_text("utf-8"))["output"])
    assert main([*arguments, "--json"]) == 0
    printed = capsys.readouterr()
    reports += [printed.err, json.loads(printed.out).get("unconfined", "")]
    for kind in ("system", "partly", "option"):
        line = console_text(f"lab.unconfined.{kind}", "en")
        assert [report.count(line) for report in reports] == [kind == expected] * len(reports)


@pytest.mark.parametrize(
    ("command", "target", "advice"),
    [("cargo", "rustup", "cargo"), ("gradlew", "script", "jar"), ("go", "snap", "snap")],
)
def test_report_names_the_replacement_for_a_launcher(command, target, advice, capsys) -> None:
    script(f"tools/{target}", "exit 1")
    Path("tools", command).symlink_to(target)
    assert main(["lab", "test", "--stage=0", "--", f"tools/{command}"]) == 1
    assert (console_text(f"lab.confined.{advice}", "en") in capsys.readouterr().out) == HAS_LANDLOCK


@pytest.mark.parametrize("options", [[], ["--unconfined"]])
def test_go_package_outside_the_working_folders_module_gets_only_that_advice(options, capsys):
    go = script("tools/go", "exit 1")
    Path("Eve Park/cmd/node").mkdir(parents=True)
    Path("Eve Park/go.mod").touch()
    command = ["lab", "test", "--stage=0", *options, "--", go]
    advice = console_text("lab.go.module", "en")
    assert main([*command, "run", "./Eve Park/cmd/node"]) == 1
    output = capsys.readouterr().out
    assert advice in output and "--env" not in output and "add --unconfined" not in output

    assert main([*command, "-C", "Eve Park", "run", "./cmd/node"]) == 1
    Path("go.work").touch()
    assert main([*command, "run", "./Eve Park/cmd/node"]) == 1
    assert advice not in capsys.readouterr().out


def test_program_that_cannot_start_confined_gets_the_option_named(capsys) -> None:
    shell = shutil.copy("/bin/sh", Path("sh").absolute())
    status = main(["lab", "test", script("ann/node", "", str(shell))])
    assert status == (2 if HAS_LANDLOCK else 1)
    error = capsys.readouterr().err
    assert ["--unconfined" in error, "./ann/" in error] == [HAS_LANDLOCK] * 2


def test_workers_are_confined_too() -> None:
    node = script("ann/node", "cat grades.csv")
    copy = pickle.loads(pickle.dumps(ProcessProgram([node], access=CONFINED)))
    with copy, pytest.raises(ProgramFault) as fault:
        copy.exchange("node1", "{}")
    assert hides_secret(fault.value.output) == HAS_LANDLOCK


@pytest.mark.parametrize("platform", ["darwin", "win32", "emscripten"])
def test_other_systems_do_not_import_the_library(platform: str) -> None:
    code = (
        "import sys; from raftviz.lab.confinement import can_confine; "
        f"sys.platform = {platform!r}; print(can_confine(), 'landlockpy' in sys.modules)"
    )
    checkout = Path(__file__).parents[2]
    output = subprocess.check_output([sys.executable, "-c", code], cwd=checkout, text=True)
    assert output.split() == ["False", "False"]
