id: forgotten-vote
title: Vote twice in one term
summary: Nodes forget their votes when they restart. Use that to lose a committed write.
level: intermediate
needs: [lost-vote]
cluster:
  nodes: 3
  timers: manual
  timing: {latency: [12, 12]}
  options: {bugs: [forget-vote]}
challenge:
  kind: break
  say: |
    These nodes have a bug: they do not save `votedFor` to disk. node1 won
    term 1 with [node2's vote](@node2.votedFor), and node3 missed the whole
    election. Make the cluster lose a committed write.
  setup:
    - isolate: node3
    - timeout: node1
    - settle: true
    - heal: true
  allow: [timeout, crash, restart, write, isolate, partition, heal]
  goals:
    - text: Elect a second leader in the same term
      expect: {violations: [Election Safety]}
    - text: Commit a write
      expect: {committed: true}
    - text: Commit a different write at the same index
      expect: {lost_write: true}
  hints:
    - node3 is still in term 0, so its next election is for term 1. Whose vote could it get?
    - Make node2 forget its vote, and hold the election before any write brings node3 up to date.
    - Crash and restart node2, and time out node3. Then send one write to node1 and another to node3.
  success: |
    node2 voted twice in one term, so that term had two leaders. Their entries
    had the same index and term, so the consistency check could not tell them
    apart, and both leaders committed. This is why a node must persist its
    vote before it replies to a candidate.
  solution:
    - crash: node2
    - restart: node2
    - timeout: node3
    - settle: true
    - write: {key: x, value: 1, to: node1}
    - settle: true
    - write: {key: y, value: 2, to: node3}
    - settle: true
