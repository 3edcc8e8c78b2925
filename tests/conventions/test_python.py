"""The laws of the house for Python: who may import whom, and what may not be used where.

ARCHITECTURE.md explains the laws; a failure here names the file, the line and the law.
"""

from __future__ import annotations

import ast
import graphlib
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.conventions.files import PACKAGE, ROOT, hold, named, python_files, tracked, tree_of

# Room → the rooms of raftviz that it may import, and the packages from elsewhere.
MAY_IMPORT: dict[str, tuple[list[str], list[str]]] = {
    "words": ([], []),
    "system_language": (["words"], []),
    "errors": (["words"], []),
    "shapes": (["errors"], []),
    "text_files": (["errors"], []),
    "long_work": ([], []),
    "immutable": ([], []),
    "plain_values": ([], []),
    "program_name": ([], []),
    "protocols": (["errors", "immutable"], []),
    "raft": (["errors", "immutable", "protocols", "shapes"], []),
    "paxos": (["errors", "immutable", "protocols"], []),
    "zab": (["errors", "immutable", "protocols"], []),
    "sim": (["errors", "immutable", "plain_values", "protocols", "shapes", "words"], []),
    "checks": (["sim.events", "words"], []),
    "narrate": (["errors", "protocols.waits", "sim.events", "words"], []),
    "trace": (["sim.changes", "sim.events"], []),
    "counts": (["protocols", "sim.events"], []),
    "simulation_queries": (
        ["errors", "text_files", "plain_values", "protocols", "sim", "checks", "counts", "drawing"],
        [],
    ),
    "simulation": (
        [
            "errors",
            "plain_values",
            "protocols",
            "raft",
            "paxos",
            "zab",
            "sim",
            "checks",
            "simulation_queries",
        ],
        [],
    ),
    "session_shape": (["errors", "shapes", "sim", "simulation"], []),
    "session_formats": (["simulation"], []),
    "session_text": (["errors", "text_files", "program_name"], []),
    "session": (
        [
            "errors",
            "long_work",
            "shapes",
            "sim",
            "simulation",
            "session_formats",
            "session_shape",
            "session_text",
        ],
        [],
    ),
    "message_selectors": (["protocols.base", "simulation"], []),
    "stand_ins": (["protocols", "simulation"], []),
    "clients_elsewhere": (["errors", "sim", "simulation", "stand_ins"], []),
    "variants": (
        [
            "clients_elsewhere",
            "errors",
            "long_work",
            "message_selectors",
            "protocols.base",
            "sim.events",
            "simulation",
            "stand_ins",
        ],
        [],
    ),
    "explore": (
        [
            "errors",
            "protocols.description",
            "protocols.fields",
            "raft.bugs",
            "sim",
            "checks",
            "narrate",
            "simulation",
            "lessons",
            "words",
            "",
        ],
        ["yaml"],
    ),
    "drawing": (["protocols", "sim.changes", "sim.document"], []),
    "lessons": (
        [
            "errors",
            "text_files",
            "long_work",
            "program_name",
            "protocols",
            "shapes",
            "sim",
            "checks",
            "narrate",
            "simulation",
            "session_formats",
            "",
        ],
        ["yaml", "markdown_it"],
    ),
    "server": (
        [
            "errors",
            "long_work",
            "protocols",
            "shapes",
            "sim",
            "checks",
            "counts",
            "drawing",
            "narrate",
            "simulation",
            "session",
            "session_formats",
            "variants",
            "lessons",
            "system_language",
            "words",
            "",
        ],
        [
            "brotli",
            "engineio",
            "flask",
            "flask_socketio",
            "ifaddr",
            "platformdirs",
            "prometheus_client",
            "redis",
            "segno",
            "socketio",
            "werkzeug",
        ],
    ),
    "command_line.progress": ([], []),
    "command_line.exit_codes": ([], []),
    "command_line.options": ([], []),
    "command_line.language": (["narrate", "system_language", "words"], []),
    "command_line.side_by_side": (["lessons", "variants", "words"], []),
    "command_line.plain_output": (
        [
            "command_line.side_by_side",
            "lessons",
            "narrate",
            "sim.waiting",
            "simulation",
            "variants",
        ],
        [],
    ),
    "command_line.colour_output": (
        [
            "drawing",
            "lessons",
            "narrate",
            "protocols",
            "sim.changes",
            "simulation",
            "command_line.plain_output",
            "command_line.side_by_side",
        ],
        ["rich"],
    ),
    "command_line.data_output": (["narrate", "simulation", "trace"], []),
    "command_line.check": (
        [
            "command_line.exit_codes",
            "command_line.language",
            "errors",
            "lessons",
            "text_files",
            "words",
        ],
        ["watchfiles"],
    ),
    "command_line.commands": (["command_line.exit_codes", "sim.reference", "text_files"], []),
    "command_line.explore": (
        [
            "command_line.progress",
            "errors",
            "narrate",
            "system_language",
            "words",
            "explore",
            "program_name",
            "simulation",
            "text_files",
        ],
        ["yaml"],
    ),
    "command_line.export": (
        [
            "command_line.exit_codes",
            "command_line.language",
            "command_line.options",
            "command_line.saved_session",
            "errors",
            "lessons",
            "narrate",
            "server",
            "system_language",
            "text_files",
            "words",
        ],
        [],
    ),
    "command_line.lessons": (["command_line.exit_codes", "command_line.language", "lessons"], []),
    "command_line.main": (
        [
            "",
            "command_line.check",
            "command_line.commands",
            "command_line.exit_codes",
            "command_line.explore",
            "command_line.export",
            "command_line.language",
            "command_line.lessons",
            "command_line.new",
            "command_line.record",
            "command_line.replay",
            "command_line.run",
            "command_line.schema",
            "command_line.serve",
            "command_line.why",
            "errors",
            "program_name",
        ],
        [],
    ),
    "command_line.new": (
        [
            "command_line.exit_codes",
            "command_line.language",
            "command_line.options",
            "errors",
            "lessons",
            "program_name",
            "system_language",
            "text_files",
            "words",
        ],
        [],
    ),
    "command_line.record": (
        [
            "command_line.exit_codes",
            "command_line.language",
            "command_line.options",
            "command_line.saved_session",
            "lessons",
            "system_language",
            "text_files",
            "words",
        ],
        [],
    ),
    "command_line.replay": (
        [
            "command_line.data_output",
            "command_line.exit_codes",
            "command_line.language",
            "command_line.options",
            "command_line.plain_output",
            "command_line.saved_session",
            "simulation",
            "text_files",
            "words",
        ],
        [],
    ),
    "command_line.run": (
        [
            "command_line.colour_output",
            "command_line.data_output",
            "command_line.exit_codes",
            "command_line.export",
            "command_line.language",
            "command_line.plain_output",
            "command_line.side_by_side",
            "lessons",
            "session",
            "text_files",
            "words",
        ],
        ["rich"],
    ),
    "command_line.saved_session": (
        [
            "command_line.options",
            "command_line.progress",
            "errors",
            "lessons",
            "program_name",
            "session",
            "text_files",
            "words",
        ],
        [],
    ),
    "command_line.schema": (
        ["command_line.exit_codes", "lessons", "session_shape", "text_files"],
        [],
    ),
    "command_line.serve": (
        ["command_line.language", "errors", "lessons", "server", "text_files"],
        [],
    ),
    "command_line.why": (
        [
            "command_line.exit_codes",
            "command_line.language",
            "command_line.options",
            "command_line.plain_output",
            "command_line.saved_session",
            "errors",
            "lessons",
            "narrate",
            "sim.waiting",
            "simulation",
        ],
        [],
    ),
    "command_line": ([], []),
    "cli": (["command_line.main"], []),
    "__main__": (["command_line.main"], []),
    "__init__": (["errors", "simulation"], []),
    "app.py": (["server"], ["eventlet"]),
}

