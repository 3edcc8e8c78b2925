# A run for each bug of ZAB. `BugRun` in runs.py describes the keys.

share-epoch:
  cluster: {nodes: 3}
  setup:
    - isolate: node2
    - timeout: node1
    - deliver: {to: node3}
    - cut: {from: node1, to: node3}
    - settle: true
    - heal: true
    - isolate: node1
    - timeout: node3
    - deliver: {to: node2}
    - deliver: {to: node3}
    - cut: {from: node2, to: node3}
    - settle: true
    - heal: true
    - isolate: node2
    - timeout: node3
    - deliver: {to: node1, type: Notification}
    - deliver: {to: node3, type: Notification}
    - deliver: {to: node1, type: FollowerInfo}
    - deliver: {to: node3, type: LeaderInfo}
    - cut: {from: node1, to: node3}
    - settle: true
    - heal: true
    - isolate: node1
    - timeout: node3
  matters: {kind: message_sent, node: node3, type: LeaderInfo}
  then:
    - settle: true
    - heal: true
    - isolate: node2
    - timeout: node3
    - settle: true

cut-again:
  cluster: {nodes: 3}
  setup:
    - crash: node2
    - timeout: node1
    - settle: true
    - restart: node2
    - timeout: node2
    - deliver: {to: node1, type: Notification}
    - deliver: {to: node3, type: Notification}
    - deliver: {to: node2, type: Notification}
    - deliver: {to: node1, type: FollowerInfo}
    - deliver: {to: node2, type: LeaderInfo}
    - deliver: {to: node1, type: LeaderInfo}
    - delay: {messages: {type: NewLeader, to: node2}, by: 500}
    - duplicate: {type: NewLeader, to: node2}
    - advance: 100
    - crash: node3
    - write: {key: x, value: 1, to: node1}
    - advance: 100
  matters: {kind: log_truncated, node: node2}
  then:
    - settle: true
    - crash: node1
    - restart: node3
    - timeout: node2
    - timeout: node3
    - settle: true
    - write: {key: x, value: 2, to: node2}
    - settle: true
    - write: {key: x, value: 3, to: node2}
    - settle: true

store-after-gap:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - drop: {to: node3}
    - write: {key: x, value: 2, to: node1}
  matters: {kind: log_appended, node: node3}
  then:
    - settle: true

store-too-early:
  cluster: {nodes: 3}
  setup:
    - crash: node3
    - timeout: node1
    - settle: true
    - restart: node3
    - timeout: node3
    - deliver: {to: node1, type: Notification}
    - deliver: {to: node2, type: Notification}
    - deliver: {to: node3, type: Notification}
    - deliver: {to: node1, type: FollowerInfo}
    - deliver: {to: node3, type: LeaderInfo}
    - deliver: {to: node1, type: LeaderInfo}
    - write: {key: x, value: 1, to: node1}
  matters: {kind: log_appended, node: node3}
  then:
    - deliver: {to: node3, type: Proposal}

epoch-before-history:
  cluster: {nodes: 3}
  setup:
    - crash: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - crash: node1
    - restart: node3
    - timeout: node2
    - timeout: node3
  matters: {kind: message_delivered, node: node3, type: NewLeader}
  then:
    - advance: 155
    - crash: node2
    - crash: node3
    - restart: node1
    - restart: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 2, to: node3}
    - settle: true

forget-log-tail:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
  matters: {kind: persisted, node: node1}
  then:
    - write: {key: x, value: 1, to: node1}
    - settle: true

majority-minus-one:
  cluster: {nodes: 3}
  setup:
    - isolate: node2
  matters: {kind: role_changed, node: node2, to: leader}
  then:
    - timeout: node2
    - settle: true
    - timeout: node1
    - settle: true

stale-local-read:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1, client: ann}
    - settle: true
    - isolate: node1
    - timeout: node2
    - timeout: node3
    - settle: true
    - write: {key: x, value: 2, to: node2, client: ann}
    - settle: true
  matters: {kind: client_reply, node: node1}
  then:
    - read: {key: x, to: node1, client: bob}
    - check: linearizability

# Four more Pings reach node3 while it rejoins.
resync-on-every-ping:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - crash: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - restart: node3
    - heartbeat: node1
    - deliver: {to: node3}
  matters: {kind: message_delivered, node: node3, type: Ping}
  then:
    - heartbeat: node1
    - advance: 2
    - heartbeat: node1
    - advance: 2
    - heartbeat: node1
    - advance: 2
    - heartbeat: node1
    - advance: 2
    - advance: 39

# Ann writes 2, and then reads from node3, which has missed that write.
ignore-client-zxid:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1, client: ann}
    - settle: true
    - isolate: node3
    - write: {key: x, value: 2, to: node1, client: ann}
    - settle: true
  matters: {kind: client_reply, node: node3}
  then:
    - read: {key: x, to: node3, client: ann, mode: local}
    - check: linearizability

# node3 misses a write. A Ping reaches it while it rejoins, and then Bob reads from it.
broadcast-before-sync:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - crash: node3
    - write: {key: x, value: 1, to: node1, client: ann}
    - settle: true
    - restart: node3
    - timeout: node3
    - advance: 35
    - heartbeat: node1
  matters: {kind: role_changed, node: node3, to: follower}
  then:
    - advance: 10
    - read: {key: x, to: node3, client: bob, mode: local}
    - check: linearizability
