# The texts of lectures.yaml in Chinese.
- title: Raft 一讲
  summary: 它保证了什么
  lectures:
    - title: Raft 概览
      lessons:
        - ask: 变更写入自己的磁盘后，node1 就可以说“完成”吗？
          first_answer: 可以，磁盘很可靠。
        - ask: 在三个节点的集群中，当选需要几票？
          first_answer: 三票，这样才保险。
        - ask: 客户端没有得到回复，它能知道什么？
          first_answer: 写入丢了。
        - &two-sides
          ask: 在哪一侧，写入还能被提交？
          first_answer: 领导者那一侧。
        - &partition
          ask: node2 的回复到达时，谁会知道这个条目已经提交？
          first_answer: node1 和 node2，因为两个都有它。
        - &log-repair
          ask: 要修复 f 的日志，L 得回退多远？
          first_answer: 退到日志的开头。
        - &figure-8
          ask: 五个节点中有三个存有先前任期的一个条目。S1 为什么不可以提交它？
          first_answer: 可以提交，三个就是多数派。

- title: Raft 两讲
  summary: 它如何工作
  lectures:
    - &election
      title: 第一讲：领导者选举
      lessons:
        - ask: 五个节点中，可以有几个出故障？
          first_answer: 一个，或者三个。
        - ask: node2 投票给谁？
          first_answer: 先等一等，看还有谁来请求。
        - ask: node3 的日志较短。node2 投票给谁？
          first_answer: 给 node3，先到先得。
        - *partition
        - ask: node3 的日志已经落后。它还能扰乱领导者吗？
          first_answer: 不能，因为它赢不了选举。
    - &replication
      title: 第二讲：日志复制
      lessons:
        - *two-sides
        - *log-repair
        - ask: 这些日志中，哪一份是任何节点都不可能有的？
          first_answer: 1 1 4 4，因为缺了任期 2 和 3。
        - *figure-8

- title: Raft 四讲
  summary: 从选举到对外提供服务
  lectures:
    - *election
    - *replication
    - title: 第三讲：定时器与磁盘
      lessons:
        - ask: 候选人已经赢不了，节点可以收回投给它的票吗？
          first_answer: 可以，这样就能打破平局。
        - ask: 如果所有节点的选举超时都相同，会怎样？
          first_answer: 没什么，总有一个节点最先。
        - ask: 断开的节点回来时，正常的领导者会怎样？
          first_answer: 不会怎样，它有多数派。
        - ask: 节点可以先回复，稍后再持久化自己的选票吗？
          first_answer: 可以，哪会恰好在这中间崩溃呢？
        - ask: 节点保存了自己的状态机。它可以丢弃哪些日志条目？
          first_answer: 只有所有节点都已存下的那些。
    - title: 第四讲：对外提供服务
      lessons:
        - ask: Ann 没有得到回复。这说明了什么？
          first_answer: 说明请求失败了。
        - ask: 领导者可以直接用本地状态处理读取吗？
          first_answer: 可以，所有写入它都有。
        - ask: Bob 的读取与 Ann 写入 2 是并发的。他可能读到什么？
          first_answer: 只能是 2，因为她的写入先开始。
        - ask: 两个节点同时加入，会出什么问题？
          first_answer: 没有问题，反正都需要多数派。

- title: Paxos 一讲
  summary: 给学过 Raft 的班级
  lectures:
    - title: Paxos 协议
      lessons:
        - &one-value
          ask: node2 的回复还在路上。茶选定了吗？
          first_answer: 没有，node1 还不知道。
        - &promises
          ask: node3 已承诺提案编号 11。它还可以承诺 12 吗？
          first_answer: 不可以，它答应过了。
        - &highest-ballot
          ask: 运行着的 node1、node2 和 node3 分别有茶、茶和咖啡。node1 必须提议哪个？
          first_answer: 茶，二比一。
        - &duelling-proposers
          ask: 现在两个节点都提议茶。它们的对决结束了吗？
          first_answer: 结束了，它们意见一致。
        - &log-of-decisions
          ask: node1 是领导者，Ann 向它写入。node1 首先要做什么？
          first_answer: 为这次写入收集承诺。
    - title: 时间充裕时：ZAB，以及三种协议的对照
      lessons:
        - ask: node1 有了三票。它可以接受写入吗？
          first_answer: 可以，它有多数派。
        - ask: 多数节点有 w=4，而 node1 没有。在哪种协议里，node1 能成为下一任领导者？
          first_answer: 都不能。
        - ask: ZAB 发送的消息最多。由此能得出什么？
          first_answer: ZAB 的代价总是最大。

- title: 为什么需要共识
  summary: 为课程收尾的一讲
  lectures:
    - title: 为什么需要共识？
      lessons:
        - ask: 备份节点收不到主节点的消息了。这时接管安全吗？
          first_answer: 安全，只要等得够久。
        - ask: 所有参与者都投了赞成票，协调者却停机了。没有它，参与者可以提交吗？
          first_answer: 可以，大家都同意了。
        - ask: 五个节点中有一个说谎。一个任期会出现两个领导者吗？
          first_answer: 不会，四个诚实节点的票数更多。

- title: Paxos 两讲
  summary: 给没学过 Raft 的班级
  lectures:
    - title: 第一讲：选定一个值
      lessons:
        - *one-value
        - *promises
        - *highest-ballot
        - ask: B 和 C 已接受 4 号提案的咖啡。A 还能接受 2 号提案的茶吗？
          first_answer: 不能，咖啡已经选定了。
    - title: 第二讲：进展与日志
      lessons:
        - *duelling-proposers
        - ask: 没有节点崩溃，也没有消息丢失。Paxos 一定能做出决定吗？
          first_answer: 一定能，因为什么故障也没有。
        - *log-of-decisions
        - ask: 槽位 2 已选定，槽位 1 还没有。node1 可以应用槽位 2 吗？
          first_answer: 可以，选定的值不会再变。
