id: truncate-always
title: An older, shorter request
summary: A follower deletes what follows a request's entries although nothing conflicts, and loses a committed entry.
level: intermediate
sources: ["Raft §5.3", "Figure 2: AppendEntries receiver 3"]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [truncate-always]}
steps:
  - title: Two writes, two requests
    say: |
      node1 leads; node3 cannot be reached. A client writes x and another one y. The first AppendEntries to node2 carries
      one entry, the second both. The network slows the first one down.
    do:
      - isolate: node3
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1, client: c1}
      - delay: {messages: {type: AppendEntries, to: node2}, by: 100}
      - write: {key: y, value: 2, client: c2}
    expect:
      leader: node1
      node1: {log: [1, 1], commitIndex: 0}
      node2: {log: []}
      violations: []
  - title: The later request overtakes
    say: node2 stores both entries and says so. node1 commits both, and both clients are told that it is done.
    do:
      - advance: 30
    expect:
      node1: {commitIndex: 2}
      node2: {log: [1, 1], commitIndex: 0}
      reply: {client: c2, ok: true}
      event: {kind: index_changed, node: node1, what: commitIndex, to: 2}
      violations: []
  - title: The earlier one arrives
    say: |
      It tells of index 1 alone. node2 holds that entry, so there is nothing to do: what follows it does not conflict
      and stays. By mistake node2 first deletes all that follows prevLogIndex, which is 0, and then stores index 1 anew.
      Index 2 is gone, though it is committed.
    do:
      - advance: 100
    expect:
      node2: {log: [1]}
      event:
        - {kind: log_truncated, node: node2, from: 1, to: 2}
        - {kind: invariant_violated, node: node2, property: Committed entries stay}
      violations: [Committed entries stay]
  - title: A leader without the entry
    say: |
      node1 fails. Of those that are left, none has the second entry, though it was committed. node2 stands for
      election with the longer log, and node3 votes for it.
    sources: ["Raft Figure 3: Leader Completeness"]
    do:
      - crash: node1
      - heal: true
      - timeout: node2
      - settle: true
    expect:
      leader: node2
      node2: {term: 2, log: [1]}
      event:
        - {kind: role_changed, node: node2, to: leader, term: 2}
        - {kind: invariant_violated, node: node2, property: Leader Completeness}
      violations: [Committed entries stay, Leader Completeness]
