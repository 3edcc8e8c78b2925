"""The server's lesson library: cached lesson runs and their descriptions for the browser."""

from collections.abc import Callable, Container, Sequence
from dataclasses import replace

from raftviz.course import lessons
from raftviz.course.lessons import Lesson, Run
from raftviz.course.lessons.execution.legacy_rules import (
    disabled_fixes,
    fallback_warning,
    without_fixes,
)
from raftviz.course.lessons.format import template
from raftviz.course.lessons.material.editions import EDITIONS, earlier_editions
from raftviz.course.lessons.translations import localize_sources
from raftviz.errors import LessonError, format_user_value
from raftviz.explain import narrate
from raftviz.server.content.builtin_notes import has_builtin_notes
from raftviz.server.content.challenges import ChallengeLibrary, start_challenge
from raftviz.server.content.course import Course
from raftviz.server.content.outlines import Outline, builtin_outlines
from raftviz.server.content.reload import LessonFiles, edition
from raftviz.server.content.sandbox import sandbox_title
from raftviz.server.core.errors import ErrorCode, RequestError, UnknownLessonError, serialize_error
from raftviz.server.core.limits import Limits
from raftviz.server.core.once import compute_once
from raftviz.server.http.ui_texts import translate
from raftviz.server.room.branches import Branch
from raftviz.server.room.start import RoomStart, describe_session, library_lesson_id
from raftviz.server.wire.lessons import (
    CoursePosition,
    LessonCard,
    LessonLink,
    LessonTexts,
    Outcome,
    StepNotes,
    closing_texts,
    longest,
    message_control,
    notes,
    outcome,
    pacing,
    step_texts,
    wire_step,
)
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation import Simulation
from raftviz.simulation.session import cluster, digest
from raftviz.simulation.session.migrations import missing_fixes


