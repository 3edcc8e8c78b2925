# A run for each bug of Raft. `BugRun` in runs.py describes the keys.

# Figure 8 of the Raft paper.
commit-old-terms:
  cluster:
    nodes: [S1, S2, S3, S4, S5]
    timing: {latency: [10, 10]}
    given:
      S1: {state: leader, term: 2, log: [{term: 1, set: {x: 1}}, {term: 2, set: {x: 2}}], commitIndex: 1, nextIndex: {S2: 3}, matchIndex: {S2: 2}}
      S2: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}, {term: 2, set: {x: 2}}], commitIndex: 1}
      S3: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
      S4: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
      S5: {term: 2, votedFor: S1, log: [{term: 1, set: {x: 1}}], commitIndex: 1}
  setup:
    - crash: S1
    - timeout: S5
    - deliver: {type: RequestVote, to: S3}
    - deliver: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, reply: true, to: S5}
    - drop: all
    - write: {key: x, value: 3, to: S5}
    - drop: all
    - crash: S5
    - restart: S1
    - timeout: S1
    - drop: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, to: S2}
    - deliver: {type: RequestVote, to: S3}
    - deliver: {type: RequestVote, reply: true, to: S1}
    - timeout: S1
    - drop: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, to: S2}
    - deliver: {type: RequestVote, to: S3}
    - deliver: {type: RequestVote, reply: true, to: S1}
    - drop: {type: AppendEntries, to: S4}
    - deliver: {type: AppendEntries, to: S2}
    - deliver: {type: AppendEntries, to: S3}
    - deliver: {type: AppendEntries, reply: true, from: S3}
    - deliver: {type: AppendEntries, to: S3}
  matters: {kind: index_changed, node: S1, what: commitIndex}
  then:
    - deliver: {type: AppendEntries, reply: true, to: S1}
    - drop: all
    - crash: S1
    - restart: S5
    - timeout: S5
    - timeout: S5
    - deliver: {type: RequestVote, to: S3}
    - deliver: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, reply: true, to: S5}
    - settle: true

# Both candidates start first, so that only node2's votes lie between the stops.
forget-vote:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - cut: [node1, node3]
  matters: {kind: persisted, node: node2}
  then:
    - timeout: node1
    - timeout: node3
    - deliver: {from: node1, to: node2}
    - crash: node2
    - restart: node2
    - deliver: {from: node2, to: node1}
    - deliver: {from: node3, to: node2}
    - deliver: {from: node2, to: node3}

forget-log-tail:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - isolate: node3
    - timeout: node1
    - settle: true
  matters: {kind: persisted, node: node1}
  then:
    - write: {key: x, value: 1}
    - settle: true
    - crash: node2
    - restart: node2
    - crash: node1
    - heal: node3
    - timeout: node3
    - timeout: node3
    - settle: true

vote-without-log-check:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - isolate: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1}
    - settle: true
    - crash: node1
    - heal: node3
    - timeout: node3
    - timeout: node3
  matters: {kind: voted, node: node2}
  then:
    - deliver: {type: RequestVote, to: node2, term: 2}
    - deliver: {type: RequestVote, reply: true, to: node3}

vote-twice:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - timeout: node3
    - deliver: {type: RequestVote, from: node1, to: node2}
    - deliver: {type: RequestVote, reply: true, to: node1}
  matters: {kind: voted, node: node2}
  then:
    - deliver: {type: RequestVote, from: node3, to: node2}
    - deliver: {type: RequestVote, reply: true, to: node3}

majority-minus-one:
  cluster: {nodes: 4, timing: {latency: [10, 10]}}
  setup:
    - partition: [[node1, node2], [node3, node4]]
    - timeout: node1
  matters: {kind: role_changed, node: node1}
  then:
    - settle: true
    - timeout: node3
    - settle: true

accept-stale-term:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: old, client: c1}
    - timeout: node2
    - deliver: {type: RequestVote, to: node3}
    - deliver: {type: RequestVote, reply: true, to: node2}
    - write: {key: x, value: new, to: node2, client: c2}
    - deliver: {type: AppendEntries, from: node2, to: node3}
    - deliver: {type: AppendEntries, reply: true, from: node3, to: node2}
  matters: {kind: message_delivered, node: node2}
  then:
    - deliver: {type: AppendEntries, from: node1, to: node2}

truncate-always:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - isolate: node3
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: c1}
    - delay: {messages: {type: AppendEntries, to: node2}, by: 100}
    - write: {key: y, value: 2, client: c2}
    - advance: 30
  matters: {kind: log_truncated, node: node2}
  then:
    - advance: 100
    - crash: node1
    - heal: true
    - timeout: node2
    - settle: true

