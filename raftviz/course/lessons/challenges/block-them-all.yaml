id: block-them-all
title: Block every participant
summary: Let a transaction commit, but keep every participant from finding out.
level: intermediate
needs: [two-phase-commit]
cluster:
  protocol: 2pc
  nodes: 4
  timers: manual
  timing: {latency: [12, 12]}
challenge:
  kind: make
  say: |
    node1 coordinates three participants. Let it commit a write, but leave all
    three blocked. Then get them to finish the transaction. Pause before
    you write.
  allow: [write, drop, crash, restart, timeout]
  goals:
    - text: Get node1 to commit without any participant knowing
      expect: {node1: {record: commit}, count: {exactly: 3, phase: uncertain}, messages: []}
    - text: Have a participant ask around and stay blocked
      expect: {event: {kind: decision_unknown}, count: {exactly: 3, phase: uncertain}, messages: []}
    - text: Get all three participants to commit
      expect: {count: {exactly: 3, state: participant, phase: committed}}
  hints:
    - A participant is uncertain from its yes vote until the decision reaches it. Which messages must never arrive?
    - A participant that times out asks every node, and node1 answers if it can.
    - Pause, write, and step until node1 commits. Drop all three Commit messages, crash node1, and time out node2. Resume, let its requests arrive, and restart node1.
  success: |
    The participants saw just what they saw in the lesson: a request for a vote,
    and then silence. There the outcome was abort, and here it was commit. That
    is why a prepared participant cannot decide alone.
  solution:
    - write: {key: x, value: 1}
    - advance: 26
    - drop: {to: node2}
    - drop: {to: node3}
    - drop: {to: node4}
    - crash: node1
    - timeout: node2
    - settle: true
    - restart: node1
    - settle: true
