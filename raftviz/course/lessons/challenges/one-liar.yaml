id: one-liar
title: Fool four honest nodes
summary: One node of five is willing to vote twice. Use it to lose a committed write.
level: intermediate
needs: [lying-node]
cluster:
  nodes: 5
  timers: manual
  timing: {latency: [12, 12]}
challenge:
  kind: break
  say: |
    node3 lies: it grants its vote even if it has already voted in that term.
    The other four nodes follow every rule. Make the cluster lose a committed
    write.
  setup:
    - option: {node: node3, bugs: [vote-twice]}
  allow: [timeout, write, partition, isolate, heal]
  goals:
    - text: Elect two leaders in the same term
      expect: {violations: [Election Safety]}
    - text: Commit a write
      expect: {committed: true}
    - text: Commit a different write at the same index
      expect: {lost_write: true}
  hints:
    - Each leader needs three votes, and an honest node votes once per term. Which node must be in both majorities?
    - Keep two nodes from hearing about the first election. Hold both elections before you write, because node3 still compares logs.
    - Partition node4 and node5 from the rest, and time out node1. Heal the network and time out node5. Then send one write to node5 and another to node1.
  success: |
    Four of the five nodes were honest, but the two majorities shared only the
    liar. Raft needs every node to follow the rules. To tolerate a liar when
    delays are unbounded, any two quorums must share at least two nodes, and
    followers must not take the leader's word.
  solution:
    - partition: [[node1, node2, node3], [node4, node5]]
    - timeout: node1
    - settle: true
    - heal: true
    - timeout: node5
    - settle: true
    - write: {key: x, value: 1, to: node5}
    - settle: true
    - write: {key: x, value: 2, to: node1}
    - settle: true
