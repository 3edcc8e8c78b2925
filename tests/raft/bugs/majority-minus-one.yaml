id: majority-minus-one
title: Half is taken for a majority
summary: In a cluster of four, two servers are enough to elect a leader, on either side of a partition.
level: beginner
sources: ["Raft §5.2", "Figure 2: Candidates 2"]
cluster:
  nodes: 4
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [majority-minus-one]}
steps:
  - title: Two and two
    say: The network falls apart in the middle. A majority of four servers is three, so neither side should decide anything.
    do:
      - partition: [[node1, node2], [node3, node4]]
    expect: {leader: none, violations: []}
  - title: node1 wins with two votes
    say: node1's timer runs out, and node2 votes for it. By mistake two votes of four pass for a majority.
    do:
      - timeout: node1
      - settle: true
    expect:
      leader: node1
      event: {kind: role_changed, node: node1, to: leader, term: 1}
      violations: []
  - title: So does node3
    say: |
      The other side knows nothing of this. node3's timer runs out too, and node4 votes for it. Two majorities always
      have a server in common; two halves need not, and now both node1 and node3 lead term 1.
    sources: ["Raft Figure 3: Election Safety"]
    do:
      - timeout: node3
      - settle: true
    expect:
      node1: {state: leader, term: 1}
      node3: {state: leader, term: 1}
      event:
        - {kind: role_changed, node: node3, to: leader, term: 1}
        - {kind: invariant_violated, node: node3, property: Election Safety}
      violations: [Election Safety]
