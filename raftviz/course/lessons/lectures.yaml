# Plans for 90-minute lectures, in the order of course.yaml.
# Plans of several lectures may teach `partition` before `two-sides`.
# Each lesson comes with a question for the class and a common first answer.
# `partition` uses a rule that is not in Figure 2, so `partition-paper` follows it, in the same lecture or as homework.
# Every plan that teaches `log-repair` continues with `figure-8`, because log repair alone does not show when an entry is safe.
- id: one
  title: Raft in one lecture
  summary: What it guarantees
  lectures:
    - title: Raft in one lecture
      lessons:
        - lesson: what-is-consensus
          ask: Can node1 report success once the write is on its own disk?
          first_answer: Yes, data on disk is safe.
        - lesson: election
          ask: How many votes does it take to win in a three-node cluster?
          first_answer: Three, to be safe.
        - lesson: leader-crash
          ask: What does a client know if it gets no reply?
          first_answer: That its write was lost.
        - &two-sides
          lesson: two-sides
          ask: Which side of the partition can still commit a write?
          first_answer: The side with the leader.
        - &partition
          lesson: partition
          ask: When node2's reply arrives, which nodes know that the entry is committed?
          first_answer: node1 and node2, because both have it.
        - &log-repair
          lesson: log-repair
          ask: How far does L have to back up to repair f's log?
          first_answer: To the start of the log.
        - &figure-8
          lesson: figure-8
          ask: Three of five nodes store an entry from an earlier term. Why can't S1 commit it?
          first_answer: It can, because three is a majority.
  homework:
    lessons: [partition-paper]
    challenges: [two-down, elect-node3, grant-the-vote]

- id: two
  title: Raft in two lectures
  summary: How it works
  lectures:
    - &election
      title: "First lecture: leader election"
      lessons:
        - lesson: what-is-consensus
          ask: How many failures can a five-node cluster tolerate?
          first_answer: One, or three.
        - lesson: election
          ask: Which node does node2 vote for?
          first_answer: It waits to see who else asks.
        - lesson: leader-crash
          ask: node3's log is shorter. Which node does node2 vote for?
          first_answer: node3, because it asked first.
        - *partition
        - lesson: partition-paper
          ask: node3's log is behind. Can it still disrupt the leader?
          first_answer: No, because it cannot win an election.
    - &replication
      title: "Second lecture: log replication"
      lessons:
        - *two-sides
        - *log-repair
        - lesson: possible-logs
          ask: Which of these logs is impossible?
          first_answer: 1 1 4 4, because terms 2 and 3 are missing.
        - *figure-8
  homework:
    lessons: [split-vote, timers, lost-vote, snapshots]
    challenges: [elect-node3, grant-the-vote, two-leaders, lost-write, accept-entries, overwrite-majority]

- id: four
  title: Raft in four lectures
  summary: From elections to a running service
  lectures:
    - *election
    - *replication
    - title: "Third lecture: timers and disks"
      lessons:
        - lesson: split-vote
          ask: Can a node take back its vote if its candidate cannot win?
          first_answer: Yes, that would break the tie.
        - lesson: timers
          ask: What would happen if all nodes had the same timeout?
          first_answer: Nothing. One of them would still be first.
        - lesson: prevote
          ask: What does a healthy leader do when an isolated node rejoins?
          first_answer: Nothing. It still has a majority.
        - lesson: lost-vote
          ask: Can a node reply first and persist its vote later?
          first_answer: Yes, a crash in between is very unlikely.
        - lesson: snapshots
          ask: A node saves its state machine. Which log entries can it discard?
          first_answer: Only those that every node has stored.
    - title: "Fourth lecture: running a service"
      lessons:
        - lesson: the-client
          ask: Ann gets no reply. What can she conclude?
          first_answer: That her request failed.
        - lesson: stale-reads
          ask: Can the leader serve a read from its local state?
          first_answer: Yes, it has every write.
        - lesson: linearizability
          ask: Bob's read is concurrent with Ann's write of 2. What can it return?
          first_answer: Only 2, because her write started first.
        - lesson: changing-members
          ask: Two nodes join at the same time. What can go wrong?
          first_answer: Nothing, because every decision still needs a majority.
  homework:
    lessons: [check-quorum, reordered-appends, joint-consensus, the-document, predict-it, course-quiz]
    challenges: [grant-the-vote, two-leaders, lost-write, overwrite-majority, split-vote, disturber, forgotten-vote, old-read, two-majorities]

