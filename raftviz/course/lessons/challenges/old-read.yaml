id: old-read
title: Get a stale read
summary: A client reads a value that has already been overwritten.
level: intermediate
needs: [stale-reads]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {read_mode: local}
challenge:
  kind: make
  say: |
    In this cluster, any node answers a read straight from its own store.
    Complete a write, and then get a read that does not see it.
  setup:
    # After three writes, the Write button returns to x and overwrites it.
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - write: {key: y, value: 2, client: ann}
    - settle: true
    - write: {key: z, value: 3, client: ann}
    - settle: true
    - heartbeat: node1
    - settle: true
  allow: [write, read, heartbeat, timeout, isolate, partition, heal]
  goals:
    - text: Commit a new write
      expect: {reply: {ok: true}, event: {kind: applied, index: 4}}
    - text: Read the old value after the write has completed
      expect: {linearizable: {holds: false, local_reads: true}}
  hints:
    - Send a write, and compare the three stores afterward.
    - A follower applies an entry only after the leader's next message says that it is committed.
    - Send a write to node1. When it has completed, click node3 and read the same key.
  success: |
    The write had completed before the read began, yet the read returned the
    old value, so the history is not **linearizable**. This does not even take
    a failure, because followers learn of a commit later than the leader does.
    For a linearizable read, the leader first confirms with a majority that it
    is still the leader.
  solution:
    - write: {key: x, value: 4}
    - settle: true
    - read: {key: x, to: node3}
    - settle: true
