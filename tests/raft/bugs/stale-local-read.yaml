id: stale-local-read
title: A leader that does not ask
summary: A deposed leader answers a read from what it has, without finding out whether it still leads.
level: beginner
sources: ["Raft §8", "dissertation §6.4"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [stale-local-read]}
steps:
  - title: x is 1
    say: node1 leads, and a client sets x=1.
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1, client: ann}
      - settle: true
    expect:
      leader: node1
      node1: {stateMachine: {x: 1}}
      reply: {client: ann, ok: true}
      violations: []
  - title: The others have moved on
    say: |
      node1 is cut off and does not notice. node2 is elected in term 2, and there ann sets x=2. She is told that it is
      done, so from now on nobody may read 1 any more.
    do:
      - isolate: node1
      - timeout: node2
      - settle: true
      - write: {key: x, value: 2, client: ann, to: node2}
      - settle: true
    expect:
      leader: node2
      node1: {state: leader, term: 1}
      node2: {state: leader, term: 2, stateMachine: {x: 2}}
      event:
        - {kind: index_changed, node: node2, what: commitIndex, to: 2}
        - {kind: client_reply, client: ann, serial: 2, outcome: ok, value: 2}
      violations: []
  - title: bob asks the old leader
    say: |
      node1 still thinks that it leads. It should first hear from a majority that it does; cut off, it would never answer.
      By mistake it answers at once: x is {node1.stateMachine.x}.
    do:
      - read: {key: x, client: bob, to: node1}
    expect:
      reply: {client: bob, ok: true, value: 1}
      event:
        - {kind: client_reply, node: node1, client: bob, outcome: ok, value: 1}
        - {kind: invariant_violated, node: node1, property: Reads are not stale}
      violations: [Reads are not stale]
  - title: No order explains it
    say: The write of 2 was over before bob's read began, and yet he read 1.
    sources: ["dissertation §6.4: linearizability"]
    do:
      - check: linearizability
    expect:
      linearizable: false
      event:
        - {kind: checked, ok: false}
        - {kind: invariant_violated, property: Linearizability}
      violations: [Reads are not stale, Linearizability]
