title: 在 ZAB 里让 node3 当选
summary: node3 遇到平局必输，抢先超时也没有用。请让它成为领导者。
challenge:
  say: node1 是 ZAB 的领导者。请让 node3 取代它。在 raftviz 里，历史相同时编号最小的节点胜出，而跟随者要自己超时后才会参加选举。
  goals:
    - 让另一个节点投票给 node3
    - 让 node3 成为领导者
  hints:
    - 节点投给历史最新的节点，不管是谁发起了选举。
    - node3 需要一个 node2 没有的事务，而且 node1 不能参加选举。
    - 让 node2 崩溃，发送一次写入。然后让 node1 崩溃，重启 node2，让 node3 超时。
  success: |
    node3 在它的多数派里历史最新，所以尽管编号吃亏，还是当选了。任何多数派里都有节点存着全部已提交的事务，因此按这条规则选出的领导者也有它们。在 Raft 里，node3 即使日志相同，只要抢先超时就能当选。
