# A client reads from a follower right after writing and sees the old value. There are three fixes: read through the
# leader, have the follower ask for a read index, or have the client remember an index. The last is not simulated.
id: own-write
title: Reading your own writes
summary: Ann's write succeeds, but she reads from another node and sees the old value. There are three ways to prevent this.
goal: You can explain what a successful write guarantees, what a follower may return, and how to make its reads safe.
level: intermediate
layout: rows
minutes: 8
sources: ["dissertation §6.4, §6.4.1"]
cluster:
  nodes: 3
  seed: 23
  timers: manual
  timing: {election_timeout: [150, 300], heartbeat: 50, latency: [12, 12]}
  options: {noop_on_election: true}
steps:
  - title: A profile photo
    say: |
      Ann has a profile page. Her `photo` shows [a cat](@node2.stateMachine), and all three nodes have stored that
      value.

      node1 is the leader, so it handles the writes. But most visitors only read. To take load off the leader, the
      website sends all reads to node2. That sounds reasonable.
    sources: ["dissertation §6.4"]
    do:
      - timeout: node1
      - settle: true
      - write: {key: photo, value: cat, to: node1, client: ann}
      - settle: true
      - heartbeat: node1
      - settle: true
    expect:
      leader: node1
      messages: []
      reply: {client: ann, ok: true, value: cat}
      node1: {state: leader, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {photo: cat}}
      node2: {state: follower, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {photo: cat}}
      node3: {state: follower, term: 1, log: [1, 1], commitIndex: 2, stateMachine: {photo: cat}}
    notes: |
      Ask who has ever saved a form, reloaded the page and seen the old text. This lesson shows one way that happens.
    seconds: 30

  - title: A new photo
    mark: node2
    predict:
      question: Ann changes her photo to a dog, and node1 replies that the write is done. What is in node2's state machine at that moment?
      field: node2.stateMachine
      after: [{write: {key: photo, value: dog, to: node1, client: ann}}, {advance: 24}]
      choices: ["{photo: cat}", "{photo: dog}"]
      why: |
        "Done" means that the entry is committed and node1 has applied it. node2 has the entry in its log, but it will
        not learn that the entry is committed until node1's next message.
      wrong:
        "{photo: dog}": |
          "Done" does not mean done everywhere. node2 does have the new entry in its log. But a node applies an entry
          only when it knows that the entry is committed, and node2 does not know that yet.
    sources: ["Raft §5.3", "Figure 2: All Servers 1"]
    notes: |
      Ask the students who chose the dog to explain. They are right about the log but wrong about the state machine.
    seconds: 35

  - title: Ann reloads her page
    say: |
      Ann gets her reply and immediately reloads the page. The website reads from node2, and she sees the cat. The entry
      for the dog photo is in node2's log at [index 3](@node2.log.3), but [node2's commitIndex](@node2.commitIndex) is
      still {node2.commitIndex}.

      A client expects its reads to reflect its own completed writes. This guarantee is called **read-your-writes**, and
      the website has just violated it.
    sources: ["dissertation §6.4"]
    mark: node2 3
    do:
      - write: {key: photo, value: dog, to: node1, client: ann}
      - advance: 24
      - read: {key: photo, to: node2, client: ann, mode: local}
    expect:
      leader: node1
      linearizable: {holds: false, local_reads: true}
      event:
        - {kind: client_reply, node: node1, client: ann, outcome: ok, value: dog}
        - {kind: client_reply, node: node2, client: ann, outcome: ok, value: cat, why: local}
      node1: {commitIndex: 3, stateMachine: {photo: dog}}
      node2: {log: [1, 1, 1], commitIndex: 2, stateMachine: {photo: cat}}
      node3: {log: [1, 1, 1], commitIndex: 2, stateMachine: {photo: cat}}
    notes: |
      The read uses `mode: local`, so node2 immediately returns whatever it has. Raft itself does not define such reads,
      but many systems offer them because they are fast.
    seconds: 35

  - title: Why not just wait?
    ask:
      question: |
        The developers have an idea: after each write, the page waits 100 ms before reading from node2. Is Ann now
        guaranteed to see the dog?
      choices:
        - yes, node2 has the entry in its log
        - yes, a heartbeat can reach node2 in that time
        - no, not if node2 is cut off in the meantime
      answer: no, not if node2 is cut off in the meantime
      why: |
        Waiting helps as long as nothing fails. But Raft puts no bound on how far a follower can lag. A node that is cut
        off stays behind until its links heal.
      wrong:
        "yes, node2 has the entry in its log": |
          It does, and it will apply the entry as soon as it learns that the entry is committed. But if node2 is cut off
          now, that will not happen until it reconnects.
        yes, a heartbeat can reach node2 in that time: |
          They do, and one heartbeat is usually enough. But heartbeats can be lost like any other message, and a node
          that misses them still serves local reads.
    sources: ["dissertation §6.4"]
    mark: node2
    notes: |
      A delay like this only makes the bug rarer, and therefore harder to find.
    seconds: 35

  - title: 100 ms later
    say: |
      node2 is cut off and misses two heartbeats. After 100 ms, Ann reads and sees [the cat](@node2.stateMachine) again.
      node2 has done nothing wrong: a local read returns whatever value the node has, even if it is not the latest.

      Meanwhile, node3 has [applied the new entry](@node3.stateMachine). A visitor who read from node3 and then from
      node2 would see the photo change back. The guarantee that a client's reads never go back in time is called
      **monotonic reads**.
    sources: ["dissertation §6.4"]
    mark: node2
    do:
      - isolate: node2
      - heartbeat: node1
      - advance: 50
      - heartbeat: node1
      - advance: 50
      - read: {key: photo, to: node2, client: ann, mode: local}
    comments: {node2: Cut off}
    expect:
      leader: node1
      messages: []
      event:
        - {kind: message_dropped, type: AppendEntries, from: node1, to: node2, why: cut}
        - {kind: client_reply, node: node2, client: ann, outcome: ok, value: cat, why: local}
      node1: {commitIndex: 3, stateMachine: {photo: dog}}
      node2: {commitIndex: 2, stateMachine: {photo: cat}}
      node3: {commitIndex: 3, stateMachine: {photo: dog}}
    notes: |
      Contrast the two guarantees. Read-your-writes relates a client's reads to its own writes. Monotonic reads relates
      them to its earlier reads, so it matters even to visitors who never write.
    seconds: 35

  - title: Reading through the leader
    say: |
      Now Ann asks for the latest value. node2 cannot be sure it has that value, so it redirects her to node1. node1
      first checks that it is still the leader. node3 acknowledges the heartbeat, and the two nodes form a majority. Ann
      [sees the {node1.stateMachine.photo}](@node1.stateMachine).

      This is ReadIndex, from the lesson *Stale reads*. It works even though node2 is cut off.
    sources: ["dissertation §6.4, steps 1 to 5"]
    mark: node1
    do:
      - read: {key: photo, to: node2, client: ann}
      - retry: {client: ann, to: node1}
      - settle: true
    comments: {node2: Cut off}
    expect:
      leader: node1
      messages: []
      linearizable: {holds: true, local_reads: false}
      event:
        - {kind: client_reply, node: node2, client: ann, outcome: failed, why: not_leader, hint: node1}
        - {kind: client_reply, node: node1, client: ann, outcome: ok, value: dog, why: read_index}
      node1: {state: leader, commitIndex: 3, stateMachine: {photo: dog}}
      node2: {commitIndex: 2, stateMachine: {photo: cat}}
    notes: |
      See whether anyone can name the four conditions of ReadIndex. The cost is one round trip per read, or per batch of
      reads.
    seconds: 35

  - title: Can a follower help?
    ask:
      question: |
        Suppose we want node2 to serve reads, but never stale ones. It could first ask the leader how much of the log it
        needs to have applied. node1 confirms its leadership and replies with index 3. node2 has entry 3 in its log but
        has applied only up to entry 2. What should it do?
      choices:
        - wait until it has applied entry 3
        - reply now, because entry 3 is in its log
        - redirect Ann to node1, because it is behind
      answer: wait until it has applied entry 3
      why: |
        The leader's reply says how fresh the state must be for this read. Once node2 has applied entry 3, it can serve
        Ann, along with any other readers who were already waiting when it asked the leader.
      wrong:
        "reply now, because entry 3 is in its log": |
          Reads are served from the state machine, not the log. The state machine still has the cat, so Ann would see
          her old photo again.
        "redirect Ann to node1, because it is behind": |
          That is safe, and it is what node2 did a moment ago. But it puts all the load back on the leader. node2 knows
          exactly which entry it needs, so it only has to wait.
    sources: ["dissertation §6.4"]
    mark: [node1 3, node2 3]
    notes: |
      The leader still has to confirm its leadership. The follower takes over the work of reading and sending the data,
      and one request to the leader can cover many reads.
    seconds: 45

  - title: Catch up, then reply
    say: |
      The links heal, and Ann sends node2 a follower read. node2 asks node1 for a read index. node1 confirms its
      leadership with node3 and replies with 3.

      The heartbeat to node2 is lost, so node2 has still not applied [entry 3](@node2.log.3). It makes Ann wait. The next
      heartbeat gets through, node2 applies the entry, and only then does she
      [see the {node2.stateMachine.photo}](@node2.stateMachine).

      A node's commitIndex is the highest index that it knows is committed. Its **lastApplied** is the highest that it has
      applied to its state machine. Applying can take time, so lastApplied may lag behind commitIndex, but never passes it.
    sources: ["dissertation §6.4"]
    mark: node2 3
    do:
      - heal: true
      - read: {key: photo, to: node2, client: ann, mode: follower}
      - advance: 12
      - drop: {type: AppendEntries, to: node2}
      - settle: true
      - heartbeat: node1
      - settle: true
    expect:
      leader: node1
      messages: []
      linearizable: {holds: true, local_reads: false}
      event:
        - {kind: message_delivered, type: ReadIndex, to: node2, readIndex: 3}
        - {kind: applied, node: node2, index: 3}
        - {kind: client_reply, node: node2, client: ann, outcome: ok, value: dog, why: follower}
      node1: {commitIndex: 3}
      node2: {commitIndex: 3, lastApplied: 3, stateMachine: {photo: dog}}
      node3: {commitIndex: 3}
    notes: |
      The read uses `mode: follower`. Usually the heartbeat that confirms the leadership also brings the follower up to
      date, so we drop it to show the wait. etcd serves linearizable reads at followers this way.
    seconds: 35

  - title: Ann remembers an index
    mark: node2 3
    predict:
      question: |
        If Ann only needs read-your-writes, her reads can bypass the leader. She changes her photo to a fish. Suppose
        the reply includes the entry's index, 4, and she immediately sends a read with that index to node2. What is
        node2's lastApplied at that moment?
      field: node2.lastApplied
      after: [{write: {key: photo, value: fish, to: node1, client: ann}}, {advance: 24}]
      choices: ["3", "4"]
      why: |
        Because 3 is less than 4, node2 could tell on its own that its state is too old for Ann. It would make her wait
        until it had applied entry 4. raftviz does not simulate this: its reads carry no index, and local reads never
        wait.
      wrong:
        "4": |
          Entry 4 is in node2's log, just as entry 3 was earlier. But node2 does not yet know that the entry is
          committed, so it has not applied it.
    sources: ["dissertation §6.4.1, last paragraph"]
    notes: |
      In the dissertation, each reply includes the node's last applied index, and the client remembers the highest index
      it has seen. That also gives monotonic reads, whichever node the client contacts.
    seconds: 40

  - title: The index protects only Ann
    say: |
      Ann changes her photo to the fish and calls Bob to tell him. Bob does not have her index. He reads from node2 and
      [still sees the {node2.stateMachine.photo}](@node2.stateMachine).

      Remembering an index would give Ann read-your-writes, but that is weaker than linearizability. If *every* client
      must see the latest value, node2 has to check with the leader first or redirect the client there.
    sources: ["dissertation §6.4, §6.4.1"]
    mark: node2
    do:
      - write: {key: photo, value: fish, to: node1, client: ann}
      - advance: 24
      - read: {key: photo, to: node2, client: bob, mode: local}
    expect:
      leader: node1
      messages: []
      violations: []
      event:
        - {kind: client_reply, node: node1, client: ann, outcome: ok, value: fish}
        - {kind: client_reply, node: node2, client: bob, outcome: ok, value: dog, why: local}
      node1: {state: leader, term: 1, log: [1, 1, 1, 1], commitIndex: 4, lastApplied: 4, stateMachine: {photo: fish}}
      node2: {state: follower, term: 1, log: [1, 1, 1, 1], commitIndex: 3, lastApplied: 3, stateMachine: {photo: dog}}
      node3: {state: follower, term: 1, log: [1, 1, 1, 1], commitIndex: 3, lastApplied: 3, stateMachine: {photo: dog}}
    notes: |
      Have the class classify some examples: a bank balance, a theater seat, a profile photo, a draft email. Which need
      linearizability, and which need only read-your-writes?
    seconds: 40

recap: |
  - Followers apply a write after the leader does. They lag a little, or a lot if they are cut off.
  - Local reads can go back in time. They can violate read-your-writes and monotonic reads. Waiting only makes that
    rare.
  - A read index makes a read linearizable. A follower gets it from the leader, and replies once it has applied that
    entry.
  - Read-your-writes is cheaper than linearizability. A client sends the index of its last write with each read. raftviz
    does not simulate this.
try: |
  - Go back to the step *[Ann reloads her page](@step)*. Send a heartbeat and have her read again. What does she see
    now?
  - At [the last step](@step.last), have Bob read from node2 in the mode *at a follower, by ReadIndex*. What does he
    see? What happens if you isolate node2 first?
  - In the step *[100 ms later](@step)*, have Ann read from node3 and then from node2, both in the mode *local*. In what
    order does she see the photos?
  - At [the last step](@step.last), crash node1 and make node2 time out, but deliver only the RequestVote messages and
    their replies. How does node2 respond to a read now, with and without the mode *local*?
by_hand: [4]
needs: [stale-reads]
next: [linearizability, frozen-leader]
