"""The teacher key, and the answers that a class may not read yet."""

import html
import json
import re
import time

import pytest
import requests

from raftviz.course import lessons
from raftviz.errors import Error
from raftviz.server.app import create_http_app
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.core.settings import Settings
from raftviz.server.manager.registry import RoomRegistry
from tests.lessons.cached_runs import played
from tests.server.network_helpers import cookie_header
from tests.server.process import DEADLINE, RUN_APP, Server

KEY = "correct horse 电池"
BEARER = {"Authorization": f"Bearer {KEY}".encode().decode("latin-1")}
LESSON = "leader-crash"
RUN = played(LESSON)
PREDICT = next(step for step in RUN.steps if step.predict)
GUESS = {"step": PREDICT.index, "choice": 0}

SOON_AWAY = f"""
from raftviz.server.room import classroom
classroom.AWAY_SECONDS = 0.05
{RUN_APP}
"""
"""Script for a server that tells a class at once that its teacher has left."""


def open_poll(teacher, step=PREDICT.index):
    """Start a class in the teacher's room, and take it to the poll of a lesson step."""
    teacher.request_ok("teach", {"on": True})
    teacher.press("go", step=step)


def secrets():
    """Return a phrase from each of the lesson's notes and explanations, in both languages."""
    texts = []
    for run in (RUN, lessons.translate_run(RUN, "zh")):
        texts += [step.notes for step in run.lesson.steps]
        for question in filter(None, (step.ask or step.predict for step in run.steps)):
            texts += [question.why, *question.wrong]
    phrases = (max(re.findall(r"[\w ]*", text), key=len).strip() for text in texts if text)
    public = " ".join(
        f"{run.lesson.recap} {step.say_html} {question and (question.question, question.choices)}"
        for run in (RUN, lessons.translate_run(RUN, "zh"))
        for step in run.steps
        for question in [step.ask or step.predict]
    )
    public += " ".join(each.recap for each in lessons.library())  # A note may repeat a definition.
    return [each for each in phrases if len(each.encode()) > 40 and each not in public]


SECRETS = secrets()


def leaks(payload):
    """Return the secrets in a response body or a socket payload, and any answer field."""
    text = payload if isinstance(payload, str) else json.dumps(payload, ensure_ascii=False)
    text = html.unescape(text)
    return [each for each in (*SECRETS, '"answer":') if each in text]


@pytest.fixture(scope="module")
def app():
    rooms = RoomRegistry(Limits(), time.perf_counter)
    return create_http_app(LessonLibrary(), rooms, Limits(), teacher_key=KEY)


@pytest.fixture(scope="module")
def server():
    running = Server(script=SOON_AWAY, RAFTVIZ_TEACHER_KEY=KEY)
    yield running
    running.stop()


@pytest.fixture(scope="module")
def public_server():
    running = Server()
    yield running
    running.stop()


@pytest.fixture
def teacher(server, join):
    response = requests.post(
        f"{server.url}/teacher", {"key": KEY}, allow_redirects=False, timeout=DEADLINE
    )
    return join(Cookie=cookie_header(response))


@pytest.mark.slow
def test_no_route_serves_secrets_without_the_key(app):
    values = {"lesson_id": LESSON, "language": "zh", "step": PREDICT.index + 1}
    values |= {"kind_id": "vote", "version": 1, "seed": 1, "number": 0}
    leaking = {"student": set(), "teacher": set()}
    for rule in app.url_map.iter_rules():
        if "GET" not in rule.methods or rule.endpoint in ("static", "api.schema", "api.template"):
            continue
        path = rule.build({name: values.get(name, "two-leaders") for name in rule.arguments})[1]
        for who, headers in (("student", {}), ("teacher", BEARER)):
            # Without a count, the bank route would generate a whole bank.
            for query in ("?count=1", f"?count=1&answers=1&lesson={LESSON}"):
                response = app.test_client().get(path + query, headers=headers)
                body = response.json if response.is_json else response.data.decode(errors="replace")
                if leaks(body) and rule.endpoint not in ("api.phrases", "api.ui_catalog"):
                    leaking[who].add(rule.endpoint)
    assert leaking == {
        "student": set(),
        "teacher": {"api.run", "api.texts", "api.source", "pages.paper"},
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    [
        f"/api/lessons/{LESSON}.yaml",
        f"/api/lessons/{LESSON}/outcome/{PREDICT.index + 1}.json",
        "/api/solutions/two-leaders.yaml",
        f"/lesson/{LESSON}/sheet?answers=1",
        "/lectures?answers=1",
        "/edit?solution=two-leaders",
        f"/edit?lesson={LESSON}",
    ],
)
def test_protected_route_needs_the_key_and_is_never_cached(app, path):
    assert app.test_client().get(path).status_code == 403
    assert app.test_client().get(path, headers={"Cookie": "raftviz_teacher="}).status_code == 403
    granted = app.test_client().get(path, headers=BEARER)
    assert (granted.status_code, granted.headers["Cache-Control"]) == (200, "private, no-store")


