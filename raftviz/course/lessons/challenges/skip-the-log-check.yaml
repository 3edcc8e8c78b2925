id: skip-the-log-check
title: Vote without checking the log
summary: Voters ignore the candidate's log. Use that to lose a committed write.
level: beginner
needs: [leader-crash]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [vote-without-log-check]}
challenge:
  kind: break
  say: |
    These nodes have a bug: they vote without looking at the candidate's log.
    [x=1](@node1.log.1) was committed while node3 was down. Make the cluster
    lose it.
  setup:
    - timeout: node1
    - settle: true
    - crash: node3
    - write: {key: x, value: 1, client: ann}
    - settle: true
  allow: [timeout, crash, restart, write]
  goals:
    - text: Elect a leader that does not have x=1
      expect: {any: {state: leader, lacks: "(set, x=1)"}}
    - text: Overwrite the committed write
      expect: {lost_write: true}
  hints:
    - Followers make their logs match the leader's. Which node would be the worst leader?
    - Get node3 elected before it catches up. A follower deletes an entry only when the leader sends a conflicting one.
    - Restart node3, time it out, and then send it a write.
  success: |
    node3 won without x=1 and put a different entry at the same index, so a
    write that Ann was told had succeeded is gone. Correct voters would have
    denied node3 because its log was behind theirs. This **election
    restriction** works because any majority of voters includes a node that
    stores each committed entry.
  solution:
    - restart: node3
    - timeout: node3
    - settle: true
    - write: {key: y, value: 2, to: node3}
    - settle: true
