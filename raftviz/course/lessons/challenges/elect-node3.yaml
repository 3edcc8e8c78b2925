id: elect-node3
title: Make node3 the leader
summary: node3 wins an election with votes from both of the other nodes.
level: beginner
needs: [election]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: make
  say: |
    Three nodes have just started, and none of them is the leader. Get node3
    elected. Timers expire only when you fire them.
  allow: [timeout]
  goals:
    - text: Make node3 a candidate
      expect: {node3: {state: candidate}}
    - text: Have node3 win with votes from both other nodes
      expect: {leader: node3, count: {exactly: 3, votedFor: node3}}
  hints:
    - What does a follower do when it has not heard from a leader for a while?
    - A follower starts an election when its election timer expires.
    - Click node3 and time it out. Then watch the votes arrive.
  success: |
    node3 started a new term, voted for itself and asked the others for their votes. They granted them because they had
    not voted in that term and node3's log was as up to date as theirs. Two of three votes are a majority, so node3 was
    already the leader when the last vote arrived.
  solution:
    - timeout: node3
    - settle: true
