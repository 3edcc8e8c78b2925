id: commit-old-terms
title: Figure 8
summary: A leader commits an entry of an older term by counting its copies, and a later leader writes over it.
level: advanced
sources: ["Raft §5.4.2, Figure 8"]
cluster:
  nodes: [S1, S2, S3, S4, S5]
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [commit-old-terms]}
given:
  S1: {state: leader, term: 2, log: [{term: 1, set: {x: 1}}, {term: 2, set: {x: 2}}], commitIndex: 1, nextIndex: {S2: 3}, matchIndex: {S2: 2}}
  S2: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}, {term: 2, set: {x: 2}}], commitIndex: 1}
  S3: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
  S4: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
  S5: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
steps:
  - title: "(a) S1 leads term 2"
    say: It has copied the entry at index 2 to S2, and to nobody else.
    expect:
      leader: S1
      S1: {log: [1, 2]}
      S2: {log: [1, 2]}
      S3: {log: [1]}
      event: {kind: log_appended, node: S1, index: 2, term: 2}
      violations: []
  - title: "(b) S5 leads term 3"
    say: |
      S1 crashes. S5 is elected in term {S5.term} by S3, S4 and itself, whose logs end like its own, and takes another
      entry at index 2. It crashes before it can copy it.
    do:
      - crash: S1
      - timeout: S5
      - deliver: {type: RequestVote, to: S3}
      - deliver: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, reply: true, to: S5}
      - drop: all
      - write: {key: x, value: 3, to: S5}
      - drop: all
    expect:
      leader: S5
      S5: {term: 3, log: [1, 3]}
      event: {kind: role_changed, node: S5, to: leader, term: 3}
      violations: []
  - title: "(c) S1 leads term 4"
    say: |
      S5 is down, S1 comes back. S2 and S3 elect it in term {S1.term}. It goes on copying the entry of term 2, now to
      S3: S1, S2 and S3 hold it, a majority.
    do:
      - crash: S5
      - restart: S1
      - timeout: S1
      - drop: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, to: S2}
      - deliver: {type: RequestVote, to: S3}
      - deliver: {type: RequestVote, reply: true, to: S1}
      - timeout: S1
      - drop: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, to: S2}
      - deliver: {type: RequestVote, to: S3}
      - deliver: {type: RequestVote, reply: true, to: S1}
      - drop: {type: AppendEntries, to: S4}
    expect: {leader: S1, S1: {term: 4, log: [1, 2]}, S3: {log: [1]}, violations: []}
  - title: S1 commits by counting
    say: |
      Raft forbids what happens now. A majority holds the entry, but it is of term 2 and S1 leads term 4: it may only be
      committed along with an entry of term 4. By mistake S1 counts the copies and **commits** it, and applies it.
      The rule is broken, though no harm is done yet.
    sources: ["Figure 2: Leaders 4"]
    do:
      - deliver: {type: AppendEntries, to: S2}
      - deliver: {type: AppendEntries, to: S3}
      - deliver: {type: AppendEntries, reply: true, from: S3}
      - deliver: {type: AppendEntries, to: S3}
      - deliver: {type: AppendEntries, reply: true, to: S1}
    expect:
      S1: {commitIndex: 2, stateMachine: {x: 2}}
      S3: {log: [1, 2]}
      event:
        - {kind: index_changed, node: S1, what: commitIndex, to: 2}
        - {kind: applied, node: S1, index: 2}
        - {kind: invariant_violated, node: S1, property: Commit by quorum}
      violations: [Commit by quorum]
  - title: "(d) S5 leads term 5"
    say: |
      S1 crashes, S5 comes back and stands for election. Its last entry is of term 3, later than term 2, so S3 and S4
      (and S2) vote for it. S5 leads term {S5.term}, and it has never seen the entry that S1 committed.
    sources: ["Raft Figure 3: Leader Completeness"]
    do:
      - drop: all
      - crash: S1
      - restart: S5
      - timeout: S5
      - timeout: S5
      - deliver: {type: RequestVote, to: S3}
      - deliver: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, reply: true, to: S5}
    expect:
      leader: S5
      S5: {term: 5, log: [1, 3]}
      event:
        - {kind: role_changed, node: S5, to: leader, term: 5}
        - {kind: invariant_violated, node: S5, property: Leader Completeness}
      violations: [Commit by quorum, Leader Completeness]
  - title: It writes over the entry
    say: |
      S5 makes the others' logs like its own, and x=3 is committed where S1 had applied x=2. Two servers have now done
      different things at the same index, and clients can see it.
    sources: ["Raft Figure 3: State Machine Safety"]
    do:
      - settle: true
    expect:
      S3: {log: [1, 3]}
      event:
        - {kind: log_truncated, node: S2, from: 2}
        - {kind: invariant_violated, node: S2, property: Committed entries stay}
        - {kind: applied, node: S5, index: 2}
        - {kind: invariant_violated, node: S5, property: State Machine Safety}
      violations: [Commit by quorum, Leader Completeness, Committed entries stay, State Machine Safety]
