id: skip-the-log-check
title: Elect a node that is behind
summary: Nodes vote without comparing logs. Lose a committed write.
level: intermediate
needs: [leader-crash]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [vote-without-log-check]}
challenge:
  kind: break
  order: 100
  say: |
    These nodes have a bug: they grant a vote without comparing logs. The
    write x=1 is committed on node1 and node2, but [node3](@node3.log) missed
    it. Make the cluster lose it.
  setup:
    - timeout: node1
    - settle: true
    - isolate: node3
    - write: {key: x, value: 1}
    - settle: true
    - heal: true
  allow: [timeout, write, crash, restart]
  goals:
    - text: Elect a leader that lacks x=1
      expect: {any: {state: leader, lacks: "(set, x=1)"}}
    - text: Lose the committed write
      expect: {lost_write: true}
  hints:
    - A leader's log overwrites the logs of its followers.
    - Time out node3, then send it a write.
  success: |
    The **election restriction** prevents this. A correct node denies its vote
    to a candidate whose log is less up to date than its own.
  solution:
    - timeout: node3
    - settle: true
    - write: {key: y, value: 2}
    - settle: true