NEVER_IN_THE_CORE = {
    "time", "datetime", "random", "os", "threading", "eventlet", "flask", "json", "socket",
    "asyncio", "subprocess", "uuid", "secrets", "logging",
}  # fmt: skip


def room_of(path: Path) -> str:
    if not path.is_relative_to(PACKAGE):
        return path.name
    parts = path.relative_to(PACKAGE).with_suffix("").parts
    if parts[0] == "command_line" and parts[1] != "__init__":
        return ".".join(parts)  # each of its modules is a room of its own
    return parts[0]


def imports_of(path: Path) -> Iterator[tuple[int, str]]:
    """Every module that a file imports, as (line, dotted name); `from a import b` gives a.b."""
    for node in ast.walk(tree_of(path)):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield node.lineno, alias.name
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, named(path, node.lineno, "imports are absolute")
            for alias in node.names:
                yield node.lineno, f"{node.module}.{alias.name}"


def is_within(module: str, rooms: list[str]) -> bool:
    """Whether raftviz.<module> lies in one of rooms; the room "" is raftviz's own face."""
    inside = module.removeprefix("raftviz").removeprefix(".")
    return any(
        (inside.count(".") == 0 and inside[:1].isupper())
        if room == ""
        else inside == room or inside.startswith(room + ".")
        for room in rooms
    )


