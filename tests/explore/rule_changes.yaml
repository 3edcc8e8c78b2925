# Changes to Raft's rules, as students and exam authors write them, for measuring the rule search.
#
# The labels are model-labelled, from the reasons given here. Each change was written before the search
# ran on it, and must not be edited to suit it. Correct a label only if a replayable run or a sound
# argument shows that it is wrong.
#
# `harm` is the worst consequence on three to five nodes: `unsafe` or `stall`.

harmful:
  - name: vote-for-everyone
    rules: { may_vote: "True" }
    harm: unsafe
    reason: One node votes for two candidates in a term, and both win.
  - name: switch-vote-to-higher-id
    rules: { may_vote: "votedFor == None or candidateId >= votedFor" }
    harm: unsafe
    reason: The first candidate has already counted the vote that moves to the second.
  - name: strictly-better-log
    rules:
      up_to_date: "lastLogTerm > myLastTerm or (lastLogTerm == myLastTerm and lastLogIndex > myLastIndex)"
    harm: stall
    reason: Nodes with equal logs never vote for each other.
  - name: longer-log-wins
    rules: { up_to_date: "lastLogIndex >= myLastIndex" }
    harm: unsafe
    reason: A long uncommitted tail from an old term beats a committed entry from a later one.
  - name: last-term-only
    rules: { up_to_date: "lastLogTerm >= myLastTerm" }
    harm: unsafe
    reason: A candidate that lacks the last committed entries of a term wins.
  - name: later-term-and-longer-log
    rules: { up_to_date: "lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex" }
    harm: stall
    reason: A longer log and a log with a later term reject each other while the third node is down.
  - name: later-term-or-longer-log
    rules: { up_to_date: "lastLogTerm > myLastTerm or lastLogIndex >= myLastIndex" }
    harm: unsafe
    reason: Length wins even if the last term is older, so a committed entry is overwritten.
  - name: candidate-reaches-commit-index
    rules: { up_to_date: "lastLogTerm >= myLastTerm and lastLogIndex >= commitIndex" }
    harm: unsafe
    reason: A voter can store a committed entry without knowing that it is committed.
  - name: every-request-resets-timer
    rules: { vote_resets_timer: "True" }
    harm: stall
    reason: A stale node with a shorter timeout keeps the only electable node from campaigning.
  - name: old-votes-count
    rules: { count_vote: "term <= currentTerm" }
    harm: unsafe
    reason: A delayed vote elects a candidate in a term in which the voter chose another.
  - name: previous-term-votes-count
    rules: { count_vote: "term >= currentTerm - 1" }
    harm: unsafe
    reason: A vote that is one term old is enough to elect a second leader.
  - name: two-votes-win
    rules: { wins: "votes >= 2" }
    harm: unsafe
    reason: With four or five nodes, two disjoint pairs each elect a leader.
  - name: half-wins
    rules: { wins: "votes >= nodes / 2" }
    harm: unsafe
    reason: With four nodes, both halves elect a leader.
  - name: unanimous-election
    rules: { wins: "votes == nodes" }
    harm: stall
    reason: No leader is elected while one node is down.
  - name: accept-any-term
    rules: { accept_term: "True" }
    harm: unsafe
    reason: A deposed leader overwrites committed entries on a follower.
  - name: accept-higher-terms-only
    rules: { accept_term: "term > currentTerm" }
    harm: stall
    reason: A follower adopts the leader's term first, so it rejects every request.
  - name: no-term-check
    rules: { logs_match: "True" }
    harm: unsafe
    reason: A follower keeps a conflicting entry before the new ones, and applies it.
  - name: older-previous-term-matches
    rules: { logs_match: "myPrevTerm <= prevLogTerm" }
    harm: unsafe
    reason: A deposed leader's entry passes for the new leader's, and is applied.
  - name: always-truncate
    rules: { truncate: "True" }
    harm: unsafe
    reason: A delayed request deletes entries that the follower has already acknowledged.
  - name: never-truncate
    rules: { truncate: "False" }
    harm: unsafe
    reason: A follower acknowledges the leader's entry, but keeps and applies its own.
  - name: no-min
    rules: { follower_commit: "leaderCommit" }
    harm: unsafe
    reason: If a request carries only some of the missing entries, commitIndex passes the log's end.
  - name: commit-on-arrival
    rules: { follower_commit: "max(leaderCommit, lastNewIndex)" }
    harm: unsafe
    reason: A follower commits an entry that a later leader can still replace.
  - name: old-replies-count
    rules: { count_reply: "True" }
    harm: unsafe
    reason: A reelected leader takes an old acknowledgment for a copy of a new entry at that index.
  - name: match-own-last-index
    rules: { match_index: "myLastIndex" }
    harm: unsafe
    reason: The leader counts entries that it appended after sending the request.
  - name: match-previous-index
    rules: { match_index: "prevLogIndex" }
    harm: stall
    reason: The new entries are never counted, so they are never committed.
  - name: figure-8
    rules: { commit: "replicas > nodes / 2" }
    harm: unsafe
    reason: An entry from an earlier term can be overwritten although a majority stores it.
  - name: two-replicas-commit
    rules: { commit: "replicas >= 2 and entryTerm == currentTerm" }
    harm: unsafe
    reason: With five nodes, the other three elect a leader that lacks the entry.
  - name: unanimous-commit
    rules: { commit: "replicas == nodes and entryTerm == currentTerm" }
    harm: stall
    reason: Nothing is committed while one node is down.
  - name: term-from-log
    rules: { restart_term: "myLastTerm" }
    harm: unsafe
    reason: A restarted node reenters a term in which it has voted, which clears its vote.
  - name: unsaved-vote
    rules: { restart_vote: "None" }
    harm: unsafe
    reason: A restarted node votes a second time in the same term.
  - name: never-step-down
    rules: { step_down: "False" }
    harm: unsafe
    reason: A leader keeps its role in a term that another node wins.
  - name: step-down-if-far-behind
    rules: { step_down: "term > currentTerm + 1" }
    harm: unsafe
    reason: A leader keeps its role in the next term, which another node wins.
  - name: finish-writes-before-stepping-down
    rules: { step_down: "not isLeader or commitIndex == myLastIndex" }
    harm: unsafe
    reason: A leader with an uncommitted entry shares its successor's term.
  - name: retry-same-index
    rules: { next_index: "nextIndex" }
    harm: stall
    reason: A follower that lacks the previous entry rejects every request.
  - name: resend-two-entries-at-most
    rules: { next_index: "max(nextIndex - 1, myLastIndex - 1)" }
    harm: stall
    reason: A follower that is three entries behind a new leader never catches up.
  - name: back-up-to-commit-index
    rules: { next_index: "commitIndex + 1" }
    harm: stall
    reason: A follower that lacks an entry which a new leader knows is committed never gets it.
  - name: unsaved-log
    rules: { restart_log: "0" }
    harm: unsafe
    reason: A restarted node forgets a committed entry, and votes for a candidate that lacks it.
  - name: keep-committed-entries
    rules: { restart_log: "commitIndex" }
    harm: unsafe
    reason: A follower drops an acknowledged entry before it learns of the commit.
  - name: keep-one-uncommitted-entry
    rules: { restart_log: "commitIndex + 1" }
    harm: unsafe
    reason: A follower can acknowledge two entries before it learns of either commit.
  - name: match-from-next-index
    rules: { match_index: "min(nextIndex - 1 + entries, myLastIndex)" }
    harm: unsafe
    reason: Two replies for the same entry also count the next one, which the follower lacks.
  - name: heartbeats-skip-the-check
    rules: { logs_match: "entries == 0 or myPrevTerm == prevLogTerm" }
    harm: unsafe
    reason: A heartbeat makes a follower commit its own conflicting entry.
  - name: truncate-if-entries-arrive
    rules: { truncate: "entries > 0" }
    harm: unsafe
    reason: A late, shorter request deletes an entry that the follower has acknowledged.
  # Each of these five prompted a scene, because the search missed its harm or found it late.
  - name: add-to-match-index
    rules: { match_index: "matchIndex + entries" }
    harm: unsafe
    reason: Two replies for one entry count it twice, so the leader commits an entry that only it stores.
  - name: commit-in-last-term
    rules: { commit: "replicas > nodes / 2 and entryTerm == myLastTerm" }
    harm: unsafe
    reason: A leader without an entry from its own term commits an old one, as in Figure 8.
  - name: switch-vote-to-better-log
    rules: { may_vote: "votedFor == None or votedFor == candidateId or lastLogTerm > myLastTerm" }
    harm: unsafe
    reason: The first candidate has already won with the vote that moves to the better log.
  - name: accept-news-of-a-commit
    rules: { accept_term: "term >= currentTerm or leaderCommit > commitIndex" }
    harm: unsafe
    reason: A deposed leader overwrites a committed entry on a follower whose commitIndex lags.
  - name: never-resend-committed-entries
    rules: { next_index: "max(nextIndex - 1, commitIndex + 1)" }
    harm: stall
    reason: A follower that lacks a committed entry never gets it from a new leader.

