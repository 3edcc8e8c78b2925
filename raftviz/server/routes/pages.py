"""HTML pages: home, lessons, worksheets, lectures, glossary, sandbox, rooms, editor, embeds."""

import functools
import json
from collections.abc import Iterable, Mapping

import flask
from werkzeug.wrappers import Response

from raftviz.course.lessons import Lesson
from raftviz.course.lessons.format.starter import (
    starter_challenge,
    starter_lesson,
    starter_outline,
    starter_steps,
)
from raftviz.course.lessons.ids import BUILTIN_IDS
from raftviz.course.lessons.material.lectures import lecture_plans
from raftviz.server.content.catalog import build_catalog
from raftviz.server.content.faq import absent_topics, questions_by_group
from raftviz.server.content.form_grammar import form_grammar
from raftviz.server.content.format_reference import command_table, key_tables
from raftviz.server.content.glossary import glossary_by_letter
from raftviz.server.content.lectures import exercise_cards, find_exercise, translated_plans
from raftviz.server.content.library import LessonLibrary, lesson_title
from raftviz.server.content.outlines import Outline
from raftviz.server.content.reload import edition
from raftviz.server.content.sandbox import MAX_NODES, MIN_NODES, start_sandbox
from raftviz.server.content.sandbox_query import BOOLEANS, parse_int, parse_sandbox_query
from raftviz.server.core.errors import invalid_parameter
from raftviz.server.core.limits import Limits
from raftviz.server.http import locale
from raftviz.server.http.middleware import EMBED
from raftviz.server.http.opening import DEFAULT_SANDBOX, find_opening
from raftviz.server.http.site import current_site, engine_template
from raftviz.server.http.teacher_key import has_teacher_access, is_signed_in, require_teacher_access
from raftviz.server.manager.registry import RoomRegistry, room_gone_error
from raftviz.server.room.start import lecture_id, library_lesson_id
from raftviz.server.routes.during_poll import refuse_during_poll

#: Themes for an embedded lesson. The first follows the system setting.
_THEMES = ("auto", "light", "dark")

#: Query parameters of a lesson page that take effect only once its room is open.
_NEED_A_ROOM = ("event", "edition", "branch", "compare", "class", "screen")

#: Query parameters that leave the start of a sandbox or a challenge as it is. The browser has the
#: same list, in features/opening/start.js.
_KEEP_THE_START = {locale.COOKIE, "play"}


def blueprint(
    lesson_library: LessonLibrary, rooms: RoomRegistry, limits: Limits
) -> flask.Blueprint:
    """Return the blueprint with the HTML pages."""
    pages = flask.Blueprint("pages", __name__)
    _add_index_pages(pages, lesson_library)
    _add_teaching_pages(pages, lesson_library, rooms, limits)
    _add_lesson_pages(pages, lesson_library, rooms)
    _add_room_pages(pages, lesson_library, rooms, limits)
    _add_authoring_pages(pages, lesson_library)
    return pages


def _add_index_pages(pages: flask.Blueprint, lesson_library: LessonLibrary) -> None:
    """Serve the pages that list the lessons."""

    @pages.get("/")
    def home() -> str:
        course = lesson_library.course(locale.request_language())
        chapters = build_catalog(course)
        optional = sum(len(deeper) for each in course.chapters for deeper in each.lessons.values())
        return flask.render_template(
            "home.html", title="raftviz", chapters=chapters, optional_lessons=optional
        )

    @pages.get("/favicon.ico")
    def favicon() -> Response:
        # Browsers request this for a response that names no icon, such as JSON.
        return flask.redirect(flask.url_for("static", filename="icon.svg"))

    @pages.get("/glossary", strict_slashes=False)
    def glossary() -> str:
        letters = glossary_by_letter(lesson_library, locale.request_language())
        title = locale.translate("glossary.title")
        return flask.render_template("glossary.html", title=title, letters=letters)

    @pages.get("/faq", strict_slashes=False)
    def faq() -> str:
        language = locale.request_language()
        return flask.render_template(
            "faq.html",
            title=locale.translate("faq.title"),
            groups=questions_by_group(lesson_library, language),
            absent=absent_topics(lesson_library, language),
        )


def _add_teaching_pages(
    pages: flask.Blueprint, lesson_library: LessonLibrary, rooms: RoomRegistry, limits: Limits
) -> None:
    """Serve the teacher's page and the printable lecture plans."""

    @pages.get("/teach", strict_slashes=False)
    def teach() -> str:
        language = locale.request_language()
        plans = translated_plans(lesson_library, language)
        return flask.render_template(
            "teach.html",
            plans=plans,
            chosen=_chosen_plan("single") or plans[0]["id"],
            course=lesson_library.course(language),
            editions=lesson_library.edition_ids(),
            node_counts=range(MIN_NODES, MAX_NODES + 1),
            signed_in=has_teacher_access(),
            manages_classes=is_signed_in(),
            retention_days=round(limits.retention_days) if rooms.disk else None,
        )

    @pages.get("/lectures", strict_slashes=False)
    def lectures() -> str:
        language, chosen = locale.request_language(), _chosen_plan()
        plans = translated_plans(lesson_library, language)
        return flask.render_template(
            "lectures.html",
            title=locale.translate("lectures.title"),
            plans=[plan for plan in plans if chosen in (None, plan["id"])],
            titles={card["id"]: card["title"] for card in lesson_library.cards(language)},
            exercises=[] if chosen else exercise_cards(language),
            answers=_wants_answers(),
        )


