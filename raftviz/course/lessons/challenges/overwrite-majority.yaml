id: overwrite-majority
title: Overwrite an entry on a majority
summary: An entry reaches a majority and is still replaced, with no bug involved.
level: advanced
needs: [figure-8]
cluster: {nodes: 5, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node1 appended [x=1](@node1.log.1) in term 1. node5 then won term 2,
    appended [y=2](@node5.log.1) and crashed. Get x=1 onto a majority, and
    then have it overwritten. This cluster has no bugs.
  setup:
    - timeout: node1
    - settle: true
    - partition: [[node1, node2], [node3, node4, node5]]
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - heal: true
    - timeout: node5
    - settle: true
    - write: {key: y, value: 2, client: ben}
    - drop: all
    - crash: node5
  allow: [timeout, heartbeat, write, crash, restart, isolate, partition, heal]
  goals:
    - text: Get x=1 onto at least three nodes
      expect: {count: {at_least: 3, has: "(set, x=1)"}}
    - text: Have a later leader overwrite it
      expect: {overwritten: "(set, x=1)"}
  hints:
    - A new leader replicates its old entries too. Keep node5 out of the way while that happens.
    - node5's last entry is from term 2, so it can win against logs that end in term 1. A new write would spoil that.
    - |
      Time out node1. Then restart node5 and time it out twice, because the
      others have already voted in term 3. To save a move, restart node5 first,
      and pause to time it out just as node1 sends x=1 to its followers.
  success: |
    x=1 was on a majority, but it was never committed. node5's last entry was
    from a later term, so node5 could still win an election and replace it.
    This is Figure 8 of the Raft paper, and it is why a leader counts replicas
    only for entries from its own term.
  solution:
    - restart: node5
    - timeout: node1
    - advance: 48
    - timeout: node5
    - settle: true
