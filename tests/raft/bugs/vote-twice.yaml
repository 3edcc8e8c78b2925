id: vote-twice
title: A vote for whoever asks
summary: A server votes for two candidates of the same term, and both of them win.
level: beginner
sources: ["Raft §5.2", "Figure 2: RequestVote receiver 2"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [vote-twice]}
steps:
  - title: Two candidates
    say: The timers of node1 and node3 run out at the same time. Both go to term 1 and ask for votes.
    do:
      - timeout: node1
      - timeout: node3
    expect:
      node1: {state: candidate, term: 1, votedFor: 1}
      node3: {state: candidate, term: 1, votedFor: 3}
      violations: []
  - title: node2 votes for node1
    say: node1's request is there first. node2 votes for it, and node1 leads term 1.
    do:
      - deliver: {type: RequestVote, from: node1, to: node2}
      - deliver: {type: RequestVote, reply: true, to: node1}
    expect:
      node2: {term: 1, votedFor: 1}
      leader: node1
      event:
        - {kind: voted, node: node2, for: node1, term: 1, granted: true}
        - {kind: role_changed, node: node1, to: leader, term: 1}
      violations: []
  - title: And for node3
    say: |
      Then node3 asks. The rule is: first come, first served, one vote a term. By mistake node2 does not look at its
      votedFor and says yes again.
    do:
      - deliver: {type: RequestVote, from: node3, to: node2}
    expect:
      node2: {term: 1, votedFor: 3}
      event:
        - {kind: voted, node: node2, for: node3, term: 1, granted: true}
        - {kind: invariant_violated, node: node2, property: One vote a term}
      violations: [One vote a term]
  - title: Two leaders of one term
    say: Two votes of three, twice. node1 and node3 both lead term 1.
    sources: ["Raft Figure 3: Election Safety"]
    do:
      - deliver: {type: RequestVote, reply: true, to: node3}
    expect:
      node1: {state: leader, term: 1}
      node3: {state: leader, term: 1}
      event:
        - {kind: role_changed, node: node3, to: leader, term: 1}
        - {kind: invariant_violated, node: node3, property: Election Safety}
      violations: [One vote a term, Election Safety]
