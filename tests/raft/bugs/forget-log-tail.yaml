id: forget-log-tail
title: Acknowledged, but not on the disk
summary: A follower says that it holds an entry before the disk does, and a committed entry is lost with it.
level: intermediate
sources: ["Figure 2: Persistent state on all servers", "dissertation §3.8"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [forget-log-tail]}
steps:
  - title: node1 leads
    say: node1 and node2 elect node1; node3 cannot be reached for a while.
    do:
      - isolate: node3
      - timeout: node1
      - settle: true
    expect: {leader: node1, violations: []}
  - title: An entry is committed
    say: |
      A client writes x=1. node2 appends the entry and says so, and node1 commits it: two of three hold it, in memory. By
      mistake the last entry of a log is written only when another one follows, so it is on no disk at all. What node2
      answers, what node1 believes of it, and what it concludes: all three are wrong already, and nobody can tell.
    do:
      - write: {key: x, value: 1}
      - settle: true
    expect:
      node1: {log: ["(set, x=1)"], commitIndex: 1}
      node2: {log: ["(set, x=1)"]}
      reply: {ok: true, value: 1}
      event:
        - {kind: persisted, node: node1, lastIndex: 0}
        - {kind: persisted, node: node2, lastIndex: 0}
        - {kind: message_sent, type: AppendEntries, reply: true, from: node2, matchIndex: 1}
        - {kind: invariant_violated, node: node2, property: Persisted before answered}
        - {kind: index_changed, node: node1, what: matchIndex, peer: node2, to: 1}
        - {kind: invariant_violated, node: node1, property: Leader knows what it believes}
        - {kind: index_changed, node: node1, what: commitIndex, to: 1, why: majority}
        - {kind: invariant_violated, node: node1, property: Commit by quorum}
      violations: [Persisted before answered, Leader knows what it believes, Commit by quorum]
  - title: node2 crashes
    say: When node2 is back, the entry that it acknowledged is gone. Of three servers only node1 holds it.
    do:
      - crash: node2
      - restart: node2
    expect:
      node2: {term: 1, log: []}
      violations: [Persisted before answered, Leader knows what it believes, Commit by quorum]
  - title: A leader without the entry
    say: |
      node1 fails, node3 can be reached again and stands for election. node2 compares the logs: both are empty, so it
      votes for node3, which now leads term 2 without the entry that the client was told is safe.
    sources: ["Raft Figure 3: Leader Completeness"]
    do:
      - crash: node1
      - heal: node3
      - timeout: node3
      - timeout: node3
      - settle: true
    expect:
      leader: node3
      node3: {state: leader, term: 2, log: []}
      event:
        - {kind: role_changed, node: node3, to: leader, term: 2}
        - {kind: invariant_violated, node: node3, property: Leader Completeness}
      violations: [Persisted before answered, Leader knows what it believes, Commit by quorum, Leader Completeness]
