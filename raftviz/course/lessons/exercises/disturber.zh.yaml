title: 扰乱正常的领导者
summary: 一个节点在分区后重新连上，迫使正常的领导者退位。
steps:
  - title: 你的任务
    say: |
      有三个节点。先让 node1 成为领导者，再把 node3 隔离一段时间。node3 重新连上后，应当迫使正常的领导者退位，使集群没有领导者。（做完后在 `cluster` 里加上 `options: {pre_vote: true}`。为什么这次 node1 一直是领导者？）
