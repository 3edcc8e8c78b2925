"""Print the Teach page as a signed-in teacher gets it, for the JavaScript tests."""

import time

from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.http_app import create_http_app
from raftviz.server.manager.registry import RoomRegistry
from tests.server.own_records import KEY, TEACHER

if __name__ == "__main__":
    rooms = RoomRegistry(Limits(), time.monotonic)
    app = create_http_app(LessonLibrary(), rooms, Limits(), teacher_key=KEY)
    print(app.test_client().get("/teach", headers=TEACHER).text)
