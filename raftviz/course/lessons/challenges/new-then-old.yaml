id: new-then-old
title: Read the new value, then the old one
summary: A write is still pending, so either value is allowed. Violate linearizability anyway, using only reads.
level: intermediate
needs: [linearizability]
panel: clients
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {read_mode: local, noop_on_election: true}
challenge:
  kind: make
  say: |
    Any node here answers a read from its own store. node1 crashed during Ann's
    write of x=2, so that write is pending forever, and a read may return 1 or 2.
    Without writing anything, make the history violate linearizability.
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - write: {key: x, value: 2, client: ann}
    - advance: 12
    - crash: node1
    - settle: true
  allow: [read, timeout, heartbeat, isolate, heal, check]
  goals:
    - text: Read the value of the pending write
      expect: {reply: {ok: true, value: 2}}
    - text: Make the history violate linearizability
      expect: {linearizable: {holds: false, local_reads: true}}
  hints:
    - Both running nodes have Ann's entry, but it takes a leader to find out that it is committed.
    - A new leader applies the entry before its follower does. The order of your reads matters.
    - Time out node2. Read x at node2, and then at node3.
  success: |
    Each read alone is allowed, because each overlaps the pending write. But the
    first read shows that the write had already taken effect, and the second
    began later. No single **linearization point** for the write explains both.
  solution:
    - timeout: node2
    - settle: true
    - read: {key: x, to: node2}
    - settle: true
    - read: {key: x, to: node3}
    - settle: true
