"""Everything that a Raft node executes. Start with `election`.

- Figure 2: `state`, `messages`, `election`, `sending`, `replication`, `backtracking`, `appending`
  and `commitment`. `node` dispatches to them, and `core` has what they share.
- Clients: `client`, `reading`, `follower_reads` and `lease`.
- Extensions: `prevote`, `leadership`, `membership`, `snapshot` and `recovery`.
- Experiments: `options`, `switching`, `bugs`, and the changed rules of `rulebook`.
"""
