id: retry-twice
title: The same command again
summary: A client that got no answer sends its command again, and it is executed a second time.
level: intermediate
sources: ["Raft §8", "dissertation §6.3"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {client_sessions: true, bugs: [retry-twice]}
steps:
  - title: ann writes and hears nothing
    say: |
      node1 leads. ann sets x=1; node2 stores the entry. Then node1 crashes, before it can commit the entry and answer.
      ann does not know what became of her command.
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1, client: ann}
      - deliver: {type: AppendEntries, to: node2}
      - crash: node1
    expect:
      node2: {log: ["(set, x=1)"]}
      event: {kind: client_reply, client: ann, serial: 1, outcome: unknown}
      violations: []
  - title: bob reads, and writes
    say: |
      node2 leads term 2 and holds ann's entry. bob reads x. The read makes node2 find out what is committed: with bob's
      write of y, ann's entry is committed too and x is 1. So bob sees ann's write, and **then** sets x=2.
    do:
      - timeout: node2
      - settle: true
      - write: {key: y, value: 0, client: bob}
      - settle: true
      - read: {key: x, client: bob}
      - settle: true
      - write: {key: x, value: 2, client: bob}
      - settle: true
    expect:
      leader: node2
      node2: {stateMachine: {x: 2, y: 0}}
      event:
        - {kind: applied, node: node2, index: 1}
        - {kind: client_reply, client: bob, serial: 2, outcome: ok, value: 1}
        - {kind: client_reply, client: bob, serial: 3, outcome: ok, value: 2}
      violations: []
  - title: ann tries again
    say: |
      ann sends the same command with the same serial number to the new leader. Her session says that it was executed,
      at index 1. By mistake nobody looks there: it is appended and **executed again**.
    do:
      - retry: {client: ann}
      - settle: true
    expect:
      node2: {stateMachine: {x: 1, y: 0}}
      reply: {client: ann, ok: true}
      event:
        - {kind: applied, node: node2, index: 4}
        - {kind: invariant_violated, node: node2, property: Exactly once}
      violations: [Exactly once]
  - title: What bob sees
    say: |
      bob reads x=1, though he himself wrote 2 after he had seen ann's 1. No order of the commands, each executed once,
      explains what the two of them saw.
    sources: ["dissertation §6.3: linearizability"]
    do:
      - read: {key: x, client: bob}
      - settle: true
      - check: linearizability
    expect:
      linearizable: false
      event:
        - {kind: client_reply, client: bob, serial: 4, outcome: ok, value: 1}
        - {kind: checked, ok: false}
        - {kind: invariant_violated, property: Linearizability}
      violations: [Exactly once, Linearizability]
