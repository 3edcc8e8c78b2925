"""Cluster state and the discrete-event loop: scheduler, network, timers, clients and events."""
