# The step of own-write that its saved runs had before follower reads existed. Its commands must never change.
id: own-write-1
title: Reading your own writes
summary: The first edition of step 8.
steps:
  - title: Catch up, then reply
    say: |
      This run was saved before raftviz had follower reads, so node2 never asks the leader and never waits. Instead, we
      stage the same sequence by hand.

      The links heal, and Ann's friend Bob reads from node1. node1 confirms its leadership with a round of heartbeats,
      which also tells node2 that [entry 3](@node2.log.3) is committed. After node2 applies it, we send Ann's ordinary
      local read, and she [sees the {node2.stateMachine.photo}](@node2.stateMachine). A real follower read would enforce
      this order itself.
    sources: ["dissertation §6.4"]
    mark: node2 3
    do:
      - heal: true
      - read: {key: photo, to: node1, client: bob}
      - settle: true
      - read: {key: photo, to: node2, client: ann, mode: local}
    expect:
      leader: node1
      messages: []
      event:
        - {kind: client_reply, node: node1, client: bob, outcome: ok, value: dog, why: read_index}
        - {kind: applied, node: node2, index: 3}
        - {kind: client_reply, node: node2, client: ann, outcome: ok, value: dog, why: local}
      node1: {commitIndex: 3}
      node2: {commitIndex: 3, lastApplied: 3, stateMachine: {photo: dog}}
      node3: {commitIndex: 3}
    notes: |
      Bob's read stands in for node2's request to the leader. Ann's read is fresh only because the script sends it
      afterward. In etcd, followers do ask the leader for a read index and wait until they have applied their logs up to
      that index.
    seconds: 35
