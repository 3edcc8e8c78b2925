id: apply-before-commit
title: Applied at once
summary: A server applies an entry as soon as it is in its log, and another entry is committed in its place.
level: beginner
sources: ["Raft §5.3", "Figure 2: All Servers 1"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [apply-before-commit]}
steps:
  - title: node1 leads and is cut off
    say: node1 leads term 1, and then nobody can hear it any more.
    do:
      - timeout: node1
      - settle: true
      - isolate: node1
    expect: {leader: node1, violations: []}
  - title: It applies what nobody else has
    say: |
      A client sets x. node1 appends the entry, and by mistake applies it and answers **done** without waiting for a
      majority. lastApplied is {node1.lastApplied}, commitIndex {node1.commitIndex}: the first law is broken.
    do:
      - write: {key: x, value: old, client: c1}
    expect:
      node1: {commitIndex: 0, lastApplied: 1, stateMachine: {x: old}}
      reply: {client: c1, ok: true}
      event:
        - {kind: applied, node: node1, index: 1}
        - {kind: invariant_violated, node: node1, property: commitIndex within the log}
      violations: [commitIndex within the log]
  - title: The others decide otherwise
    say: |
      node2 and node3 elect node2 in term 2. There a client sets x too, and the entry takes the same place, index 1. As
      node2 applies it, two state machines have executed different commands at one index.
    sources: ["Raft Figure 3: State Machine Safety"]
    do:
      - timeout: node2
      - settle: true
      - write: {key: x, value: new, to: node2, client: c2}
    expect:
      leader: node2
      node1: {stateMachine: {x: old}}
      node2: {stateMachine: {x: new}}
      event:
        - {kind: applied, node: node2, index: 1}
        - {kind: invariant_violated, node: node2, property: State Machine Safety}
      violations: [commitIndex within the log, State Machine Safety]
