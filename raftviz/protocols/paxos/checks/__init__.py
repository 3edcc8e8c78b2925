"""Safety properties for Paxos and Multi-Paxos."""
