id: commit-or-wait
title: Commit or wait
summary: You are a Raft leader. Decide which acknowledgments let you commit.
level: advanced
needs: [figure-8]
cluster: {nodes: 5, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: node
  node: node1
  say: |
    You are node1, the leader of five nodes. node4 and node5 are down. As each
    reply arrives, decide whether your `commitIndex` advances.
  setup:
    - timeout: node1
    - settle: true
    - crash: node4
    - crash: node5
  decisions:
    - do:
        - write: {key: x, value: 1, client: ann}
        - advance: 12
        - duplicate: {from: node2}
      ask: commit
      message: {from: node2}
      say: You have sent x=1 to your followers. node2 acknowledges it.
      why: |
        You know of two replicas, yours and node2's. That is two of the three
        running nodes, but you need a majority of all five.
    - do: [{delay: {messages: {from: node3}, by: 10}}]
      ask: commit
      message: {from: node2}
      say: A second acknowledgment of x=1 arrives, again from node2.
      why: |
        The network duplicated the reply. You count nodes, not replies, so you
        still know of only two replicas.
    - do: [{advance: 1}]
      ask: commit
      message: {from: node3}
      say: node3 acknowledges x=1.
      why: |
        Three of five nodes, including you, now store x=1, and it is from your
        current term. You commit it and reply to the client.
    - do:
        - write: {key: y, value: 2, client: ben}
        - drop: all
        - timeout: node2
        - settle: true
        - timeout: node1
        - advance: 60
        - deliver: {from: node2}
      ask: commit
      message: {from: node3}
      say: |
        You appended y=2 in term 1, lost your leadership, and were elected
        again in term 3. node2 has acknowledged y=2, and now node3 does.
      why: |
        y=2 is on a majority, but it is from an earlier term. A leader commits
        by counting replicas only for entries from its current term, because
        an older entry on a majority can still be overwritten, as in Figure 8.
    - do:
        - write: {key: z, value: 3, client: cleo}
        - advance: 12
        - deliver: {from: node2}
      ask: commit
      message: {from: node3}
      say: You append z=3 in term 3. node2 has acknowledged it, and now node3 does.
      why: |
        z=3 is from your current term and is on a majority, so you commit it.
        That also commits every entry before it, including y=2.
  hints:
    - Count the nodes that you know have the entry, including yourself.
    - A majority is three nodes, however many are down. Check the entry's term too.
    - Commit when three different nodes store an entry from your current term.
  success: |
    A leader commits an entry once a majority of the whole cluster stores it,
    provided that the entry is from its current term. Entries from earlier
    terms commit indirectly, along with a later one. This is why a new leader
    usually appends a no-op entry right away.
