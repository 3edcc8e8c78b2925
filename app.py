"""Start the raftviz server: `python app.py`.

Configure it with RAFTVIZ_HOST, RAFTVIZ_PORT and RAFTVIZ_OPEN.
"""

from raftviz.server.core import startup

startup.prepare_for_eventlet()

import eventlet

# All requests and rooms share one thread, so blocking calls must yield. Patch the standard
# library's sockets, locks and sleep before any other module imports them.
eventlet.monkey_patch()

from eventlet import tpool, wsgi
from eventlet.hubs import selects

startup.lift_windows_socket_limit(selects)

with startup.fast_imports():
    from raftviz.server import run

if __name__ == "__main__":
    run(wsgi.server, tpool.execute)
