"""Protocol options shared by Paxos and ZAB."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from raftviz.errors import OptionError, format_user_value, suggestion_params, translatable_name
from raftviz.protocols import bugs as bugs_option
from raftviz.protocols.bugs import BugTable


@dataclass(frozen=True, slots=True)
class Options:
    """Options that select variants of the algorithm.

    client_sessions: execute a client's command only once, however often it is sent.

    bugs: names of the injected bugs (see `protocols.bugs`).
    """

    client_sessions: bool = False
    bugs: tuple[str, ...] = ()

    def updated(
        self, options: Mapping[str, Any], known: Sequence[str], bugs: BugTable, protocol: str
    ) -> Options:
        """Return a copy of the protocol options with the values in `options` changed.

        Raises OptionError for an invalid value or a name that is not in `known`.
        """
        changes = dict(options)
        for name, value in options.items():
            if name not in known:
                raise OptionError(
                    kind="option.protocol",
                    where="options",
                    name=format_user_value(name),
                    protocol=translatable_name("protocol", protocol),
                    **suggestion_params(name, known),
                )
            if name == bugs_option.OPTION:
                changes[name] = bugs_option.parse(value, bugs, protocol)
            elif type(value) is not bool:
                raise OptionError(
                    kind="value.flag",
                    where=f"options.{name}",
                    name=name,
                    value=format_user_value(value),
                )
        return replace(self, **changes)
