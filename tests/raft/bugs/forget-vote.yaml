id: forget-vote
title: A vote that is not written down
summary: A server votes, crashes, and votes again in the same term, for another candidate.
level: intermediate
sources: ["Raft §5.2", "Figure 2: Persistent state on all servers"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [forget-vote]}
steps:
  - title: node1 asks for votes
    say: |
      node1's timer runs out. It goes to term 1, votes for itself and asks the others. Only node2 hears it, and votes for
      it: its votedFor is {node2.votedFor}, **in memory**. By mistake votes are not written to the disk, neither node1's
      own nor node2's, and yet both are spoken of: the first promise is broken, before anything bad can be seen.
    do:
      - timeout: node1
      - drop: {type: RequestVote, to: node3}
      - deliver: {type: RequestVote, to: node2}
    expect:
      node1: {state: candidate, term: 1}
      node2: {state: follower, term: 1, votedFor: 1}
      event:
        - {kind: persisted, node: node1, term: 1, votedFor: null}
        - {kind: message_sent, type: RequestVote, from: node1, to: node2}
        - {kind: invariant_violated, node: node1, property: Persisted before answered}
        - {kind: voted, node: node2, for: node1, term: 1, granted: true}
      violations: [Persisted before answered]
  - title: node2 crashes and comes back
    say: Of what node2 did, its disk kept the term, {node2.term}, and not the vote.
    do:
      - crash: node2
      - restart: node2
    expect:
      node2: {term: 1, votedFor: null}
      violations: [Persisted before answered]
  - title: node1 wins term 1
    say: The vote that node2 gave arrives. With its own it is a majority, and node1 leads.
    do:
      - deliver: {type: RequestVote, reply: true, to: node1}
      - drop: all
    expect:
      leader: node1
      event: {kind: role_changed, node: node1, to: leader, term: 1}
      violations: [Persisted before answered]
  - title: node3 asks in the same term
    say: |
      node3 has heard of nobody, and starts its own election in term 1. node2 does not remember that its vote is gone
      and gives it once more. Nobody may vote twice in a term.
    do:
      - timeout: node3
      - deliver: {type: RequestVote, to: node2}
    expect:
      node2: {term: 1, votedFor: 3}
      event:
        - {kind: voted, node: node2, for: node3, term: 1, granted: true}
        - {kind: invariant_violated, node: node2, property: One vote a term}
      violations: [Persisted before answered, One vote a term]
  - title: Two leaders of one term
    say: node3 has a majority too. node1 and node3 both lead term 1, and each will decide what stands at index 1.
    sources: ["Raft Figure 3: Election Safety"]
    do:
      - deliver: {type: RequestVote, reply: true, to: node3}
    expect:
      node1: {state: leader, term: 1}
      node3: {state: leader, term: 1}
      event:
        - {kind: role_changed, node: node3, to: leader, term: 1}
        - {kind: invariant_violated, node: node3, property: Election Safety}
      violations: [Persisted before answered, One vote a term, Election Safety]
