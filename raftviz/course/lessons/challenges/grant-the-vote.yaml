id: grant-the-vote
title: Grant or deny the vote
summary: You are a Raft follower, and five vote requests arrive.
level: beginner
needs: [election, leader-crash]
cluster: {nodes: 5, timers: manual, timing: {latency: [12, 12]}}
given:
  node1: {term: 2, log: [{term: 1, set: {a: 1}}, {term: 2, set: {b: 2}}]}
  node2: {term: 2, log: [{term: 1, set: {a: 1}}, {term: 2, set: {b: 2}}]}
  node3: {term: 2, log: [{term: 1, set: {a: 1}}, {term: 2, set: {b: 2}}, {term: 2, set: {c: 3}}]}
  node4: {term: 2, log: [{term: 1, set: {a: 1}}, {term: 1, set: {d: 4}}, {term: 1, set: {e: 5}}]}
  node5: {term: 2, log: [{term: 1, set: {a: 1}}]}
challenge:
  kind: node
  node: node2
  say: |
    You are node2. The cluster has no leader, and the network is losing most
    messages. Answer each RequestVote that reaches you.
  decisions:
    - do: [{timeout: node1}, {drop: {to: node3}}, {drop: {to: node4}}, {drop: {to: node5}}]
      ask: vote
      say: node1 asks for your vote in term 3. Its log is the same as yours.
      why: |
        You have not voted in term 3, and node1's log is at least as up to date as yours. An equal log is good enough.
    - do:
        - drop: all
        - timeout: node3
        - drop: {to: node1}
        - drop: {to: node4}
        - drop: {to: node5}
      ask: vote
      say: node3 also asks for your vote in term 3. It has one more entry than node1.
      why: |
        You already voted for node1 in term 3. A node votes for only one
        candidate per term, even if a later candidate has a better log.
    - do:
        - drop: all
        - timeout: node4
        - drop: all
        - timeout: node4
        - drop: {to: node1}
        - drop: {to: node3}
        - drop: {to: node5}
      ask: vote
      say: node4 asks for your vote in term 4. Its log is longer than yours.
      why: |
        node4's last entry is from term 1 and yours is from term 2, so your log is more up to date. Length matters only
        when the last terms are equal. You deny the vote, but you still move to term 4.
    - do:
        - drop: all
        - timeout: node3
        - drop: {to: node1}
        - drop: {to: node4}
        - drop: {to: node5}
        - duplicate: all
      ask: vote
      say: node3 tries again, this time in term 4.
      why: |
        Denying node4 did not use up your vote for term 4. node3's last entry
        is from the same term as yours, and its log is longer.
    - do: [{drop: {reply: true}}]
      ask: vote
      say: Your reply was lost, and a second copy of node3's request arrives.
      why: |
        You voted for node3 in this term, so you give it the same answer again.
        A candidate counts each voter only once, so repeating a vote is safe.
  hints:
    - Check the term first, then your earlier vote, and then the candidate's log.
    - A higher term clears your `votedFor`. Within a term, you vote for only one candidate.
    - Compare the terms of the last log entries first. If they are equal, the candidate's log must be at least as long as yours.
  success: |
    A node grants its vote if the request is not from an earlier term, it has not voted for another candidate in that
    term, and the candidate's log is at least as up to date as its own. One vote per term means at most one leader per
    term. The log check ensures that the leader has every committed entry.
