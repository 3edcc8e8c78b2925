id: split-brain
title: Split the brain
summary: Two primaries disagree, even though every write waits for the backups.
level: beginner
needs: [just-a-backup]
cluster:
  protocol: primary-backup
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {synchronous: true}
challenge:
  kind: make
  say: |
    node1 is the primary, and replication is synchronous. Without crashing a
    node, get a second primary. Then make a read miss a completed write.
  allow: [timeout, isolate, partition, heal, write, read]
  goals:
    - text: Have two primaries at the same time
      expect: {count: {at_least: 2, state: primary}}
    - text: Complete a write while both are primaries
      expect: {count: {at_least: 2, state: primary}, reply: {ok: true}, event: {kind: write_applied}}
    - text: Get a read that misses the write
      expect: {linearizable: false}
  hints:
    - A primary steps down when it hears from a newer one. What if it hears nothing?
    - A new primary stops waiting for the one that it replaced. Reads wait for no one.
    - Isolate node1, time out node2, and send node2 a write. Then read the same key from node1.
  success: |
    To a backup, a partition looks like a crash, so one took over while the
    primary was still running. Waiting for the backups does not stop the old
    primary from answering reads. For a linearizable read, a Raft leader first
    confirms with a majority that it is still the leader.
  solution:
    - isolate: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 1, to: node2}
    - settle: true
    - read: {key: x, to: node1}
    - settle: true
