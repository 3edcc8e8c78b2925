"""Import of the logs of real etcd 3.4 clusters, whose first leader was killed and restarted.

In `etcd-json`, PreVote is on, and the second leader hands over its leadership when it is stopped.
"""

import json
import re
import textwrap

import pytest

from raftviz.explain.narrate.commands import describe_command
from raftviz.simulation.programs.importing import TraceError, import_trace
from tests.errors import is_error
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
        "infra3 2", "infra3 crashed", "infra1 3", "infra3 restarted", "infra1 crashed", "infra2 4",
    ]  # fmt: skip
    delivered = rows(imported, "message_delivered", "type", "reply", "from", "to", "term")
    assert ("PreVote", False, "infra1", "infra2", 3) in delivered
    assert ("PreVote", True, "infra2", "infra1", 3) in delivered
    assert not imported.violations


@pytest.mark.slow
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


@pytest.mark.parametrize(
    ("logged", "shown"), [("MsgVote", "RequestVote"), ("MsgPreVote", "PreVote")]
)
def test_excerpt_keeps_the_type_of_a_request(logged, shown):
    request = f"a [logterm: 3, index: 20] sent {logged} request to b at term 4"
    imported = import_trace({"all": f"{request}\nb became follower at term 4"})
    assert rows(imported, "message_sent", "from", "type") == [("id-a", shown)]
    assert rows(imported, "voted", "for", "term") == ([("id-a", 4)] if logged == "MsgVote" else [])


@pytest.mark.parametrize(
    "line",
    [
        "[term: 6] received a MsgVote message with higher term from b [term: 7]",
        "[term: 6] received a MsgHeartbeat message with higher term from b [term: 7]",
        "is starting a new election at term 6",
        "received MsgVoteResp from b at term 6",
    ],
)
def test_excerpt_keeps_the_term_that_a_member_logs(line):
    imported = import_trace({"all": f"a {line}\na became follower at term 7"})
    assert rows(imported, "term_changed", "from", "to")[-1] == (6, 7)


def test_merged_logs_give_the_same_timeline():
    files = logs("etcd-json")
    lines = [line for text in files.values() for line in text.splitlines()]
    merged = "\n".join(sorted(lines, key=lambda line: json.loads(line)["ts"]))
    expected = timeline(import_trace(files))
    expected.remove("infra1 crashed")  # Its shutdown line names no member.
    assert timeline(import_trace({"all": merged})) == expected


@pytest.mark.parametrize(
    ("script", "outages"),
    [
        ("0 runs, 2 stops", [2]),
        ("0 runs, 2 stops, 10 starts", [2, 10]),
        ("0 runs, 2 stops, 3 runs, 10 starts", [3, 10]),
        ("0 runs, 2 stops, 2 starts, 5 stops, 6 starts", [2, 2, 5, 6]),
        ("0 runs, 2 stops, 30 runs", []),
        ("0 runs, 3 starts, 5 stops", [3, 3, 5]),
    ],
)
def test_stopped_member_is_down_until_it_restarts(script, outages):
    said = {
        "runs": ["a became follower at term 4"],
        "stops": ["N | pkg/osutil: received terminated signal, shutting down..."],
        "starts": started(4),
    }
    steps = map(str.split, script.split(", "))
    lines = [
        f"2024-03-01 10:00:{at:0>2}.000000 {line}" for at, verb in steps for line in said[verb]
    ]
    events = import_trace({"a": "\n".join(lines)}).simulation.events
    seconds = [round(each.time / 1e6) for each in events if each.kind in ("crashed", "restarted")]
    assert seconds == outages


@pytest.mark.parametrize(
    ("name", "shown"), [("beta", ["beta-b", "beta-c"]), ("b" * 20, ["id-b", "id-c"])]
)
def test_only_members_that_share_a_name_are_renamed(name, shown):
    lines = [
        f'{member} became follower at term 2\npublished "local-member-id":"{member}" {{Name:{own} }}'
        for member, own in (("a", "alpha"), ("b", name), ("c", name))
    ]
    assert list(import_trace({"all": "\n".join(lines)}).simulation.node_ids) == ["alpha", *shown]


REMOVALS = (
    "I | etcdserver/membership: removed member b from cluster f",
    '"msg":"removed member","cluster-id":"f","local-member-id":"a","removed-remote-peer-id":"b"',
)


