id: lost-write
title: Make a write disappear
summary: A write disappears from every log without a safety violation.
level: intermediate
needs: [two-sides]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node1 is the leader for term 1. Get a write into its log, and then make
    that entry disappear. This cluster has no bugs.
  setup:
    - timeout: node1
    - settle: true
  allow: [write, timeout, heartbeat, isolate, partition, heal, crash, restart, drop]
  goals:
    - text: Get a write into node1's log in term 1
      expect: {node1: {has: 1}}
    - text: Have a later leader store a different write at the same index
      expect: {any: {state: leader, has: {index: 1}, lacks: 1}}
    - text: Remove the first write from every log
      expect: {count: {exactly: 0, has: 1}}
  dead_ends:
    - text: The write has committed, and a committed write cannot disappear.
      expect: {committed: 1}
    - text: node1 has left term 1 without a write, and terms never go back.
      expect: {not: {node1: {term: 1}}}
      goal: 1
  hints:
    - Raft protects only committed entries. Keep the first write from reaching a majority.
    - A follower deletes an entry when a new leader sends a different one for the same index.
    - |
      Isolate node1 and send it a write. Time out node2, heal the network, and
      send node2 a write. To save two moves, pause, time out node2, and write to
      node1 before it hears of the election.
  success: |
    The first write never committed, so a later leader was free to replace it.
    No guarantee was broken, because its client was never told that it had
    succeeded. A client that gets no reply cannot know what happened to its
    write, and has to retry.
  solution:
    - timeout: node2
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - write: {key: y, value: 2, to: node2}
    - settle: true
