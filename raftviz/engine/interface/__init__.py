"""Interface between the simulator and the consensus protocols, and code that the protocols share.

Two rules hold across this boundary. A protocol never sees the clock, the RNG or another node: it
only returns effects for each input. The simulator never inspects a protocol's state: it only
displays the view that the protocol provides.
"""
