title: 制造一次过期读
summary: 客户端读到一个已被覆盖的值。
steps:
  - title: 你的任务
    say: |
      有三个节点。让 node1 成为领导者，把 x 先设为 1，再设为 2。然后让 Ann（`client: ann`）直接从 node3 的本地存储读取 x（`read` 加上 `mode: local`）。她读到的应当仍是 1。
