"""The runs that *Show me* opens, as the page receives them."""

from __future__ import annotations

from raftviz.bug_runs.runs import BugRun, load_runs
from raftviz.server.http.catalogs import browser_ui_catalog, property_key
from raftviz.server.http.ui_texts import UI_CATALOG
from raftviz.session import Session, save


def record_bug_runs(protocol: str) -> dict[str, object]:
    """Return each bug's run as a saved session with its stops, by bug."""
    return {bug: _record(run) for bug, run in load_runs(protocol).items()}


def _record(run: BugRun) -> dict[str, object]:
    played = run.play()
    record: dict[str, object] = {
        "session": save(Session.of(played.simulation)),
        "stops": list(played.stops),
    }
    if played.violation is None:
        record["property"] = _statements(run.broken_property)
    return record


def _statements(name: str) -> dict[str, object]:
    """Return a property's one-sentence statement in each language."""
    key = f"{property_key(name)}.text"
    return {lang: browser_ui_catalog(lang)[key] for lang in UI_CATALOG.languages}
