id: two-leaders
title: Get two leaders at once
summary: Two nodes are leaders at the same time, in different terms.
needs: [two-sides]
cluster: {nodes: 5, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are five nodes. Make node1 the leader for term 1 and node2 the
      leader for term 2, both at the same time. Which of them can still
      commit a new write?
    do:
      - settle: true
    expect:
      leader: node2
      node1: {state: leader, term: 1}
      node2: {state: leader, term: 2}
      violations: []
