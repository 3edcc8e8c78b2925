id: old-read
title: Get a stale read
summary: A client reads a value that has already been overwritten.
needs: [stale-reads]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are three nodes. Make node1 the leader, and set x to 1 and then
      to 2. Now have Ann (`client: ann`) read x from node3's own store (a
      `read` with `mode: local`). She should still get 1.
    do:
      - settle: true
    expect:
      leader: node1
      node1: {stateMachine: {x: 2}}
      event: {kind: client_reply, node: node3, client: ann, value: 1, why: local}
      linearizable: {holds: false, local_reads: true}
