# A run for each bug of Paxos. `BugRun` in runs.py describes the keys.

forget-promise:
  cluster: {nodes: 3}
  matters: {kind: persisted, node: node2}
  then:
    - write: {key: x, value: 3, to: node3}
    - deliver: {to: node2}
    - crash: node2
    - restart: node2
    - isolate: node3
    - write: {key: x, value: 1, to: node1}
    - settle: true

forget-acceptance:
  cluster: {nodes: 3}
  setup:
    - isolate: node3
    - write: {key: x, value: 1, to: node1}
  matters: {kind: persisted, node: node1}
  then:
    - settle: true
    - crash: node2
    - restart: node2
    - heal: true
    - isolate: node1
    - write: {key: x, value: 2, to: node2}
    - settle: true

accept-below-promise:
  cluster: {nodes: 3}
  setup:
    - write: {key: x, value: 1, to: node1}
    - deliver: {to: node2}
    - deliver: {to: node1}
    - write: {key: x, value: 2, to: node2}
  matters: {kind: accepted, node: node2}
  then:
    - settle: true

own-value-first:
  cluster: {nodes: 3}
  setup:
    - isolate: node3
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - heal: true
    - write: {key: x, value: 3, to: node3}
  matters: {kind: accepted, node: node3}
  then:
    - settle: true

# Two acceptors report x=1, and only one reports x=2, which was chosen in a higher ballot.
most-copies-win:
  cluster: {nodes: 5, timing: {latency: [10, 10]}}
  setup:
    - write: {key: x, value: 1, to: node1}
    - deliver: {to: [node2, node3]}
    - deliver: {to: node1}
    - partition: [[node1, node2], [node3, node4, node5]]
    - settle: true
    - write: {key: x, value: 2, to: node5}
    - settle: true
    - heal: true
    - partition: [[node1, node2, node3], [node4, node5]]
    - timeout: node1
  matters: {kind: accepted, node: node1}
  then:
    - settle: true

shared-ballots:
  cluster: {nodes: 3}
  setup:
    - write: {key: x, value: 1, to: node1}
  matters: {kind: promised, node: node2}
  then:
    - write: {key: x, value: 2, to: node2}
    - settle: true

use-closed-ballot:
  cluster: {nodes: 3}
  setup:
    - write: {key: x, value: 1, to: node1}
    - deliver: {to: node3}
    - write: {key: x, value: 2, to: node2}
  matters: {kind: message_delivered, node: node1, type: Prepare}
  then:
    - deliver: {to: node1, type: Prepare, reply: false}
    - deliver: {to: node1}

# With three nodes, a proposer would decide alone, and never count a reply.
majority-minus-one:
  cluster: {nodes: 4}
  setup:
    - partition: [[node1, node2], [node3, node4]]
    - write: {key: x, value: 1, to: node1}
  matters: {kind: role_changed, node: node1}
  then:
    - settle: true
    - write: {key: x, value: 2, to: node3}
    - settle: true

accept-without-promise:
  cluster: {nodes: 5}
  setup:
    - write: {key: x, value: 1, to: node1}
    - deliver: {to: [node4, node5]}
    - drop: {from: node1}
    - deliver: {to: node1}
    - write: {key: x, value: 2, to: node2}
    - drop: {from: node2, to: [node1, node5]}
    - deliver: {from: node2}
    - deliver: {to: node2, type: Prepare}
  matters: {kind: accepted, node: node5}
  then:
    - deliver: {from: node2, to: [node3, node5]}
    - deliver: {from: node1, to: node5}
    - drop: all
    - partition: [[node1, node4, node5], [node2, node3]]
    - write: {key: x, value: 4, to: node4}
    - settle: true

restart-with-promised-ballot:
  cluster: {nodes: 3}
  setup:
    - write: {key: x, value: 1, to: node1}
    - deliver: {to: node2}
    - deliver: {to: node1}
    - isolate: node1
    - write: {key: x, value: 3, to: node3}
    - settle: true
    - timeout: node1
    - crash: node1
  matters: {kind: ballot_replaced, node: node1}
  then:
    - restart: node1
    - heal: true
    - isolate: node3
    - write: {key: x, value: 1, to: node1}
    - settle: true