- id: paxos
  title: Paxos in one lecture
  summary: For a class that knows Raft
  lectures:
    - title: Paxos
      lessons:
        - &one-value
          lesson: one-value
          ask: node2's reply is still in flight. Is tea chosen?
          first_answer: No, node1 does not know it yet.
        - &promises
          lesson: promises
          ask: node3 has promised ballot 11. Can it promise ballot 12?
          first_answer: No, it gave its word.
        - &highest-ballot
          lesson: highest-ballot
          ask: node1, node2 and node3 are up and have accepted tea, tea and coffee. What must node1 propose?
          first_answer: Tea, by two votes to one.
        - &duelling-proposers
          lesson: duelling-proposers
          ask: Both nodes now propose tea. Does that end their duel?
          first_answer: Yes, they agree.
        - &log-of-decisions
          lesson: log-of-decisions
          ask: node1 is the leader, and Ann sends it a write. What must node1 do first?
          first_answer: Collect promises for this write.
    - title: "If time allows: ZAB and a comparison"
      lessons:
        - lesson: four-phases
          ask: node1 has three votes. Can it accept a write?
          first_answer: Yes, it has a majority.
        - lesson: last-write
          ask: A majority has w=4, but node1 does not. In which protocol can node1 become the next leader?
          first_answer: None of them.
        - lesson: same-partition
          ask: ZAB sent the most messages. What can you conclude?
          first_answer: ZAB is always the most expensive.
  homework:
    lessons: [textbook-paxos, flp, gaps, anyone-may-lead, breaking-paxos, breaking-zab]
    challenges: [paxos-acceptor, paxos-lower-ballot, paxos-forgotten-promise, zab-follower, zab-elect-node3]

- id: why
  title: Why consensus is needed
  summary: One lecture to close a course
  lectures:
    - title: Why consensus?
      lessons:
        - lesson: just-a-backup
          ask: A backup stops hearing from its primary. Is it safe to take over?
          first_answer: Yes, if it has waited long enough.
        - lesson: two-phase-commit
          ask: Every participant voted yes, and the coordinator is down. Can they commit without it?
          first_answer: Yes, they all agree.
        - lesson: lying-node
          ask: One node of five lies. Can a term get two leaders?
          first_answer: No, the four honest nodes outvote it.
  homework:
    lessons: [why-majority]
    challenges: [split-brain, block-them-all, one-liar]

# These lessons and their homework must explain every term that they share with the Raft lessons.
- id: paxos-only
  title: Paxos in two lectures
  summary: For a class that does not know Raft
  lectures:
    - title: "First lecture: choosing one value"
      lessons:
        - *one-value
        - *promises
        - *highest-ballot
        - lesson: textbook-paxos
          ask: B and C have accepted coffee in proposal 4. Can A still accept tea in proposal 2?
          first_answer: No, coffee is already chosen.
    - title: "Second lecture: progress and logs"
      lessons:
        - *duelling-proposers
        - lesson: flp
          ask: No node crashes, and no message is lost. Must Paxos reach a decision?
          first_answer: Yes, because nothing has failed.
        - *log-of-decisions
        - lesson: gaps
          ask: Slot 2 is chosen, but slot 1 is not. Can node1 apply slot 2?
          first_answer: Yes, a chosen value is final.
  homework:
    lessons: [breaking-paxos]
    challenges: [paxos-acceptor, paxos-adopt, paxos-lower-ballot, paxos-forgotten-promise, stay-undecided, paxos-gap]
