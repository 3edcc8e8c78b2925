# Raft's run, with Multi-Paxos and ZAB beside it: what each does with a write that only the old leader has, or one more node.
id: last-write
title: What becomes of the old leader's last write
summary: An old leader has a write that others lack, and three protocols deal with it, each in its own way.
goal: You can say what Raft, Multi-Paxos and ZAB do with a write that the old leader left behind, and what its client knows.
level: advanced
minutes: 12
sources: ["Raft §5.3, §5.4", "Paxos Made Simple §3", "Zab paper"]
cluster:
  nodes: 3
  seed: 1
  timers: manual
  timing: {election_timeout: [150, 300], heartbeat: 50, latency: [12, 12]}
steps:
  - title: Only node1 has it
    mark: node1 2
    say: |
      This is **Raft**. node1 leads, and everybody has x=1. Then node1 is cut off, and Bob asks it for y=2.

      node1 writes that into its log, but nobody else hears of it.
    sources: ["Raft §5.3"]
    do:
      - timeout: node1
      - settle: true
      - write: {key: x, value: 1, client: ann}
      - settle: true
      - heartbeat: node1
      - settle: true
      - isolate: node1
      - write: {key: y, value: 2, client: bob, to: node1}
      - settle: true
    expect:
      leader: node1
      node1: {state: leader, term: 1, log: ["(set, x=1)", "(set, y=2)"], commitIndex: 1}
      node2: {state: follower, term: 1, log: ["(set, x=1)"], commitIndex: 1}
      node3: {state: follower, term: 1, log: ["(set, x=1)"], commitIndex: 1}
    notes: |
      Later steps show the same commands under Multi-Paxos and under ZAB.
    seconds: 30

  - title: The others go on
    mark: [node2 2, node3 2]
    say: |
      First node3's timer runs out, then node2's. In the end node2 leads. Cara writes z=3. node3 stores it, too, so node2
      commits it.

      Now two writes claim the **same place** in the log: y=2 on node1, and z=3 on the others.
    sources: ["Raft §5.2, §5.3"]
    do:
      - timeout: node3
      - settle: true
      - timeout: node2
      - settle: true
      - write: {key: z, value: 3, client: cara, to: node2}
      - settle: true
    comments: {node1: Cut off}
    expect:
      leader: node2
      reply: {client: cara, ok: true, value: 3}
      node1: {state: leader, term: 1, log: ["(set, x=1)", "(set, y=2)"]}
      node2: {state: leader, term: 3, log: ["(set, x=1)", "(set, z=3)"], commitIndex: 2}
      node3: {state: follower, term: 3, log: ["(set, x=1)", "(set, z=3)"]}
    notes: |
      In Raft one time-out would do. ZAB needs both: a node that still follows takes no part in an election there.
    seconds: 30

  - title: The links are mended
    mark: [node1 2, node2 2]
    predict:
      question: |
        Next, the links are mended. node2's heartbeat timer runs out, and all messages arrive. What is in node1's log
        then?
      field: node1.log
      after: [{heal: true}, {heartbeat: node2}, {settle: true}]
      choices:
        - "[(set, x=1), (set, y=2)]"
        - "[(set, x=1), (set, z=3)]"
        - "[(set, x=1), (set, y=2), (set, z=3)]"
      why: |
        z=3 is committed at index 2, so no other entry can stay there. y=2 was never committed, so it may go.
      wrong:
        "[(set, x=1), (set, y=2)]": |
          node1 was the leader when it wrote that. But it has no majority behind it, and a newer term has a committed
          entry at this place.
        "[(set, x=1), (set, y=2), (set, z=3)]": |
          Then z=3 would be at index 3 on node1, and at index 2 on the others. The logs would not agree.
    sources: ["Raft §5.3"]
    notes: |
      All three protocols come to the same log here. The way there differs, and that is what the next steps show.
    seconds: 30

  - title: Raft deletes it
    mark: [node1 2]
    focus: logs
    say: |
      node2's message carries z=3 and says that it comes after x=1. node1 has x=1, but after it an entry of another term.
      So it **deletes** y=2 and takes z=3.

      In Raft the follower itself finds the entry that does not fit.
    sources: ["Raft §5.3"]
    do:
      - heal: true
      - heartbeat: node2
      - settle: true
    expect:
      leader: node2
      messages: []
      event:
        - {kind: log_truncated, node: node1, from: 2}
        - {kind: client_reply, client: bob, outcome: unknown}
      node1: {state: follower, term: 3, log: ["(set, x=1)", "(set, z=3)"], commitIndex: 2}
      node2: {log: ["(set, x=1)", "(set, z=3)"]}
      node3: {log: ["(set, x=1)", "(set, z=3)"]}
    notes: |
      This step and the next two show the same moment, each time with another protocol.
    seconds: 30

  - title: Multi-Paxos writes over it
    focus: cluster
    beside: multipaxos
    say: |
      On the right the same commands ran under **Multi-Paxos**. node1 heard that slot 2 is chosen. But its y=2 was
      accepted in an older ballot, so it could not tell whether that was meant. node2 sent it z=3, and node1 **wrote that
      over** y=2.

      y=2 was accepted by one node alone. That is no decision, so it may be replaced.
    sources: ["Paxos Made Simple §2.3, §3"]
    expect:
      node1: {log: ["(set, x=1)", "(set, z=3)"]}
    notes: |
      Below the two clusters are the counts of both runs. “Entries repaired” is 1 on both sides: index 2, where y=2 was.
    seconds: 35

  - title: ZAB cuts it off
    beside: zab
    say: |
      On the right is **ZAB** now. node1 told node2 how its history ends: with transaction 1-2, which is y=2. node2's
      history has no such transaction. So it told node1 to **cut off** everything after 1-1, and sent z=3.

      Here the leader decides what has to go, before the follower may follow.
    sources: ["Zab paper, phase 2", "ZooKeeper Internals, Leader Activation"]
    expect:
      node1: {log: ["(set, x=1)", "(set, z=3)"]}
    notes: |
      ZooKeeper calls this message TRUNC, but version 3.8 would send a snapshot here, because it does not truncate across
      epochs: node1's history ends in epoch 1, and node2 has already committed a transaction in epoch 2. A follower that
      only lags gets a DIFF, or a snapshot if it is far behind.
    seconds: 35

  - title: What did Bob hear?
    beside: zab
    ask:
      question: When node1 stopped leading, it answered Bob. What did it say about y=2?
      choices:
        - that it is lost
        - that it is saved
        - that it does not know
      answer: that it does not know
      why: |
        node1 had no answer from a majority. But another node could have had y=2, and then a new leader could have
        committed it. All three protocols answer Bob like that.
      wrong:
        that it is lost: |
          It is lost, as you have seen. But node1 answered as soon as it heard of a newer leader, before anything was
          deleted.
        that it is saved: |
          That takes a majority. Here nobody but node1 had stored it.
    sources: ["Raft §8"]
    notes: |
      The next steps show the other case: again the client does not know, but the write survives.
    seconds: 30

  - title: This time node3 has it, too
    mark: [node2 3, node3 3]
    say: |
      Dan asks node2 for w=4. node3 stores it, but the message to node1 is lost. Then node2 crashes, before it hears from
      node3.

      Two of three nodes have w=4. But the only node that counted is down.
    sources: ["Raft §5.3"]
    do:
      - write: {key: w, value: 4, client: dan, to: node2}
      - drop: {to: node1}
      - advance: 12
      - crash: node2
      - advance: 12
    comments: {node2: Down}
    expect:
      leader: none
      messages: []
      node1: {log: ["(set, x=1)", "(set, z=3)"], commitIndex: 2}
      node2: {crashed: true}
      node3: {log: ["(set, x=1)", "(set, z=3)", "(set, w=4)"], commitIndex: 2}
    notes: |
      Ask whether w=4 can still be lost. It cannot, in any of the three: node2 wrote it and brought it to a majority
      in the same term, ballot or epoch. But no node that is up knows that.
    seconds: 30

  - title: node1 wants to lead
    mark: [node1, node3]
    ask:
      question: node1's timer runs out first, and it lacks w=4. In which protocol does it lead next?
      choices: [in Raft, in Multi-Paxos, in ZAB, in none of them]
      answer: in Multi-Paxos
      why: |
        There everybody may lead, and the promises tell a new leader what was accepted. In Raft and in ZAB node3 has the
        better log, so node1 cannot win.
      wrong:
        in Raft: |
          node3 votes only for a log that is at least as up to date as its own. node1 lacks an entry.
        in ZAB: |
          During the election node1 would hear of node3's better history, and vote for node3.
        in none of them: |
          That is right for Raft and for ZAB. But in Multi-Paxos node3 promises without comparing logs.
    sources: ["Raft §5.4.1", "Paxos Made Simple §3", "ZooKeeper, FastLeaderElection"]
    notes: |
      Let them answer for each protocol in turn before they choose.
    seconds: 35

  - title: One leads, and one does not
    beside: multipaxos
    say: |
      In **Raft**, on the left, node3 does not vote for node1, which stays a candidate.

      In **Multi-Paxos** node3 promises, and its promise brings w=4 along. node1 leads, has w=4 accepted once more, and
      knows now that it is chosen.
    sources: ["Raft §5.4.1", "Paxos Made Simple §3"]
    do:
      - timeout: node1
      - settle: true
    comments: {node2: Down}
    expect:
      leader: none
      event: {kind: voted, node: node3, granted: false}
      node1: {state: candidate, term: 4, log: ["(set, x=1)", "(set, z=3)"]}
      node3: {state: follower, term: 4}
    seconds: 35

  - title: node3 leads
    beside: zab
    say: |
      Now node3's timer runs out, too. It leads in both runs, and node1 gets w=4 from it.

      Look at commitIndex. In **ZAB** it is 3: a new leader commits its whole history as soon as a majority has taken it
      over. In **Raft** it is still 2. w=4 is of an older term, so node3 commits it only together with an entry of its own
      term.
    sources: ["Raft §5.4.2", "Zab paper, phase 2"]
    do:
      - timeout: node3
      - settle: true
    comments: {node2: Down}
    expect:
      leader: node3
      messages: []
      node1: {state: follower, term: 5, log: ["(set, x=1)", "(set, z=3)", "(set, w=4)"], commitIndex: 2}
      node3: {state: leader, term: 5, log: ["(set, x=1)", "(set, z=3)", "(set, w=4)"], commitIndex: 2}
    notes: |
      Figure 8 of the Raft paper shows why. Many Raft servers write an empty entry when they begin to lead, so that older
      entries do not have to wait for the next write.
    seconds: 35

  - title: Three ways, one log
    beside: zab
    say: |
      Eve writes v=5, and with it Raft commits w=4. node2 comes back and gets what it lacks. Now all logs and values are
      the same, on both sides.

      What only the old leader had is gone. What one more node had is still there. No client was told anything false.
    sources: ["Raft §5.4", "Zab paper"]
    do:
      - write: {key: v, value: 5, client: eve, to: node3}
      - settle: true
      - restart: node2
      - heartbeat: node3
      - settle: true
      - heartbeat: node3
      - settle: true
    expect:
      leader: node3
      messages: []
      violations: []
      linearizable: true
      reply: {client: eve, ok: true, value: 5}
      node1: {commitIndex: 4, stateMachine: {x: 1, z: 3, w: 4, v: 5}}
      node2: {commitIndex: 4, stateMachine: {x: 1, z: 3, w: 4, v: 5}}
      node3: {commitIndex: 4, stateMachine: {x: 1, z: 3, w: 4, v: 5}}
    notes: |
      Bob heard “unknown”, and Dan heard nothing, as node2 crashed. One write is lost, the other is saved, and neither
      client knows what became of its own.
    seconds: 35

recap: |
  - A write that **only the old leader** has is lost when others commit something in its place: Raft deletes it, and
    Multi-Paxos writes over it. ZAB cuts it off as soon as the old leader follows a new one, even if nothing takes its
    place.
  - What a leader writes and brings to **a majority** in the same term, ballot or epoch survives, even if nobody has
    counted. In Raft and ZAB only a node that has it can be the next leader. In Multi-Paxos a new leader that lacks it
    finds it in the promises.
  - In all three, a client without a clear answer has to ask again or read.
try: |
  - Cut off node3 and write to it. Fire node1's timer, and let all messages arrive. Write to node1, and mend the links.
    Let node1 send a heartbeat, and let all messages arrive. Which of the two writes is left?
  - Crash a follower, write to the leader, and let all messages arrive. Then crash the leader, restart the follower, and
    fire its timer. Does it lead?
  - Press *Compare* and choose Multi-Paxos. Do the two runs differ now, and why?
needs: [four-phases]
next: [same-partition]
