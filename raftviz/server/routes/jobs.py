"""The Flask application class, which runs every HTTP request as a job."""

from __future__ import annotations

import flask
from flask.typing import ResponseReturnValue

from raftviz.server.core.jobs import Job, Scheduler
from raftviz.server.http.visitors import visitor
from raftviz.server.patches import has_client_left


class SlicedFlask(flask.Flask):
    """Flask application whose views and response hooks yield to other tasks."""

    scheduler: Scheduler

    def dispatch_request(self) -> ResponseReturnValue:
        """Run the view as a job that stops if the client closes its connection."""
        environ = flask.request.environ

        def cancel_if_left(job: Job) -> None:
            if has_client_left(environ):
                job.cancel()

        with self.scheduler.run(visitor(), cancel_if_left):
            return super().dispatch_request()

    def process_response(self, response: flask.Response) -> flask.Response:
        """Run the response hooks, which include compression, as a job."""
        with self.scheduler.run():
            return super().process_response(response)
