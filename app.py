"""Start the raftviz server: `python app.py`.

It takes the options of `raftviz serve`, and the settings in docs/operations.md.
"""

from raftviz.server.core import startup

startup.reject_wsgi_launchers()
startup.prepare_for_eventlet()

import eventlet

# All requests and rooms share one thread, so blocking calls must yield. Patch the standard
# library's sockets, locks and sleep before any other module imports them.
eventlet.monkey_patch()

import sys

from eventlet import tpool, wsgi
from eventlet.hubs import selects

startup.lift_windows_socket_limit(selects)

with startup.fast_imports():
    from raftviz.server import run

if __name__ == "__main__":
    if sys.argv[1:]:
        from raftviz.cli.serve import apply_app_arguments

        apply_app_arguments()
    run(wsgi.server, tpool.execute)
