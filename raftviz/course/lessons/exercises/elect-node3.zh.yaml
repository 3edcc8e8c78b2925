title: 让 node3 成为领导者
summary: node3 得到另外两个节点的选票，赢得选举。
steps:
  - title: 你的任务
    say: |
      有三个节点，还没有领导者。让 node3 得到另外两个节点的选票，成为任期 1 的领导者。（`timeout` 触发一个节点的选举定时器，`settle` 送达所有消息。）
