"""Each subcommand's help says what the subcommand does."""

import pytest

from raftviz.cli import COMMANDS, main


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
def test_help_starts_with_a_description(name, capsys):
    with pytest.raises(SystemExit):
        main([name, "--help"])
    _usage, description, *_ = capsys.readouterr().out.split("\n\n")
    assert description[0].isupper()
