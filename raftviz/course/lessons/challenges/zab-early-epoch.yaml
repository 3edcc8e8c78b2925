id: zab-early-epoch
title: The epoch before the history
summary: ZAB nodes save a new epoch before its history. Make a discarded write replace a committed one.
level: advanced
needs: [breaking-zab]
cluster:
  protocol: zab
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [epoch-before-history]}
challenge:
  kind: break
  say: |
    These ZAB nodes have a bug: they save a new leader's epoch before its
    history. node1 holds [x=1](@node1.log.1), which was never committed. The
    other nodes committed [x=2](@node2.log.1) instead. Get x=1 committed in its
    place. You will need *Pause* to catch the right moment.
  setup:
    - timeout: node1
    - settle: true
    - isolate: node1
    - write: {key: x, value: 1, client: ann, to: node1}
    - crash: node1
    - timeout: node2
    - timeout: node3
    - settle: true
    - write: {key: x, value: 2, client: bob}
    - settle: true
    - crash: node2
    - crash: node3
    - heal: true
    - restart: node1
    - restart: node2
  allow: [timeout, crash, restart, isolate, partition, heal]
  goals:
    - text: Crash node1 while it has epoch 3 or later and still holds x=1
      expect:
        node1: {crashed: true, has: "(set, x=1)"}
        not: {node1: {crashed: true, term: 1}}
    - text: Make node1 the leader with x=1 in its history
      expect: {node1: {state: leader, has: "(set, x=1)"}}
    - text: Replace the committed write x=2
      expect: {lost_write: true}
  dead_ends:
    - text: No node holds x=1 anymore. Pause first, and then step through the messages.
      expect: {count: {exactly: 0, has: "(set, x=1)"}, messages: []}
  hints:
    - node1 loses every election because of its epoch. How can it get a later one and keep its history?
    - Start an election and step through it. node1's epoch changes shortly before it deletes x=1.
    - Pause, time out node1, and step until its epoch is 3. Crash node1 and node2, restart node1 and node3, time out node1, and resume.
  success: |
    node1 crashed with the new epoch on disk and its old history intact. That
    epoch outranked node3's, so node1 won and imposed a history that the cluster
    had already discarded. A follower must finish saving the leader's history,
    including any truncation, before it saves the epoch.
  solution:
    - timeout: node1
    - advance: 140
    - crash: node1
    - crash: node2
    - restart: node1
    - restart: node3
    - timeout: node1
    - settle: true
