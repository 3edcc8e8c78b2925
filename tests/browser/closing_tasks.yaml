# One way to do each closing task of the course, for prove_closing_tasks.py. A task is a list of moves, and all messages are
# delivered after each move. A list of commands is one move. A task starts at the step that it links to, or else where the
# previous task ended. A task in the form of a mapping can also name its `step`, a `sandbox`, or a protocol to `compare` with.

moves:
  - &write {write: {key: x, value: 7, client: ann}}
  - &heal {heal: true}
  - &beat {heartbeat: leader}
  - &prevote {option: {pre_vote: true}}
  - &no-prevote {option: {pre_vote: false}}
  - &no-op {option: {noop_on_election: true}}
  - &sticky {option: {leader_stickiness: true}}
  - &sessions {option: {client_sessions: true}}
  - &play [option: {timers: auto}, advance: 800, option: {timers: manual}]
  - &elected {run_until: {leader: true, within: 5000}}
  - &drop {drop: all}

lessons:
  what-is-consensus:
    - [*write, crash: node1, *write]
    - [restart: node1, restart: node2, *beat, crash: leader, *play]
    - [isolate: leader, *write]
  election:
    - [[timeout: node2, timeout: node3]]
    - [crash: node1, timeout: node2]
    - [crash: node2, timeout: node3, timeout: node3]
  leader-crash:
    - [crash: node2, timeout: node3]
    - [option: {noop_on_election: false}, [*write, crash: node2], timeout: node3]
    - [isolate: node2, *write, crash: node2, timeout: node3, *heal, restart: node2, heartbeat: node3]
  two-sides:
    - [partition: [[node1, node2], [node3, node4], [node5]], timeout: node1, timeout: node4, timeout: node5]
    - [partition: [[node3, node4], [node1, node2, node5]], timeout: node1, write: {key: x, value: 7, to: node1}, write: {key: x, value: 8, to: node3}]
    - [isolate: node3, timeout: node1]
  why-majority:
    - [*heal, *beat]
    - {sandbox: nodes=5&election_quorum=4&commit_quorum=2, moves: [[*elected], [split: [2, 3], advance: 1000]]}
    - {sandbox: nodes=4&election_quorum=3&commit_quorum=2, moves: [[*elected], [crash: leader, advance: 1000]]}
  partition:
    - [isolate: node1, *write]
    - [cut: {from: node3, to: node1}, *write]
    - [timeout: node2, heartbeat: node1]
  partition-paper:
    - [cut: {from: node1, to: node3}, cut: {from: node2, to: node3}, *sticky, heartbeat: node1, timeout: node3]
    - [option: {leader_stickiness: false}, *prevote, heartbeat: node1, timeout: node3]
    - [*no-prevote, isolate: node3, timeout: node3]
  log-repair:
    - [timeout: d]
    - [option: {conflict_hints: true}, *beat]
    - [timeout: f]
  possible-logs:
    - null # It needs the page "Is this possible?".
    - [crash: node3, restart: node3, *heal, timeout: node3, timeout: node3]
    - [*heal, heartbeat: node3]
    - [*write, isolate: node1, *write, *write, timeout: node2, write: {key: y, value: 1, to: node2}]
  figure-8:
    - [crash: S1, restart: S5, *heal, timeout: S5, timeout: S5]
    - [*no-op, timeout: S2]
    - [timeout: S4]
  late-commit:
    - [partition: [[node1], [node2, node3, node4, node5]], timeout: node5]
    - [option: {bugs: [vote-without-log-check]}, partition: [[node1], [node2, node3, node4, node5]], timeout: node5, heartbeat: node1]
    - [read: {key: x, to: node1}]
  split-vote:
    - [crash: node2, [timeout: node1, timeout: node3]]
    - [crash: node2, restart: node2, [timeout: node1, timeout: node2, timeout: node3, timeout: node4]]
    - [[timeout: node1, drop: {to: node2}]]
  timers:
    - [[option: {timers: auto, heartbeat_interval: 400}, advance: 1000, option: {heartbeat_interval: 50}, *elected]]
    - [[network: {latency: [100, 100]}, crash: node1, advance: 1000]]
    - [[network: {latency: [12, 12]}, restart: node1, *elected, clock: {node: leader, rate: 0.2}, advance: 1000]]
    - [[*elected, crash: leader, *elected]]
  prevote:
    - [restart: node1, *beat, *no-prevote, isolate: node1, timeout: node1, timeout: node1, *heal, *beat]
    - [*prevote, *play, isolate: leader, *write]
    - [*heal, *beat, cut: {from: leader, to: node1}, timeout: node1]
  check-quorum:
    - [cut: {from: node1, to: node3}, *play]
    - [isolate: node3, *write, timer: {node: node3, name: check_quorum}]
    - [timeout: node2, timeout: node2]
  partial-connectivity:
    - [option: {pre_vote: false, check_quorum: false}, cut: {from: A, to: B}, *play]
    - [heal: {from: A, to: C}, heal: {from: C, to: A}, *play]
    - [crash: B, *play]
  half-dead-switch:
    - [*no-prevote, cut: [node1, node3], *write, *play, *write]
    - [*heal, cut: {from: node2, to: node3}, *play]
    - [*heal, *sticky, cut: [node1, node2], *play]
  leadership-transfer:
    - [crash: node2, *play]
    - [restart: node2, isolate: node2, transfer: {to: node2}, *play]
    - [*heal, *prevote, *play, transfer: {to: node1}]
  reordered-appends:
    - [[*heal, heartbeat: node1]]
    - [[duplicate: all]]
    - [[option: {bugs: [truncate-always]}, *beat, delay: {messages: all, by: 200}, *write]]
  lost-vote:
    - [crash: node1, restart: node1, cut: [node1, node3], timeout: node1, timeout: node3]
    - [option: {bugs: [vote-twice]}, crash: node1, restart: node1, cut: [node1, node3], timeout: node1, timeout: node3]
    - [option: {bugs: [forget-log-tail]}, isolate: node3, *write, crash: node2, restart: node2, crash: node1, *heal, timeout: node2]
  replaced-disk:
    - [*heal, heartbeat: node1]
    - [crash: node4, timeout: node3]
    - [backup: node4, *write, *write, restore: node4]
  snapshots:
    - [isolate: node2, *write, *write, *write, *heal, heartbeat: node1]
    - [option: {snapshot_threshold: 2}, *sessions, isolate: node2, *write, *write, *write, *heal, heartbeat: node1]
    - [option: {snapshot_threshold: 1}, *write, heartbeat: node1, crash: node1, timeout: node3]
  the-client:
    - [option: {client_sessions: false}, isolate: node1, *write, crash: node1, timeout: node2, retry: {client: ann, to: node2}]
    - [restart: node1, *heal, client: {client: ann, patience: 150, tries: 5}, [*write, crash: leader], *play]
    - [[cas: {key: seat, value: bob, client: bob}, advance: 12, crash: leader], timeout: node2, retry: {client: bob, to: node2}]
  stale-reads:
    - [read: {key: x, to: node3, mode: local}, *beat, read: {key: x, to: node3, mode: local}]
    - [option: {read_mode: linearizable}, read: {key: x, to: node2}]
    - [option: {read_mode: lease}, clock: {node: node2, rate: 1}, *heal, clock: {node: node3, rate: 10}, heartbeat: node1, isolate: node1, timeout: node2]
  own-write:
    - [*beat, read: {key: photo, to: node2, client: ann, mode: local}]
    - [read: {key: photo, to: node2, client: bob, mode: follower}]
    - [read: {key: photo, to: node3, client: ann, mode: local}, read: {key: photo, to: node2, client: ann, mode: local}]
    - [[crash: node1, timeout: node2, deliver: {type: RequestVote}, deliver: {type: RequestVote, reply: true}]]
  frozen-leader:
    - [read: {key: lock, to: node1, mode: local}, read: {key: lock, to: node1}]
    - [pause: {disk: node1}, *write]
    - [[write: {key: y, value: 1}, advance: 12, pause: node1], timeout: node2, resume: node1]
    - [option: {check_quorum: true}, isolate: leader, timer: {node: leader, name: check_quorum}]
  linearizability:
    - [*beat, read: {key: x, to: node3, mode: local}]
    - [isolate: node3, read: {key: x, to: node3, mode: follower}]
    - [crash: node1]
  more-servers:
    - [link: {from: node1, to: node3, latency: [100, 100]}, *write]
    - [crash: [node5, node6, node7, node8, node9], *write, restart: node5, *beat]
    - [restart: [node6, node7, node8, node9], cut: [node1, node6], cut: [node1, node7], cut: [node1, node8], cut: [node1, node9], *write]
  changing-members:
    - {moves: [remove_node: node1], is_refused: true}
    - [*no-op, timeout: node3]
    - [*prevote, *heal, heartbeat: node1, timeout: node1]
  left-too-early:
    - [crash: node1, timeout: node2, restart: node1, timeout: node1, timeout: node1]
    - {sandbox: nodes=3, moves: [[*elected], *write, [remove_node: leader, *drop, crash: leader, advance: 1000]]}
    - [transfer: {to: node2}, remove_node: node1]
  joint-consensus:
    - [crash: node1, timeout: node2]
    - [[crash: node1, *heal]]
    - [restart: node2, heartbeat: node3, timeout: node2, timeout: node2]
  the-document:
    - [option: {bugs: [vote-without-log-check]}, *heal, timeout: node5, write: {key: x, value: 7, to: node5}]
    - [*no-op, timeout: node1]
    - {sandbox: nodes=3, moves: [[*elected], [crash: leader, *elected]]}
  predict-it:
    - {step: 1, moves: [timeout: S2]}
    - [*sessions, [write: {key: door, value: open, client: ann}, advance: 12, crash: S4], timeout: S1, write: {key: door, value: closed, client: ben}, retry: {client: ann, to: S1}]
    - [isolate: S1, timeout: S2]
  course-quiz:
    - [crash: S1, timeout: S5, timeout: S5]
    - [[drop: {to: S1}], write: {key: x, value: 7, to: S2}]
    - [[remove_node: S2, *drop], crash: S2, restart: S2, restart: S4]
  one-value:
    - [write: {key: drink, value: milk, to: node2}]
    - [crash: node2, restart: node2, write: {key: drink, value: milk, to: node2}]
    - [crash: [node1, node3, node2], restart: node2, write: {key: drink, value: milk, to: node2}]
  promises:
    - [[deliver: {type: Accept, to: node3}]]
    - [[crash: node3, restart: node3]]
    - [[deliver: {type: Prepare, to: node1}, deliver: {from: node1, to: node2}]]
  highest-ballot:
    - [restart: [node4, node5], write: {key: drink, value: milk, to: node5}, timeout: node5]
    - [crash: node3, restart: [node4, node5], timeout: node1, restart: node3, write: {key: drink, value: milk, to: node3}]
    - [*heal, write: {key: drink, value: coffee, to: node3}]
  textbook-paxos:
    - [[deliver: {to: B}], propose: {node: P2, ballot: 4, value: coffee}]
    - [crash: [P1, P2]]
    - {sandbox: "protocol=paxos&nodes=5&proposers=node1,node2&acceptors=node3,node4,node5", moves: [propose: {node: node1, ballot: 7, value: A}]}
  duelling-proposers:
    - [settle: true]
    - [[timeout: node1, step: 3, timeout: node2, step: 3]]
    - {step: 2, moves: [[timeout: node1, step: 3, timeout: node2, step: 3, timeout: node1]]}
  flp:
    - [timeout: node1]
    - [crash: node2, timeout: node1]
    - [[step: 3]]
  log-of-decisions:
    - [write: {key: x, value: 7, to: node2}]
    - [timeout: node3]
    - [[*write, crash: leader], timeout: node1]
  gaps:
    - [[write: {key: a, value: 1}, *drop], write: {key: b, value: 2}, read: {key: a}]
    - [*beat]
    - [[write: {key: c, value: 1}, *drop], write: {key: d, value: 2}, crash: node1, timeout: node3]
  anyone-may-lead:
    - [isolate: node2, *write, *write, *heal, timeout: node2]
    - {sandbox: nodes=3, moves: [timeout: node1, isolate: node2, *write, *write, [*heal, timeout: node2]]}
    - [crash: [node2, node3], timeout: node1]
  breaking-paxos:
    - [write: {key: x, value: 7, to: P1}]
    - [option: {bugs: [forget-promise]}, cut: [P2, P1], cut: [P2, C], cut: [P1, B], crash: P2, restart: P2, timeout: P2]
    - [option: {bugs: [accept-below-promise]}, write: {key: x, value: 7, to: P1}]
  four-phases:
    - [isolate: node1, timeout: node1, timeout: node1, *heal, heartbeat: node3]
    - [crash: node3, timeout: node1, timeout: node2]
    - [restart: node3, *beat]
  last-write:
    - [isolate: node3, *write, timeout: node1, write: {key: x, value: 8, to: node1}, *heal, heartbeat: node1]
    - [crash: node2, *write, crash: node1, restart: node2, timeout: node2]
    - {moves: [], compare: multipaxos}
  same-partition:
    - {moves: [*write], compare: zab}
    - {moves: [isolate: node3, timeout: node3, *heal, heartbeat: node1], compare: zab}
    - {moves: [crash: node1, timeout: node3], compare: zab}
  breaking-zab:
    - [write: {key: x, value: 7, to: node3}, sync: {to: node4, client: bob}]
    - [read: {key: x, to: node1, client: bob, mode: local}, read: {key: x, to: node4, client: bob, mode: local}]
    - [[step: 2, crash: [node1, node3], restart: [node2, node3]], *play]
    - [crash: [node1, node2], write: {key: x, value: 7, to: node3}]
  just-a-backup:
    - [crash: [node2, node3], timeout: node1]
    - [isolate: node3, *write, crash: node2, *heal, timeout: node3]
    - [isolate: node1, isolate: node2, isolate: node3, timeout: node1, timeout: node3]
  two-phase-commit:
    - [crash: node4, *write, timeout: node1]
    - [restart: node4, [*write, advance: 24, crash: node1, drop: {to: node2}], timeout: node2]
    - [restart: node1, option: {bugs: [abort-when-prepared]}, [*write, advance: 24, crash: node1, drop: {to: node2}], timeout: node2]
  lying-node:
    - [*heal, heartbeat: node1, timeout: node3]
    - [write: {key: x, value: 7, to: node1}, write: {key: x, value: 8, to: node3}]
    - [timeout: node1, write: {key: y, value: 1}]
