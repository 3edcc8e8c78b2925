"""A class takes a correction of its served file when the presenter reloads or returns to the lesson."""

from contextlib import closing

import pytest
import requests

from tests.server.process import DEADLINE, Client, Server
from tests.server.sockets.classes import ELECT, LEADER, asking, go, rejoin, source

CORRECTED = [{**ELECT, "notes": "Corrected."}, asking("Who leads?", "node1", "node2", answer=1)]


@pytest.mark.slow
def test_notes_and_answers_change_together_with_the_text(tmp_path):
    file = tmp_path / "mine.yaml"
    file.write_text(source(ELECT, LEADER), "utf-8")
    server = Server(port=0, RAFTVIZ_LESSONS=str(file), RAFTVIZ_DATA=str(tmp_path / "data"))

    def save(text):
        """Save the file, and return the room's page. The request makes the server read the file."""
        file.write_text(text, "utf-8")
        return requests.get(f"{server.url}/room/{welcome['room']}", timeout=DEADLINE).text

    def first_note():
        return teacher.request_ok("notes", {"language": "en"})["steps"][0]["html"]

    try:
        with closing(Client(server)) as teacher, closing(Client(server)) as student:
            welcome = teacher.open(lesson="mine")
            teacher.request_ok("teach", {"on": True})
            poll = go(teacher, welcome, 1)["question"]
            student.open(room=welcome["room"])
            student.request_ok("reply", {"question": poll["id"], "choice": 0})

            save("steps: [")
            assert "revision" not in rejoin(teacher, welcome)["class"]

            save(source(*CORRECTED))
            seen = student.open(room=welcome["room"])
            assert seen["class"]["question"]["id"] == poll["id"]
            assert seen["session"]["outdated"], "a page must not fetch answers from the new file"
            assert "Private." in first_note()

            teacher.request_ok("detour", {"number": 1, "sandbox": {"nodes": 3}})
            assert "detour" in rejoin(teacher, welcome)["class"], "a correction waits for a detour"
            teacher.request_ok("return", {"number": 1})

            state = rejoin(teacher, welcome)["class"]
            assert (state["progress"]["step"], state["question"]["right"]) == (1, 1)
            assert "Corrected." in first_note()
            # A page that differs from the state in its revision would reload forever.
            assert f'data-revision="{state["revision"]}"' in save(source(*CORRECTED))

            teacher.request_ok("do", {"command": {"crash": "node1"}})
            teacher.request_ok("goto", {"lesson": "mine"})
            assert len(rejoin(teacher, welcome)["branches"]) == 2, (
                "an unchanged file is no correction"
            )

            save(source(*CORRECTED, {"title": "Homework", "say": "Read.", "slide": True}))
            teacher.request_ok("goto", {"lesson": "mine"})
            seen = student.open(room=welcome["room"])
            assert len(seen["session"]["lesson"]["steps"]) == 3
            assert seen["class"]["question"]["id"] == state["question"]["id"]
            assert teacher.request_ok("report")["questions"][0]["rounds"][0] == [1, 0]
    finally:
        server.stop()
