# Answers to the questions that some exercises ask, shown with their solutions.
two-leaders:
  en: |
    **Only node2.** A majority voted for it. Those nodes are now in term 2
    and reject requests from term 1, so node1 can no longer replicate a
    new entry to three nodes.
  zh: |
    **只有 node2**。它得到了多数派的选票。这些节点已经进入任期 2，会拒绝任期 1 的请求，所以 node1 再也无法把新条目复制到三个节点上。

longest-log:
  en: |
    **The term of the last entry, which is compared first.** node1's last
    entry is from term 1 and theirs is from term 2, so their logs are more
    up to date. The longer log wins only if the last terms are equal (Raft
    §5.4.1).
  zh: |
    **先比较最后一个条目的任期**。node1 最后一个条目的任期是 1，另外两个节点的是 2，所以它们的日志更新。只有这个任期相同时，才比较日志的长度（Raft §5.4.1）。

disturber:
  en: |
    **With PreVote, node3 first asks whether it could win, without
    incrementing its term.** node1 is the leader and node2 has just heard
    from it, so both say no. No node moves to a higher term, and node1
    remains the leader (dissertation §9.6).
  zh: |
    **有了 PreVote，node3 会先询问自己能否当选，而不增加任期**。node1 是领导者，node2 刚收到过它的消息，所以两者都回答“不能”。没有节点进入更高的任期，node1 仍是领导者（博士论文 §9.6）。
