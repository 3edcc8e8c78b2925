id: skip-prev-log-check
title: Entries on a wrong foundation
summary: A follower takes a new entry although the one before it differs from the leader's.
level: intermediate
sources: ["Raft §5.3", "Figure 2: AppendEntries receiver 2"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [skip-prev-log-check]}
given:
  node1: {term: 1, votedFor: node1, log: [{term: 1, set: {x: old}}]}
  node2: {term: 2, votedFor: node2, log: [{term: 2, set: {x: new}}], commitIndex: 1}
  node3: {term: 2, votedFor: node2, log: [{term: 2, set: {x: new}}]}
steps:
  - title: node1 holds an entry of its own
    say: node1 led term 1 and wrote at index 1, alone. node2 led term 2, and with node3 it committed another entry there.
    expect:
      node1: {log: ["(set, x=old)"]}
      node2: {log: ["(set, x=new)"], commitIndex: 1}
      violations: []
  - title: node3 leads term 3
    say: |
      node2 votes for node3, which assumes at first that all others have what it has: nextIndex for node1 is 2. node1 is
      asked by a heartbeat whether its entry at index 1 is of term 2. It is not, but by mistake node1 says yes, and node3
      believes it.
    do:
      - timeout: node3
      - settle: true
    expect:
      leader: node3
      node3: {term: 3, nextIndex: {node1: 2, node2: 2}}
      node1: {term: 3, log: ["(set, x=old)"]}
      event:
        - {kind: persisted, node: node1, term: 3, lastIndex: 1, lastTerm: 1}
        - {kind: index_changed, node: node3, what: matchIndex, peer: node1, to: 1}
        - {kind: invariant_violated, node: node3, property: Leader knows what it believes}
      violations: [Leader knows what it believes]
  - title: An entry for index 2
    say: A client writes y. The first to store it is node2, whose log is like node3's.
    do:
      - write: {key: y, value: 1}
      - deliver: {type: AppendEntries, to: node2}
    expect:
      node2: {log: [2, 3]}
      event:
        - {kind: log_appended, node: node3, index: 2}
        - {kind: log_appended, node: node2, index: 2}
      violations: [Leader knows what it believes]
  - title: node1 takes it too
    say: |
      The request says: *after the entry at index 1 of term 2*. node1's is of term 1, so it should say no, and node3 would
      go a step back and mend the difference. By mistake node1 does not look. Its log and node3's have the same entry
      at index 2 and differ before it: nothing will ever notice.
    sources: ["Raft Figure 3: Log Matching"]
    do:
      - deliver: {type: AppendEntries, to: node1}
    expect:
      node1: {log: [1, 3]}
      node3: {log: [2, 3]}
      event:
        - {kind: log_appended, node: node1, index: 2, term: 3}
        - {kind: invariant_violated, node: node1, property: Log Matching}
      violations: [Leader knows what it believes, Log Matching]