def wrong_imports(path: Path) -> Iterator[str]:
    room = room_of(path)
    rooms, packages = MAY_IMPORT[room]
    own = [] if room.startswith("__") or room == "app.py" else [room]
    for line, module in imports_of(path):
        top = module.partition(".")[0]
        if top == "raftviz":
            if not is_within(module, rooms + own):
                yield named(path, line, f"{room} may not import {module}")
        elif top not in sys.stdlib_module_names and top not in packages:
            yield named(path, line, f"{room} may not import {module}")


def in_rooms(*rooms: str) -> list[Path]:
    return [path for path in python_files(PACKAGE) if room_of(path) in rooms]


def modules_needed(path: Path) -> Iterator[str]:
    """The modules of raftviz that this one names at its top, for its types too."""
    for node in tree_of(path).body:
        if not isinstance(node, ast.ImportFrom) or not str(node.module).startswith("raftviz"):
            continue
        for alias in node.names:
            module = ROOT.joinpath(*f"{node.module}.{alias.name}".split("."))
            inside = module.with_suffix(".py").is_file() or module.is_dir()
            yield f"{node.module}.{alias.name}" if inside else str(node.module)


def test_no_modules_import_one_another_in_a_circle() -> None:
    modules = {
        ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__"): path
        for path in python_files(PACKAGE)
    }
    needs = {
        name: {
            each
            for each in modules_needed(path)
            if each != name and not name.startswith(f"{each}.")
        }
        for name, path in modules.items()
    }
    tuple(graphlib.TopologicalSorter(needs).static_order())  # raises CycleError, which names them


def test_no_import_is_for_types_alone() -> None:
    """It would hide a circle."""
    files = python_files(PACKAGE)
    hold([named(path, 1, "TYPE_CHECKING") for path in files if "TYPE_CHECKING" in path.read_text()])


def test_every_room_is_in_the_table() -> None:
    rooms = {room_of(path) for path in python_files(PACKAGE)}
    assert rooms <= MAY_IMPORT.keys(), "a new room: say in MAY_IMPORT what it may import"


def test_no_import_points_upwards() -> None:
    files = [*python_files(PACKAGE), ROOT / "app.py"]
    hold([law for path in files for law in wrong_imports(path)])


def test_the_core_knows_no_clock_chance_or_world() -> None:
    broken = [
        named(path, line, f"{module} has no place in the core")
        for path in in_rooms("raft", "paxos", "zab", "protocols", "checks")
        for line, module in imports_of(path)
        if module.partition(".")[0] in NEVER_IN_THE_CORE
    ]
    hold(broken)


def test_chance_lives_in_one_file_and_wall_time_in_the_server() -> None:
    broken = []
    for path in python_files(PACKAGE):
        for line, module in imports_of(path):
            top = module.partition(".")[0]
            where = path.relative_to(PACKAGE).as_posix()
            if top == "random" and where != "engine/core/rng.py":
                broken.append(named(path, line, "chance comes from engine/core/rng.py alone"))
            if top in ("time", "datetime") and room_of(path) not in (
                "server",
                "command_line.explore",
                "command_line.progress",
            ):
                broken.append(named(path, line, "only the server sees wall time"))
    hold(broken)