def replacement(removal, *others):
    """Import a run in which b stops once and is then replaced by c, which appends to b's file."""
    stop = "N | pkg/osutil: received terminated signal, shutting down..."
    files = {
        "a": [(0, "a became leader at term 4"), (0, "published {Name:alpha }"), *others, (6, removal)],
        "b": [
            (0, "b became follower at term 4"), (0, "published {Name:beta }"), (1, stop),
            (3, "b became follower at term 4"), (3, "newRaft b [peers: [], term: 4, commit: 9]"),
            (8, "c became follower at term 4"), (8, "published {Name:beta }"), (9, stop),
        ],
    }  # fmt: skip
    return import_trace(
        {
            name: "\n".join(f"2024-03-01 10:00:0{at}.000000 {line}" for at, line in lines)
            for name, lines in files.items()
        }
    ).simulation


def crashes(simulation):
    events = (each for each in simulation.events if each.kind == "crashed")
    return [(each.node, round(each.time / 1e6)) for each in events]


@pytest.mark.parametrize("removal", REMOVALS)
def test_member_and_its_replacement_may_share_a_file(removal):
    simulation = replacement(removal)
    assert list(simulation.node_ids) == ["alpha", "beta-b", "beta-c"]
    assert crashes(simulation) == [("beta-b", 1), ("beta-b", 6), ("beta-c", 9)]


def test_member_that_crashed_before_its_removal_is_down_from_the_crash():
    lost = (4, "failed to read b on stream Message (unexpected EOF)")
    assert crashes(replacement(REMOVALS[0], lost))[1] == ("beta-b", 4)


def test_shutdown_is_not_attributed_in_a_file_of_two_current_members():
    assert crashes(replacement("nothing is removed")) == [("id-b", 3)]


def test_opening_does_not_claim_that_all_members_formed_one_cluster():
    opening = replacement(REMOVALS[0]).events[0]
    assert describe_command(opening.data["command"]).key == "command.start.etcd"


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


def test_votes_in_the_wording_of_2016_mean_the_same():
    old = logs()
    for new, former in [
        ("cast MsgVote for", "voted for"),
        (r"MsgVote(Resp)? (?!message)", "vote "),
    ]:
        old = {name: re.sub(new, former, text) for name, text in old.items()}
    assert "voted for" in old["infra2.log"] and "received vote from" in old["infra3.log"]
    imported, fields = import_trace(old), ("from", "to", "type", "term")
    assert not imported.warnings
    assert rows(imported, "message_sent", *fields) == rows(
        import_trace(logs()), "message_sent", *fields
    )


def started(term):
    return [f"a became follower at term {term}", f"newRaft a [peers: [], term: {term}, commit: 0]"]


def requested(sender, receiver):
    return [
        f"{sender} became candidate at term 3",
        f"{sender} [logterm: 2, index: 8] sent MsgVote request to {receiver} at term 3",
    ]


def answered(voter, verdict, candidate):
    word = "for" if verdict == "cast" else "from"
    return f"{voter} [logterm: 2, index: 8] {verdict} MsgVote {word} {candidate} [] at term 3"


ASKED = ["a [term: 2] received a MsgVote message with higher term from b [term: 3]"]
NEW_TERM, GRANTED = "a became follower at term 3", answered("a", "cast", "b")
REJECTED = answered("a", "rejected", "b")


@pytest.mark.parametrize(
    ("own", "other", "is_proven"),
    [
        ([*requested("a", "b"), *started(2)], [], False),
        ([*requested("a", "b"), "a became follower at term 2"], [], False),
        ([*requested("a", "b"), *started(2), NEW_TERM, *started(3)], [], False),
        ([*requested("a", "b"), *started(3)], [], True),
        ([*requested("a", "b"), *started(2)], [answered("b", "cast", "a")], True),
        ([*ASKED, NEW_TERM, GRANTED, *started(2)], requested("b", "a"), False),
        ([*ASKED, NEW_TERM, GRANTED, *started(3)], requested("b", "a"), True),
        ([NEW_TERM, GRANTED, *started(3)], requested("b", "a"), False),
        (
            [NEW_TERM, GRANTED, *started(3)],
            [*requested("b", "a"), "b received MsgVoteResp from a at term 3"],
            True,
        ),
        (
            [NEW_TERM, REJECTED, GRANTED, *started(3)],
            [*requested("b", "a"), "b received MsgVoteResp rejection from a at term 3"],
            False,
        ),
    ],
)
def test_vote_before_a_restart_counts_only_if_it_was_saved(own, other, is_proven):
    own = [*started(2), *own, answered("a", "cast", "c")]
    imported = import_trace({"a": "\n".join(own), "b": "\n".join(other)})
    assert bool(imported.violations) == is_proven
    doubts = [each.doubt.kind for each in imported.unproven.values()]
    assert doubts == ([] if is_proven else ["trace.doubt.unreceived"])


