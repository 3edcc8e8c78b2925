"""The commands that raftviz prints can be pasted into a shell, whatever a file is called."""

import os
import re
import shlex
from argparse import Namespace
from pathlib import Path

import pytest

from raftviz.cli import _parser, main
from raftviz.cli.lab.next_commands import retry_command
from raftviz.errors import Error
from raftviz.lab.command import resolve_command
from raftviz.utils import shell
from tests.lab_tests.trace_lines import state, text

NAMES = ["Week 1 (Raft).yaml", "Ann's $HOME; *.yaml", "-n.yaml", "election"]

each_name = pytest.mark.parametrize("name", NAMES)


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def parse(command: str) -> Namespace:
    words = shlex.split(command)
    assert shlex.join(words) == command.strip(), "a special character is not quoted"
    return _parser([words[0]]).parse_args(words)


def assert_commands_name(file: str, printed: str, count: int) -> None:
    commands = re.findall(r"raftviz ((?:run|check|serve|replay) .*)", printed)
    assert len(commands) == count
    for command in commands:
        parse(command)
        argument = shlex.split(command)[-1]
        assert os.path.samefile(argument, file) and argument != "election"


@each_name
def test_new_prints_commands_for_its_file(name: str, capsys) -> None:
    assert main(["new", "week-1", f"--output={name}"]) == 0
    assert_commands_name(name, capsys.readouterr().out, 3)


@each_name
def test_import_prints_a_command_for_its_file(name: str, capsys) -> None:
    Path("log").write_text(text(state("a", "follower", 1)))
    assert main(["import", "log", f"--output={name}"]) == 0
    assert_commands_name(name, capsys.readouterr().out, 1)
    assert main(["check", "--", name]) == 2
    assert_commands_name(name, capsys.readouterr().err, 1)


@pytest.mark.slow
def test_explore_prints_commands_for_its_file(capsys) -> None:
    assert main(["explore", "--bugs", "vote-twice", "--workers", "1", "-o", NAMES[0]]) == 1
    assert_commands_name(NAMES[0], capsys.readouterr().out, 2)


@each_name
def test_retry_command_keeps_its_paths(name: str) -> None:
    arguments = _parser(["lab"]).parse_args(["lab", "test", f"-o={name}", f"--mit={name}"])
    retry = parse(retry_command(arguments, f"{name}/a.json").partition("raftviz ")[2])
    assert [*map(Path, (retry.output, retry.mit))] == [Path(name), Path(name)]
    assert Path(retry.again) == Path(name, "a.json")


@pytest.mark.parametrize(
    ("suffix", "mode"), [(".go", 0o644), (".mjs", 0o644), ("", 0o644), ("", 0o755)]
)
def test_advice_for_a_program_quotes_its_name(suffix: str, mode: int) -> None:
    file = Path(f"Ann's raft (1){suffix}")
    file.touch(mode)
    with pytest.raises(Error) as caught:
        resolve_command([file.name])
    assert shlex.quote(file.name) in caught.value.hint


@pytest.mark.parametrize(
    ("word", "quoted"),
    [
        (r"C:\labs\a.yaml", r"C:\labs\a.yaml"),
        ("Q&A(1).yaml", '"Q&A(1).yaml"'),
        ("my labs\\", r'"my labs\\"'),
        ('say "hi"', r'"say \"hi\""'),
    ],
)
def test_windows_gets_double_quotes(word: str, quoted: str) -> None:
    assert shell._quote_for_windows(word) == quoted
