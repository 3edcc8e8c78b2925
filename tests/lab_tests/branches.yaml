# Mistakes on one branch of a handler each. A name is a key of MISTAKES in nodes/branches.py, and the branch's conditions.
# `fails` and `warns` list them by a scene of the rule's own stage that finds them. `passes` lists those in which no scene
# shows harm, by the reason.

fails:
  lost-leader:
    - keeps-term/RequestVote/new-term/follower
    - keeps-role/AppendEntries/new-term/leader
    - keeps-role/AppendEntriesReply/new-term/leader
    - keeps-vote/RequestVote/new-term
    - no-timer-reset/RequestVote/new-term
    - no-timer-reset/AppendEntries/leader
    - no-timer-reset/AppendEntriesReply/leader
  challenged-leader:
    - keeps-term/AppendEntries/new-term/follower
    - keeps-role/RequestVote/new-term/leader
    - no-timer-reset/RequestVote/leader
  late-denial:
    - keeps-role/RequestVoteReply/new-term/leader
    - forgets-vote/known-term
  rival-candidates:
    - clears-vote/AppendEntries/known-term/follower
    - votes-again/follower
    - votes-again/leader
  defeated-candidate:
    - clears-vote/AppendEntries/known-term/candidate
  split-vote:
    - votes-again/candidate
  first-leader:
    - forgets-vote/new-term
    - no-timer-reset/heartbeat/follower/AppendEntries
    - no-timer-reset/election/follower
  late-votes:
    - accepts-old-term/RequestVoteReply/old-term
  timer-resets:
    - accepts-old-term/AppendEntries/old-term/follower
  minority:
    - no-timer-reset/election/candidate
  earlier-term-replies:
    - no-timer-reset/entries
    - accepts-old-term/success
    - skips-consistency-check/new-term
    - truncates/unchanged/heartbeat
  two-leaders:
    - no-timer-reset/rejected
    - keeps-role/rejected/leader
    - accepts-old-term/AppendEntries/old-term/candidate
    - skips-merge/replaces/longer
    - commits-unchecked/past-log
    - commits-unchecked/old-term
  late-append-entries:
    - keeps-role/RequestVote/new-term/outdated/leader
    - denies-vote/same-last-term/some-log
  shorter-log:
    - skips-log-check/new-term/same-last-term
  rejoining:
    - skips-log-check/new-term/other-last-term
    - skips-consistency-check/heartbeat/past-log
    - skips-consistency-check/entries/past-log
    - skips-consistency-check/known-term
    - no-backoff/uncompacted
  repeated-request:
    - skips-log-check/known-term/same-last-term
    - skips-log-check/known-term/other-last-term
    - skips-log-check/leader
  outdated-candidate:
    - keeps-term/RequestVote/new-term/candidate  # Its stall needs a log.
    - skips-log-check/candidate
  conflicting-logs:
    - needs-longer-log/other-last-term
    - skips-consistency-check/heartbeat/conflict
    - keeps-tail/replaces
    - skips-merge/replaces/shorter
    - commits-unchecked/conflict
  no-majority:
    - accepts-old-term/AppendEntries/old-term/leader
    - accepts-old-term/old-term/entries
    - appends-all/replaces
    - skips-merge/replaces/same-length
    - commits-to-log-end/unchanged/heartbeat
  longer-log:
    - skips-consistency-check/entries/conflict
  agreement:
    - truncates/unchanged/entries
    - appends-all/overlaps
    - appends-all/unchanged/entries
    - skips-merge/overlaps
    - ignores-commit/heartbeat
  partly-matching-log:
    - commits-to-log-end/unchanged/entries
  late-replies:
    - matches-own-log/success
  crash-after-voting:
    - unsaved/election/follower
    - unsaved/RequestVote/new-term/up-to-date
    - unsaved/appends/known-term
    - loses-vote/uncompacted
  stalled-vote:
    - unsaved/election/candidate
    - unsaved/request
  vote-in-known-term:
    - unsaved/RequestVote/known-term/up-to-date
  vote-after-refusal:
    - unsaved/RequestVote/new-term/leader
  figure-8:
    - unsaved/RequestVote/new-term/candidate
    - unsaved/replaces/longer
    - commits-old-terms/uncompacted
  missed-election:
    - unsaved/appends/new-term
  rewritten-log:
    - unsaved/overlaps
    - unsaved/replaces/shorter
  repaired-log:
    - unsaved/replaces/same-length
  everybody-restarts:
    - loses-log/uncompacted
  follower-reads:
    - reads-locally/follower
  requests-without-leader:
    - reads-locally/candidate
    - accepts-writes/follower
    - accepts-writes/candidate
  deposed-leader-reads:
    - reads-locally/leader
  snapshot-for-old-leader:
    - keeps-term/InstallSnapshot/new-term
    - keeps-role/InstallSnapshot/leader
    - no-timer-reset/InstallSnapshot
    - unsaved/InstallSnapshot/conflict
  snapshot-from-old-leader:
    - keeps-role/InstallSnapshotReply/new-term
  snapshot-after-vote:
    - clears-vote/InstallSnapshot/known-term
  vote-install-restart:
    - erases-vote/InstallSnapshot
  compaction-after-vote:
    - erases-vote/snapshot
  compacted-vote-in-known-term:
    - unsaved/compacted/RequestVote/known-term
  compacted-voter:
    - skips-log-check/compacted/empty-log
    - last-term-is-zero/compacted/empty-log
    - matches-own-log/InstallSnapshotReply
    - no-backoff/compacted
    - unsaved/compacted/request
  acknowledged-suffix:
    - skips-log-check/compacted/some-log
  conflict-after-snapshot:
    - skips-consistency-check/compacted/conflict
  late-snapshot:
    - skips-consistency-check/compacted/past-log
    - commits-old-terms/compacted
  entries-across-snapshot:
    - truncates/compacted/before-snapshot
    - skips-merge/before-snapshot/appends
  compaction:
    - truncates/compacted/at-snapshot
    - unsaved/compacted/appends
  compacted-entries:
    - appends-all/before-snapshot
    - skips-merge/compacted/replaces
    - unsaved/compacted/replaces
  restart-after-install:
    - unsaved/InstallSnapshot/past-log
  lagging-follower:
    - unsaved/compacted/RequestVote
  restart-from-snapshot:
    - loses-vote/compacted
    - loses-log/compacted
  paused-follower:
    - keeps-term/new-term/rejected

