"""Each subcommand's help says what the subcommand does."""

import pytest

from raftviz.cli import COMMANDS, main

MODULES = [module.__name__.rpartition(".")[2] for module in COMMANDS]
NAMES = {"import_trace": "import"}  # A module cannot be named after a keyword.


@pytest.mark.parametrize("name", [NAMES.get(module, module) for module in MODULES])
def test_help_starts_with_a_description(name, capsys):
    with pytest.raises(SystemExit):
        main([name, "--help"])
    _usage, description, *_ = capsys.readouterr().out.split("\n\n")
    assert description[0].isupper()