def test_only_the_application_names_eventlet() -> None:
    broken = [
        named(path, line, "eventlet is named in app.py alone")
        for path in python_files(PACKAGE)
        for line, module in imports_of(path)
        if module.partition(".")[0] in ("eventlet", "greenlet")
    ]
    hold(broken)


PATCHES = PACKAGE / "server" / "patches"
PUBLIC = {"_exit", "_replace"}
"""Names that begin so and are for everybody all the same: of os, and of named tuples."""


def private_names_used(path: Path) -> Iterator[tuple[int, str]]:
    """Every private name that a file uses of something else than itself."""
    for node in ast.walk(tree_of(path)):
        if isinstance(node, ast.Attribute) and re.match("_(?!_)", node.attr):
            if ast.unparse(node.value) not in ("self", "cls"):
                yield node.lineno, node.attr
        elif isinstance(node, ast.ImportFrom):
            yield from ((node.lineno, a.name) for a in node.names if re.match("_(?!_)", a.name))


def private_names_made(path: Path) -> Iterator[str]:
    """Every private name that a file gives: to functions, classes, fields and what `self` holds."""
    for node in ast.walk(tree_of(path)):
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            yield node.name
        elif isinstance(node, ast.AnnAssign) and isinstance(node.target, ast.Name):
            yield node.target.id
        elif isinstance(node, ast.Attribute) and (type(node.ctx), ast.unparse(node.value)) == (
            ast.Store,
            "self",
        ):
            yield node.attr


def test_private_parts_of_other_packages_are_used_in_one_place() -> None:
    broken = [
        named(path, line, f"{name} is private: what relies on it belongs to server/patches")
        for path in (*python_files(PACKAGE), ROOT / "app.py")
        if not path.is_relative_to(PATCHES)
        for line, name in private_names_used(path)
        if name not in PUBLIC | set(private_names_made(path))
    ]
    hold(broken)


def test_the_application_patches_before_anything_else() -> None:
    """Only what Python has loaded itself by then may come before."""
    lines = [ast.unparse(node) for node in tree_of(ROOT / "app.py").body]
    patched = next(n for n, line in enumerate(lines) if line.startswith("eventlet.monkey_patch("))
    before = [line for line in lines[:patched] if line.startswith(("import", "from"))]
    harmless = (
        "import os",
        "import warnings",
        "import eventlet",
        "from __future__ import annotations",
    )
    hold([f"app.py: {line} comes before the patch" for line in before if line not in harmless])


# Determinism: nothing may depend on the order of a set, on hash() or on shared state.


def is_set(node: ast.AST) -> bool:
    if isinstance(node, (ast.Set, ast.SetComp)):
        return True
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
        return node.func.id in ("set", "frozenset")
    return False


def is_set_annotation(node: ast.AST | None) -> bool:
    if isinstance(node, ast.Subscript):
        node = node.value
    return isinstance(node, ast.Name) and node.id in ("set", "frozenset", "Set", "AbstractSet")


def names_of_sets(tree: ast.Module) -> set[str]:
    """Names and attributes (as `self.x`) that a file binds to sets or annotates as sets."""
    found = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Assign) and is_set(node.value):
            found.update(ast.unparse(target) for target in node.targets)
        elif isinstance(node, ast.AnnAssign) and is_set_annotation(node.annotation):
            name = ast.unparse(node.target)
            found.update((name, f"self.{name}"))
        elif isinstance(node, ast.arg) and is_set_annotation(node.annotation):
            found.add(node.arg)
    return found


def walks_over_sets(path: Path) -> Iterator[str]:
    tree = tree_of(path)
    sets = names_of_sets(tree)
    for node in ast.walk(tree):
        walked: list[ast.expr] = []
        if isinstance(node, (ast.For, ast.comprehension)):
            walked = [node.iter]
        elif isinstance(node, ast.Call):
            called = ast.unparse(node.func)
            if called in ("list", "tuple", "iter", "enumerate", "dict", "dict.fromkeys"):
                walked = node.args[:1]
        for walk in walked:
            if is_set(walk) or ast.unparse(walk) in sets:
                yield named(path, walk.lineno, "the order of a set is not determined: sort it")


def test_nothing_depends_on_the_order_of_a_set() -> None:
    files = in_rooms(
        "raft", "paxos", "zab", "protocols", "sim", "checks", "simulation_queries", "simulation"
    )
    hold([law for path in files for law in walks_over_sets(path)])


