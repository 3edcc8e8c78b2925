id: flexible-quorums
title: Commit with two of five
summary: Commit a write on only two nodes, lose the leader, and find the one node that can take over.
level: intermediate
needs: [why-majority]
cluster:
  nodes: 5
  timers: manual
  timing: {latency: [12, 12]}
  options: {election_quorum: 4, commit_quorum: 2}
challenge:
  kind: make
  say: |
    This cluster commits with two nodes and elects with four. node1 is the
    leader. Commit a write that three nodes have never seen. Then crash node1,
    and elect a new leader while it is down.
  setup: [timeout: node1, settle: true]
  allow: [write, timeout, heartbeat, crash, restart, isolate, partition, heal]
  goals:
    - text: Commit a write while three logs are still empty
      expect: {reply: {ok: true}, count: {exactly: 3, log: []}}
    - text: Elect a new leader while node1 is down
      expect: {node1: {crashed: true}, any: {state: leader}}
  dead_ends:
    - text: The write has reached too many nodes. Three logs have to stay empty.
      expect: {count: {at_most: 2, log: []}}
      goal: 1
  hints:
    - A partition can keep the write away from three nodes.
    - Without node1, a candidate needs all four remaining votes, including that of the node with the write.
    - Partition node1 and node2 from the rest, and send node1 a write. Crash node1, heal the network and time out node2.
  success: |
    Only the node that stored the write could win. Any four voters include one
    of the two nodes in the commit quorum, and that node denies its vote to a
    candidate without the entry. The price of these **flexible quorums** is that
    the election needed every remaining node.
  solution:
    - partition: [[node1, node2], [node3, node4, node5]]
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - crash: node1
    - heal: true
    - timeout: node2
    - settle: true
