id: overlapping-configurations
title: Two changes of members at once
summary: Two leaders change the members from the same old configuration, and two majorities without a common server arise.
level: advanced
sources: ["dissertation §4.1", "raft-dev, 10 July 2015: bug in single-server membership changes"]
cluster:
  nodes: [S1, S2, S3, S4]
  timers: manual
  timing: {latency: [10, 10]}
  options: {bugs: [overlapping-configurations]}
steps:
  - title: S1 leads term 1
    say: Four servers are the members, and a majority is three. One entry of S1's term is committed everywhere.
    do:
      - timeout: S1
      - settle: true
      - write: {key: x, value: 1}
      - settle: true
      - heartbeat: S1
      - settle: true
    expect:
      leader: S1
      S4: {log: [1], commitIndex: 1}
      violations: []
  - title: S1 adds S5
    say: |
      S5 catches up first, as a learner. Then S1 appends the new configuration **S1 to S5**, which is in force at once
      where it is known; only S5 hears of it. S1 is cut off from S2 and S3.
    do:
      - cut: [S1, S2]
      - cut: [S1, S3]
      - add_node: S5
      - deliver: {type: AppendEntries, to: S5}
      - deliver: {type: AppendEntries, reply: true, from: S5}
      - deliver: {type: AppendEntries, to: S5}
      - deliver: {type: AppendEntries, reply: true, from: S5}
      - deliver: {type: AppendEntries, to: S5}
      - drop: all
    expect:
      S1: {log: [1, 1]}
      S4: {log: [1]}
      event:
        - {kind: configuration_changed, node: S1, members: [S1, S2, S3, S4, S5]}
        - {kind: configuration_changed, node: S5, members: [S1, S2, S3, S4, S5]}
      violations: []
  - title: S2 leads term 2
    say: S2 knows nothing of S5. It is elected by S3 and S4, three of the four that it knows.
    do:
      - timeout: S2
      - deliver: {type: RequestVote, to: S3}
      - deliver: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, reply: true, to: S2}
      - drop: all
    expect:
      leader: S2
      S2: {term: 2, log: [1]}
      event: {kind: role_changed, node: S2, to: leader, term: 2}
      violations: []
  - title: S2 removes S1
    say: |
      S2 has committed nothing in its own term yet. So it cannot know that no other change is under way, and must not
      begin one: that is the rule that was missing until 2015. By mistake it does, and appends **S2, S3, S4**. S3 stores it.
    do:
      - remove_node: S1
      - deliver: {type: AppendEntries, to: S3}
      - drop: all
    expect:
      S2: {log: [1, 2]}
      S3: {log: [1, 2]}
      S4: {log: [1]}
      event:
        - {kind: log_appended, node: S2, index: 2, term: 2}
        - {kind: invariant_violated, node: S2, property: One configuration change at a time}
        - {kind: configuration_changed, node: S2, members: [S2, S3, S4]}
        - {kind: configuration_changed, node: S3, members: [S2, S3, S4]}
      violations: [One configuration change at a time]
  - title: S3 leads term 3
    say: S3's timer runs out. With S2's vote it has two of the three members that it knows, a majority.
    do:
      - timeout: S3
      - deliver: {type: RequestVote, to: S2}
      - deliver: {type: RequestVote, reply: true, to: S3}
      - drop: all
    expect:
      leader: S3
      S3: {term: 3}
      event: {kind: role_changed, node: S3, to: leader, term: 3}
      violations: [One configuration change at a time]
  - title: So does S1
    say: |
      S1 comes back. It knows five members, of which S4 and S5 vote for it: their logs are not more up to date than its
      own. Three of five is a majority. S2 and S3, S1 and S4 and S5: two majorities that do not overlap, and two
      leaders of term 3.
    sources: ["Raft Figure 3: Election Safety"]
    do:
      - crash: S1
      - restart: S1
      - timeout: S1
      - drop: all
      - timeout: S1
      - deliver: {type: RequestVote, to: S4}
      - deliver: {type: RequestVote, to: S5}
      - deliver: {type: RequestVote, reply: true, to: S1}
    expect:
      S1: {state: leader, term: 3}
      S3: {state: leader, term: 3}
      event:
        - {kind: role_changed, node: S1, to: leader, term: 3}
        - {kind: invariant_violated, node: S1, property: Election Safety}
      violations: [One configuration change at a time, Election Safety]