def test_nothing_depends_on_hash_or_identity_numbers() -> None:
    broken = [
        named(path, node.lineno, f"{node.func.id}() differs from run to run")
        for path in in_rooms(
            "raft", "paxos", "zab", "protocols", "sim", "checks", "simulation_queries", "simulation"
        )
        for node in ast.walk(tree_of(path))
        if isinstance(node, ast.Call)
        and isinstance(node.func, ast.Name)
        and node.func.id in ("hash", "id")
    ]
    hold(broken)


MUTATORS = {
    "append", "extend", "insert", "remove", "pop", "popitem", "clear", "update", "setdefault",
    "add", "discard", "sort", "reverse",
}  # fmt: skip


def changes_to_module_state(path: Path) -> Iterator[str]:
    """Where a file changes what it bound at module level."""
    tree = tree_of(path)
    bound = {
        target.id
        for node in tree.body
        for target in (
            node.targets
            if isinstance(node, ast.Assign)
            else [node.target]
            if isinstance(node, ast.AnnAssign)
            else []
        )
        if isinstance(target, ast.Name)
    }
    for node in ast.walk(tree):
        if isinstance(node, ast.Global):
            yield named(path, node.lineno, "no state outside of objects")
        holder = None
        if isinstance(node, ast.Subscript) and isinstance(node.ctx, (ast.Store, ast.Del)):
            holder = node.value
        elif (
            isinstance(node, ast.Call)
            and isinstance(node.func, ast.Attribute)
            and node.func.attr in MUTATORS
        ):
            holder = node.func.value
        if isinstance(holder, ast.Name) and holder.id in bound:
            yield named(path, node.lineno, f"{holder.id} is shared by every simulation")


def test_no_state_is_shared_between_simulations() -> None:
    files = in_rooms(
        "raft", "paxos", "zab", "protocols", "sim", "checks", "simulation_queries", "simulation"
    )
    hold([law for path in files for law in changes_to_module_state(path)])


def prose_of(path: Path, declared: tuple[str, ...]) -> Iterator[str]:
    """The texts of several words in a file, but for those that document it, what is raised, and what
    stands in a call of `declared`.
    """
    tree = tree_of(path)
    apart = {
        id(part)
        for node in ast.walk(tree)
        if isinstance(node, ast.Raise)
        or (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant))
        or (isinstance(node, ast.Call) and ast.unparse(node.func) in declared)
        for part in ast.walk(node)
    }
    for node in ast.walk(tree):
        if isinstance(node, ast.Constant) and id(node) not in apart:
            words = node.value if isinstance(node.value, str) else ""
            if words.count(" ") > 1:
                yield named(path, node.lineno, f"belongs into i18n/narration: {words!r}")


def test_checks_and_search_name_sentences_and_write_none() -> None:
    """What they find is told in every language. A promise says in English what it is."""
    declared = ("Property", "_goal", "error.add_note")
    hold([law for path in in_rooms("checks", "explore") for law in prose_of(path, declared)])


@pytest.mark.parametrize("folder", ["raftviz", "scripts", "bench"])
def test_every_module_says_what_it_is_for(folder: str) -> None:
    silent = [
        named(path, 1, "no docstring")
        for path in python_files(ROOT / folder)
        if not ast.get_docstring(tree_of(path))
    ]
    hold(silent)


def test_no_python_module_is_dead() -> None:
    """Every module of raftviz is imported by another one, or is an entrance."""
    entrances = {"raftviz", "raftviz.__main__", "raftviz.cli"}
    used = set()
    for path in tracked():
        if path.suffix == ".py" and not path.is_relative_to(ROOT / "tests"):
            for _, module in imports_of(path):
                parts = module.split(".")
                used.update(".".join(parts[:end]) for end in range(1, len(parts) + 1))
    dead = [
        path.relative_to(ROOT).as_posix()
        for path in python_files(PACKAGE)
        if module_name(path) not in used | entrances
    ]
    hold(dead)


def module_name(path: Path) -> str:
    parts = path.relative_to(ROOT).with_suffix("").parts
    return ".".join(parts[:-1] if parts[-1] == "__init__" else parts)
