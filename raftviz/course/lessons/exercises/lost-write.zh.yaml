title: 让一次写入消失
summary: 一次写入从所有日志中消失，却没有违反安全性。
steps:
  - title: 你的任务
    say: |
      有三个节点。让 Ann（`client: ann`）向领导者 node1 写入 x=1，再让这个条目消失。最后三份日志里都应当只有 Ben（`client: ben`）写入的 x=2。不得违反任何安全性质。