def _chosen_plan(*others: str) -> str | None:
    """Return the URL's `plan`, if any. Raises RequestError unless it is a plan or in `others`."""
    chosen = flask.request.args.get("plan")
    known = [*(plan["id"] for plan in lecture_plans("en")), *others]
    if chosen is not None and chosen not in known:
        raise invalid_parameter("plan", chosen, "choice", known=known)
    return chosen


def _add_lesson_pages(
    pages: flask.Blueprint, lesson_library: LessonLibrary, rooms: RoomRegistry
) -> None:
    """Serve the pages of one lesson or challenge."""

    @pages.get("/lesson/<lesson_id>", strict_slashes=False)
    def lesson(lesson_id: str) -> str | Response:
        found = lesson_library.find(lesson_id)
        refuse_during_poll(rooms, found.id)
        query, language = flask.request.args, locale.request_language()
        number = parse_int("step", query["step"]) if "step" in query else None
        watched = None if current_site() else lesson_library.edition(found.id)
        # The page shows the run before its room opens. A watched file could change in between.
        previews = not watched and query.keys().isdisjoint(_NEED_A_ROOM)
        render = functools.partial(
            _render_room,
            "lesson",
            lesson_title(found, language),
            lesson=found.id,
            step=number,
            texts=_texts_url(found),
            edition=watched,
            editions=lesson_library.edition_ids(found.id),
            run=flask.url_for("api.run", lesson_id=found.id) if previews else None,
        )
        is_at_start = previews and number in (None, 1)
        if is_at_start and (opening := find_opening(found.id, edition(found), language)):
            return opening.respond(render("prerendered.html", opening=opening))
        return render()

    @pages.get("/challenge/<challenge_id>", strict_slashes=False)
    def challenge(challenge_id: str) -> str | Response:
        found, language = lesson_library.challenges.find(challenge_id), locale.request_language()
        render = functools.partial(
            _render_room, "challenge", lesson_title(found, language), challenge=found.id
        )
        is_watched = not current_site() and lesson_library.challenges.is_watched(found.id)
        if is_watched or not _has_usual_start():
            return render()
        run = flask.url_for("previews.challenge", challenge_id=found.id)
        if opening := find_opening(found.id, edition(found), language, "challenges"):
            return opening.respond(render("prerendered.html", opening=opening, run=run))
        return render(run=run)

    @pages.get("/lesson/<lesson_id>/sheet", strict_slashes=False)
    def paper(lesson_id: str) -> str:
        from raftviz.server.content.worksheets import build_worksheet

        run, answers = lesson_library.run(lesson_id), _wants_answers()
        refuse_during_poll(rooms, run.lesson.id)
        found = build_worksheet(run, locale.request_language(), answers=answers)
        return flask.render_template(
            "sheet.html", title=found.lesson.title, sheet=found, answers=answers
        )

    @pages.get(EMBED)
    def embed() -> str:
        if current_site():  # One file serves all embeds, and reads its query in the browser.
            texts = [(each.id, _texts_url(each)) for each in lesson_library.outlines()]
            title = locale.translate("embed.title")
            editions = lesson_library.edition_ids()
            return flask.render_template(
                "embed.html", title=title, lessons=texts, editions=editions
            )
        query = flask.request.args
        kind = next((each for each in ("draft", "published") if query.get(each) == "1"), "lesson")
        found = lesson_library.find(query.get("lesson", "")) if kind == "lesson" else None
        if found:
            refuse_during_poll(rooms, found.id)
        numbers = {
            name: None if query.get(name) is None else parse_int(name, query[name])
            for name in ("step", "event")
        }
        theme = query.get("theme", _THEMES[0])
        if theme not in _THEMES:
            raise invalid_parameter("theme", theme, "choice", known=_THEMES)
        context = {
            "theme": theme,
            "plays": _flag("autoplay"),
            "texts": _texts_url(found),
            "editions": lesson_library.edition_ids(found.id) if found else [],
            **numbers,
        }
        title = (
            lesson_title(found, locale.request_language())
            if found
            else locale.translate("draft.title" if kind == "draft" else "published.title")
        )
        return flask.render_template("embed.html", kind=kind, lesson=found, title=title, **context)


