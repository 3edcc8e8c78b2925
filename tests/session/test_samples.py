"""Sessions that earlier versions saved open whole: the same events, the same final state.

`fixtures/sessions/format-N` holds files as a raftviz that wrote format N wrote them. They are never
written anew: a file that people have cannot be, either.
"""

from __future__ import annotations

import json
import pathlib

import pytest

from raftviz.session import Session, loads, save

SAMPLES = sorted((pathlib.Path(__file__).parents[1] / "fixtures" / "sessions").glob("*/*.json"))


def name(path: pathlib.Path) -> str:
    return f"{path.parent.name}/{path.stem}"


@pytest.mark.parametrize("path", SAMPLES, ids=name)
def test_a_sample_opens_whole(path):
    text = path.read_text(encoding="utf-8")
    saved, session = json.loads(text), loads(text)
    assert session.differs == ()
    assert [len(line.simulation.events) for line in session.lines] == [
        branch["events"] for branch in saved["branches"]
    ]


@pytest.mark.parametrize("path", SAMPLES, ids=name)
def test_saved_again_it_is_still_the_same_run(path):
    first = loads(path.read_text(encoding="utf-8"))
    again: Session = loads(json.dumps(save(first)))
    assert again.differs == ()
    for old, new in zip(first.lines, again.lines, strict=True):
        assert [event.to_json() for event in new.simulation.events] == [
            event.to_json() for event in old.simulation.events
        ]
