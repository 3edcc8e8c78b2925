"""Advice that depends on the handler in which a node went wrong.

The same symptom can come from several handlers, whose rules are in different figures of the paper.
For example, commitIndex can decrease on AppendEntries (Figure 2) or on InstallSnapshot (Figure 13).
"""

from raftviz.engine.interface import event_data as ev
from raftviz.lab.stages.failure import Message
from raftviz.lab.stages.steps import NodeStep

APPEND_ENTRIES, APPEND_REPLY = "AppendEntries", "AppendEntriesReply"
INSTALL_SNAPSHOT, SNAPSHOT_REPLY = "InstallSnapshot", "InstallSnapshotReply"
REQUEST_VOTE, VOTE_REPLY = "RequestVote", "RequestVoteReply"

_ADVICE: dict[str, dict[str, str]] = {
    "candidate": {APPEND_ENTRIES: "advice.candidate"},
    "commit_lowered": {
        APPEND_ENTRIES: "advice.commit_lowered",
        INSTALL_SNAPSHOT: "advice.commit_lowered.snapshot",
    },
    "commit_past": {
        APPEND_ENTRIES: "advice.commit_past",
        INSTALL_SNAPSHOT: "advice.commit_raised.snapshot",
    },
    "deleted": {APPEND_ENTRIES: "advice.deleted"},
    "follower_commit": {
        APPEND_ENTRIES: "advice.follower_commit",
        INSTALL_SNAPSHOT: "advice.commit_raised.snapshot",
    },
    "late_request": {REQUEST_VOTE: "advice.late_request"},
    "leader_campaigns": {ev.TIMER_FIRED: "advice.leader_campaigns"},
    "match": {APPEND_REPLY: "advice.match", SNAPSHOT_REPLY: "advice.match.snapshot"},
    "next_index": {APPEND_REPLY: "advice.next_index"},
    "timer_reset": {
        APPEND_ENTRIES: "advice.timer_reset",
        INSTALL_SNAPSHOT: "advice.timer_reset.snapshot",
    },
}
"""The catalog key of the advice for each kind of mistake, by the message or input that caused it."""


def advice(kind: str, step: NodeStep | None) -> Message | str:
    """Return the sentences that follow a mistake in `step`, as the value for `{advice}`.

    A handler that has no rule for this kind of mistake is only named. If the handler is not known,
    the advice is empty.
    """
    if step is None or _may_be_due_to_compaction(step):
        return ""
    handler = step.message_type
    key = _ADVICE.get(kind, {}).get(handler or step.input.kind)
    if key is None and handler is None:
        return ""
    text = Message(key or "advice.handler", {"type": handler})
    return Message("advice.appended", {"text": text})


def _may_be_due_to_compaction(step: NodeStep) -> bool:
    """Return whether a step also ran snapshot code that its input does not account for.

    For example, AppendEntries commits an entry, and the service then calls Snapshot in the same step.
    """
    return step.after.snapshot != step.before.snapshot and step.message_type != INSTALL_SNAPSHOT
