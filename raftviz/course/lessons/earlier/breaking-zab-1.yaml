# The step of breaking-zab that its saved runs had before clients carried a zxid. Its commands must never change.
id: breaking-zab-1
title: Breaking ZAB
summary: The first edition of step 6.
cluster: {protocol: zab, nodes: 4, options: {observers: [node4]}}
steps:
  - title: Stale, by design
    mark: [node2, node4]
    say: |
      The sync succeeds, and Bob reads [x=1](@node4.stateMachine). Ann's write of x=2 completed before he asked, so this
      history is not linearizable.

      Yet no safety property is violated. ZAB orders writes, and ZooKeeper documents that a read can be stale even after
      sync. For a fresh read, Bob must first complete a write, because only a quorum can commit one.
    sources: ["ZooKeeper Internals, Consistency Guarantees"]
    do:
      - settle: true
      - read: {key: x, to: node4, client: bob, mode: local}
    expect:
      violations: []
      linearizable: {holds: false, local_reads: true}
      event:
        - {kind: client_reply, node: node4, client: bob, outcome: ok, why: sync}
        - {kind: client_reply, node: node4, client: bob, outcome: ok, value: 1, why: local}
    notes: |
      In raftviz, a ZAB read without `mode: local` commits a no-op first, which has the same effect as Bob's write.
      ZooKeeper has no such read mode.
    seconds: 40
