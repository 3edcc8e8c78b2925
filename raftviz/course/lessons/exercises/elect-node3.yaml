id: elect-node3
title: Make node3 the leader
summary: node3 wins an election with votes from both of the other nodes.
needs: [election]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are three nodes and no leader. Make node3 the leader for term 1,
      with votes from both of the other nodes. (`timeout` fires a node's
      election timer, and `settle` delivers all messages.)
    do:
      - settle: true
    expect:
      leader: node3
      node1: {votedFor: 3}
      node2: {votedFor: 3}
      node3: {term: 1}
