id: zab-early-ack
title: Acknowledge before saving
summary: ZAB nodes acknowledge a transaction before it is on disk. Lose a committed write.
level: advanced
needs: [four-phases]
cluster:
  protocol: zab
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [forget-log-tail]}
challenge:
  kind: break
  say: |
    These ZAB nodes have a bug: they acknowledge their latest transaction
    before it is on disk. [x=1](@node1.log.1) was committed while node3 was
    down. Make the cluster lose it.
  setup:
    - timeout: node1
    - settle: true
    - crash: node3
    - write: {key: x, value: 1, client: ann}
    - settle: true
  allow: [write, timeout, crash, restart, isolate, partition, heal]
  goals:
    - text: Elect a leader that does not have x=1
      expect: {any: {state: leader, lacks: "(set, x=1)"}}
    - text: Commit another write in its place
      expect: {lost_write: true}
  hints:
    - Two nodes have x=1 in memory. What will they have after a crash?
    - You need a majority in which no node has x=1. A restarted node is already looking for a leader.
    - Crash node1 and node2, and restart node2 and node3. Time out node2, and send a write once it is the leader.
  success: |
    x=1 was committed because two nodes had it, but an unsaved copy does not
    survive a crash. That left a majority with no record of x=1, and its leader
    committed another write in the same place. Overlapping majorities protect a
    transaction only if nodes persist it before they acknowledge it.
  solution:
    - crash: node1
    - crash: node2
    - restart: node2
    - restart: node3
    - timeout: node2
    - settle: true
    - write: {key: y, value: 2}
    - settle: true
