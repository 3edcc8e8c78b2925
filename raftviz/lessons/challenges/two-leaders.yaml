id: two-leaders
title: Get two leaders at once
summary: Two nodes are leaders at the same time, in different terms.
level: beginner
needs: [two-sides]
cluster: {nodes: 5, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  order: 30
  say: |
    [node1](@node1) is the leader for term 1. Get a second leader while node1
    still believes that it is in charge.
  setup:
    - timeout: node1
    - settle: true
  allow: [timeout, isolate, partition, heal, write]
  goals:
    - text: Start an election for a new term
      expect: {any: {state: candidate}}
    - text: Have two leaders at the same time
      expect: {count: {at_least: 2, state: leader}}
  hints:
    - A leader steps down when it hears of a higher term. What if it hears nothing?
    - Isolate node1, then time out another node.
  success: |
    Both nodes are leaders, but in different terms. Only the new one can reach
    a majority, so only it can commit a write.
  solution:
    - isolate: node1
    - timeout: node2
    - settle: true
