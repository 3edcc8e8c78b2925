"""What the page knows of protocols is what their descriptions say."""

from __future__ import annotations

import yaml

from raftviz.protocols.message_types import MESSAGE_TYPES
from raftviz.simulation import PROTOCOLS
from scripts.write_protocols import FILE, protocol_to_json


def test_the_page_has_the_protocols_as_they_are_described():
    """Where this fails, run `python scripts/write_protocols.py`."""
    script = FILE.read_text(encoding="utf-8")
    table = script.partition("PROTOCOLS = ")[2].rstrip().removesuffix(";")
    assert yaml.safe_load(table) == {
        name: protocol_to_json(each) for name, each in PROTOCOLS.items()
    }


def test_a_role_does_the_same_in_every_protocol_that_has_it():
    """So that whoever sees a role's name alone knows what it does."""
    kinds = {(role.name, role.kind) for each in PROTOCOLS.values() for role in each.roles}
    assert len(kinds) == len({name for name, _ in kinds})


def test_every_message_is_known_to_commands_by_its_name():
    """As commands are checked before anybody knows for which protocol they are."""
    told = [name for each in PROTOCOLS.values() for name in each.messages]
    assert set(told) == set(MESSAGE_TYPES)