def test_leaders_are_listed_even_from_a_follower_log():
    imported = import_trace(logs())
    assert [each[:3] for each in imported.leaders] == [
        (2, "infra1", "2026/12/26 06:19:04"),
        (3, "infra3", "2026/12/26 06:19:06"),
    ]
    assert [each.origin.file for each in imported.leaders] == ["infra1.log", "infra3.log"]
    assert not imported.missing
    alone = import_trace({"log": logs()["infra2.log"]})
    assert [each[:2] for each in alone.leaders] == [(2, "id-95d5b8"), (3, "id-dc4cb6")]
    assert list(alone.missing) == ["Election Safety"]


def leaders_in(*lines):
    text = "\n".join(f"2024-03-01 10:00:00.000000 {line}" for line in lines)
    imported = import_trace({"log": text})
    assert not imported.violations
    return [(each.term, each.node, bool(each.time)) for each in imported.leaders]


def compared(message, term):
    verb, relation = ("received", "higher") if term > 6 else ("ignored", "lower")
    return f"a [term: 6] {verb} a {message} message with {relation} term from b [term: {term}]"


@pytest.mark.parametrize("term", [5, 12])
@pytest.mark.parametrize("name", ["Heartbeat", "App", "Snap", "TimeoutNow", "ReadIndexResp"])
def test_message_that_only_a_leader_sends_shows_the_leader_of_its_term(name, term):
    assert leaders_in(*started(6), compared(f"Msg{name}", term)) == [(term, "id-b", False)]


@pytest.mark.parametrize(
    ("line", "leader"),
    [
        ("a [term 6] received MsgTimeoutNow from b and starts an election", "id-b"),
        ("a [term 6 state StateCandidate] ignored MsgTimeoutNow from b", "id-b"),
        ("a [term 6] starts to transfer leadership to b", "id-a"),
    ],
)
def test_transfer_shows_the_leader_that_hands_over(line, leader):
    assert leaders_in(*started(6), line) == [(6, leader, False)]


@pytest.mark.parametrize(
    "line",
    [
        *(
            compared(f"Msg{name}", 12)
            for name in ("AppResp", "HeartbeatResp", "Vote", "SnapStatus")
        ),
        compared("MsgHeartbeat", 12).removesuffix("2]"),
        "a lost leader b at term 6",
    ],
)
def test_other_lines_show_no_leader(line):
    assert leaders_in(*started(6), line) == []


def test_step_down_for_lack_of_a_quorum_shows_the_leader():
    lines = [
        "a stepped down to follower since quorum is not active",
        "a became follower at term 6",
    ]
    assert leaders_in(*lines) == [(6, "id-a", False)]


def test_election_gives_the_time_of_a_leader_even_after_its_heartbeat():
    lines = [*started(6), compared("MsgHeartbeat", 7), "a elected leader b at term 7"]
    assert leaders_in(*lines) == [(7, "id-b", True)]


def test_late_heartbeat_changes_neither_the_term_nor_the_leader():
    lines = [*started(6), "a became leader at term 6", compared("MsgHeartbeat", 5)]
    assert leaders_in(*lines) == [(5, "id-b", False), (6, "id-a", True)]
    state = import_trace({"log": "\n".join(lines)}).simulation.state("id-a")
    assert (state["term"], state["leader"]) == (6, "id-a")


@pytest.mark.slow
@pytest.mark.parametrize("space", ["\xa0", "\u202f", "\u2009", "\u3000", " \u200b", "\ufeff "])
@pytest.mark.parametrize("folder", ["etcd", "etcd-json"])
def test_unusual_spaces_read_like_plain_ones(folder, space):
    files = logs(folder)
    clean = import_trace(files)
    pasted = import_trace({name: text.replace(" ", space) for name, text in files.items()})
    assert pasted.simulation.trace.lines == clean.simulation.trace.lines
    assert (pasted.leaders, pasted.warnings) == (clean.leaders, ())


