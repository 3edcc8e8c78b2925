title: 造成选票瓜分
summary: 两个候选人各得两票，都没能当选。
steps:
  - title: 你的任务
    say: |
      有四个节点。让 node1 和 node2 都成为任期 1 的候选人。让 node3 投票给 node1，node4 投票给 node2，造成选票瓜分。