skip-prev-log-check:
  cluster:
    nodes: 3
    timing: {latency: [10, 10]}
    given:
      node1: {term: 1, votedFor: node1, log: [{term: 1, set: {x: old}}]}
      node2: {term: 2, votedFor: node2, log: [{term: 2, set: {x: new}}], commitIndex: 1}
      node3: {term: 2, votedFor: node2, log: [{term: 2, set: {x: new}}]}
  setup:
    - timeout: node3
    - advance: 25
  matters: {kind: message_sent, node: node1, type: AppendEntries}
  then:
    - deliver: {type: AppendEntries, to: node1}
    - settle: true
    - write: {key: y, value: 1}
    - deliver: {type: AppendEntries, to: node2}
    - deliver: {type: AppendEntries, to: node1}

leader-commit-without-min:
  cluster: {nodes: 3, timing: {latency: [10, 10]}, options: {empty_heartbeats: true}}
  setup:
    - timeout: node3
    - settle: true
    - write: {key: x, value: 1, to: node3}
    - settle: true
    - isolate: node3
    - write: {key: y, value: old, to: node3, client: ann}
    - settle: true
    - timeout: node1
    - settle: true
    - write: {key: y, value: new, to: node1}
    - settle: true
    - heal: node3
    - heartbeat: node1
  matters: {kind: index_changed, node: node3, what: commitIndex}
  then:
    - deliver: {type: AppendEntries, to: node3}

apply-before-commit:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
  matters: {kind: applied, node: node1}
  then:
    - write: {key: x, value: old, client: c1}
    - timeout: node2
    - settle: true
    - write: {key: x, value: new, to: node2, client: c2}

longest-log-wins:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: old, client: c1}
    - write: {key: y, value: old, client: c1}
    - timeout: node2
    - settle: true
    - write: {key: x, value: new, client: c2}
    - settle: true
    - crash: node2
    - crash: node1
    - restart: node1
    - heal: true
    - timeout: node1
    - timeout: node1
  matters: {kind: voted, node: node3}
  then:
    - deliver: {type: RequestVote, to: node3, term: 3}
    - deliver: {type: RequestVote, reply: true, to: node1, term: 3}

# Without the bug, S2 rejects the second membership change (raft-dev, 10 July 2015).
overlapping-configurations:
  cluster: {nodes: [S1, S2, S3, S4], timing: {latency: [10, 10]}}
  setup:
    - timeout: S1
    - settle: true
    - write: {key: x, value: 1}
    - settle: true
    - heartbeat: S1
    - settle: true
    - cut: [S1, S2]
    - cut: [S1, S3]
    - add_node: S5
    - deliver: {type: AppendEntries, to: S5}
    - deliver: {type: AppendEntries, reply: true, from: S5}
    - deliver: {type: AppendEntries, to: S5}
    - deliver: {type: AppendEntries, reply: true, from: S5}
    - deliver: {type: AppendEntries, to: S5}
    - drop: all
    - timeout: S2
    - deliver: {type: RequestVote, to: S3}
    - deliver: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, reply: true, to: S2}
    - drop: all
    - cut: [S2, S4]
  matters: {kind: log_appended, node: S2}
  then:
    - remove_node: S1
    - settle: true
    - timeout: S3
    - deliver: {type: RequestVote, to: S2}
    - deliver: {type: RequestVote, reply: true, to: S3}
    - drop: all
    - crash: S1
    - restart: S1
    - timeout: S1
    - drop: all
    - timeout: S1
    - deliver: {type: RequestVote, to: S4}
    - deliver: {type: RequestVote, to: S5}
    - deliver: {type: RequestVote, reply: true, to: S1}

retry-twice:
  cluster: {nodes: 3, timing: {latency: [10, 10]}, options: {client_sessions: true}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - deliver: {type: AppendEntries, to: node2}
    - crash: node1
    - timeout: node2
    - settle: true
    - write: {key: y, value: 0, client: bob}
    - settle: true
    - read: {key: x, client: bob}
    - settle: true
    - write: {key: x, value: 2, client: bob}
    - settle: true
  matters: {kind: log_appended, node: node2}
  then:
    - retry: {client: ann}
    - settle: true
    - read: {key: x, client: bob}
    - settle: true
    - check: linearizability

stale-local-read:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - settle: true
    - isolate: node1
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, client: ann, to: node2}
    - settle: true
  matters: {kind: client_reply, node: node1}
  then:
    - read: {key: x, client: bob, to: node1}
    - check: linearizability

