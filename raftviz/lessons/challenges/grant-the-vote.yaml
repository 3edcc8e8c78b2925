id: grant-the-vote
title: Grant the vote?
summary: You are node2. Decide which candidates get your vote.
level: beginner
needs: [election]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: node
  order: 20
  node: node2
  say: You are [node2](@node2). Vote requests are on their way to you.
  decisions:
    - do: [timeout: node1, timeout: node3]
      ask: vote
      message: {from: node1}
      why: You have not voted in term 1, and node1's log is as up to date as yours.
    - ask: vote
      why: You already voted for node1 in term 1, and a node votes once per term.
    - do: [timeout: node3]
      ask: vote
      why: Term 2 is a new term, so you can vote again.
  hints:
    - Compare the request's term with yours, then look at `votedFor`.
  success: Each node votes once per term, so a term has at most one leader.
