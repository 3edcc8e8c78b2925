# The first lesson: what replicas, the log and majorities are for. One write reaches a majority,
# another reaches a single node, and the leader crashes after each.
id: what-is-consensus
title: What is consensus?
summary: Three computers share one small key-value store. One of them fails, but no completed write is lost.
goal: You can explain why one copy is not enough, how replicas diverge, and how a log and a majority keep them consistent.
level: beginner
layout: ring
minutes: 10
hides: nextIndex
sources: ["Raft §1, §2, §5.3, §5.4", "dissertation §2.1"]
cluster:
  nodes: 3
  seed: 3
  timers: manual
  timing: {election_timeout: [150, 300], heartbeat: 50, latency: [12, 12]}
given:
  node1: {state: leader, term: 1}
  node2: {term: 1, votedFor: 1, leader: node1}
  node3: {term: 1, votedFor: 1, leader: node1}
steps:
  - title: Three computers, one store
    shows: [key-value, tools]
    mark: node1
    say: |
      Here are three computers, called **nodes**. The nodes make up a **cluster** that runs a small key-value store.
      Each node keeps its own full copy, called a **replica**. For now, [the store is empty](@node1.stateMachine).

      Clients send their changes to one node, the **leader**. Here, that is node1. The next lesson shows how it is
      chosen.
    sources: ["Raft §2, §5.1"]
    expect:
      leader: node1
      messages: []
      node1: {state: leader, term: 1, log: [], commitIndex: 0, stateMachine: {}}
      node2: {state: follower, term: 1, log: [], commitIndex: 0, stateMachine: {}}
      node3: {state: follower, term: 1, log: [], commitIndex: 0, stateMachine: {}}
    notes: |
      Start by asking why anyone would want three copies. Collect answers: disks fail, machines restart, cables get
      unplugged. Then ask what makes three copies hard to manage.
    seconds: 45

  - title: Every change goes into a list first
    shows: logs
    mark: node1 1
    say: |
      A client named Ann asks node1 to set x to 1. node1 does not update its store yet. First it adds [the
      change](@node1.log.1) to the end of a list, called its **log**. Then it sends this new **entry** to the other two
      nodes, its **followers**.

      The log records both the changes and their order. You will soon see why order matters.
    sources: ["Raft §2, §5.3", "Figure 2: Leaders 2"]
    do:
      - write: {key: x, value: 1, to: node1, client: ann}
    expect:
      leader: node1
      node1: {log: ["(set, x=1)"], commitIndex: 0, stateMachine: {}}
      node2: {log: [], stateMachine: {}}
      node3: {log: [], stateMachine: {}}
      messages:
        - {type: AppendEntries, reply: false, from: node1, to: node2, entries: [{index: 1, term: 1, set: {x: 1}}]}
        - {type: AppendEntries, reply: false, from: node1, to: node3, entries: [{index: 1, term: 1, set: {x: 1}}]}
    notes: |
      Compare this to a bank, which records a transaction in the ledger before updating the balance. Ask what you could
      reconstruct if you lost the balance. What if you lost the ledger?
    seconds: 40

  - title: Two out of three are enough
    shows: signs
    mark: [node1 1, node2 1, node3 1]
    say: |
      The messages arrive. node2 and node3 add [the entry](@node2.log.1) to their logs and reply.

      After the first reply, node1 knows that two of the three nodes have the entry. That is a **majority**, so the
      entry is permanent, or **committed**. node1 can safely **apply** it: it updates [its store](@node1.stateMachine)
      and tells Ann that her write succeeded.
    sources: ["Raft §5.3", "Figure 2: Leaders 4"]
    do:
      - advance: 12
      - advance: 12
    expect:
      leader: node1
      messages: []
      reply: {client: ann, ok: true, value: 1}
      event:
        - {kind: index_changed, node: node1, what: commitIndex, to: 1, why: majority}
        - {kind: applied, node: node1, index: 1}
      node1: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
      node2: {log: ["(set, x=1)"], commitIndex: 0, stateMachine: {}}
      node3: {log: ["(set, x=1)"], commitIndex: 0, stateMachine: {}}
    notes: |
      Students often think all three nodes need the entry. Ask what such a system could do with one machine turned off.
    seconds: 45

  - title: The followers catch up
    mark: [node2 1, node3 1]
    say: |
      The leader's next message says how much of the log is committed. Now node2 and node3 apply the entry, so [x is
      {node2.stateMachine.x}](@node2.stateMachine) on both.

      Each store is a **state machine**: the same changes in the same order always produce the same state. So the nodes
      only need to agree on the log. This design is called a **replicated state machine**.
    try: |
      Click node3 and crash it, then press *Write*. Does the write still succeed? Restart node3 and watch its log.
    sources: ["Raft §2, §5.3", "Figure 2: AppendEntries receiver 5"]
    do:
      - heartbeat: node1
      - advance: 24
    expect:
      leader: node1
      messages: []
      node1: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
      node2: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
      node3: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
    notes: |
      Ask what a change must not depend on for this to work: random numbers, the clock, or anything else that varies
      between nodes. In other words, it must be deterministic.
    seconds: 35

  - title: Why use a log?
    ask:
      question: |
        Suppose there is no leader and no log, and each node applies changes as they arrive. One client sends x=1 to
        every node just as another sends x=2. What happens?
      choices:
        - every node ends up with the later change
        - some nodes may end up with x=1 and others with x=2
        - the network delivers them in the same order everywhere
      answer: some nodes may end up with x=1 and others with x=2
      why: |
        The changes can reach the nodes in different orders, and each node keeps the last value it received. A log gives
        every node the same order.
      wrong:
        every node ends up with the later change: |
          The nodes do not share a clock, so they cannot tell which change was sent later.
        the network delivers them in the same order everywhere: |
          Messages stay in order only within one connection, and the two clients use different connections.
    sources: ["Raft §2"]
    notes: |
      Act this out with three students and two slips of paper passed along different routes. It is more convincing than
      an explanation.
    seconds: 45

  - title: node1 is cut off
    hides: verdicts
    mark: node1 2
    say: |
      Now node1 is cut off from its followers, but it does not know that. Ann asks it to set x to 2. As usual, node1
      adds the change to its log and tries to replicate it, that is, copy it to the followers. Both messages are lost.

      [The entry](@node1.log.2) is still **uncommitted**. A dashed outline means "not known to be committed".
    try: |
      Press *Heal* to reconnect node1. Does x=2 reach a majority? What is Ann told?
    sources: ["Raft §5.3"]
    do:
      - isolate: node1
      - write: {key: x, value: 2, to: node1, client: ann}
      - advance: 12
    comments: {node1: Cut off}
    expect:
      leader: node1
      messages: []
      event:
        - {kind: message_dropped, from: node1, to: node2, type: AppendEntries, why: cut}
        - {kind: message_dropped, from: node1, to: node3, type: AppendEntries, why: cut}
      node1: {state: leader, log: ["(set, x=1)", "(set, x=2)"], commitIndex: 1, stateMachine: {x: 1}}
      node2: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
      node3: {log: ["(set, x=1)"], commitIndex: 1, stateMachine: {x: 1}}
    notes: |
      Ask what node1 can know. From its point of view, crashed nodes, cut cables and slow replies all look the same.
    seconds: 35

  - title: Can node1 report success?
    mark: node1 2
    ask:
      question: node1 has x=2 in its log, and the log is saved on disk. Can it safely tell Ann that her write succeeded?
      choices:
        - yes, node1 is the leader
        - yes, the entry is on disk
        - no, one log is not enough
      answer: no, one log is not enough
      why: |
        Suppose node1 reports success and then fails. The other nodes choose a new leader that has never seen x=2. Ann's
        write would be lost even though she was told it succeeded. That is why node1 must wait for a majority.
      wrong:
        yes, node1 is the leader: |
          The leader does decide the order of changes. But it can fail like any other node, and the next leader knows
          only what is in its own log.
        "yes, the entry is on disk": |
          A single-machine database would report success at this point. But a disk does not help if it is unreachable,
          and the other nodes have to continue without it.
    sources: ["Raft §5.3", "dissertation §2.1"]
    notes: |
      The disk is a natural answer, because single-machine databases work that way. Ask what happens to such a database
      when its machine dies.
    seconds: 40

  - title: The only copy is out of reach
    say: |
      node1 crashes. No other node has [x=2](@node1.log.2), so that write is out of reach for now. With only one copy, a
      single failure can destroy your data. x=1 is safe, and dashed only because node1 forgot that it is committed.

      Still, the cluster has not misled Ann, because it never reported success. As far as she knows, her write may or
      may not have happened.
    sources: ["dissertation §6.2, §6.3"]
    do:
      - crash: node1
    comments: {node1: Down}
    expect:
      leader: none
      messages: []
      event: {kind: crashed, node: node1}
      node1: {crashed: true, log: ["(set, x=1)", "(set, x=2)"]}
      node2: {state: follower, term: 1, log: ["(set, x=1)"]}
      node3: {state: follower, term: 1, log: ["(set, x=1)"]}
    notes: |
      "Maybe" is an honest answer, and clients have to cope with it. *Client retries* returns to this problem.
    seconds: 30

  - title: Two nodes keep working
    shows: term
    mark: [node2 2, node3 2]
    say: |
      node2 and node3 form a majority, so they can choose a new leader: node2. [Its term](@node2.term) is {node2.term},
      a number that the next lesson explains.

      Another client, Ben, sets x to 3. node2 copies [the entry](@node3.log.2) to node3, a process called **log
      replication**. Two of the three nodes now have it, so it is committed and Ben gets a reply. The store works even
      with one node down.
    sources: ["Raft §5.2, §5.3"]
    do:
      - timeout: node2
      - advance: 24
      - advance: 24
      - write: {key: x, value: 3, to: node2, client: ben}
      - advance: 24
      - heartbeat: node2
      - advance: 24
    comments: {node1: Down}
    expect:
      leader: node2
      messages: []
      reply: {client: ben, ok: true, value: 3}
      event:
        - {kind: voted, node: node3, for: node2, granted: true, term: 2}
        - {kind: role_changed, node: node2, to: leader, term: 2, why: majority}
        - {kind: index_changed, node: node2, what: commitIndex, to: 2, why: majority}
      node1: {crashed: true}
      node2: {state: leader, term: 2, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
      node3: {state: follower, term: 2, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
    notes: |
      A term is like a numbered term of office, and the number only increases. Save elections for later. The point is
      that these two nodes could choose a leader only because they form a majority.
    seconds: 45

  - title: The logs disagree
    mark: [node1 2, node2 2, node3 2]
    say: |
      The network heals, and node1 restarts and reads its log from disk. Its second entry is
      [x=2](@node1.log.2), while the other nodes have [x=3](@node2.log.2).

      Every node followed the rules, yet the logs disagree. This is the problem of **consensus**: getting all nodes to
      agree on one log, even when nodes fail and messages are lost.
    sources: ["Raft §5.3", "dissertation §2.1"]
    do:
      - heal: true
      - restart: node1
    expect:
      leader: node2
      messages: []
      event: {kind: restarted, node: node1}
      node1: {state: follower, term: 1, log: ["(set, x=1)", "(set, x=2)"], commitIndex: 0, stateMachine: {}}
      node2: {state: leader, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2}
      node3: {state: follower, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2}
    notes: |
      node1's store is empty because it has forgotten how much of the log was committed. The leader will tell it. Take a
      poll: which of the two entries has to go, and why?
    seconds: 40

  - title: What happens to node1's log?
    mark: node1
    predict:
      question: The leader, node2, can now reach node1 again. What will node1's log be after they exchange messages?
      field: node1.log
      after: [{heartbeat: node2}, {settle: true}]
      choices:
        - "[(set, x=1), (set, x=2)]"
        - "[(set, x=1), (set, x=3)]"
        - "[(set, x=1), (set, x=2), (set, x=3)]"
        - "[(set, x=1), (set, x=3), (set, x=2)]"
      why: |
        x=3 is committed, and Ben was told that it succeeded, so it must stay where it is. x=2 reached only one log, and
        Ann never received an acknowledgment.
      wrong:
        "[(set, x=1), (set, x=2)]": |
          node1 wrote its entry first, so it might seem to have priority. But Ben was told that x=3 succeeded, and the
          cluster cannot take that back.
        "[(set, x=1), (set, x=2), (set, x=3)]": |
          This keeps both writes. But x=3 would be the third entry on node1 and the second on the other nodes, so the
          logs would still disagree.
        "[(set, x=1), (set, x=3), (set, x=2)]": |
          This puts x=3 in the right position, but node1 would have one more entry than the leader. x would end up as 2
          on node1 and 3 on the other nodes.
    sources: ["Raft §5.3"]
    notes: |
      Some students want to keep both writes. Ask where each entry would go on each node, and what Ben would read
      afterward.
    seconds: 35

  - title: The logs agree again
    shows: quorum
    mark: node1 2
    say: |
      node1 replaces x=2 with [x=3](@node1.log.2). All three logs match again, and so do [the
      stores](@node1.stateMachine).

      A group of nodes large enough to make a decision is called a **quorum**. Raft, the protocol these nodes run, uses
      majorities because any two majorities overlap. Pick any two of these three nodes: at least one has every committed
      entry.
    sources: ["Raft §5.3, §5.4"]
    do:
      - heartbeat: node2
      - advance: 24
    expect:
      leader: node2
      messages: []
      event: {kind: log_truncated, node: node1, from: 2, to: 2}
      node1: {state: follower, term: 2, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
      node2: {state: leader, term: 2, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
      node3: {state: follower, term: 2, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
    notes: |
      Draw three nodes and circle two different pairs. The circles always overlap. The rest of the course builds on this
      picture.
    seconds: 40

  - title: How many nodes can fail?
    ask:
      question: |
        Suppose the cluster has five nodes instead of three. What is the largest number of nodes that can fail without
        stopping it?
      choices: ["1", "2", "3", "4"]
      answer: "2"
      why: |
        A majority of five is three, so two nodes can fail. A majority of four is also three, so four nodes tolerate
        only one failure, just as three do. That is why most clusters have three or five nodes.
      wrong:
        "1": |
          That is the answer for three or four nodes. If two out of five fail, the remaining three still form a
          majority.
        "3": |
          That leaves two of five nodes, which is not a majority. The other three might just be cut off and still
          working on their own.
        "4": |
          The last node does have a full copy. But it cannot tell whether the other four are down or just unreachable.
          They could be choosing a new leader right now.
    sources: ["Raft §2"]
    notes: |
      Ask about six nodes as well: a majority is four, so two can fail. Even numbers tend to trip students up.
    seconds: 35

  - title: A committed write outlives its leader
    shows: time
    mark: node3
    say: |
      Now for the real test: node2, which replied to Ben, crashes. With node1's vote, node3 becomes the leader for term
      {node3.term}. [x is still {node3.stateMachine.x}](@node3.stateMachine). Raft guarantees that a committed write
      survives the loss of any one of these nodes.

      The ability to keep working despite failures is called **fault tolerance**. To tolerate f crashed nodes, a cluster
      needs 2f+1 nodes. Raft assumes that nodes never lie.
    sources: ["Raft §5.2, §5.4"]
    do:
      - crash: node2
      - timeout: node3
      - advance: 24
      - advance: 24
    comments: {node2: Down}
    expect:
      leader: node3
      messages: []
      violations: []
      node1: {state: follower, term: 3, votedFor: 3, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
      node2: {crashed: true, term: 2, log: ["(set, x=1)", "(set, x=3)"]}
      node3: {state: leader, term: 3, votedFor: 3, log: ["(set, x=1)", "(set, x=3)"], commitIndex: 2, stateMachine: {x: 3}}
    notes: |
      Ask what would happen if node3 also crashed. No data would be lost, because it is on disk. But one node out of
      three cannot make progress, because it cannot know what the other two are doing.
    seconds: 40

recap: |
  - The nodes agree on one log. Each applies the same changes to its state machine in the same order, so their replicas
    stay the same.
  - A committed entry is never lost. An entry is committed once the leader that created it has replicated it to a
    majority, or quorum.
  - 2f+1 nodes tolerate f crashes, if no node lies. Crashed nodes still count toward the cluster's size. The other f+1
    form a majority, and any two majorities overlap.
  - No reply does not mean failure. The leader reports success only for a committed write. Until then, the client cannot
    tell.
try: |
  - Send a write while only node1 and node3 are up. Then crash node1 and send another. Which write succeeds?
  - Restart any crashed nodes, and wait until their logs match. Then crash the leader. Which node takes over? Does it
    have every write that succeeded?
  - Click the leader and isolate it. Then click it again, and send it a write. Is the client ever told that the write
    succeeded?
by_hand: []
next: [election]
