"""Export of a run as a trace that can be checked against raft.tla, Ongaro's specification of Raft.

`trace(events)` yields one mapping per *atomic step*. A step is one input to one node (a timer, a
message, a client request, a crash, …) or one network action, together with its immediate effects.

    step, first, last   the 1-based step number, and the range of events that it covers
    time                virtual time in microseconds
    input               the kind of the event that began the step; "start" for the first step
    nodes               the acting node, followed by its peers
    actions             the corresponding actions of the specification, in order
    state               for each node: currentTerm, state, votedFor, log, commitIndex,
                        votesResponded, votesGranted, nextIndex, matchIndex; and snapshotIndex,
                        snapshotTerm, members, oldMembers, learners
    messages            the bag of in-flight messages, including duplicates

An action is {"name", "i", "j", …}, with `m` for the message that it sends or receives and `v` for
the value that a client asks to append. The specification is finer-grained, so a step often has
several actions. A node that times out produces Timeout(i); its vote for itself as RequestVote(i,
i), HandleRequestVoteRequest(i, i) and HandleRequestVoteResponse(i, i); and then RequestVote(i, j)
for each other node. The `branch` of HandleAppendEntriesRequest names the specification's case
("become follower", "remove", "append", "done", "reject"), and entries are removed or appended one
at a time. A step without actions is a stuttering step.

Differences from raft.tla:

- currentTerm starts at 0 (Figure 2), and at 1 in raft.tla.
- Restart(i) is reported at the crash, when volatile state is lost. The node does nothing until it
  restarts.
- votesResponded and votesGranted are filled in only for candidates, and nextIndex and matchIndex
  only for leaders. raft.tla keeps stale values that are never read, and has entries for the node
  itself. Votes are listed in order of arrival.
- AppendEntries carries any number of entries, and at most one in raft.tla. The receiver treats them
  as a series of single-entry requests and replies to the last. `mcommitIndex` is the value that
  raft.tla sends: leaderCommit, capped at the last entry sent.
- A follower's commitIndex and a leader's matchIndex never decrease, whereas raft.tla lets an old
  message lower both. A late or duplicate reply that is ignored for this reason, or because it
  answers a request from an earlier term, is reported as DropMessage(m).
- After a rejection, raft.tla decrements nextIndex by one. Here it moves to the rejected index, or
  further back using the hints of §5.3 if `conflict_hints` is on. The action's `nextIndex` is the
  result.
- A reply's extra fields (the request that it answers, read rounds, hints, reasons) are omitted.
- While a node's disk is stalled, its inputs have no external effect and are not reported. The
  message stays in flight until the disk resumes, and is dropped if the node crashes.
- A quorum is a majority of members, and also of oldMembers if there are any. Both come from the
  node's log. In raft.tla, membership is fixed. If Init has an `electionQuorum` or `commitQuorum`,
  that size replaces the majority. Its `permanentLearners` get entries but are never members.
- raft.tla's history variables (elections, allLogs, voterLog) are left to the checker.

Behavior that raft.tla does not model has its own action names (`OWN`): PreVote, whose
"Precandidate" state is a follower to the specification; leader stickiness (DisregardRequestVote);
CheckQuorum and other ways to step down within a term (StepDown); leadership transfer (TimeoutNow);
snapshots, where `log` starts after snapshotIndex; pipelining (Heartbeat, and `nextIndex` on
messages sent ahead); follower reads (ReadIndex); new nodes and learners; forcing a single-node
cluster; wiping or restoring a disk; and injecting a message. Entries appended by a membership
change are reported as ClientRequest.
"""

from raftviz.explain.trace.actions import OWN, SPECIFIED
from raftviz.explain.trace.lines import trace

__all__ = ["OWN", "SPECIFIED", "trace"]
