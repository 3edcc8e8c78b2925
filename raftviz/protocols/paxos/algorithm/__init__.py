"""Everything that a Paxos node executes. Start with `preparing`."""
