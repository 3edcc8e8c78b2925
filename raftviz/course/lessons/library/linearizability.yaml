# Client operations as intervals: which histories are linearizable, and how a follower can serve such a read.
id: linearizability
title: Linearizability
summary: Draw each client operation as an interval, and decide whether a single copy of the data could have given the same replies.
goal: You can read a client history, including concurrent and pending operations, and decide whether it is linearizable.
level: intermediate
layout: ring
panel: clients
hides: nextIndex
minutes: 11
sources: ["M. Herlihy, J. Wing: Linearizability, TOPLAS 1990", "Raft §8", "dissertation §6.4"]
cluster:
  nodes: 3
  seed: 1
  timers: manual
  timing: {election_timeout: [150, 300], heartbeat: 50, latency: [12, 12]}
  options: {noop_on_election: true}
steps:
  - title: What clients see
    say: |
      Ann writes x=1 through node1. After she has her reply, Bob reads x and gets [1](@node1.stateMachine).

      Clients cannot see logs or terms. For each operation, they see only its invocation and its response. The record of
      these events is a **client history**. The timeline under the cluster draws each operation as an interval between the two.
    sources: ["Herlihy and Wing 1990, §2.1"]
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1, to: node1, client: ann}
      - settle: true
      - read: {key: x, to: node1, client: bob}
      - settle: true
    expect:
      leader: node1
      linearizable: true
      event:
        - {kind: client_reply, client: ann, outcome: ok}
        - {kind: client_reply, client: bob, outcome: ok, value: 1}
      node1: {stateMachine: {x: 1}}
    notes: |
      Have the class ignore the nodes for a moment. Every question in this lesson about what a read may return can be
      answered from the timeline alone.
    seconds: 35

  - title: Two operations overlap
    say: |
      Bob reads again. Before he has a reply, Ann starts to write [x=2](@node1.log.3). Both intervals are still open.

      Two operations are **concurrent** if their intervals overlap, so that neither finishes before the other begins.
    sources: ["Herlihy and Wing 1990, §2.2"]
    do:
      - read: {key: x, to: node1, client: bob}
      - advance: 6
      - write: {key: x, value: 2, to: node1, client: ann}
      - advance: 3
    expect:
      event:
        - {kind: client_request, client: bob}
        - {kind: client_request, client: ann}
      node1: {log: [1, 1, 1], commitIndex: 2, stateMachine: {x: 1}}
    seconds: 20

  - title: What may Bob get?
    ask:
      question: Bob's read is concurrent with Ann's write of 2. Which replies could a single copy of the data give him?
      choices: [only 1, only 2, 1 or 2]
      answer: 1 or 2
      why: |
        Each request may be executed at any moment before its reply. If the read is executed first, Bob gets 1. If the
        write is executed first, he gets 2.
      wrong:
        only 1: Bob asked first, but his request could be slower than Ann's. Starting first does not mean taking effect first.
        only 2: Ann's write has not finished, so nothing guarantees that it has taken effect yet.
    sources: ["Herlihy and Wing 1990, §1.2"]
    notes: |
      Draw the two intervals on the board, and put a dot in each. Show that the dots fit in either order.
    seconds: 40

  - title: One point in each interval
    hides: [key-value, verdicts]
    say: |
      Bob gets 1, and then Ann's write of [2](@node1.log.3) completes.

      Pick one instant inside each interval, called its **linearization point**. A history is **linearizable** if you can
      pick the points so that every read returns the latest write before its point. Here the order is write 1, read 1,
      read 1, write 2.
    sources: ["Herlihy and Wing 1990, §2.2"]
    do: [{settle: true}, {check: linearizability}]
    expect:
      linearizable: {holds: true, local_reads: true}
      event:
        - {kind: client_reply, client: bob, outcome: ok, value: 1}
        - {kind: client_reply, client: ann, outcome: ok, value: 2}
        - {kind: checked, ok: true}
    notes: |
      One valid choice of points is enough. A checker searches for one, and reports a violation only if none exists.
    seconds: 45

  - title: Carl asks a follower
    hides: key-value
    predict:
      question: Ann has her reply. Now Carl asks node3, a follower, to read x from its own store. What is in that store?
      field: node3.stateMachine
      after: {read: {key: x, to: node3, client: carl, mode: local}}
      choices: ["{x: 1}", "{x: 2}"]
      why: node3 has the new entry in its log, but it has not yet heard that the entry is committed, so it has not applied it.
      wrong:
        "{x: 2}": The leader has applied the write. A follower learns of the commit only from the leader's next message.
    sources: ["Raft §5.3"]
    mark: node3
    seconds: 30

  - title: No order works
    say: |
      Carl [reads 1](@node3.stateMachine), a stale read. Ann's write ended before his read began, so its point must come
      first. Then he should have read 2. The history is not linearizable, and the two conflicting operations are red.

      Bob also read 1, but his read overlapped the write.
    sources: ["Herlihy and Wing 1990, §2.2", "dissertation §6.4"]
    mark: node3
    do:
      - read: {key: x, to: node3, client: carl, mode: local}
      - check: linearizability
    expect:
      linearizable: {holds: false, local_reads: true}
      violations: [Linearizability]
      event: {kind: client_reply, node: node3, client: carl, outcome: ok, value: 1, why: local}
      node3: {log: [1, 1, 1], commitIndex: 2, stateMachine: {x: 1}}
    differs:
      document: If the nodes agree on the log, every read is linearizable.
      paper: |
        No node has failed here, and all three logs are identical. Consensus orders the writes. A read that bypasses the
        log needs its own safeguard.
    notes: |
      Point at the gap between the two red intervals. Ann could have phoned Carl in that gap to tell him about her write.
    seconds: 45

  - title: A weaker guarantee
    ask:
      question: |
        Sequential consistency also asks for one order in which every read returns the latest write. That order must
        respect each client's own order, but not real time. Is this history sequentially consistent?
      choices:
        - yes, Carl's read can move before the write of 2
        - no, Carl's read began after the write of 2 ended
        - no, Bob and Carl read from two different nodes
      answer: yes, Carl's read can move before the write of 2
      why: |
        The order write 1, all three reads, write 2 explains every reply and keeps each client's own order.
        Linearizability adds the real-time rule, which forbids moving Carl's read.
      wrong:
        no, Carl's read began after the write of 2 ended: That is the real-time rule, which only linearizability has.
        no, Bob and Carl read from two different nodes: Both guarantees concern only what clients see. It does not matter which node replied.
    sources: ["Herlihy and Wing 1990, §3.3"]
    notes: |
      Every linearizable history is sequentially consistent. This history shows that the converse is false.
    seconds: 50

  - title: The follower asks first
    say: |
      Carl asks node3 again, this time for a linearizable read. node3 does not reply from its store. It sends
      [ReadIndex](@message.ReadIndex.node3.node1) to the leader, to ask how far the log is committed.

      Carl's interval stays open while he waits.
    sources: ["dissertation §6.4"]
    mark: node3
    do:
      - read: {key: x, to: node3, client: carl, mode: follower}
      - advance: 6
    expect:
      violations: [Linearizability]
      messages: [{type: ReadIndex, from: node3, to: node1, reply: false}]
      node3: {commitIndex: 2, stateMachine: {x: 1}}
    seconds: 25

  - title: A linearizable follower read
    say: |
      node1 confirms with a majority that it is still the leader, and replies with [commitIndex
      {node1.commitIndex}](@node1.commitIndex). node3 replies once it has applied that index, so Carl [reads
      2](@node3.stateMachine).

      The index covers every write that finished before Carl asked. Without his earlier stale read, the history would be
      linearizable.
    sources: ["dissertation §6.4"]
    mark: node3
    do: {settle: true}
    expect:
      linearizable: {holds: true, local_reads: false}
      violations: [Linearizability]
      event:
        - {kind: message_sent, type: AppendEntries, from: node2, to: node1, reply: true}
        - {kind: message_sent, type: ReadIndex, from: node1, to: node3, reply: true, readIndex: 3}
        - {kind: client_reply, node: node3, client: carl, outcome: ok, value: 2, why: follower}
      node3: {commitIndex: 3, lastApplied: 3, stateMachine: {x: 2}}
    notes: |
      The read took two round trips: one to the leader, and one for the leader's heartbeats. Later operations never
      repair a history, so the red pair stays.
    seconds: 40

  - title: A write that never returns
    say: |
      Ann writes x=3. node1 replicates the entry, and crashes before it can reply. An operation without a response is
      **pending**. It may take effect at any time after its invocation, or never.

      node2 becomes the leader and applies [Ann's entry](@node2.log.4). Bob reads 3, while Ann's interval is still open.
    sources: ["Herlihy and Wing 1990, §2.1, §2.2"]
    mark: node2
    do:
      - write: {key: x, value: 3, to: node1, client: ann}
      - advance: 12
      - crash: node1
      - timeout: node2
      - settle: true
      - read: {key: x, to: node2, client: bob}
      - settle: true
    expect:
      leader: node2
      linearizable: {holds: true, local_reads: false}
      violations: [Linearizability]
      event: {kind: client_reply, node: node2, client: bob, outcome: ok, value: 3}
      node1: {crashed: true}
      node2: {log: [1, 1, 1, 1, 2], commitIndex: 5, stateMachine: {x: 3}}
    notes: |
      A timeout does not close the interval either. It tells the client nothing about whether the write took effect.
    seconds: 40

  - title: Can the old value come back?
    ask:
      question: Bob has read 3. Now Carl starts a linearizable read, which also overlaps Ann's pending write. What may he get?
      choices: [only 2, only 3, 2 or 3]
      answer: only 3
      why: |
        Bob read 3, so the write's point comes before Bob's. Carl began after Bob finished, so his point comes later
        still.
      wrong:
        only 2: A write can take effect before its client hears back, and Bob has already seen this one.
        2 or 3: That would be true without Bob's read. But the write has only one point, and Bob's reply shows that it has passed.
    sources: ["Herlihy and Wing 1990, §1.2"]
    notes: |
      Most of the class will say that either value is allowed. Checking each read against the writes is not enough,
      because reads also constrain each other.
    seconds: 45

  - title: One order for everyone
    say: |
      Carl's follower read at node3 [returns 3](@node3.stateMachine). Once a read has returned a new value, no read that
      starts later may return an older one, whichever client sends it.

      To check a history, look for one point per operation that explains all the replies together.
    ask:
      question: |
        Consider another history. A write of 3 never gets a reply. For an hour, every read returns 2, and then a read
        returns 3. Is that linearizable?
      choices:
        - yes, the write took effect after an hour
        - no, the earlier reads were stale
      answer: yes, the write took effect after an hour
      why: |
        A pending write's interval never ends, so its point can lie between the last read of 2 and the first read of 3.
      wrong:
        no, the earlier reads were stale: |
          A read is stale only if it misses a write that completed, or that an earlier read has seen. This write never
          completed, and no read had seen it yet.
    sources: ["Herlihy and Wing 1990, §2.2"]
    mark: node3
    do:
      - read: {key: x, to: node3, client: carl, mode: follower}
      - settle: true
    expect:
      linearizable: {holds: true, local_reads: false}
      violations: [Linearizability]
      event: {kind: client_reply, node: node3, client: carl, outcome: ok, value: 3, why: follower}
      node1: {crashed: true}
      node2: {state: leader, stateMachine: {x: 3}}
      node3: {state: follower, stateMachine: {x: 3}}
    seconds: 55

recap: |
  - Look for one point in each operation's interval. A history is linearizable if every read then returns the latest
    write before it.
  - Concurrent operations can go in either order. An operation that ends before another begins must come first.
  - A pending write may or may not take effect. Once a read has seen it, later reads cannot return an older value.
  - A follower can serve a linearizable read. It gets a read index from the leader and applies its log that far.
try: |
  - Go back to the step *[One point in each interval](@step)*. Send a heartbeat before a local read at node3. Is the
    read still stale?
  - Isolate node3 and send it a read in the mode *at a follower, by ReadIndex*. What happens to the interval?
  - Go back to the step *[Two operations overlap](@step)* and crash node1. Can a later read return 1? Can it return 2?
by_hand: [3]
needs: [stale-reads]
next: [more-servers]
