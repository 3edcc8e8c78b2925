title: 这一票投不投？
summary: 你是 node2。请决定把票投给哪些候选者。
challenge:
  say: 你是 [node2](@node2)。投票请求正在向你发来。
  decisions:
    - why: 你在任期 1 还没有投过票，而且 node1 的日志和你的一样新。
    - why: 你在任期 1 已经把票投给了 node1，每个节点在一个任期内只投一票。
    - why: 任期 2 是新的任期，所以你可以再次投票。
  hints:
    - 先比较请求的任期和你的任期，再看 `votedFor`。
  success: 每个节点在一个任期内只投一票，所以一个任期最多只有一个领导者。
