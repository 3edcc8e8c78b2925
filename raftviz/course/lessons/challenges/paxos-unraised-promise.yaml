id: paxos-unraised-promise
title: Overwrite a chosen value
summary: Acceptors do not raise their promises when they accept. Get two values chosen.
level: advanced
needs: [breaking-paxos]
cluster:
  protocol: paxos
  nodes: [P1, P2, A, B, C]
  timers: manual
  timing: {latency: [12, 12]}
  options: {proposers: [P1, P2], acceptors: [A, B, C], bugs: [accept-without-promise]}
challenge:
  kind: break
  say: |
    These acceptors have a bug: accepting a value does not raise their promise.
    Time is paused. Accept(1, tea) is on its way to B, and Accept(2, coffee) to
    B and C. Get both values chosen.
  setup:
    - propose: {node: P1, ballot: 1, key: drink, value: tea, client: ann}
    - drop: {to: C}
    - advance: 4
    - propose: {node: P2, ballot: 2, key: drink, value: coffee, client: bob}
    - drop: {from: P2, to: B}
    - advance: 24
    - drop: {to: A}
    - drop: {from: P1, to: C}
  allow: [deliver, drop, delay, timeout, crash, restart]
  goals:
    - text: Get coffee chosen
      expect: {chosen: coffee}
    - text: Get tea chosen too
      expect: {lost_write: true}
  dead_ends:
    - text: B and C both hold coffee, so every later ballot will adopt it. Click a message to act on it before you resume.
      expect: {A: {accepted: none}, B: {has: {value: coffee}}, C: {has: {value: coffee}}, messages: []}
  hints:
    - B never saw Prepare(2), so [its promise](@B.promised) is still 1. In which order should it get the two requests?
    - Once B has replaced coffee with tea, only C remembers coffee. P1's next ballot needs promises from just A and B.
    - Deliver P2's Accept to B and resume. Then make P1 time out.
  success: |
    B accepted ballot 2 but still honored only its promise for ballot 1, so an
    older request erased the chosen value. The next majority, A and B, had no
    trace of coffee. Accepting a ballot must count as promising it.
  solution:
    - deliver: {from: P2, to: B}
    - settle: true
    - timeout: P1
    - settle: true
