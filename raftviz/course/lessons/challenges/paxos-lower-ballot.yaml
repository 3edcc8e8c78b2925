id: paxos-lower-ballot
title: Let the lower ballot's value win
summary: Coffee was accepted in a higher ballot than tea. Get tea chosen anyway.
level: intermediate
needs: [highest-ballot]
cluster: {protocol: paxos, nodes: 5, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node5 accepted [tea](@node5.accepted) in ballot 15, and node1 accepted
    [coffee](@node1.accepted) in ballot 21. Nothing is chosen yet. Get tea
    chosen. A proposer retries when it times out, and a write makes any node a
    proposer.
  setup:
    - write: {key: drink, value: tea, to: node5, client: ann}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - drop: all
    - isolate: node5
    - write: {key: drink, value: coffee, to: node1, client: ben}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - drop: all
    - heal: true
  allow: [write, timeout, isolate, partition, heal, crash, restart]
  goals:
    - text: Get tea chosen
      expect: {committed: "(set, drink=tea)"}
    - text: Have node1 replace coffee with tea
      expect: {node1: {has: "(set, drink=tea)"}}
  dead_ends:
    - text: A value other than tea is chosen, and that is final.
      expect: {committed: true, not: {committed: "(set, drink=tea)"}}
  hints:
    - A proposer adopts the value from the highest ballot in the promises that it receives. It needs only three promises.
    - The proposer's majority must include node5 but not node1.
    - |
      Isolate node1 and time out node5. Then heal the network and time out
      node1. To save a move, pause first and heal right after node5 times out.
  success: |
    A proposer considers only the promises from its own majority. Without
    node1, the highest ballot reported was tea's, and leaving node1 out was
    safe because coffee had never been chosen. Now a majority has accepted
    tea in a still higher ballot, so every later proposer will adopt it.
  solution:
    - isolate: node1
    - timeout: node5
    - heal: true
    - settle: true
