"""Import of the logs of real etcd 3.4 clusters, whose first leader was killed and restarted.

In `etcd-json`, PreVote is on, and the second leader hands over its leadership when it is stopped.
"""

from __future__ import annotations

import json
import re

import pytest

from raftviz.lab.traces import TraceError, import_trace
from tests.lab_tests.trace_lines import SAMPLES, rows, warnings


def logs(folder="etcd"):
    return {path.name: path.read_text("utf-8") for path in sorted((SAMPLES / folder).iterdir())}


def timeline(imported):
    """Return the elections, crashes and restarts in order."""
    return [
        f"{event.node} {event.data.get('term', event.kind)}"
        for event in imported.simulation.events
        if event.kind in ("crashed", "restarted")
        or (event.kind == "role_changed" and event.data["to"] == "leader")
    ]


TIMELINE = ["infra1 2", "infra1 crashed", "infra3 3", "infra1 restarted"]


def test_text_logs_become_an_election_timeline():
    imported = import_trace(logs())
    assert timeline(imported) == TIMELINE
    assert imported.simulation.trace.checks == ("Election Safety", "One vote a term")
    assert not imported.violations
    assert not imported.warnings
    assert ("infra3", "infra1", 3, "unseen") in rows(
        imported, "message_dropped", "from", "to", "term", "why"
    )
    assert ("infra2", "infra3", 3) in rows(imported, "voted", "node", "for", "term")
    assert {imported.simulation.state(f"infra{n}")["leader"] for n in (1, 2, 3)} == {"infra3"}


def test_json_logs_show_pre_votes_and_a_transfer():
    imported = import_trace(logs("etcd-json"))
    assert timeline(imported) == [
        "infra3 2", "infra3 crashed", "infra1 3", "infra3 restarted", "infra2 4",
    ]  # fmt: skip
    delivered = rows(imported, "message_delivered", "type", "reply", "from", "to", "term")
    assert ("PreVote", False, "infra1", "infra2", 3) in delivered
    assert ("PreVote", True, "infra2", "infra1", 3) in delivered
    assert not imported.violations


@pytest.mark.parametrize(
    "wrap",
    [
        lambda line: f"etcd-1  | {line}",
        lambda line: f"Jan  2 03:04:05 host etcd[12]: {line}",
        lambda line: json.dumps({"log": f"{line}\n", "time": "2030-01-02T03:04:05.6Z"}),
    ],
)
@pytest.mark.parametrize("folder", ["etcd", "etcd-json"])
def test_log_collectors_do_not_change_the_run(folder, wrap):
    files = logs(folder)
    wrapped = {name: "\n".join(map(wrap, text.splitlines())) for name, text in files.items()}
    assert import_trace(wrapped).simulation.events == import_trace(files).simulation.events


def test_merged_logs_give_the_same_timeline():
    files = logs("etcd-json")
    lines = [line for text in files.values() for line in text.splitlines()]
    merged = "\n".join(sorted(lines, key=lambda line: json.loads(line)["ts"]))
    assert timeline(import_trace({"all": merged})) == timeline(import_trace(files))


def test_merged_text_logs_name_members_after_their_ids():
    imported = import_trace({"all": "".join(logs().values())})
    names = {"infra1": "id-95d5b8", "infra3": "id-dc4cb6"}
    assert timeline(imported) == [names[each[:6]] + each[6:] for each in TIMELINE]


def test_vote_follows_its_request_despite_a_slow_clock():
    files = logs()
    files["infra2.log"] = files["infra2.log"].replace(" 06:19:", " 06:18:")
    voters = rows(import_trace(files), "voted", "node", "term")
    assert voters.index(("infra3", 3)) < voters.index(("infra2", 3))


def test_one_log_cannot_show_election_safety():
    imported = import_trace({"infra3.log": logs()["infra3.log"]})
    assert "Election Safety" in imported.simulation.not_checked
    assert warnings(imported) == [(None, "trace.silent")]


@pytest.mark.parametrize(
    ("name", "sentence"),
    [
        ("Election Safety", "became leader at term 3"),
        (
            "One vote a term",
            "[logterm: 2, index: 8, vote: 0] cast MsgVote for 95d5b893403d0ea9 [] at term 3",
        ),
    ],
)
def test_violation_in_edited_logs_is_found(name, sentence):
    files = logs()
    files["infra2.log"] += f"c603be14bf4f03a4 {sentence}\n"
    assert name in import_trace(files).violations


def test_logs_of_several_clusters_are_rejected():
    files = logs()
    with pytest.raises(TraceError, match=r"other:\d+: .* different etcd cluster"):
        import_trace({**files, "other": logs("etcd-json")["infra1.log"]})
    with pytest.raises(TraceError, match=r"twice:\d+: infra2 starts again with an empty"):
        import_trace({"twice": files["infra2.log"] * 2})


def test_tenth_member_is_rejected():
    lines = "".join(f"{member:x} became follower at term 1\n" for member in range(1, 20))
    with pytest.raises(TraceError, match="log:10: this trace has more than 9 nodes"):
        import_trace({"log": lines})


def test_run_keeps_no_addresses_from_the_logs():
    stored = json.dumps(import_trace(logs("etcd-json")).simulation.trace.to_json())
    assert not re.search(r"127\.0\.0\.1|\.go:", stored)
