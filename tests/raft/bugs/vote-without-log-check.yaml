id: vote-without-log-check
title: A vote for an empty log
summary: Voters do not compare logs, and a server without a committed entry is elected.
level: beginner
sources: ["Raft §5.4.1", "Figure 2: RequestVote receiver 2"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [vote-without-log-check]}
steps:
  - title: node1 commits without node3
    say: node3 cannot be reached. node1 leads, and what the client writes is committed on node1 and node2.
    do:
      - isolate: node3
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1}
      - settle: true
    expect:
      leader: node1
      node1: {log: ["(set, x=1)"], commitIndex: 1}
      node2: {log: ["(set, x=1)"]}
      node3: {log: []}
      reply: {ok: true}
      event: {kind: index_changed, node: node1, what: commitIndex, to: 1}
      violations: []
  - title: node3 stands for election
    say: |
      node1 fails, and node3 can be reached again. Its timer ran out in vain before, so this is term 2. node2 should say
      no: its log has an entry of term 1, node3's has none. By mistake it does not look, and votes.
    do:
      - crash: node1
      - heal: node3
      - timeout: node3
      - timeout: node3
      - deliver: {type: RequestVote, to: node2, term: 2}
    expect:
      node3: {state: candidate, term: 2, log: []}
      event: {kind: voted, node: node2, for: node3, granted: true, term: 2}
      violations: []
  - title: A leader without the entry
    say: |
      node3 leads term 2. A majority holds the committed entry, but the leader does not, and it will write over it.
    sources: ["Raft Figure 3: Leader Completeness"]
    do:
      - deliver: {type: RequestVote, reply: true, to: node3}
    expect:
      leader: node3
      event:
        - {kind: role_changed, node: node3, to: leader, term: 2}
        - {kind: invariant_violated, node: node3, property: Leader Completeness}
      violations: [Leader Completeness]