def _add_room_pages(
    pages: flask.Blueprint, lesson_library: LessonLibrary, rooms: RoomRegistry, limits: Limits
) -> None:
    """Serve the pages of rooms that do not start from the library."""

    @pages.get("/sandbox", strict_slashes=False)
    def sandbox() -> str | Response:
        sandbox_config = parse_sandbox_query(flask.request.args.to_dict(flat=False))
        start = start_sandbox(sandbox_config, limits)
        config = json.dumps(sandbox_config, separators=(",", ":"))
        language = locale.request_language()
        title = lesson_library.title(start.session, language)
        render = functools.partial(_render_room, "sandbox", title, config=config)
        runs_a_program = "program_rooms" in flask.current_app.extensions
        if runs_a_program or not _has_usual_start():
            return render()
        run = flask.url_for("previews.sandbox")
        if opening := find_opening(DEFAULT_SANDBOX, DEFAULT_SANDBOX, language, "sandboxes"):
            return opening.respond(render("prerendered.html", opening=opening, run=run))
        return render(run=run)

    @pages.get("/room/<room_id>")
    def watch(room_id: str) -> str:
        session = rooms.session(room_id)
        if session is None:
            raise room_gone_error()
        lesson_id = library_lesson_id(session)
        title = lesson_library.title(session, locale.request_language())
        lesson = (
            lesson_library.find(lesson_id)
            if lesson_id and lesson_library.offers(lesson_id)
            else None
        )
        texts, detour = _texts_url(lesson), session.get("detour")
        return _render_room(
            "room",
            title,
            room=room_id,
            lesson=lecture_id(session),
            revision=session.get("revision"),
            texts=texts,
            detour=detour,
        )

    @pages.get("/run")
    def run() -> str:
        return _render_room("run", locale.translate("run.title"))

    @pages.get("/draft")
    def draft() -> str:
        return _render_room("draft", locale.translate("draft.title"))

    @pages.get("/published", strict_slashes=False)
    def published() -> str:
        step = flask.request.args.get("step")
        number = None if step is None else parse_int("step", step)
        return _render_room("published", locale.translate("published.title"), step=number)


def _add_authoring_pages(pages: flask.Blueprint, lesson_library: LessonLibrary) -> None:
    """Serve the lesson editor and its reference."""

    @pages.get("/format", strict_slashes=False)
    def lesson_format() -> str:
        language = locale.request_language()
        return flask.render_template(
            "format.html",
            title=locale.translate("format.title"),
            lesson=starter_lesson(lang=language),
            question=starter_steps(language)["question"],
            challenge=starter_challenge(language),
            commands=command_table(language),
            tables=key_tables(language),
        )

    @pages.get("/edit", strict_slashes=False)
    def edit() -> str:
        for param in ("exercise", "solution"):
            if name := flask.request.args.get(param):
                find_exercise(name)
        if any(map(flask.request.args.get, ("lesson", "solution"))):
            require_teacher_access()
        language = locale.request_language()
        examples = {
            "lessons": _ids_and_titles(lesson_library.cards(language)),
            "exercises": _ids_and_titles(exercise_cards(language)),
        }
        return flask.render_template(
            engine_template("edit.html"),
            title=locale.translate("edit.title"),
            snippets=starter_steps(language),
            starter=starter_outline(language),
            grammar=form_grammar(),
            builtin_ids=sorted(BUILTIN_IDS),
            examples=examples,
        )


def _ids_and_titles(cards: Iterable[Mapping[str, object]]) -> list[dict[str, object]]:
    return [{"id": card["id"], "title": card["title"]} for card in cards]


def redirect_home_to_sandbox() -> Response | None:
    """Redirect the home page to the sandbox, on a server that exists to show one program."""
    if flask.request.endpoint != "pages.home":
        return None
    query = flask.request.query_string.decode("ascii", "ignore")
    return flask.redirect(flask.url_for("pages.sandbox") + (f"?{query}" if query else ""))


def _render_room(kind: str, title: str, template: str = "room.html", **more: object) -> str:
    defaults = {"lesson": None, "step": None, "room": None, "config": None, "texts": ""}
    context = {**defaults, "edition": None, **more}
    raw = flask.request.args.get("event")
    event = None if raw is None else parse_int("event", raw)
    branch = flask.request.args.get("branch", "")[:40]
    return flask.render_template(
        template, kind=kind, title=title, event=event, branch=branch, **context
    )


def _has_usual_start() -> bool:
    """Return whether the requested sandbox or challenge will start as its preview shows it."""
    site = current_site()
    return (site is None or site.engine) and flask.request.args.keys() <= _KEEP_THE_START


def _texts_url(lesson: Lesson | Outline | None) -> str:
    """Return the URL of the lesson's translation into the page's language, or "" if there is none."""
    language = locale.request_language()
    if lesson is None or language not in lesson.texts:
        return ""
    return flask.url_for("api.texts", lesson_id=lesson.id, language=language)


def _wants_answers() -> bool:
    """Return whether the URL asks for the answers. Raises RequestError without teacher access."""
    if wanted := _flag("answers"):
        require_teacher_access()
    return wanted


def _flag(name: str) -> bool:
    """Return the value of a boolean query parameter, False if it is absent.

    Raises RequestError if it is invalid.
    """
    raw = flask.request.args.get(name, "0")
    value = BOOLEANS.get(raw.lower())
    if value is None:
        raise invalid_parameter(name, raw, "flag")
    return value