def test_signing_in_continues_to_the_page_and_signing_out_ends_access(app):
    browser, path = app.test_client(), "/lectures?answers=1"
    assert f'value="{path}"' in browser.get(path).text
    assert browser.post("/teacher", data={"key": "incorrect", "next": path}).status_code == 403
    response = browser.post("/teacher", data={"key": f" {KEY}\n", "next": path})
    assert response.location == path
    assert "HttpOnly" in response.headers["Set-Cookie"]
    assert browser.get(path).status_code == 200
    browser.post("/teacher", data={"sign_out": ""})
    assert browser.get(path).status_code == 403


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scheme", "secure"), [("https", True), ("HTTPS, http", True), ("http", False), ("", False)]
)
def test_cookie_is_secure_behind_an_https_proxy(server, scheme, secure):
    headers = {"X-Forwarded-Proto": scheme}
    url = f"{server.url}/teacher"
    response = requests.post(url, {"key": KEY}, headers=headers, allow_redirects=False, timeout=60)
    assert ("Secure" in response.headers["Set-Cookie"].split("; ")) is secure


@pytest.mark.parametrize("target", ["//site.invalid", "/\\site.invalid", "https://site.invalid"])
def test_signing_in_never_redirects_to_another_site(app, target):
    assert (
        app.test_client().post("/teacher", data={"key": KEY, "next": target}).location == "/teacher"
    )


def test_guessing_the_key_is_rate_limited_in_forms_and_headers(app):
    guesser = app.test_client()
    guesser.set_cookie("visitor", "guesser".ljust(16, "0"))
    for _ in range(12):
        guesser.get("/lectures?answers=1", headers={"Authorization": "Bearer incorrect"})
    assert guesser.post("/teacher", data={"key": KEY}).status_code == 429
    assert guesser.get("/lectures?answers=1", headers=BEARER).status_code == 403


@pytest.mark.parametrize("key", ["s3cret", " " * 9])
def test_short_key_is_rejected_without_being_printed(key):
    with pytest.raises(Error) as caught:
        Settings.from_environment({"RAFTVIZ_TEACHER_KEY": key})
    assert caught.value.kind == "setting.teacher_key"
    assert key not in str(caught.value)


@pytest.mark.slow
def test_creating_a_room_grants_no_access(join, teacher):
    assert leaks(teacher.open(lesson=LESSON))
    assert leaks(teacher.request_ok("notes", {"language": "en"}))
    student = join()
    responses = [student.open(lesson=LESSON)]
    assert student.error("notes", {"language": "en"})["code"] == "forbidden"
    student.request_ok("assign", {"challenge": "two-leaders"})
    assert student.error("replay", {"assignment": 1, "solution": 0})["code"] == "forbidden"
    saved = student.request_ok("save")
    responses += [
        saved,
        student.request_ok("record", {"branch": "main", "title": "Copy", "lang": "en"}),
        student.request_ok("variant", {"branch": "main", "rules": "paper"}),
        student.open(session=saved["session"]),
    ]
    assert not leaks(responses)


@pytest.mark.slow
def test_recording_has_questions_only_for_the_rooms_teacher(join, teacher):
    teacher.open(lesson=LESSON)
    assert "predict:" in teacher.request_ok("record", {"branch": "main"})["lesson"]
    student = join()
    teacher.open(room=student.open(lesson=LESSON)["room"])  # The teacher is now a viewer.
    for client in (student, teacher):
        assert "predict:" not in client.request_ok("record", {"branch": "main"})["lesson"]


@pytest.mark.slow
def test_student_gets_feedback_only_for_an_answer(join):
    student = join()
    student.open(lesson=LESSON)
    feedback = student.request_ok("answer", GUESS)
    assert feedback["question"]["answer"] == PREDICT.predict.answer
    assert feedback["question"]["why"] == PREDICT.predict.why
    assert feedback["outcome"]["events"]
    chinese = lessons.translate_run(RUN, "zh").steps[PREDICT.index].predict
    assert (
        student.request_ok("answer", {**GUESS, "language": "zh"})["question"]["why"] == chinese.why
    )
    assert student.error("answer", {"step": PREDICT.index})["where"] == "answer.choice"
    assert student.error("answer", {**GUESS, "choice": 99})["where"] == "answer.choice"
    assert student.error("answer", {**GUESS, "step": 99})["where"] == "answer.step"


