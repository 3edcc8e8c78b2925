"""An argument parser whose usage errors lead to the right command.

argparse already colors its help, and suggests a value for a mistyped choice. It has no suggestion
for an option or a nested command, and reports every unknown option with the top-level usage.
"""

import argparse
import sys
from collections.abc import Iterable, Mapping
from typing import Any, NoReturn

from raftviz.cli.exit_codes import USAGE
from raftviz.errors import Error, Part, format_user_value, nearest
from raftviz.i18n.locale import system_language

HELP = "help"


class Parser(argparse.ArgumentParser):
    """The parser of a command, or of a group of commands. Its subparsers have the same class."""

    def parse_known_args(self, args: Iterable[str] | None = None, namespace: Any = None) -> Any:
        """Parse all arguments. An unknown one is an error here, where its command's usage is known."""
        words = list(sys.argv[1:] if args is None else args)
        if self.command_names():
            if words[:1] == [HELP]:
                words = [*(word for word in words if word != HELP), "--help"]
            self._check_first_word(words)
        arguments, unknown = super().parse_known_args(words, namespace)
        if unknown:
            self._reject(next((word for word in unknown if word.startswith("-")), unknown[0]))
        return arguments, []

    def command_names(self) -> list[str]:
        """Return the names of the subcommands, if there are any."""
        groups = (each for each in self._actions if each.nargs == argparse.PARSER)
        return [name for group in groups for name in group.choices or ()]

    def suggested_commands(self) -> Mapping[str, str]:
        """Return the command to suggest for each word that a user may have meant."""
        return {name: name for name in self.command_names()}

    def suggested_options(self) -> list[str]:
        """Return the options that a user may have meant."""
        return self._option_names()

    def _option_names(self) -> list[str]:
        return [name for action in self._actions for name in action.option_strings]

    def _check_first_word(self, words: list[str]) -> None:
        """Exit unless `words` start with a subcommand, or with an option or its abbreviation."""
        if not words:
            self.print_help(sys.stderr)
            self.exit(USAGE)
        first = words[0]
        if first.startswith("-"):
            if not any(name.startswith(first) for name in self._option_names()):
                self._reject(first)
        elif first not in self.command_names():
            commands = {HELP: HELP, **self.suggested_commands()}
            near = commands.get(nearest(first, commands))
            self._fail("cli.unknown.command", first, near and f"{self.prog} {near}")

    def _reject(self, word: str) -> NoReturn:
        if not word.startswith("-"):
            self._fail("cli.unknown.argument", word, None)
        # With their dashes, all short names would be similar, such as --foo and --force.
        options = {name.lstrip("-"): name for name in self.suggested_options()}
        name = word.partition("=")[0]
        self._fail("cli.unknown.option", name, options.get(nearest(name.lstrip("-"), options)))

    def _fail(self, kind: str, word: str, near: str | None) -> NoReturn:
        hint = Part("cli.near", near=near) if near else Part("cli.help", program=self.prog)
        error = Error(kind=kind, word=format_user_value(word), right=hint)
        self.error(error.localize(system_language()))
