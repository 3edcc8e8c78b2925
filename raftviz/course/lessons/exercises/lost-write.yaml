id: lost-write
title: Make a write disappear
summary: A write disappears from every log without a safety violation.
needs: [log-repair]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are three nodes. Have Ann (`client: ann`) write x=1 to node1,
      the leader, and make that entry disappear. All three logs should end
      up with only x=2, written by Ben (`client: ben`). Do not violate any
      safety property.
    do:
      - settle: true
    expect:
      violations: []
      linearizable: true
      event:
        - {kind: client_request, client: ann, request: {key: x, value: 1}}
        - {kind: log_appended, node: node1, entry: {set: {x: 1}}, why: client}
        - {kind: client_request, client: ben, request: {key: x, value: 2}}
      node1: {log: ["(set, x=2)"]}
      node2: {log: ["(set, x=2)"]}
      node3: {log: ["(set, x=2)"]}
