"""The route that divides a draft's step, so that the lesson gains a stop and keeps its run."""

from typing import Any

import pytest
import yaml

from raftviz.course import lessons
from tests.lessons.recording_helpers import effects
from tests.server.publishing_helpers import browser, post

ELECTION = [{"timeout": "node1"}, {"settle": True}]


def draft(*steps: dict[str, Any], **cluster: object) -> str:
    cluster = {"nodes": 3, "seed": 1, "timers": "manual", **cluster}
    lesson = {"id": "a", "title": "A", "summary": "A.", "cluster": cluster, "steps": list(steps)}
    return yaml.safe_dump(lesson)


def run(text: str) -> lessons.Run:
    return lessons.run(lessons.loads(text, "a.yaml"))


def stop(text: str, event: object, **limits: Any) -> Any:
    return post(browser(**limits), f"/api/draft/stop?event={event}", text)


def first(text: str, kind: str) -> int:
    return next(event.seq for event in run(text).simulation.events if event.kind == kind)


def test_step_is_divided_after_the_whole_delivery() -> None:
    text = draft({"say": "Look."}, {"do": [*ELECTION, {"crash": "node2"}]})
    assert stop(text, first(text, "message_delivered")) == {
        "ok": True,
        "index": 1,
        "before": [{"timeout": "node1"}, {"step": 1}],
        "after": [{"settle": True}, {"crash": "node2"}],
        "violations": [],
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commands", "cluster"),
    [
        (ELECTION, {}),
        ([{"advance": 40}, {"run_until": {"elected": True}}, {"advance": 30}], {"timers": "auto"}),
        ([{"duel": ["node1", "node2"]}], {"protocol": "paxos"}),
    ],
)
def test_stop_at_any_event_keeps_the_run(commands: list[Any], cluster: dict[str, str]) -> None:
    text, client = draft({"do": commands}, **cluster), browser()
    whole = run(text).simulation
    added = 0
    for event in whole.events[:: len(whole.events) // 15]:
        answer = post(client, f"/api/draft/stop?event={event.seq}", text)
        if not answer["ok"]:
            assert answer["error"]["kind"] == "stop.exists"
            continue
        divided = run(draft({"do": answer["before"]}, {"do": answer["after"]}, **cluster))
        assert effects(divided.simulation) == effects(whole)
        assert divided.simulation.now_us == whole.now_us
        added += 1
    assert added >= 10


def test_new_step_expects_the_violations_of_its_last_delivery() -> None:
    commands = [{"timeout": "node1"}, {"timeout": "node2"}, {"settle": True}]
    cluster = {"options": {"bugs": ["vote-twice"]}}
    text = draft({"do": commands}, **cluster)
    answer = stop(text, first(text, "invariant_violated") - 1)
    assert answer["violations"]
    assert run(
        draft({"do": answer["before"], "expect": {"violations": answer["violations"]}}, **cluster)
    ).ok


@pytest.mark.slow
@pytest.mark.parametrize("event", ["", "x", 0, -1, 10**6])
def test_stop_needs_an_event_of_the_run(event: object) -> None:
    assert stop(draft({"do": ELECTION}), event)["error"]["kind"] == "stop.event"


def test_stop_at_the_end_of_a_step_is_refused_in_each_language() -> None:
    text = draft({"do": ELECTION})
    error = stop(text, len(run(text).simulation.events))["error"]
    assert error["kind"] == "stop.exists"
    assert error["said"]["en"] != error["said"]["zh"]


def test_stop_that_would_change_the_run_is_refused() -> None:
    slow = {"delay": {"messages": "all", "by": 900}}
    text = draft({"do": [{"timeout": "node1"}, slow, {"settle": True}]}, timers="auto")
    assert stop(text, first(text, "message_delivered"))["error"]["kind"] == "stop.changes"


def test_draft_is_checked_and_limited_as_for_a_preview() -> None:
    text = draft({"do": ELECTION})
    assert stop("steps: [", 5)["error"]["line"] == 1
    assert stop(text, 5, draft_events=10)["error"]["kind"] == "draft.events"
    assert stop(text, 5, address_drafts_burst=0)["error"]["kind"] == "drafts.fast"
    assert post(browser(), "/api/draft/stop", text, "text/plain")["error"]["kind"] == "draft.type"
