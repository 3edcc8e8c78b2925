id: two-majorities
title: Create two separate majorities
summary: Membership changes are allowed to overlap. Use that to lose a committed write.
level: advanced
needs: [changing-members]
cluster:
  nodes: 4
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [overlapping-configurations]}
challenge:
  kind: break
  say: |
    These nodes have a bug: a new leader may change the membership before it
    has committed an entry from its own term. node1 began adding node5, but
    only those two know about it. Now node2 is the leader of the original
    four. Make the cluster lose a committed write.
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - heartbeat: node1
    - settle: true
    - add_node: node5
    - partition: [[node1, node5], [node2, node3, node4]]
    - settle: true
    - heal: [node1, node2]
    - timeout: node2
    - settle: true
    - cut: [node1, node2]
  allow: [partition, remove_node, write, timeout, heartbeat, isolate, heal]
  goals:
    - text: Commit a new write
      expect: {reply: {ok: true}}
    - text: Elect a leader that lacks a committed entry
      expect: {violations: [Leader Completeness]}
    - text: Commit another entry in place of your write
      expect: {lost_write: true}
  hints:
    - node1 needs three of its five members. If node2 removes a member, it needs only two of three.
    - Find a majority for each configuration so that the two have no node in common. Move node4 to node1's side first.
    - Partition node2 and node3 from the rest. Remove node1, and send node2 a write. Then time out node1 and send it a write.
  success: |
    Each new configuration differed from the original by one node, but they
    differed from each other by two, so their majorities did not have to
    overlap. The fix, published in 2015, makes a leader commit an entry from
    its own term before it changes the membership. That entry would have
    reached three of the original four nodes, and node1 could not have won.
  solution:
    - partition: [[node1, node4, node5], [node2, node3]]
    - remove_node: node1
    - settle: true
    - write: {key: y, value: 2, to: node2}
    - settle: true
    - timeout: node1
    - settle: true
    - write: {key: z, value: 3, to: node1}
    - settle: true
