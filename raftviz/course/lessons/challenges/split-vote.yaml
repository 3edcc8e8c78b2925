id: split-vote
title: Cause a split vote
summary: Two candidates get two votes each, so neither one wins.
level: beginner
needs: [split-vote]
cluster: {nodes: 4, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    There are four nodes, so a candidate needs three votes. Make node1 and
    node2 compete in term 1, and leave each of them one vote short.
  allow: [timeout, partition, isolate, cut, heal, deliver, drop, delay]
  goals:
    - text: Make node1 and node2 candidates in term 1
      expect: {node1: {state: candidate, term: 1}, node2: {state: candidate, term: 1}}
    - text: Give each candidate exactly two votes
      expect:
        count: {exactly: 2, state: candidate, term: 1}
        any_of:
          - {node1: {votesGranted: [node1, node3]}, node2: {votesGranted: [node2, node4]}}
          - {node1: {votesGranted: [node1, node4]}, node2: {votesGranted: [node2, node3]}}
  dead_ends:
    - text: A candidate has won, so the vote in term 1 can no longer be split.
      expect: {any: {state: leader}}
  hints:
    - Each candidate votes for itself. The other nodes vote for whichever candidate asks first.
    - Keep node1's request away from node2 and from one other node.
    - Partition the network into node1 and node3 on one side and node2 and node4 on the other. Then time out node1 and node2.
  success: |
    All four nodes have voted in term 1 and neither candidate has three votes,
    so this term will never have a leader. The candidates have to time out and
    try again in a new term. Raft randomizes election timeouts so that one
    candidate usually starts well before the others.
  solution:
    - partition: [[node1, node3], [node2, node4]]
    - timeout: node1
    - settle: true
    - timeout: node2
    - settle: true
