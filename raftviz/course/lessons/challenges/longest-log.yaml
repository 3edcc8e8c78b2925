id: longest-log
title: Make the longest log lose
summary: The node with the longest log gets only its own vote.
level: intermediate
needs: [log-repair]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node1 is cut off, with three entries that no other node has. Have it run
    for election with the longest log, and have both other nodes deny their
    votes because its log is out of date.
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: a, value: 1, client: ann}
    - write: {key: b, value: 1, client: ben}
    - write: {key: c, value: 1, client: cleo}
    - settle: true
  allow: [write, timeout, heartbeat, isolate, partition, heal, crash, restart]
  goals:
    - text: Give node2 and node3 a more up-to-date log than node1
      expect: {count: {exactly: 2, has: {index: 1}, lacks: 1}}
    - text: Have both deny node1 their votes, although its log is longer
      expect:
        node1: {state: candidate, has: "(set, c=1)"}
        count: {exactly: 1, has: {index: 3}}
        event:
          - {kind: voted, node: node2, for: node1, why: refused_log_behind}
          - {kind: voted, node: node3, for: node1, why: refused_log_behind}
  hints:
    - Voters compare something else before they compare the lengths of two logs.
    - One entry from term 2 beats three from term 1. node1 must then step down without losing its entries, because a leader does not start elections.
    - |
      Time out node2 and send it a write. Heal the network, have node1 send a
      heartbeat so that it learns of term 2, and time it out. To save a move,
      heal first, then pause before the write and time out node1 right after it.
  success: |
    Voters compare the terms of the last entries first, and the longer log
    wins only if those terms are equal. node1's log ends in term 1, while the
    others hold an entry from a later term. If length alone decided, node1
    could have won and overwritten that entry even after it was committed.
  solution:
    - heal: true
    - timeout: node2
    - settle: true
    - write: {key: x, value: 4, to: node2}
    - timeout: node1
    - settle: true
