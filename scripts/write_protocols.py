"""Generate `static/js/lib/protocols.js` from the protocol descriptions.

Run it as `python scripts/write_protocols.py`. The data is a static script because exported pages
and runs stored in the browser also need it.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from raftviz.protocols.description import Description, Role
from raftviz.simulation import PROTOCOLS

FILE = Path(__file__).resolve().parent.parent / "static" / "js" / "lib" / "protocols.js"
HEAD = """/**
 * What there is to know of each protocol. To change it, change the protocol's description, and run
 * scripts/write_protocols.py.
 *
 * @module lib/protocols
 */

/** @type {Record<string, import('./protocol.js').Protocol>} */
export const PROTOCOLS = """


def _role(role: Role) -> dict[str, Any]:
    data = {
        "kind": role.kind.value,
        "tentative": role.tentative,
        "onlyWith": role.required_option,
        "counts": role.tally_field,
    }
    return {name: value for name, value in data.items() if value}


def protocol_to_json(protocol: Description) -> dict[str, Any]:
    """Convert a protocol description to the JSON object that the browser code uses."""
    counted = [role.tally_field for role in protocol.roles]
    term = next(field for field in protocol.fields if field.name == "term")
    confirms = any(field.name == "matchIndex" for field in protocol.fields)
    return {
        "name": protocol.name,
        "term": term.display_name,
        **({"owned": True} if protocol.owned_terms else {}),
        **({"matching": True} if protocol.log_matching else {}),
        **({"confirming": True} if confirms else {}),
        **({"heartbeat": protocol.heartbeat} if protocol.heartbeat else {}),
        **({"oneDecision": True} if protocol.single_decree else {}),
        "roles": {role.name: _role(role) for role in protocol.roles},
        "agreement": "promises" if "promises" in counted else "votes",
        "messages": {name: purpose.value for name, purpose in protocol.messages.items()},
        "moments": [moment.value for moment in protocol.moments],
        "orders": list(protocol.admin_commands),
        "readModes": list(protocol.read_modes),
        "line": [
            {"name": field.name, "label": field.display_name, "holds": field.type.value}
            | ({"committed": True} if field.line == "committed" else {})
            for field in protocol.fields
            if field.line
        ],
        "disk": [field.name for field in protocol.disk],
        "options": list(protocol.options),
        "offered": list(protocol.offered_options),
        "mistakes": {name: breaks for name, (breaks, _) in protocol.bugs.items()},
    }


def script() -> str:
    """Return the source of `protocols.js`, before formatting with Prettier."""
    data = {name: protocol_to_json(protocol) for name, protocol in PROTOCOLS.items()}
    return f"{HEAD}{json.dumps(data, ensure_ascii=False)};\n"


if __name__ == "__main__":
    FILE.write_text(script(), encoding="utf-8")
