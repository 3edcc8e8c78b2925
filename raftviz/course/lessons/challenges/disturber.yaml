id: disturber
title: Disrupt a healthy leader
summary: A node rejoins after a partition and deposes a healthy leader.
level: intermediate
needs: [prevote]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    node1 is the leader, and nothing is wrong with it. Use node3 to make it
    step down and leave the cluster with no leader at all.
  setup:
    - timeout: node1
    - settle: true
  allow: [timeout, heartbeat, isolate, partition, heal, write]
  goals:
    - text: Have node3 lose an election that node1 never hears of
      expect: {node3: {state: candidate}, node1: {state: leader}, messages: []}
    - text: Have node3 depose node1, leaving no leader
      expect:
        event: {kind: term_changed, node: node1, by: node3}
        leader: none
        messages: []
  hints:
    - A node increments its term whenever it starts an election, even one that it cannot win.
    - A leader steps down when it sees a higher term in any message, including a reply.
    - Isolate node3 and time it out. Then heal the network and have node1 send a heartbeat.
  success: |
    node3 raised its term while it was cut off. As soon as node1 saw that
    term, it had to step down, although it could still reach a majority. With
    **PreVote**, node3 would first have asked whether it could win, so its
    term would not have changed and node1 would still be the leader.
  solution:
    - isolate: node3
    - timeout: node3
    - settle: true
    - heal: true
    - heartbeat: node1
    - settle: true
