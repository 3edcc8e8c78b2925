# A run for each bug of Multi-Paxos. `BugRun` in runs.py describes the keys.

forget-promise:
  cluster: {nodes: 3}
  setup:
    - isolate: node1
  matters: {kind: persisted, node: node2}
  then:
    - timeout: node3
    - settle: true
    - crash: node2
    - restart: node2
    - heal: true
    - isolate: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - settle: true

forget-acceptance:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node3
  matters: {kind: persisted, node: node1}
  then:
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - crash: node2
    - restart: node2
    - heal: true
    - isolate: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2}
    - settle: true

accept-below-promise:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - timeout: node2
    - write: {key: x, value: 1, to: node1}
  matters: {kind: accepted, node: node2}
  then:
    - settle: true

own-value-first:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: 1, to: node1}
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2}
    - settle: true
    - heal: true
    - isolate: node2
    - heartbeat: node1
    - settle: true
    - timeout: node1
  matters: {kind: accepted, node: node1}
  then:
    - settle: true

# Two acceptors report x=1, and only one reports x=2, which was chosen in a higher ballot.
most-copies-win:
  cluster: {nodes: 5, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - partition: [[node1, node2], [node3, node4, node5]]
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - timeout: node5
    - settle: true
    - write: {key: x, value: 2, to: node5}
    - settle: true
    - heal: true
    - partition: [[node1, node2, node3], [node4, node5]]
    - heartbeat: node1
    - settle: true
    - timeout: node1
  matters: {kind: accepted, node: node1}
  then:
    - settle: true

shared-ballots:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
  matters: {kind: promised, node: node2}
  then:
    - timeout: node2
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - write: {key: x, value: 2, to: node2}

use-closed-ballot:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - deliver: {to: node3}
    - timeout: node2
  matters: {kind: message_delivered, node: node1, type: Prepare}
  then:
    - deliver: {to: node1, type: Prepare, reply: false}
    - deliver: {to: node1}
    - write: {key: x, value: 1, to: node1}

majority-minus-one:
  cluster: {nodes: 3}
  matters: {kind: role_changed, node: node1}
  then:
    - timeout: node1
    - timeout: node2
    - write: {key: x, value: 1, to: node1}
    - write: {key: x, value: 2, to: node2}

accept-without-promise:
  cluster: {nodes: 5}
  setup:
    - timeout: node1
    - deliver: {to: [node4, node5]}
    - drop: {from: node1}
    - deliver: {to: node1}
    - write: {key: x, value: 1, to: node1}
    - timeout: node2
    - drop: {from: node2, to: [node1, node5]}
    - deliver: {from: node2}
    - deliver: {to: node2, type: Prepare}
    - write: {key: x, value: 2, to: node2}
  matters: {kind: accepted, node: node5}
  then:
    - deliver: {from: node2, to: [node3, node5]}
    - deliver: {from: node1, to: node5}
    - drop: all
    - partition: [[node1, node4, node5], [node2, node3]]
    - timeout: node4
    - settle: true

restart-with-promised-ballot:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: 1, to: node1}
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2}
    - settle: true
    - heal: true
    - isolate: node2
    - heartbeat: node1
    - settle: true
    - isolate: node1
    - timeout: node1
    - crash: node1
  matters: {kind: ballot_replaced, node: node1}
  then:
    - restart: node1
    - heal: true
    - isolate: node2
    - timeout: node1
    - settle: true

keep-leading:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - timeout: node2
  matters: {kind: message_delivered, node: node1, type: Prepare}
  then:
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - write: {key: x, value: 2, to: node2}

trust-chosen-index:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: 1, to: node1}
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2}
    - settle: true
    - heal: true
    - heartbeat: node2
  matters: {kind: index_changed, node: node1}
  then:
    - settle: true

apply-over-gap:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - drop: {from: node1}
    - write: {key: x, value: 2, to: node1}
  matters: {kind: index_changed, node: node1}
  then:
    - settle: true

drop-gap:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - drop: {from: node1}
    - write: {key: x, value: 2, to: node1}
    - settle: true
    - isolate: node1
    - timeout: node2
  matters: {kind: accepted, node: node2}
  then:
    - settle: true
    - write: {key: x, value: 3, to: node2}

leave-gap:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - drop: {from: node1}
    - write: {key: x, value: 2, to: node1}
    - settle: true
    - isolate: node1
    - timeout: node2
  matters: {kind: accepted, node: node2}
  then:
    - settle: true
    - heal: true
    - heartbeat: node2
    - settle: true
    - write: {key: x, value: 3, to: node2}
    - settle: true

retry-twice:
  cluster: {nodes: 3, options: {client_sessions: true}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - write: {key: x, value: 2, client: bob}
    - settle: true
  matters: {kind: accepted, node: node1}
  then:
    - retry: {client: ann}
    - settle: true
    - read: {key: x, to: node1}
    - settle: true
    - check: linearizability

stale-local-read:
  cluster: {nodes: 3}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1, client: ann}
    - settle: true
    - isolate: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2, client: ann}
    - settle: true
  matters: {kind: client_reply, node: node1}
  then:
    - read: {key: x, to: node1, client: bob}
    - check: linearizability