clear-vote-on-append:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - cut: [node1, node3]
    - timeout: node1
    - timeout: node3
    - deliver: {from: node1, to: node2}
    - deliver: {from: node2, to: node1}
  matters: {kind: vote_cleared, node: node2}
  then:
    - deliver: {from: node1, to: node2}
    - settle: true

deduplicate-on-arrival:
  cluster: {nodes: 3, timing: {latency: [10, 10]}, options: {client_sessions: true}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 0, client: ann}
    - settle: true
    - retry: {client: ann}
    - settle: true
    - write: {key: x, value: 1, client: ann}
    - cas: {key: x, expected: 1, value: 2, client: bob}
    - retry: {client: ann}
  matters: {kind: applied, node: node1, index: 4}
  then:
    - settle: true
    - read: {key: x, client: bob}
    - settle: true
    - check: linearizability

# node2 inherits an uncommitted entry from term 1, and never commits anything after it.
stop-at-older-term:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1, client: ann}
    - deliver: {to: node2}
    - crash: node1
    - settle: true
    - timeout: node2
    - settle: true
    - write: {key: x, value: 2, to: node2, client: bob}
  matters: {kind: message_delivered, node: node2, type: AppendEntries}
  then:
    - settle: true
    - restart: node1
    - heartbeat: node2
    - settle: true
    - write: {key: x, value: 3, to: node2, client: ann}
    - settle: true

# Writes arrive faster than the responses, so every response finds entries in flight.
resend-on-every-answer:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - advance: 5
    - write: {key: x, value: 2, to: node1}
    - advance: 5
    - write: {key: x, value: 3, to: node1}
    - advance: 5
    - write: {key: x, value: 4, to: node1}
  matters: {kind: message_sent, node: node1}
  then:
    - advance: 5
    - write: {key: x, value: 5, to: node1}
    - advance: 5
    - write: {key: x, value: 6, to: node1}
    - advance: 5
    - write: {key: x, value: 7, to: node1}
    - advance: 5
    - write: {key: x, value: 8, to: node1}
    - advance: 5
    - write: {key: x, value: 9, to: node1}
    - advance: 5
    - write: {key: x, value: 10, to: node1}
    - advance: 5

# The first entry for node3 is lost, and heartbeats never send it again.
wait-for-lost-probe:
  cluster: {nodes: 3, timing: {latency: [10, 10]}, options: {max_inflight: 1}}
  setup:
    - timeout: node1
    - deliver: {type: RequestVote, reply: false}
    - deliver: {type: RequestVote, reply: true}
    - deliver: {to: node3}
    - write: {key: x, value: 1, to: node1}
    - drop: {to: node3}
  matters: {kind: message_sent, node: node1, to: node3}
  then:
    - settle: true
    - heartbeat: node1
    - settle: true
    - write: {key: x, value: 2, to: node1}
    - settle: true
    - heartbeat: node1
    - settle: true
    - read: {key: x, to: node3, client: bob, mode: local}

# node3 loses its disk after it has acknowledged an entry.
never-refill:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - timeout: node1
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - wipe: node3
    - restart: node3
    - heartbeat: node1
  matters: {kind: message_delivered, node: node1, type: AppendEntries, from: node3}
  then:
    - settle: true
    - write: {key: x, value: 2, to: node1}
    - settle: true
    - heartbeat: node1
    - settle: true
    - read: {key: x, to: node3, client: bob, mode: local}

# node2 grants node1's request from term 2 and rejects the one from term 1. The rejection arrives first.
refusal-hides-vote:
  cluster: {nodes: 3, timing: {latency: [10, 10]}}
  setup:
    - crash: node3
    - timeout: node1
    - delay: {messages: {type: RequestVote, to: node2, term: 1}, by: 40}
    - advance: 20
    - timeout: node1
    - advance: 12
    - delay: {messages: {type: RequestVote, reply: true, term: 2}, by: 40}
    - deliver: {type: RequestVote, to: node2, term: 1}
  matters: {kind: message_delivered, node: node1, voteGranted: true}
  then:
    - advance: 40
    - deliver: {type: RequestVote, reply: true, from: node2, term: 2}
    - settle: true
    - write: {key: x, value: 1, to: node1, client: ann}
    - settle: true

# node4 is added before the first write. It answers every heartbeat, but the leader gives up on it.
empty-log-never-joins:
  cluster: {nodes: 3, timers: auto, timing: {latency: [10, 10]}, options: {membership: joint}}
  setup:
    - timeout: node1
    - advance: 45
    - add_node: node4
  matters: {kind: message_delivered, node: node1, type: AppendEntries}
  then:
    - advance: 300
