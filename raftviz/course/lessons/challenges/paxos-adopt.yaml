id: paxos-adopt
title: Make P2 propose tea
summary: P2 wants coffee. Order the messages so that its own proposal carries tea.
level: intermediate
needs: [textbook-paxos]
cluster:
  protocol: paxos
  nodes: [P1, P2, A, B, C]
  timers: manual
  timing: {latency: [12, 12]}
  options: {proposers: [P1, P2], acceptors: [A, B, C]}
challenge:
  kind: make
  say: |
    Time is paused. P2's Prepare(4) is about to overtake P1's Accept(2, tea),
    and P2 wants coffee. Get tea chosen in proposal 4.
  setup:
    - propose: {node: P1, ballot: 2, key: drink, value: tea, client: ann}
    - advance: 18
    - propose: {node: P2, ballot: 4, key: drink, value: coffee, client: bob}
    - advance: 8
  allow: [deliver, drop, delay]
  goals:
    - text: Get an acceptor to accept tea in proposal 2
      expect: {event: {kind: accepted, ballot: 2}}
    - text: Get tea chosen in proposal 4
      expect: {chosen: {value: tea, ballot: 4}}
  dead_ends:
    - text: Coffee is chosen, and that is final. Click a message to act on it before you resume.
      expect: {chosen: coffee}
  hints:
    - P2 must adopt any value that one of its first two promises reports.
    - An acceptor can accept proposal 2 only before it promises 4.
    - Click P1's Accept to A and deliver it. Then resume.
  success: |
    One report of tea was enough. P2 stops at two promises, so it cannot tell
    whether the third acceptor holds tea too. Tea may have been chosen, and P2
    has to propose it.
  solution:
    - deliver: {from: P1, to: A}
    - settle: true
