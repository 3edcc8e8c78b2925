id: paxos-acceptor
title: Promise or reject
summary: You are a Paxos acceptor, and two proposers are competing.
level: intermediate
needs: [one-value, promises]
cluster: {protocol: paxos, nodes: 3, timers: manual, timing: {latency: [12, 12]}}
challenge:
  kind: node
  node: node2
  say: |
    You are node2, an acceptor. node1 wants tea to be chosen, and node3 wants
    coffee. Answer each request that reaches you.
  decisions:
    - do: [{write: {key: drink, value: tea, to: node1, client: ann}}, {drop: {to: node3}}]
      ask: promise
      say: node1 sends Prepare for ballot 11. You have made no promises so far.
      why: |
        No earlier promise stands in the way. You promise to reject every
        ballot below 11.
    - do:
        - write: {key: drink, value: coffee, to: node3, client: ben}
        - drop: {from: node3, to: node1}
      ask: promise
      say: node3 sends Prepare for ballot 13.
      why: |
        A promise rules out only lower ballots. It is not a vote for node1, so
        you can promise 13 and still keep your first promise.
    - do: [{deliver: {to: node1}}, {drop: {from: node1, to: node3}}]
      ask: accept
      say: node1 has a majority of promises, including yours. It asks you to accept tea in ballot 11.
      why: |
        You have since promised 13, so you reject ballot 11. node3 is relying
        on your report that you have accepted nothing.
    - do:
        - deliver: {to: node1}
        - deliver: {to: node3}
        - drop: {from: node3, to: node1}
        - delay: {messages: {to: node2}, by: 100}
        - timeout: node1
        - drop: {from: node1, to: node2}
        - deliver: {to: node3}
        - deliver: {to: node1}
        - drop: {from: node1, to: node3}
      ask: accept
      message: {from: node1}
      say: node1 retries with ballot 21 and asks you to accept coffee, which node3 reported. You never received its Prepare.
      why: |
        You may accept any ballot that is not below your promise, whether or
        not you saw its Prepare. Accepting also raises your promise to 21.
    - do: [{drop: {to: node1}}]
      ask: accept
      say: node3's request to accept coffee in ballot 13 finally arrives.
      why: |
        Your promise is now 21, so you reject ballot 13. An acceptor compares
        only ballots, and it does not matter that the value is the same.
  hints:
    - Compare the request's ballot with the highest ballot that you have promised.
    - The value and the sender do not matter. Accepting a ballot also counts as promising it.
    - Say yes unless the request's ballot is lower than your promise.
  success: |
    An acceptor has one rule: reject any ballot below the highest one that it
    has promised. Its promises also report what it has accepted. Choosing a
    safe value from those reports is the proposer's job.
