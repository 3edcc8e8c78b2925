id: zab-follower
title: Follow a ZAB leader
summary: You are a ZAB node, from the first election to a change of leader.
level: advanced
needs: [four-phases]
cluster: {protocol: zab, nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: node
  node: node2
  say: |
    You are node2, and the cluster is looking for its first leader. In
    raftviz, the lowest id wins when histories are equal.
  decisions:
    - do: [{timeout: node2}, {timeout: node3}, {drop: {to: node1}}]
      ask: vote
      message: {from: node3}
      say: You have voted for yourself. node3 announces that it votes for node3. All histories are empty.
      why: |
        The histories are equal and your id is lower than node3's, so you keep
        your vote.
    - do: [{drop: all}, {timeout: node1}]
      ask: vote
      say: In the same round, node1 announces that it votes for node1.
      why: |
        The histories are equal and node1 has the lower id, so you switch to
        node1. Unlike in Raft, a node can change its vote during an election.
    - do:
        - settle: true
        - write: {key: x, value: 1, client: ann}
        - drop: {to: node2}
        - write: {key: y, value: 2, client: ben}
      ask: ack
      say: node1 is now the leader for epoch 1. It proposes transaction 1-2, but its proposal for 1-1 never reached you.
      why: |
        Storing 1-2 would leave a gap in your history. An acknowledgment covers
        all earlier transactions, so you cannot send one.
    - do:
        - settle: true
        - isolate: node1
        - timeout: node2
        - drop: all
        - timeout: node3
      ask: vote
      say: node1 is cut off, and you vote for yourself in a new election. node3, whose history ends with 1-2, votes for node3.
      why: |
        node3's history is more recent than yours, so you switch to node3. Ids
        only break ties.
    - do: [{advance: 70}]
      ask: epoch
      say: node3 has won the vote and proposes epoch 2.
      why: |
        Epoch 2 is later than any epoch that you have accepted. From now on,
        you ignore proposals from epoch 1.
    - do:
        - heal: true
        - write: {key: z, value: 3, to: node1, client: cleo}
      ask: ack
      message: {from: node1}
      say: The network heals. node1 still thinks it is the leader, and proposes transaction 1-3.
      why: |
        You have accepted epoch 2, so you ignore the leader of epoch 1. node3
        has done the same, so 1-3 can never commit.
  hints:
    - In an election, compare the two candidates. For a proposal, check the epoch and the preceding transaction.
    - Switch your vote to a candidate with a more recent history, or with an equal history and a lower id.
    - Accept an epoch that is later than yours. Store a proposal only if it is from your current leader and leaves no gap.
  success: |
    In ZooKeeper's election, votes move to the node with the most recent
    history. Accepting a new epoch shuts out earlier leaders, much like a
    promise in Paxos. Followers store transactions strictly in order, so a
    history never has gaps.
