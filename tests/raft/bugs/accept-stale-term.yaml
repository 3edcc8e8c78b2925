id: accept-stale-term
title: A deposed leader is obeyed
summary: A late request of an old term removes a committed entry from the log of the leader that succeeded.
level: intermediate
sources: ["Raft §5.1", "Figure 2: AppendEntries receiver 1"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [accept-stale-term]}
steps:
  - title: node1 writes, and the network is slow
    say: node1 leads term 1. A client asks it to set x, and the AppendEntries with that entry set out, but do not arrive yet.
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: old, client: c1}
    expect:
      leader: node1
      node1: {term: 1, log: ["(set, x=old)"]}
      node2: {log: []}
      violations: []
  - title: node2 takes over
    say: node2's timer runs out. node3 votes for it, and node2 leads term 2. node1 does not hear of it.
    do:
      - timeout: node2
      - deliver: {type: RequestVote, to: node3}
      - deliver: {type: RequestVote, reply: true, to: node2}
    expect:
      leader: node2
      node2: {term: 2, log: []}
      event: {kind: role_changed, node: node2, to: leader, term: 2}
      violations: []
  - title: Another entry is committed at index 1
    say: A client sets x. node2 and node3 hold the entry, so it is committed, and the client is told.
    do:
      - write: {key: x, value: new, to: node2, client: c2}
      - deliver: {type: AppendEntries, from: node2, to: node3}
      - deliver: {type: AppendEntries, reply: true, from: node3, to: node2}
    expect:
      node2: {log: ["(set, x=new)"], commitIndex: 1, stateMachine: {x: new}}
      node3: {log: ["(set, x=new)"]}
      reply: {client: c2, ok: true}
      event: {kind: index_changed, node: node2, what: commitIndex, to: 1}
      violations: []
  - title: The old request arrives
    say: |
      Now node1's AppendEntries reaches node2. It is of term 1, and node2 is in term 2: it should say no. By mistake it
      obeys. The entry at index 1 conflicts with its own, so it **deletes** that: a leader that takes entries out of its
      log, and what it told a client is done is gone from it.
    sources: ["Raft Figure 3: Leader Append-Only"]
    do:
      - deliver: {type: AppendEntries, from: node1, to: node2}
    expect:
      node2: {state: leader, term: 2, log: ["(set, x=old)"]}
      event:
        - {kind: log_truncated, node: node2, from: 1}
        - {kind: invariant_violated, node: node2, property: Leader Append-Only}
        - {kind: invariant_violated, node: node2, property: commitIndex within the log}
      violations: [Leader Append-Only, commitIndex within the log]