class LessonLibrary:
    """The lessons that this server offers. Each is loaded and run on first use, and rooms share the run.

    Sharing is safe because a lesson's branch never changes: a command on it creates a fork.
    """

    def __init__(
        self,
        library: Sequence[Lesson] | None = None,
        runs: Sequence[Run] = (),
        files: LessonFiles | None = None,
    ) -> None:
        self._is_served = library is None  # A draft or an exported page is outside the course.
        self._courses: dict[str, Course] = {}
        self._runs = {run.lesson.id: run for run in runs}
        self._starts: dict[str, RoomStart] = {}
        self._outcomes: dict[tuple[str, int], Outcome] = {}
        self._translations: dict[tuple[str, str], LessonTexts] = {}
        self._builtin: dict[str, Lesson] = {}
        self._files = files
        self._superseded: dict[str, LessonLibrary] = {}
        """The earlier versions of served files that rooms still show, by their digests."""
        self.challenges = ChallengeLibrary(files)
        served = files.lessons.values() if files else ()
        custom = {each.id: each for each in served if not each.is_only_a_challenge}
        self._editions = {name: edition(lesson) for name, lesson in custom.items()}
        self._supplied = {lesson.id: lesson for lesson in library or ()} | custom
        self._outlines = {
            **(builtin_outlines("lessons") if library is None else {}),
            **{name: Outline.of(lesson) for name, lesson in self._supplied.items()},
        }

    def offers(self, lesson_id: str | None) -> bool:
        """Return whether the library lists a lesson with this id, without loading it."""
        return lesson_id in self._outlines

    def is_builtin(self, lesson_id: str) -> bool:
        """Return whether the library offers this lesson as it ships, rather than a teacher's."""
        return self.offers(lesson_id) and lesson_id not in self._supplied

    def _load(self, lesson_id: str) -> Lesson:
        return self._supplied.get(lesson_id) or compute_once(
            self._builtin, lesson_id, lambda: lessons.find(lesson_id)
        )

    def refresh(self, shown: Callable[[], Container[str | None]] = tuple) -> list[str]:
        """Reload the lessons whose files have changed, and return their ids.

        `shown` returns the digests of the versions that rooms show, which `version` then still has.
        """
        changed_ids = []
        for old_id, run in self._files.changed() if self._files else ():
            lesson = run.lesson
            # Other lessons list this one, so all descriptions are stale. One that is still being
            # computed ends up in the discarded dictionary.
            self._starts, self._translations, self._courses = {}, {}, {}
            if lesson.is_only_a_challenge:
                continue
            self._keep_versions(old_id, shown())
            self._supplied.pop(old_id, None)
            self._supplied[lesson.id] = lesson
            self._outlines = {
                lesson.id if name == old_id else name: each for name, each in self._outlines.items()
            } | {lesson.id: Outline.of(lesson)}
            self._runs[lesson.id] = run
            self._outcomes = {
                key: value for key, value in self._outcomes.items() if key[0] != lesson.id
            }
            self._editions.pop(old_id, None)
            self._editions[lesson.id] = edition(lesson)
            changed_ids += [old_id] if old_id == lesson.id else [old_id, lesson.id]
        return changed_ids

    def _keep_versions(self, lesson_id: str, shown: Container[str | None]) -> None:
        """Keep a lesson that is about to be replaced, and forget the versions that are not `shown`."""
        if digest := self.edition(lesson_id):
            runs = [self._runs[lesson_id]] if lesson_id in self._runs else []
            self._superseded[digest] = LessonLibrary([self._supplied[lesson_id]], runs)
        self._superseded = {key: each for key, each in self._superseded.items() if key in shown}

    def version(self, lesson_id: str, digest: str) -> LessonLibrary | None:
        """Return the library that has the version of a served file with this digest, if any has."""
        return self if self.edition(lesson_id) == digest else self._superseded.get(digest)

    @property
    def watches_files(self) -> bool:
        """Whether any lesson file is watched for changes."""
        return bool(self._editions)

    def edition(self, lesson_id: str) -> str | None:
        """Return the content hash of a watched lesson, or None for a lesson that never changes."""
        return self._editions.get(lesson_id)

    def cards(self, language: str = "en") -> list[LessonCard]:
        """Return a summary card for each lesson, in order, translated into `language` where possible."""
        return [self._card(name, language) for name in self._outlines]

    def course(self, language: str) -> Course:
        """Return the chapters of the served lessons and challenges, in `language` where possible."""
        return compute_once(
            self._courses,
            language,
            lambda: Course(self._outlines, self.challenges.outlines(), language),
        )

    def outlines(self) -> list[Outline]:
        """Return the outlines of all lessons in order, without loading them."""
        return list(self._outlines.values())

    def lessons(self) -> list[Lesson]:
        """Load all lessons, and return them in order."""
        return [self._load(name) for name in self._outlines]

    def find(self, lesson_id: str) -> Lesson:
        """Return the lesson with the given id, or an earlier edition. Raises RequestError if there is none."""
        if self.offers(lesson_id):
            return self._load(lesson_id)
        if lesson_id in EDITIONS:
            for each in self.earlier_editions(EDITIONS[lesson_id].lesson):
                if each.id == lesson_id:
                    return each
        raise UnknownLessonError(lesson_id, self._outlines)

    def earlier_editions(self, lesson_id: str) -> list[Lesson]:
        """Return the editions of a lesson that saved runs and links use. Most lessons have none."""
        return earlier_editions(self._load(lesson_id)) if self.offers(lesson_id) else []

    def edition_ids(self, lesson_id: str | None = None) -> list[str]:
        """Return the ids of a served lesson's earlier editions, or of all, without loading them."""
        return [
            name
            for name, each in EDITIONS.items()
            if lesson_id in (None, each.lesson) and each.lesson not in self._supplied
        ]

    def with_edition(self, session: SessionInfo, saved: Simulation) -> SessionInfo:
        """Return a stored description, with the id of the earlier edition that `saved` is a run of."""
        lesson_id = library_lesson_id(session)
        for each in self.earlier_editions(lesson_id) if lesson_id else ():
            if self._start_if_same(each, saved):
                return {**session, "lesson": {**session["lesson"], "edition": each.id}}
        return session

    def texts(self, lesson_id: str, language: str) -> LessonTexts:
        """Return a lesson's translation, which the browser overlays on the room's session.

        The result is cached, so callers must not modify it. Raises RequestError if the lesson or
        translation does not exist, or LessonError.
        """
        lesson = self.find(lesson_id)
        if language not in lesson.texts:
            raise RequestError(
                ErrorCode.LESSON,
                kind="texts.none",
                where="language",
                lesson=lesson_id,
                lang=format_user_value(language),
                known=list(lesson.texts),
            )
        return compute_once(
            self._translations, (lesson_id, language), lambda: self._translate(lesson_id, language)
        )

    def _translate(self, lesson_id: str, language: str) -> LessonTexts:
        lesson = self.find(lesson_id)
        translated = lessons.translate_run(self._run(lesson), language)
        card = self._card(lesson.id, language)
        return {
            "title": card["title"],
            "summary": card["summary"],
            "goal": card["goal"],
            **closing_texts(translated.lesson),
            "nextTitle": card["nextTitle"],
            "leads": card["leads"],
            "builds": card["builds"],
            "challenge": card["challenge"],
            "course": self._position(card["id"], language),
            "steps": [step_texts(step) for step in translated.steps],
        }

    def notes(self, lesson_id: str, language: str) -> list[StepNotes]:
        """Return the presenter notes for each step, translated where possible.

        If this copy of raftviz omits them, each step says so. Raises RequestError or LessonError.
        """
        steps = notes(lessons.translate_run(self._run(self.find(lesson_id)), language))
        if lesson_id in self._supplied or has_builtin_notes():
            return steps
        reason = template.html(translate("talk.omitted", narrate.language(language) or "en"))
        return [{**step, "html": reason} for step in steps]

    def outcome(self, lesson_id: str, step: int) -> Outcome:
        """Return the events that resolve the prediction in a lesson step (1-based).

        Raises RequestError if the step has no prediction, or LessonError.
        """
        run = self._run(self.find(lesson_id))

        def compute() -> Outcome:
            found = outcome(run, step - 1) if 1 <= step <= len(run.steps) else None
            if found is None:
                predicting = [str(each.index + 1) for each in run.steps if each.predict]
                raise RequestError(
                    ErrorCode.LESSON,
                    kind="step.predicts",
                    where="step",
                    step=str(step),
                    lesson=lesson_id,
                    known=predicting,
                )
            return found

        return compute_once(self._outcomes, (lesson_id, step), compute)

    def title(self, session: SessionInfo, language: str) -> str:
        """Return the title of a session in `language`."""
        lesson = session.get("lesson")
        if challenge := session.get("challenge"):
            return challenge["texts"].get(language, challenge["texts"]["en"])["title"]
        if session.get("draft") or "program" in session:
            return session["title"]
        if lesson and not self.offers(lesson["id"]):  # A class can outlive its lesson's file.
            return session["title"]
        if lesson:
            return lesson_title(self.find(lesson["id"]), language)
        return sandbox_title(len(session["nodes"]), session["cluster"]["protocol"], language)

    def start(self, lesson_id: str) -> RoomStart:
        """Return the initial room state for a lesson. Raises RequestError or LessonError."""
        lesson = self.find(lesson_id)
        cached = compute_once(self._starts, lesson_id, lambda: self._room_start(self._run(lesson)))
        branch = Branch(
            "main",
            "The lesson",
            cached.branch.simulation,
            lesson=True,
            encoded=cached.branch.encoded,
            moments=cached.branch.moments,
        )
        return RoomStart(cached.session, branch)

    def start_challenge(
        self, challenge_id: str, limits: Limits, solution: str | None = None
    ) -> RoomStart:
        """Return the initial room state for a challenge, after the `solution` link if there is one.

        Raises RequestError or LessonError.
        """
        found, following = self.challenges.find(challenge_id), self.challenges.after(challenge_id)
        return start_challenge(found, limits, solution, self._outlines, following)

    def start_as_saved(self, lesson_id: str, saved: Simulation) -> RoomStart | None:
        """Return a lesson's initial room state if it reproduces the `saved` run, else None.

        Raises RequestError or LessonError.
        """
        editions = (self.find(lesson_id), *self.earlier_editions(lesson_id))
        return next(filter(None, (self._start_if_same(each, saved) for each in editions)), None)

    def _start_if_same(self, lesson: Lesson, saved: Simulation) -> RoomStart | None:
        start = self.start(lesson.id)
        if _same_run(start.branch.simulation, saved):
            return start
        run = _rerun_as_saved(lesson, saved)
        return self._room_start(run, shared=False) if run else None

    def run(self, lesson_id: str) -> Run:
        """Return the complete, cached run of a lesson. Raises RequestError or LessonError."""
        return self._run(self.find(lesson_id))

    def _run(self, lesson: Lesson) -> Run:
        return compute_once(self._runs, lesson.id, lambda: lessons.run(lesson))

    def _room_start(self, run: Run, shared: bool = True) -> RoomStart:
        lesson = run.lesson
        branch = Branch("main", "The lesson", run.simulation, lesson=True, shared=shared)
        branch.collect()
        session = describe_session("lesson", lesson.title, run.simulation)
        if lesson.id in self._editions:
            session["fileDigest"] = edition(lesson)
        if not any(step.notes for step in lesson.steps):
            session["lacksNotes"] = True
        warning = fallback_warning(lesson)
        # The page already names an earlier rule that is an injected bug, as ZAB's is.
        if warning and run.simulation.without_fixes:
            notice = serialize_error(warning, with_location=False, with_hint=False)
            session["warning"] = notice["said"]
        card = self._card(lesson.id)
        session["lesson"] = {
            **card,
            **closing_texts(lesson),
            **pacing(lesson),
            **message_control(lesson),
            "course": self._position(card["id"], "en"),
            "steps": [wire_step(step) for step in run.steps],
            "longest": longest(run.simulation, (step.end_seq for step in run.steps)),
        }
        return RoomStart(session, branch)

    def _position(self, lesson_id: str, language: str) -> CoursePosition | None:
        return self.course(language).position(lesson_id) if self._is_served else None

    def _card(self, lesson_id: str, language: str = "en") -> LessonCard:
        if not self.offers(lesson_id):
            return {**self._card(EDITIONS[lesson_id].lesson, language), "edition": lesson_id}
        lesson = self._outlines[lesson_id]
        translation = lesson.texts.get(language, lesson)
        card: LessonCard = {
            "id": lesson.id,
            "title": translation.title,
            "summary": translation.summary,
            "goal": translation.goal,
            "level": lesson.level,
            "minutes": lesson.minutes,
            "sources": list(localize_sources(lesson.sources, language)),
            "number": list(self._outlines).index(lesson.id) + 1,
            "of": len(self._outlines),
            "courseNumber": 1,
            "courseLength": 1,
            "next": None,
            "builds": self._links(lesson.needs or (), language),
            "nextTitle": None,
            "leads": self._links(lesson.follow, language),
            "challenge": None,
        }
        if self._is_served:
            course = self.course(language)
            place = course.places[lesson.id]
            card["courseNumber"], card["courseLength"] = place.number, course.length
            card["next"] = place.next
            if place.next:
                card["nextTitle"] = lesson_title(self._outlines[place.next], language)
                card["leads"] = card["leads"] or self._links([place.next], language)
            if offered := course.challenges_after(lesson.id):
                card["challenge"] = _link(offered[0], language)
        return card

    def _links(self, ids: Sequence[str], language: str) -> list[LessonLink]:
        return [_link(self._outlines[each], language) for each in ids if self.offers(each)]


