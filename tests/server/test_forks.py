"""Forked test servers are as independent as separately started ones."""

from contextlib import ExitStack

from tests.server.forks import ForkedProcess
from tests.server.process import DEADLINE

WATCH_A_PIPE = """
import os, signal
from eventlet import hubs
reader, writer = os.pipe()
os.write(writer, os.environ["DATA"].encode())
hub, ready = hubs.get_hub(), []
hub.add(hub.READ, os.dup2(reader, 100), ready.append, None, None)
hub.wait(0)
print(len(ready))
signal.pause()
"""
"""Script that prints how often the event loop reports descriptor 100 as readable."""


def test_process_is_not_woken_by_the_input_of_another():
    with ExitStack() as stack:
        for data, wakeups in (("x", 1), ("", 0)):
            process = ForkedProcess(WATCH_A_PIPE, {"DATA": data})
            stack.enter_context(process.stdout)
            stack.callback(process.wait, DEADLINE)
            stack.callback(process.kill)
            assert int(process.stdout.readline()) == wakeups
