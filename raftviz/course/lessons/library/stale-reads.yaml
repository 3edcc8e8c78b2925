# Three ways to serve a read (from memory, with ReadIndex and under a lease), and what each one assumes.
id: stale-reads
title: Stale reads
summary: A deposed leader serves an outdated value. A round of heartbeats prevents this, and so does a lease, as long as clock drift is bounded.
goal: You can explain why a leader cannot simply read from memory, and how a round of heartbeats or a lease makes reads safe.
level: intermediate
layout: ring
minutes: 11
sources: ["Raft §8", "dissertation §6.4, §6.4.1"]
cluster:
  nodes: 3
  seed: 13
  timers: manual
  timing: {election_timeout: [150, 300], heartbeat: 50, latency: [12, 12]}
  options: {noop_on_election: true}
steps:
  - title: One seat left
    say: |
      A theater uses this cluster to track how many `seats` are available. node1 is the leader, and every node has the
      same count: one.

      Many people check that number and few change it, so reads should be fast. node1 already has [the value in
      memory](@node1.stateMachine). Why not just return it?
    sources: ["dissertation §6.4"]
    do:
      - timeout: node1
      - settle: true
      - write: {key: seats, value: 1, to: node1, client: ann}
      - settle: true
      - heartbeat: node1
      - settle: true
    expect:
      leader: node1
      messages: []
      reply: {client: ann, ok: true, value: 1}
      node1: {state: leader, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {seats: 1}}
      node2: {state: follower, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {seats: 1}}
      node3: {state: follower, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {seats: 1}}
    notes: |
      Sending a read through the log would be safe: append it, commit it, then reply. But it would cost as much as a
      write, because a majority would have to write to disk.
    seconds: 30

  - title: The seat is sold elsewhere
    hides: verdicts
    say: |
      node1 is cut off. node2 wins the election for term {node2.term}, and Ann buys the seat through node2. [Her
      purchase](@node2.log.4) succeeds, so from now on no one should see an available seat.

      But node1 knows nothing about this. It is still in [term {node1.term}](@node1.term) and still thinks it is the
      leader.
    sources: ["Raft §5.2, §8"]
    mark: node1
    do:
      - isolate: node1
      - timeout: node2
      - settle: true
      - write: {key: seats, value: 0, to: node2, client: ann}
      - settle: true
    comments: {node1: Cut off}
    expect:
      leader: node2
      messages: []
      reply: {client: ann, ok: true, value: 0}
      node1: {state: leader, term: 1, log: [1, 1], stateMachine: {seats: 1}}
      node2: {state: leader, term: 2, log: [1, 1, 2, 2], commitIndex: 4, stateMachine: {seats: 0}}
      node3: {state: follower, term: 2, log: [1, 1, 2, 2]}
    notes: |
      Two leaders in different terms do not violate any rule. Raft guarantees at most one leader per term, not one
      leader at a time.
    seconds: 35

  - title: Can node1 serve the read?
    ask:
      question: Bob asks node1 how many seats are left. As far as node1 knows, it is the leader. Can it safely reply from memory?
      choices:
        - yes, a leader has every committed entry
        - no, it must confirm that it is still the leader
        - yes, as long as it has not yet seen a higher term
      answer: no, it must confirm that it is still the leader
      why: |
        Since node1's election, another leader may have been elected and committed more entries. A leader that is cut
        off has no way of knowing.
      wrong:
        yes, a leader has every committed entry: |
          You are thinking of Leader Completeness, which says that a leader has every entry committed in earlier terms.
          It says nothing about later terms, and node2 has committed more entries in term 2.
        "yes, as long as it has not yet seen a higher term": |
          node1 has not seen a higher term, yet one exists. node1 is cut off, so the news cannot reach it. Silence does
          not prove that nothing has happened.
    sources: ["Raft §8", "dissertation §6.4"]
    mark: node1
    notes: |
      The paper does say that a leader has every committed entry. Ask what that statement covers: the leader's log when
      it is elected, and the entries committed in earlier terms.
    seconds: 35

  - title: The seat is already taken
    say: |
      Suppose node1 replies anyway and tells Bob that [1 seat is left](@node1.stateMachine). Bob goes to the theater and
      finds that Ann already has the seat. A read that misses an earlier, completed write is a **stale read**.

      Clients expect each operation to take effect at a single instant between its request and its reply, as if there
      were only one copy of the data. This guarantee is called **linearizability**. Bob's read violates it, because the
      seat was sold before he asked.
    sources: ["dissertation §6.4"]
    mark: node1
    do:
      - read: {key: seats, to: node1, client: bob, mode: local}
    comments: {node1: Cut off}
    expect:
      leader: node2
      messages: []
      linearizable: {holds: false, local_reads: true}
      reply: {client: bob, ok: true, value: 1}
      event: {kind: client_reply, node: node1, client: bob, value: 1, why: local}
      node1: {state: leader, term: 1, stateMachine: {seats: 1}}
    differs:
      document: |
        Nodes reject messages from older terms, so a stale leader cannot do any harm.
      paper: |
        Terms stop a stale leader's writes, because a write needs other nodes to accept it. A read from memory involves
        no other node, so a leader that is cut off can still return old data. Reads need their own safeguard (§8;
        dissertation §6.4).
    notes: |
      This read uses `mode: local`, which makes no guarantee of freshness. Many data stores offer such reads to
      applications that can tolerate stale values. That is fine for a news page, but not for a box office.
    seconds: 35

  - title: Check first, then reply
    say: |
      Bob tries again, and this time he asks for a linearizable read. node1 records [its
      commitIndex](@node1.commitIndex) and sends a round of heartbeats to check that it is still the leader. It will
      reply to Bob only after a majority has acknowledged them.

      The heartbeats never arrive, so Bob gets no reply. That is inconvenient, but it is not incorrect.
    sources: ["dissertation §6.4, steps 2 and 3"]
    mark: node1
    do:
      - read: {key: seats, to: node1, client: bob}
      - settle: true
    comments: {node1: Cut off}
    expect:
      leader: node2
      messages: []
      event:
        - {kind: message_dropped, type: AppendEntries, from: node1, to: node2, why: cut}
        - {kind: message_dropped, type: AppendEntries, from: node1, to: node3, why: cut}
      node1: {state: leader, term: 1}
    notes: |
      The dissertation calls the recorded commitIndex the readIndex. The round must start after the request arrives.
      Replies to an earlier heartbeat prove nothing about the present.
    seconds: 35

  - title: node1 finds out
    say: |
      The links heal. The other nodes [reject](@message.AppendEntries.node1) node1's heartbeat and report term
      {node2.term}. node1 steps down and rejects Bob's read, so he tries node2.

      node2 follows the same procedure. It records [commitIndex {node2.commitIndex}](@node2.commitIndex), [sends a round
      of heartbeats](@message.AppendEntries.node2.node3) and hears back from a majority. Bob [reads
      {node2.stateMachine.seats}](@node2.stateMachine). This read costs one round trip and no disk writes.
    sources: ["dissertation §6.4, steps 2 to 4"]
    mark: node2
    do:
      - heal: true
      - heartbeat: node1
      - settle: true
      - retry: {client: bob, to: node2}
      - settle: true
    expect:
      leader: node2
      messages: []
      linearizable: {holds: true, local_reads: false}
      event:
        - {kind: role_changed, node: node1, from: leader, to: follower, why: higher_term}
        - {kind: client_reply, node: node1, client: bob, outcome: failed, why: stepped_down}
        - {kind: client_reply, node: node2, client: bob, outcome: ok, value: 0, why: read_index}
      node1: {state: follower, term: 2, log: [1, 1, 2, 2]}
      node2: {state: leader, term: 2, log: [1, 1, 2, 2], commitIndex: 4}
      node3: {state: follower, term: 2, log: [1, 1, 2, 2], commitIndex: 4}
    notes: |
      Several reads can share one round of heartbeats, which keeps the cost low under heavy load.
    seconds: 40

  - title: What does a new leader know?
    predict:
      question: |
        Ann returns her ticket, so seats is 1 again. node2 commits the write, replies to Ann and immediately crashes.
        node3 has stored the entry and wins the election. What is in its state machine at that moment?
      field: node3.stateMachine
      after: [{write: {key: seats, value: 1, to: node2, client: ann}}, {advance: 24}, {crash: node2}, {timeout: node3}, {advance: 24}]
      choices: ["{seats: 0}", "{seats: 1}"]
      why: |
        node3 has the entry in its log but does not yet know that it is committed. A new leader finds out only after it
        commits an entry from its own term.
      wrong:
        "{seats: 1}": |
          The new value is in node3's log, so you might expect it in the state machine as well. But a node applies only
          entries that it knows are committed, and node2 crashed before it could tell node3.
    sources: ["dissertation §6.4, step 1"]
    mark: node3
    notes: |
      A round of heartbeats would succeed here, because node3 really is the leader. Even so, its value is stale.
    seconds: 40

  - title: The first read of a term
    trail: false
    say: |
      node3 is now the leader for term {node3.term}. [Its state machine](@node3.stateMachine) still says
      {node3.stateMachine.seats}, even though Ann's write of 1 has completed. At this moment, Bob sends a read.

      node3 has appended a [no-op entry](@node3.log.6) from its own term, and it makes Bob wait until that entry is
      committed. This is Raft's first rule for reads.
    sources: ["dissertation §6.4, step 1", "Raft §8"]
    mark: node3 6
    do:
      - write: {key: seats, value: 1, to: node2, client: ann}
      - advance: 24
      - crash: node2
      - timeout: node3
      - advance: 24
      - read: {key: seats, to: node3, client: bob}
    comments: {node2: Down}
    expect:
      leader: node3
      reply: {client: ann, ok: true, value: 1}
      node1: {state: follower, term: 3, log: [1, 1, 2, 2, 2]}
      node2: {crashed: true}
      node3: {state: leader, term: 3, log: [1, 1, 2, 2, 2, 3], commitIndex: 4, stateMachine: {seats: 0}}
    differs:
      document: |
        A new leader has every committed entry, so it can serve reads as soon as it is elected.
      paper: |
        It does have every committed entry (Leader Completeness, §5.4), but it may not know which of its entries are
        committed. Its state machine can lag behind until it commits an entry from its own term.
    notes: |
      Without `noop_on_election`, the read would have to wait for the next client write.
    seconds: 35

  - title: Four conditions for a safe read
    say: |
      The [no-op entry](@node3.log.6) is committed, so node3 knows that [Ann's entry](@node3.log.5) is committed and
      applies it. After a round of heartbeats, Bob reads {node3.stateMachine.seats}. Then node2 restarts.

      This procedure is known as **ReadIndex**. Before it replies, the leader must, in order:

      - Commit an entry from its own term.
      - Record its commitIndex.
      - Confirm with a majority that it is still the leader.
      - Apply its log up to the recorded index.
    sources: ["dissertation §6.4, steps 1 to 4"]
    mark: [node3 5, node3 6]
    do:
      - settle: true
      - restart: node2
      - heartbeat: node3
      - settle: true
      - heartbeat: node3
      - settle: true
    expect:
      leader: node3
      messages: []
      linearizable: {holds: true, local_reads: false}
      event:
        - {kind: index_changed, node: node3, what: commitIndex, from: 4, to: 6, why: majority}
        - {kind: client_reply, node: node3, client: bob, outcome: ok, value: 1, why: read_index}
      node3: {state: leader, term: 3, commitIndex: 6, stateMachine: {seats: 1}}
    notes: |
      Have the class write down the four conditions.
    seconds: 35

  - title: A lease
    say: |
      Can the leader skip the round trip? Suppose that followers refuse to vote for 150 ms after hearing from the
      leader. [A leader](@node3) that has just heard back from a majority can then serve reads on its own for almost
      that long. This temporary permission is called a **lease**.

      node3's [last heartbeats](@message.AppendEntries.node3) earned it a lease, so Bob's read returns immediately,
      without any further messages.
    sources: ["dissertation §6.4.1, §4.2.3"]
    mark: node3
    do:
      - option: {read_mode: lease, check_quorum: true, leader_stickiness: true}
      - heartbeat: node3
      - settle: true
      - read: {key: seats, to: node3, client: bob}
    expect:
      leader: node3
      messages: []
      event:
        - {kind: lease_changed, node: node3, why: acknowledged}
        - {kind: client_reply, node: node3, client: bob, outcome: ok, value: 1, why: lease}
      node3: {state: leader, term: 3, lease: true}
    notes: |
      The lease starts when the heartbeat is *sent*, not when the reply arrives, because a follower may have started
      counting right away. Here the lease lasts 135 ms, or 90% of the followers' 150 ms, to allow for small differences
      in clock speed.
    seconds: 35

  - title: Can another node be elected?
    predict:
      question: Next, node3 sends one more round of heartbeats and is then cut off. node2 times out immediately and asks node1 for its vote. What state does node2 end up in?
      field: node2.state
      after: [{heartbeat: node3}, {advance: 24}, {isolate: node3}, {timeout: node2}, {advance: 24}]
      choices: [leader, candidate, follower]
      why: |
        node1 heard from the leader less than 150 ms ago, so it denies its vote. This is leader stickiness. While the
        lease lasts, no other node can win an election, so no other node can commit anything.
      wrong:
        leader: |
          node2 needs only one more vote, and its log is up to date. In basic Raft, node1 would grant that vote. But
          here node1 has just heard from the leader, so it denies its vote.
        follower: |
          You might expect node2 to give up when it gets no votes. But a candidate remains a candidate until it wins,
          hears from a leader or sees a higher term.
    sources: ["dissertation §4.2.3, §6.4.1"]
    mark: [node1, node2]
    notes: |
      A lease depends on the followers withholding their votes. That is why raftviz does not allow leases without leader
      stickiness.
    seconds: 35

  - title: The lease expires first
    say: |
      node3 is cut off, but its lease is still valid. It tells Bob that 1 seat is left, which is correct: no other node
      could have sold it.

      After 150 ms, the lease has expired. Bob asks again, and node3 does not reply. Only now does node1 vote for node2,
      which becomes the leader for [term {node2.term}](@node2.term). Ann buys the seat through node2.
    sources: ["dissertation §6.4.1"]
    mark: node3
    do:
      - heartbeat: node3
      - advance: 24
      - isolate: node3
      - read: {key: seats, to: node3, client: bob}
      - advance: 150
      - read: {key: seats, to: node3, client: bob}
      - timeout: node2
      - settle: true
      - write: {key: seats, value: 0, to: node2, client: ann}
      - settle: true
    comments: {node3: Cut off}
    expect:
      leader: node2
      linearizable: {holds: true, local_reads: false}
      messages: []
      event:
        - {kind: client_reply, node: node3, client: bob, outcome: ok, value: 1, why: lease}
        - {kind: lease_changed, node: node3, why: expired}
        - {kind: client_reply, client: ann, outcome: ok, value: 0}
      node2: {state: leader, term: 4, stateMachine: {seats: 0}}
      node3: {state: leader, term: 3, lease: false, stateMachine: {seats: 1}}
    notes: |
      Bob's second read has to wait, because node3 falls back on a round of heartbeats and cannot reach anyone. The
      order is what matters: the lease expires before another leader can be elected.
    seconds: 40

  - title: A slow clock
    say: |
      The links heal, and Ann returns her ticket. Then the leader, node2, is cut off, and its clock runs at a tenth of
      normal speed. Such a difference in clock rates is called **clock drift**. After 150 ms, node1 is elected and Ann
      buys the seat.

      By node2's clock, only 15 of those 150 ms have passed. node2 still trusts its lease and tells Bob that [1 seat is
      left](@node2.stateMachine). That is a stale read. A lease is only as good as the clocks.
    sources: ["dissertation §6.4.1"]
    mark: node2
    do:
      - heal: true
      - heartbeat: node2
      - settle: true
      - write: {key: seats, value: 1, to: node2, client: ann}
      - settle: true
      - clock: {node: node2, rate: 0.1}
      - heartbeat: node2
      - advance: 24
      - isolate: node2
      - advance: 150
      - timeout: node1
      - settle: true
      - write: {key: seats, value: 0, to: node1, client: ann}
      - settle: true
      - read: {key: seats, to: node2, client: bob}
    comments: {node2: "Cut off, its clock slow"}
    expect:
      leader: node1
      messages: []
      linearizable: false
      violations: [Reads are not stale, One lease at a time]
      event:
        - {kind: clock_changed, node: node2, rate: 0.1}
        - {kind: invariant_violated, node: node1, property: One lease at a time}
        - {kind: client_reply, client: ann, outcome: ok, value: 0}
        - {kind: client_reply, node: node2, client: bob, outcome: ok, value: 1, why: lease}
        - {kind: invariant_violated, node: node2, property: Reads are not stale}
      node1: {state: leader, term: 5, votedFor: 1, log: [1, 1, 2, 2, 2, 3, 4, 4, 4, 5, 5], commitIndex: 11, stateMachine: {seats: 0}}
      node2: {state: leader, term: 4, votedFor: 2, log: [1, 1, 2, 2, 2, 3, 4, 4, 4], commitIndex: 9, stateMachine: {seats: 1}, lease: true, clock: 0.1}
      node3: {state: follower, term: 5, votedFor: 1, log: [1, 1, 2, 2, 2, 3, 4, 4, 4, 5, 5], commitIndex: 10}
    notes: |
      Systems that use leases assume a bound on clock drift and shorten the lease accordingly. If the drift exceeds that
      bound, a read can return a stale value without any node noticing. ReadIndex does not depend on clocks.
    seconds: 50

recap: |
  - A leader can be replaced without noticing. Reads from its memory can then be stale, which violates linearizability.
  - ReadIndex checks with a majority before a read. The leader needs a commit in its own term, and applies up to the
    index that it recorded.
  - A lease lets a leader read without a round trip. Followers withhold their votes for a while. This is safe only if
    clock drift is bounded.
  - A leader that may be stale must not answer a read. It is better to give no answer than a wrong one.
try: |
  - Have Bob read from a follower in the mode *local*, before and after a heartbeat. How stale can the value be?
  - Set *Reads* back to *after a heartbeat round* (*More*, *Settings…*), and read from node2 while it is cut off. Does
    its slow clock still matter?
  - Set *Reads* to *lease-based* (*More*, *Settings…*), reset node2's clock rate and heal the links. Make node3's clock
    run ten times too fast. Renew node1's lease with a heartbeat, isolate node1, and make node2 time out. What does
    node3's early vote do to the lease?
by_hand: [3]
needs: [the-client]
next: [linearizability, own-write, frozen-leader]