warns:
  lost-leader:
    - keeps-term/AppendEntriesReply/new-term
  rival-candidates:
    - keeps-role/AppendEntries/known-term/candidate
  late-requests:
    - accepts-old-term/RequestVote/old-term
  no-majority:
    - accepts-old-term/rejection
  figure-8:
    - unsaved/RequestVote/new-term/outdated
    - unsaved/AppendEntriesReply
  vote-after-refusal:
    - unsaved/AppendEntries/new-term/unchanged
  missed-election:
    - unsaved/AppendEntries/new-term/rejected
  snapshot-from-old-leader:
    - keeps-term/InstallSnapshotReply/new-term
    - accepts-old-term/InstallSnapshot/old-term
    - accepts-old-term/InstallSnapshotReply

passes:
  The node adopts the term from a later message:
    - keeps-term/RequestVote/new-term/leader
    - keeps-term/AppendEntries/new-term/candidate
    - keeps-term/AppendEntries/new-term/leader
    - keeps-term/RequestVoteReply/new-term
    - keeps-term/new-term/outdated
  The candidate has asked for no votes in its new term, so it cannot win:
    - keeps-role/RequestVote/new-term/candidate
    - keeps-role/RequestVoteReply/new-term/candidate
    - keeps-role/AppendEntries/new-term/candidate
    - keeps-role/RequestVote/new-term/outdated/candidate
    - keeps-role/rejected/candidate
    - keeps-role/InstallSnapshot/candidate
  A kept vote can only deny others, for one term:
    - keeps-vote/RequestVoteReply/new-term
    - keeps-vote/AppendEntries/new-term
    - keeps-vote/AppendEntriesReply/new-term
  At worst, an election starts early:
    - no-timer-reset/RequestVote/known-term
  The next heartbeat has the same leaderCommit:
    - ignores-commit/entries
  Nothing depends on the term before the next save:
    - unsaved/RequestVoteReply
    - unsaved/InstallSnapshot/new-term/no-news
    - unsaved/InstallSnapshotReply
  The disk still has the entries:
    - unsaved/snapshot
    - unsaved/InstallSnapshot/matches
