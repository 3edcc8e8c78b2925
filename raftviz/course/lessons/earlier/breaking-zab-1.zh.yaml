# The texts of breaking-zab-1.yaml in Chinese.
title: 攻破 ZAB
summary: 第 6 步的第一版。
steps:
  - title: 过期，但符合设计
    say: |
      sync 成功了，Bob 读到 [x=1](@node4.stateMachine)。Ann 的写入 x=2 在他发出请求之前就已完成，所以这段历史不是线性一致的。

      然而没有任何安全性质被违反。ZAB 保证的是写入的顺序，ZooKeeper 的手册也说明，即使在 sync 之后，读取仍可能过期。要读到最新的值，Bob 必须先完成一次写入，因为写入只有达到法定人数才能提交。
    notes: |
      在 raftviz 里，不带 `mode: local` 的 ZAB 读取会先提交一个空操作，效果与 Bob 先写入相同。ZooKeeper 没有这种读取模式。
