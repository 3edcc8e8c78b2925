id: clear-vote-on-append
title: A vote that a heartbeat clears
summary: A follower clears its vote when it hears from the leader, and votes again in the same term.
level: intermediate
sources: ["Raft §5.2"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [clear-vote-on-append]}
steps:
  - title: node1 wins term 1
    say: node1 and node3 both start an election for term 1. node1's request reaches node2 first.
    do:
      - cut: [node1, node3]
      - timeout: node1
      - timeout: node3
      - deliver: {from: node1, to: node2}
      - deliver: {from: node2, to: node1}
    expect:
      leader: node1
      event:
        - {kind: voted, node: node2, for: node1, term: 1, granted: true}
        - {kind: role_changed, node: node1, to: leader, term: 1}
      violations: []
  - title: A heartbeat clears the vote
    say: node2 receives node1's first heartbeat and clears votedFor, although it is still in term 1.
    do:
      - deliver: {from: node1, to: node2}
    expect:
      node2: {term: 1, votedFor: null}
      event: {kind: vote_cleared, node: node2, for: node1, term: 1}
      violations: []
  - title: Two leaders in one term
    say: node3's request arrives now, and node2 grants it too.
    do:
      - settle: true
    expect:
      event:
        - {kind: invariant_violated, node: node2, property: One vote a term}
        - {kind: voted, node: node2, for: node3, term: 1, granted: true}
        - {kind: role_changed, node: node3, to: leader, term: 1}
        - {kind: invariant_violated, node: node3, property: Election Safety}
      violations: [One vote a term, Election Safety]