def test_answered_request_arrives_although_the_voter_has_no_log():
    imported = import_trace({"log": logs()["infra3.log"]})
    delivered = rows(imported, "message_delivered", "reply", "from", "to", "term")
    assert delivered[-2:] == [(False, "infra3", "id-c603be", 3), (True, "id-c603be", "infra3", 3)]
    assert ("id-95d5b8", 3) in rows(imported, "message_dropped", "to", "term")


@pytest.mark.parametrize("prefix", ["Dec 26 06:{}", "2026-12-26T06:{}+0530", "déc. 26 06:{}"])
def test_lines_with_only_the_time_of_the_journal_keep_their_place(prefix):
    def journal(line):
        time = re.search(r" 06:([\d:.]+)", line)[1]
        return f"{prefix.format(time)} host etcd[7]: {re.sub(r'^2026.*? [A-Z] . ', '', line)}"

    files = {name: "\n".join(map(journal, text.splitlines())) for name, text in logs().items()}
    imported, plain = import_trace(files), import_trace(logs())
    assert rows(imported, "crashed", "node", "time") == rows(plain, "crashed", "node", "time")
    assert not imported.warnings


def test_dates_without_a_year_cross_the_new_year():
    lines = (
        "Dec 31 23:59:59 a became candidate at term 2\nJan  1 00:00:01 a became leader at term 2"
    )
    assert round(import_trace({"log": lines}).simulation.end_us / 1e6) == 2


def journal_of(first, second):
    return (
        f"{first} 08:00:00 db etcd[7]: a became candidate at term 2\n"
        f"{second} 07:00:00 db etcd[7]: a became leader at term 2"
    )


@pytest.mark.parametrize("month", ["Mär", "févr.", " 3月", "мая"])
def test_journal_days_are_read_in_any_language(month):
    (leader,) = import_trace({"log": journal_of(f"{month} 02", f"{month} 25")}).leaders
    assert leader[2] == f"{month.strip()} 25 07:00:00"


@pytest.mark.parametrize(
    "dates", [("Mär 31", "Mai 02"), ("Dez 31", "Jan 01"), ("Sep 30", "Okt 01")]
)
def test_change_of_month_in_another_language_is_rejected(dates):
    assert error_kind(journal_of(*dates)) == "trace.date"


def error_kind(text):
    with pytest.raises(TraceError) as raised:
        import_trace({"log": text})
    return raised.value.kind


@pytest.mark.parametrize("folder", ["etcd", "etcd-json"])
def test_reversed_and_wrapped_logs_are_rejected(folder):
    lines = logs(folder)["infra1.log"].splitlines()
    assert error_kind("\n".join(reversed(lines))) == "trace.reversed"
    for width in (72, 80, 100):
        folded = (line[at : at + width] for line in lines for at in range(0, len(line), width))
        filled = (textwrap.fill(line, width) for line in lines)
        assert error_kind("\n".join(folded)) == error_kind("\n".join(filled)) == "trace.wrapped"


def test_term_that_is_wrapped_between_its_digits_is_not_misread():
    assert error_kind("2026/01/02 03:04:05 a became leader at term 1\n2") == "trace.wrapped"


def test_rotated_logs_joined_in_the_wrong_order_are_rejected():
    lines = [f"2026/01/02 03:04:0{term} a became follower at term {term}" for term in (4, 5, 2, 3)]
    assert error_kind("\n".join(lines)) == "trace.backward"


def test_cut_off_lines_are_counted():
    imported = import_trace({"log": "\n".join([*started(2), requested("a", "b")[1][:40]])})
    assert (warnings(imported), imported.skipped) == ([("log:3", "trace.fragment")], 1)


def test_logs_of_several_clusters_are_rejected():
    files = logs()
    with pytest.raises(TraceError, check=is_error("trace.clusters", where="other:1")):
        import_trace({**files, "other": logs("etcd-json")["infra1.log"]})
    with pytest.raises(TraceError, check=is_error("trace.wiped", where="twice:24", node="infra2")):
        import_trace({"twice": files["infra2.log"] * 2})


def test_tenth_member_is_rejected():
    lines = "".join(f"{member:x} became follower at term 1\n" for member in range(1, 20))
    with pytest.raises(TraceError, check=is_error("trace.nodes", where="log:10", most=9)):
        import_trace({"log": lines})


def test_run_keeps_no_addresses_from_the_logs():
    stored = json.dumps(import_trace(logs("etcd-json")).simulation.trace.to_json())
    assert not re.search(r"127\.0\.0\.1|\.go:", stored)
