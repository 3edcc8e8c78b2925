id: stay-undecided
title: Keep Paxos undecided
summary: Play the adversary. Delay the decision with timing alone, without a crash or a lost message.
level: advanced
needs: [flp]
cluster:
  protocol: paxos
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
challenge:
  kind: make
  say: |
    node1 wants tea and node2 wants coffee, but their first ballots have stalled.
    You control only timing. Let them take turns reaching phase 2 without a
    value being chosen, and then let one finish. You will need to pause.
  setup:
    - partition: [[node1], [node2], [node3]]
    - write: {key: drink, value: tea, to: node1, client: ann}
    - write: {key: drink, value: coffee, to: node2, client: bob}
    - settle: true
    - heal: true
    # The slow link keeps a proposer from hearing of a rival ballot before its own phase 1 ends.
    - link: {from: node1, to: node2, latency: [30, 30]}
    - link: {from: node2, to: node1, latency: [30, 30]}
  allow: [timeout, delay]
  goals:
    - text: Get node1 to phase 2
      expect: {node1: {state: proposing}, not: {committed: true}}
    - text: Get node2 to phase 2, with nothing chosen
      expect: {node2: {state: proposing}, not: {committed: true}}
    - text: Get node1 to phase 2 again, with nothing chosen
      expect: {node1: {state: proposing}, event: {kind: accepted, node: node1}, not: {committed: true}}
    - text: Let a value be chosen
      expect: {committed: true}
  dead_ends:
    - text: A value was chosen too soon. Pause first, and then step through the messages.
      expect: {committed: true}
      goal: 3
  hints:
    - A proposal fails if a higher Prepare reaches node3 first.
    - Time out the other proposer while node3's promise is still on its way back.
    - Time out node1, and pause once node3 has promised. Time out node2, and pause once node3 has promised again. Time out node1 and resume.
  success: |
    Every message arrived and every node stayed up, yet two ballots failed in
    phase 2. You could repeat those moves forever, which is the kind of run that
    **FLP** says must exist. As soon as you stopped, Paxos decided.
  solution:
    - timeout: node1
    - advance: 18
    - timeout: node2
    - advance: 18
    - timeout: node1
    - settle: true