@pytest.mark.slow
def test_draft_shows_its_answers_only_to_its_author(join):
    author = join()
    room = author.open(draft=RUN.lesson.tree.text)
    assert leaks(room)
    viewer = join()
    assert not leaks(viewer.open(room=room["room"]))
    assert viewer.request_ok("answer", GUESS)["question"]["answer"] == PREDICT.predict.answer


@pytest.mark.slow
def test_open_question_cannot_be_looked_up_in_another_room(join, teacher):
    outsider = join()
    outsider.open(lesson=LESSON)
    prankster = join()
    prankster.open(lesson=LESSON)
    open_poll(prankster)
    outsider.request_ok("answer", GUESS)
    teacher.open(lesson=LESSON)
    open_poll(teacher)
    assert outsider.error("answer", GUESS)["code"] == "forbidden"
    teacher.press("reveal")
    outsider.request_ok("answer", GUESS)


@pytest.mark.slow
def test_embed_gets_feedback_unless_a_class_is_answering(server, teacher):
    def answer(step=PREDICT.index, choice=0, lang="en"):
        url = f"{server.url}/api/lessons/{LESSON}/answers/{step}/{choice}?lang={lang}"
        return requests.post(url, timeout=DEADLINE).json()

    assert answer()["question"]["answer"] == PREDICT.predict.answer
    chinese = lessons.translate_run(RUN, "zh").steps[PREDICT.index].predict
    assert answer(lang="zh")["question"]["why"] == chinese.why
    assert answer(choice=99)["error"]["where"] == "answer.choice"
    assert answer(step=99)["error"]["where"] == "answer.step"
    teacher.open(lesson=LESSON)
    open_poll(teacher)
    assert answer()["error"]["code"] == "forbidden"
    teacher.press("reveal")
    assert answer()["ok"]


@pytest.mark.slow
def test_embed_of_an_earlier_edition_withholds_the_answer_too(server, teacher):
    step = next(each.index for each in played("election").steps if each.ask or each.predict)
    teacher.open(lesson="election")
    open_poll(teacher, step)
    url = f"{server.url}/api/lessons/election-1/answers/{step}/0"
    assert requests.post(url, timeout=DEADLINE).json()["error"]["code"] == "forbidden"
    teacher.press("reveal")


@pytest.mark.slow
def test_class_gets_an_answer_only_after_its_question_closes(join, public_server):
    teacher, student = join(public_server), join(public_server)
    room = teacher.open(lesson=LESSON)["room"]
    assert leaks(join(public_server).open(room=room))  # Just watching, not a class.
    teacher.request_ok("teach", {"on": True})
    assert not leaks(student.open(room=room))
    teacher.press("go", step=PREDICT.index - 1)
    assert student.error("answer", GUESS)["code"] == "forbidden"
    number = teacher.press("go", step=PREDICT.index)["id"]
    student.request_ok("reply", {"question": number, "choice": 1})
    assert student.error("answer", GUESS)["code"] == "forbidden"
    assert "right" not in student.open(room=room)["class"]["question"]
    teacher.press("reveal")
    assert leaks(student.request_ok("answer", {"step": PREDICT.index}))


@pytest.mark.slow
def test_answers_stay_withheld_while_the_teacher_is_away(join, teacher):
    room = teacher.open(lesson=LESSON)["room"]
    student, second_tab = join(), join()
    student.open(room=room)
    second_tab.open(lesson=LESSON)
    later = next(step for step in RUN.steps[PREDICT.index + 1 :] if step.ask or step.predict)
    teacher.request_ok("show", {"place": {"step": PREDICT.index}})
    open_poll(teacher)
    teacher.open(sandbox={})
    student.wait_for(lambda: any(each["away"] for each in student.received("class")))
    assert second_tab.error("answer", GUESS)["code"] == "forbidden"
    assert student.error("answer", {**GUESS, "step": later.index})["code"] == "forbidden"


@pytest.mark.slow
def test_answer_stays_withheld_while_its_poll_is_open_or_set_aside(join, teacher):
    room = teacher.open(lesson=LESSON)["room"]
    teacher.request_ok("teach", {"on": True})
    student, second_tab = join(), join()
    second_tab.open(lesson=LESSON)
    go = {"button": "go", "version": 0, "device": "laptop"}
    for request in (
        ("press", {**go, "number": 1, "step": PREDICT.index}),
        ("press", {**go, "number": 2, "step": PREDICT.index + 1}),
        ("detour", {"number": 1, "sandbox": {"nodes": 3}}),
    ):
        teacher.request_ok(*request)
        welcome = student.open(room=room)
        assert not leaks([welcome, student.request_ok("save", {})])
        assert '"right":' not in json.dumps([welcome["class"], student.received("class")])
        assert student.error("answer", GUESS)
        assert second_tab.error("answer", GUESS)["kind"] == "answer.withheld"
    teacher.request_ok("end", {})
