id: longest-log-wins
title: The longest log wins
summary: Logs are compared by length alone, and old entries that nobody else holds outweigh a committed one.
level: intermediate
sources: ["Raft §5.4.1"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [longest-log-wins]}
steps:
  - title: node1 writes for itself
    say: node1 leads term 1 and is cut off. Two writes reach its log, and nobody else's.
    do:
      - timeout: node1
      - settle: true
      - isolate: node1
      - write: {key: x, value: old, client: c1}
      - write: {key: y, value: old, client: c1}
    expect:
      node1: {state: leader, term: 1, log: [1, 1], commitIndex: 0}
      violations: []
  - title: The others go on
    say: node2 and node3 elect node2 in term 2. One write is committed there.
    do:
      - timeout: node2
      - settle: true
      - write: {key: x, value: new, client: c2}
      - settle: true
    expect:
      leader: node2
      node2: {term: 2, log: ["(set, x=new)"], commitIndex: 1}
      node3: {term: 2, log: ["(set, x=new)"]}
      reply: {client: c2, ok: true}
      event: {kind: index_changed, node: node2, what: commitIndex, to: 1}
      violations: []
  - title: node1 comes back
    say: |
      node2 fails. node1 is reachable again, and no leader is heard of: its process starts anew and stands for election
      in term 2, then in term 3.
    do:
      - crash: node2
      - crash: node1
      - restart: node1
      - heal: true
      - timeout: node1
      - timeout: node1
    expect:
      node1: {state: candidate, term: 3, log: [1, 1]}
      violations: []
  - title: Two old entries beat a new one
    say: |
      node3's last entry is of term 2, node1's of term 1: node1's log is less up to date, *however long it is*. By mistake
      only the lengths count, 2 against 1. node3 votes, and node1 leads term 3 without the committed entry.
    sources: ["Raft Figure 3: Leader Completeness"]
    do:
      - deliver: {type: RequestVote, to: node3, term: 3}
      - deliver: {type: RequestVote, reply: true, to: node1, term: 3}
    expect:
      leader: node1
      event:
        - {kind: voted, node: node3, for: node1, granted: true, term: 3}
        - {kind: role_changed, node: node1, to: leader, term: 3}
        - {kind: invariant_violated, node: node1, property: Leader Completeness}
      violations: [Leader Completeness]
