id: deduplicate-on-arrival
title: A retry that arrives too early
summary: A retry arrives before the first copy is applied, so the leader does not recognize it.
level: intermediate
sources: ["dissertation §6.3"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {client_sessions: true, bugs: [deduplicate-on-arrival]}
steps:
  - title: A late retry is recognized
    say: Ann retries a write that is already applied. The leader answers from her session and appends nothing.
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: 0, client: ann}
      - settle: true
      - retry: {client: ann}
      - settle: true
    expect:
      node1: {log: ["(set, x=0)"]}
      violations: []
  - title: An early retry is not
    say: Ann writes 1, Bob changes it to 2, and Ann retries before either command is applied.
    do:
      - write: {key: x, value: 1, client: ann}
      - cas: {key: x, expected: 1, value: 2, client: bob}
      - retry: {client: ann}
      - settle: true
    expect:
      node1: {stateMachine: {x: 1}}
      event:
        - {kind: applied, node: node1, index: 2}
        - {kind: client_reply, client: bob, serial: 1, outcome: ok, value: 2}
        - {kind: applied, node: node1, index: 4, again: true}
        - {kind: invariant_violated, node: node1, property: Exactly once}
      violations: [Exactly once]
  - title: Bob's write is undone
    say: Bob reads 1, although he replaced Ann's only write of 1.
    do:
      - read: {key: x, client: bob}
      - settle: true
      - check: linearizability
    expect:
      linearizable: false
      event:
        - {kind: client_reply, client: bob, serial: 2, outcome: ok, value: 1}
        - {kind: checked, ok: false}
        - {kind: invariant_violated, property: Linearizability}
      violations: [Exactly once, Linearizability]
