id: split-vote
title: Cause a split vote
summary: Two candidates get two votes each, so neither one wins.
needs: [split-vote]
cluster: {nodes: 4, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are four nodes. Make node1 and node2 candidates in term 1. Have
      node3 vote for node1 and node4 vote for node2, so that the election
      ends in a split vote.
    do:
      - settle: true
    expect:
      leader: none
      node1: {state: candidate, term: 1, votesGranted: [node1, node3]}
      node2: {state: candidate, term: 1, votesGranted: [node2, node4]}