def _link(lesson: Outline, language: str) -> LessonLink:
    return {"id": lesson.id, "title": lesson_title(lesson, language)}


def lesson_title(lesson: Lesson | Outline, language: str) -> str:
    """Return the lesson's title in `language`, falling back to the original."""
    return lesson.texts[language].title if language in lesson.texts else lesson.title


def _same_run(run: Simulation, saved: Simulation) -> bool:
    """Return whether two runs start and end alike. Different starts can lead to the same end."""
    if set(run.without_fixes) != set(saved.without_fixes):
        return False
    return cluster(run).get("given") == cluster(saved).get("given") and digest(run) == digest(saved)


def _rerun_as_saved(lesson: Lesson, saved: Simulation) -> Run | None:
    """Rerun a lesson with the fixes and initial state of the version that saved a run.

    Return None if the rerun fails or differs from the saved run.
    """
    config = cluster(saved)
    missing = missing_fixes(config) - disabled_fixes(lesson)
    if given := config.get("given"):
        lesson = replace(
            lesson, cluster={**lesson.cluster, "given": given, "allow_unreachable": True}
        )
    elif not missing:
        return None
    try:
        run = lessons.run(without_fixes(lesson, missing))
    except LessonError:
        return None
    return run if _same_run(run.simulation, saved) else None
