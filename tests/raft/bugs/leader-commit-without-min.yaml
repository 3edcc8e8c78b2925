id: leader-commit-without-min
title: Committed, but not yet compared
summary: A follower commits up to leaderCommit, though its log is known to agree with the leader's only up to an earlier index.
level: advanced
sources: ["Raft §5.3", "Figure 2: AppendEntries receiver 5"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [leader-commit-without-min]}
steps:
  - title: node3 leads, and writes alone
    say: node3 leads term 1 and commits x. Then it is cut off, and its next entry reaches nobody.
    do:
      - timeout: node3
      - settle: true
      - write: {key: x, value: 1, to: node3}
      - settle: true
      - isolate: node3
      - write: {key: y, value: old, to: node3, client: alone}
      - settle: true
    expect:
      node3: {log: ["(set, x=1)", "(set, y=old)"], commitIndex: 1}
      violations: []
  - title: node1 leads term 2 and commits
    say: |
      node1 and node2 go on without it. Index 2 is now y=new, committed in term 2. For node3, node1's guess is
      nextIndex {node1.nextIndex.node3}: their logs may part there.
    do:
      - timeout: node1
      - settle: true
      - write: {key: y, value: new, to: node1}
      - settle: true
    expect:
      node1: {commitIndex: 2, stateMachine: {x: 1, y: new}}
      node3: {log: ["(set, x=1)", "(set, y=old)"], commitIndex: 1}
      event: {kind: applied, node: node1, index: 2}
      violations: []
  - title: node3 hears leaderCommit 2
    say: |
      A heartbeat without entries says: before index 2 our logs agree, and index 2 is committed. Of what stands at index 2
      on node3 nothing was said. The rule is min(leaderCommit, index of last **new** entry), which is 1 here. By mistake
      node3 commits and applies all that it holds up to 2, its stale entry too.
    sources: ["Raft Figure 3: State Machine Safety"]
    do:
      - heal: node3
      - heartbeat: node1
      - deliver: {type: AppendEntries, to: node3}
    expect:
      node3: {log: ["(set, x=1)", "(set, y=old)"], commitIndex: 2, stateMachine: {x: 1, y: old}}
      event:
        - {kind: applied, node: node3, index: 2}
        - {kind: invariant_violated, node: node3, property: State Machine Safety}
      violations: [State Machine Safety]
