id: disturber
title: Disrupt a healthy leader
summary: A node rejoins after a partition and deposes a healthy leader.
needs: [prevote]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are three nodes. Make node1 the leader, then isolate node3 for a
      while. When node3 rejoins, it should force the healthy leader to step
      down and leave the cluster without a leader. (Then add
      `options: {pre_vote: true}` to `cluster`. Why does node1 remain the
      leader now?)
    do:
      - settle: true
    expect:
      leader: none
      messages: []
      node1: {state: follower}
      node3: {state: candidate}
      event:
        - {kind: link_changed, from: node3, to: node1, cut: true}
        - {kind: link_changed, from: node3, to: node2, cut: true}
        - {kind: link_changed, from: node3, to: node1, cut: false}
        - {kind: role_changed, node: node1, from: leader, to: follower}
