id: zab-elect-node3
title: Get node3 elected in ZAB
summary: node3 loses every tie, and timing out first does not help. Make it the leader.
level: advanced
needs: [four-phases]
cluster: {protocol: zab, nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node1 is the ZAB leader. Make node3 the leader instead. In raftviz, the
    lowest id wins when histories are equal, and a follower joins an election
    only after it times out.
  setup:
    - timeout: node1
    - settle: true
  allow: [write, timeout, isolate, partition, heal, crash, restart, drop]
  goals:
    - text: Get another node to vote for node3
      expect: {count: {at_least: 2, vote: node3}}
    - text: Make node3 the leader
      expect: {leader: node3}
  hints:
    - Nodes vote for the most recent history, regardless of which node started the election.
    - node3 needs a transaction that node2 lacks, and node1 must stay out of the election.
    - |
      Crash node2 and send a write. Then crash node1, restart node2 and time
      out node3. To save a move, pause, send the write, time out node2 and crash
      node1. Then resume and time out node3.
  success: |
    node3 had the most recent history in its majority, so it won despite its
    id. Every majority includes a node that has all committed transactions,
    so this rule picks a leader that has them too. In Raft, node3 could have
    won with an equal log just by timing out first.
  solution:
    - write: {key: x, value: 1}
    - timeout: node2
    - crash: node1
    - settle: true
    - timeout: node3
    - settle: true
