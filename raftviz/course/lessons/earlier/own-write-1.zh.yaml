# The texts of own-write-1.yaml in Chinese.
title: 读己之写
summary: 第 8 步的第一版。
steps:
  - title: 先赶上，再回复
    say: |
      保存这次运行时，raftviz 还没有跟随者读取，所以 node2 既不会询问领导者，也不会等待。我们只是手动排出同样的顺序。

      链路恢复，Ann 的朋友 Bob 从 node1 读取。node1 用一轮心跳确认自己仍是领导者，这轮心跳也让 node2 得知[条目 3](@node2.log.3) 已提交。等 node2 应用之后，我们才发出 Ann 的普通本地读取，她[看到 {node2.stateMachine.photo}](@node2.stateMachine)（狗）。真正的跟随者读取会自己保证这个顺序。
    notes: |
      Bob 的读取代替了 node2 向领导者发出的询问。Ann 读到新值，只是因为脚本在那之后才发出她的读取。在 etcd 中，跟随者确实会向领导者索取读索引，并等到自己应用到该索引。
