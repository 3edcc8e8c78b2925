id: longest-log
title: Make the longest log lose
summary: The node with the longest log gets only its own vote.
needs: [log-repair]
cluster: {nodes: 3, timers: manual, timing: {latency: [12, 12]}}
steps:
  - title: Your task
    say: |
      There are three nodes. Get a=1, b=1 and c=1 into node1's log, and only
      x=2 into the other two logs. Then have node1 request votes in a higher
      term than theirs. Both should deny their votes. (What matters besides
      a log's length?)
    do:
      - settle: true
    expect:
      leader: none
      node1: {state: candidate, log: ["(set, a=1)", "(set, b=1)", "(set, c=1)"]}
      node2: {log: ["(set, x=2)"]}
      node3: {log: ["(set, x=2)"]}
      event:
        - {kind: voted, node: node2, for: node1, why: refused_log_behind}
        - {kind: voted, node: node3, for: node1, why: refused_log_behind}
