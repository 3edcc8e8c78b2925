"""The help and the usage errors lead to the right command."""

import re

import pytest

from raftviz.cli import COMMANDS, _parser, main
from tests.tables import for_each


def exit_of(command, capsys):
    """Return the status, output and error output of a command that argparse ends."""
    with pytest.raises(SystemExit) as end:
        main(command.split())
    return end.value.code, *capsys.readouterr()


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
def test_help_starts_with_a_description(name, capsys):
    with pytest.raises(SystemExit):
        main([name, "--help"])
    _usage, description, *_ = capsys.readouterr().out.split("\n\n")
    assert description[0].isupper()


def test_help_lists_every_command_in_groups_with_examples(capsys):
    _, printed, _ = exit_of("--help", capsys)
    _usage, _description, _options, *groups, examples, _manual = printed.split("\n\n")
    assert len(groups) > 1
    assert re.findall(r"^  (\w+)  ", "\n".join(groups), re.MULTILINE) == list(COMMANDS)
    for example in examples.splitlines()[1:]:
        words = example.partition("raftviz ")[2].split()
        assert _parser(words[:1]).parse_args(words).run


@for_each(
    ("command", "same"),
    [
        ("help", "--help"),
        ("help help", "--help"),
        ("help run", "run --help"),
        ("help lab test", "lab test --help"),
        ("lab help test", "lab test --help"),
        ("-V", "--version"),
        ("--vers", "--version"),
    ],
)
def test_other_spellings_print_the_same(command, same, capsys):
    expected = exit_of(same, capsys)
    assert expected[0] == 0
    assert exit_of(command, capsys) == expected


def test_group_without_a_command_lists_its_commands(capsys):
    _, listed, _ = exit_of("lab --help", capsys)
    assert exit_of("lab", capsys) == (2, "", listed)


@for_each(
    ("command", "usage", "hint"),
    [
        ("run partition --formt story", "raftviz run [", "`--format`"),
        ("run --formt=story partition", "raftviz run [", "`--format`"),
        ("run partition --format stroy", "raftviz run [", "meant 'story'"),
        ("run partition election", "raftviz run [", "raftviz run --help"),
        ("new mine --foo", "raftviz new [", "raftviz new --help"),
        ("lab test my_raft.py --stages 1", "raftviz lab test [", "`--stage`"),
        ("lab tset", "raftviz lab [", "raftviz lab test`"),
        ("test my_raft.py", "raftviz [", "raftviz lab test`"),
        ("exprot election", "raftviz [", "raftviz export`"),
        ("help exprot", "raftviz [", "raftviz export`"),
        ("version", "raftviz [", "raftviz --version`"),
        ("--prot 5000", "raftviz [", "`--port`"),
        ("zzz run", "raftviz [", "raftviz --help"),
    ],
)
def test_usage_error_has_the_usage_and_a_hint_of_its_own_command(command, usage, hint, capsys):
    status, printed, error = exit_of(command, capsys)
    assert (status, printed) == (2, "")
    assert usage in error.splitlines()[0]
    assert hint in error.splitlines()[-1]
