id: accept-entries
title: Accept or reject the entries
summary: You are a Raft follower whose log differs from the leader's.
level: intermediate
needs: [log-repair]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
given:
  node1:
    state: leader
    term: 3
    log: [{term: 1, set: {a: 1}}, {term: 1, set: {b: 2}}, {term: 3, set: {c: 3}}]
  node2: {term: 3, log: [{term: 1, set: {a: 1}}, {term: 1, set: {b: 2}}, {term: 3, set: {c: 3}}]}
  node3: {term: 2, votedFor: node3, log: [{term: 1, set: {a: 1}}, {term: 2, set: {d: 4}}]}
challenge:
  kind: node
  node: node3
  say: |
    You are node3. You were the leader for term 2, but node1 has since been
    elected for term 3. Answer each AppendEntries that reaches you.
  decisions:
    - do: [{heartbeat: node1}, {drop: {to: node2}}]
      ask: append
      say: node1 sends a heartbeat with `prevLogIndex` 3 and `prevLogTerm` 3.
      why: |
        You have no entry at index 3, so the consistency check fails. It
        applies to heartbeats too, although they carry no entries.
    - do: [{deliver: {to: node1}}]
      ask: append
      say: node1 backs up and sends entry 3, with `prevLogIndex` 2 and `prevLogTerm` 1.
      why: |
        You have an entry at index 2, but it is from term 2, not term 1. Both
        the index and the term must match.
    - do: [{deliver: {to: node1}}, {duplicate: {to: node3}}]
      ask: append
      say: node1 backs up again and sends entries 2 and 3, with `prevLogIndex` 1 and `prevLogTerm` 1.
      why: |
        The logs match at index 1. Your entry at index 2 conflicts with the
        leader's, so you delete it and append the two new entries.
    - do:
        - delay: {messages: {to: node3}, by: 50}
        - deliver: {to: node1}
        - write: {key: x, value: 1}
        - advance: 30
      ask: append
      say: You have since stored entry 4. Now a delayed copy of the request with entries 2 and 3 arrives.
      why: |
        The consistency check passes, so you reply with success. You already
        have both entries and nothing conflicts, so you keep entry 4. Deleting
        it could lose a committed write.
    - do:
        - settle: true
        - timeout: node2
        - drop: {to: node1}
        - deliver: {to: node3}
        - write: {key: y, value: 2, to: node1}
        - drop: {to: node2, from: node1}
      ask: append
      say: You have just voted for node2 in term 4. node1 sends entry 5, with `prevLogIndex` 4 and `prevLogTerm` 3.
      why: |
        The logs match, but the request is from term 3 and you are in term 4.
        You reject it, and the term in your reply will make node1 step down.
  hints:
    - Check the request's term first, and then the entry that comes just before the new ones.
    - Reject any request from a term earlier than yours.
    - Otherwise, accept exactly when your log has an entry at `prevLogIndex` whose term is `prevLogTerm`.
  success: |
    A follower accepts AppendEntries if the term is current and its log
    contains the preceding entry. This **consistency check** guarantees that
    two logs with the same index and term are identical up to that entry. A
    follower deletes entries only from the first conflict onward, so a late or
    duplicated request does no harm.
