# The pool of the kind `rule-change`. `Change` in rule_change.py describes the fields, and the catalog has the wording.
# A seed selects a change by its position, so adding, removing or moving one needs a new generator version.

- id: clear-vote
  answer: unsafe
  nodes: 3
  options: {bugs: [clear-vote-on-append]}
  commands:
    - cut: [node1, node3]
    - timeout: node1
    - timeout: node3
    - deliver: {from: node1, to: node2}
    - deliver: {from: node2, to: node1}
    - deliver: {from: node1, to: node2}
    - settle: true

- id: commit-on-half
  answer: correct
  nodes: 4
  options: {commit_quorum: 2}

- id: stop-at-older-term
  answer: stall
  nodes: 3
  options: {bugs: [stop-at-older-term]}
  prelude: &elect
    - timeout: node1
    - settle: true
  commands:
    - write: {key: x, value: 1}
    - deliver: {from: node1}
    - crash: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2}
    - settle: true

- id: longest-log
  answer: unsafe
  nodes: 3
  options: {bugs: [longest-log-wins]}
  prelude:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: 1}
    - write: {key: x, value: 2}
    - timeout: node2
    - settle: true
  commands:
    - write: {key: x, value: 3, to: node2}
    - settle: true
    - crash: node2
    - heal: true
    - heartbeat: node1
    - settle: true
    - timeout: node1
    - settle: true

- id: promised-ballot
  answer: unsafe
  protocol: paxos
  nodes: &roles [P1, P2, A, B, C]
  original: &three_acceptors {proposers: [P1, P2], acceptors: [A, B, C]}
  options: {bugs: [restart-with-promised-ballot]}
  prelude:
    - propose: {node: P1, ballot: 1, value: X, client: ann}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - deliver: {type: Accept, to: A}
    - drop: all
  commands:
    - partition: [[P1, A], [P2, B, C]]
    - propose: {node: P2, ballot: 2, value: Y, client: bob}
    - settle: true
    - propose: {node: P1, ballot: 3}
    - settle: true
    - crash: A
    - restart: A
    - partition: [[P1, A, B], [P2, C]]
    - propose: {node: P1, ballot: 4}
    - settle: true

- id: follower-reads
  answer: correct
  nodes: 3
  options: {read_mode: follower, noop_on_election: true}

- id: one-entry
  answer: correct
  nodes: 3
  options: {max_entries_per_append: 1}

- id: duplicates-on-arrival
  answer: unsafe
  nodes: 3
  original: {client_sessions: true}
  options: {bugs: [deduplicate-on-arrival]}
  prelude: *elect
  commands:
    - write: {key: x, value: 1, client: ann}
    - cas: {key: x, expected: 1, value: 2, client: bob}
    - retry: {client: ann}
    - settle: true
    - read: {key: x, client: bob}
    - settle: true
    - check: linearizability

- id: paxos-two-four
  answer: stall
  protocol: paxos
  nodes: 5
  options: {election_quorum: 2, commit_quorum: 4}
  commands:
    - crash: node4
    - crash: node5
    - write: {key: x, value: X, to: node1}
    - settle: true

- id: commit-old-terms
  answer: unsafe
  nodes: 3
  options: {bugs: [commit-old-terms]}
  prelude:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1}
    - drop: all
    - timeout: node3
    - deliver: {type: RequestVote, reply: false}
    - deliver: {type: RequestVote, reply: true}
    - write: {key: x, value: 2, to: node3}
    - drop: all
    - crash: node3
  commands:
    - timeout: node1
    - settle: true
    - crash: node1
    - restart: node3
    - timeout: node3
    - settle: true
    - timeout: node3
    - settle: true

- id: eager-snapshots
  answer: correct
  nodes: 3
  options: {snapshot_threshold: 1}

- id: same-timeouts
  answer: stall
  nodes: 3
  timers: auto
  options: {election_timeouts: {node1: 150, node2: 150, node3: 150}}
  commands:
    - advance: 640

- id: most-copies
  answer: unsafe
  protocol: paxos
  nodes: 5
  options: {bugs: [most-copies-win]}
  prelude:
    - propose: {node: node1, ballot: 1, value: X, client: ann}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - deliver: {type: Accept, to: node2}
    - drop: all
  commands:
    - partition: [[node1, node2], [node3, node4, node5]]
    - propose: {node: node5, ballot: 2, value: Y, client: bob}
    - settle: true
    - partition: [[node1, node2, node3], [node4, node5]]
    - propose: {node: node1, ballot: 3}
    - settle: true

- id: truncate-always
  answer: unsafe
  nodes: 3
  options: {bugs: [truncate-always]}
  prelude: *elect
  commands:
    - isolate: node3
    - write: {key: x, value: 1}
    - delay: {messages: {to: node2}, by: 30}
    - write: {key: x, value: 2}
    - settle: true
    - crash: node1
    - heal: true
    - timeout: node2
    - settle: true

- id: pre-vote-check-quorum
  answer: correct
  nodes: 5
  options: {pre_vote: true, check_quorum: true}

- id: raft-two-four
  answer: unsafe
  nodes: 5
  options: {election_quorum: 2, commit_quorum: 4}
  commands:
    - partition: [[node1, node2], [node3, node4, node5]]
    - timeout: node1
    - timeout: node3
    - settle: true

- id: skip-a-term
  answer: correct
  nodes: 3
  options: {conflict_hints: true}

- id: leave-gap
  answer: stall
  protocol: multipaxos
  nodes: 3
  options: {bugs: [leave-gap]}
  prelude: *elect
  commands:
    - write: {key: x, value: 1}
    - drop: all
    - write: {key: x, value: 2}
    - settle: true
    - crash: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 3, to: node2}
    - settle: true

- id: accept-on-half
  answer: correct
  protocol: multipaxos
  nodes: 4
  options: {commit_quorum: 2}

- id: forget-vote
  answer: unsafe
  nodes: 3
  options: {bugs: [forget-vote]}
  commands:
    - cut: [node1, node3]
    - timeout: node1
    - settle: true
    - crash: node2
    - restart: node2
    - timeout: node3
    - settle: true

- id: unconfirmed-reads
  answer: unsafe
  nodes: 3
  options: {bugs: [stale-local-read]}
  prelude:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
  commands:
    - isolate: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2, client: ann}
    - settle: true
    - read: {key: x, to: node1, client: bob}
    - check: linearizability

- id: pre-vote-alone
  answer: stall
  nodes: 5
  timers: auto
  options: {pre_vote: true}
  prelude:
    - timeout: node1
    - settle: true
    - crash: node5
  commands:
    - cut: [node1, node3]
    - cut: [node1, node4]
    - write: {key: x, value: 1}
    - advance: 500

- id: accept-without-promise
  answer: unsafe
  protocol: paxos
  nodes: *roles
  original: *three_acceptors
  options: {bugs: [accept-without-promise]}
  prelude:
    - propose: {node: P1, ballot: 1, value: X, client: ann}
    - drop: {to: C}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - drop: {to: [A, B]}
    - delay: {messages: {to: C}, by: 50}
  commands:
    - propose: {node: P2, ballot: 2, value: Y, client: bob}
    - drop: {from: P2, to: C}
    - deliver: {type: Prepare, reply: false}
    - deliver: {type: Prepare, reply: true}
    - drop: {from: P2, to: A}
    - settle: true
    - isolate: B
    - propose: {node: P1, ballot: 3}
    - settle: true

- id: no-op
  answer: correct
  nodes: 5
  options: {noop_on_election: true}