harmless:
  - name: no-repeated-vote
    rules: { may_vote: "votedFor == None" }
    reason: Only a duplicate request is denied, which costs at most another election.
  - name: votes-leave-timer-alone
    rules: { vote_resets_timer: "False" }
    reason: A voter may campaign early, but randomized timeouts still settle on a leader.
  - name: later-votes-count
    rules: { count_vote: "term >= currentTerm" }
    reason: A reply from a later term ends the candidacy first, so this always decides as Raft does.
  - name: accept-equal-term-only
    rules: { accept_term: "term == currentTerm" }
    reason: A higher term is adopted first, so this always decides as Raft does.
  - name: follower-commits-one-at-a-time
    rules: { follower_commit: "min(leaderCommit, lastNewIndex, commitIndex + 1)" }
    reason: The follower commits no more than Raft's does, and catches up with each heartbeat.
  - name: match-one-entry-at-a-time
    rules: { match_index: "prevLogIndex + min(entries, 1)" }
    reason: The leader never overestimates, and gains an entry with each round trip.
  - name: commit-if-on-every-node
    rules: { commit: "replicas == nodes or (replicas > nodes / 2 and entryTerm == currentTerm)" }
    reason: Every possible leader has an entry that all nodes store, whatever its term.
  - name: half-commits
    rules: { commit: "replicas >= nodes / 2 and entryTerm == currentTerm" }
    reason: Half of the nodes still share a node with every majority that elects a leader.
  - name: restart-in-next-term
    rules: { restart_term: "savedTerm + 1" }
    reason: The term never decreases, and the old vote only limits the node's choice in the new term.
  - name: restart-in-next-term-without-vote
    rules: { restart_term: "savedTerm + 1", restart_vote: "None" }
    reason: The node has not voted in the next term, so it has no vote to remember.
  - name: candidates-stay
    rules: { step_down: "isLeader" }
    reason: The candidate has asked for no vote in the new term, so it cannot win it, and yields to its leader.
  - name: resend-whole-log
    rules: { next_index: "1" }
    reason: Every log matches at index 0, and a follower keeps the entries that it already has.
  - name: back-up-by-half
    rules: { next_index: "nextIndex // 2" }
    reason: nextIndex still falls with each rejection, and going too far only resends entries.
  - name: back-up-to-match-index
    rules: { next_index: "matchIndex + 1" }
    reason: The logs are known to match at matchIndex.
  - name: keep-at-least-committed-entries
    rules: { restart_log: "max(commitIndex, myLastIndex)" }
    reason: A committed entry is on disk, so this always keeps the whole log.
  - name: only-expected-replies-count
    rules: { count_reply: "term == requestTerm == currentTerm and prevLogIndex == nextIndex - 1" }
    reason: An ignored reply is like a lost one, and the next heartbeat gets a reply that counts.
