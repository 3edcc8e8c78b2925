"""Conversion of what earlier versions stored, so that a loaded room has only the current form.

A database's migration changes its tables, but not the JSON inside them. Both stores convert that
here, when they load a room. A row is rewritten only once it changes, so a room can mix forms, and
each step looks at the data instead of the format's number.
"""

from collections.abc import Sequence
from typing import Any, cast

from raftviz.server.room.classroom import SavedClassroom
from raftviz.server.room.lecture import DRAFT_PREFIX, Lecture
from raftviz.server.room.polls import Question, Questions
from raftviz.server.room.progress import SKIPPED, Progress, SavedProgress
from raftviz.server.storage.released_digests import RELEASED_DIGESTS
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation.session.migrations import LISTED_IN_0_5

StoredJson = dict[str, Any]
"""A JSON object in the form of any version."""


def migrate_class(
    stored: StoredJson, polls: Sequence[Question], in_challenge: bool
) -> SavedClassroom:
    """Return a stored class in the current form, and update its `polls` in place."""
    _link_rounds(polls)
    place = stored.get("place") or {}
    progress = stored.get("progress") or _infer_progress(stored, polls)
    if "layers" not in stored.get("progress", {}):
        progress = {**progress, **_infer_layers(progress, polls, in_challenge)}
    defaults = {
        "relayed": "version" not in place,
        "by_teacher": True,  # Versions before 0.15.0 did not record who started a class.
    }
    return cast("SavedClassroom", {**defaults, **stored, "progress": _complete(progress)})


def migrate_session(session: SessionInfo) -> None:
    """Update a stored session in place. In 0.5.0, a challenge had a flag for each of its fixes."""
    if "challengeKey" in session:
        rules = session["challengeKey"]["rules"]
        rules.setdefault("fixes", [fix for flag, fix in LISTED_IN_0_5.items() if rules.get(flag)])


def _link_rounds(polls: Sequence[Question]) -> None:
    """Link each later round to the last equal poll, as 0.7.0 did, so that the report stays the same."""
    for index, poll in enumerate(polls):
        if poll.round > 1 and poll.follows is None:
            equal = [each.id for each in polls[:index] if each.definition == poll.definition]
            poll.follows = equal[-1] if equal else None


def _infer_progress(stored: StoredJson, polls: Sequence[Question]) -> StoredJson:
    """Rebuild the progress of a class that was stored with only its polls and position."""
    lecture = Lecture(**stored.get("lecture", {}))
    asked = [each for each in polls if lecture.is_current(each.id)]
    progress = Progress(Questions(polls))
    for poll in asked:
        progress.record(poll)
        progress.follow({"step": poll.step})
    if progress.follow(stored.get("place") or {}) or asked:
        progress.commit()
    skipped = {
        str(poll.step): SKIPPED
        for poll in asked
        if poll is progress.poll_at(poll.step) and _was_skipped(poll, progress.screen["dismissed"])
    }
    saved = progress.saved_state()
    return {**saved, "polls": saved["polls"] | skipped}


def _was_skipped(poll: Question, dismissed: int) -> bool:
    has_votes = any(each.votes for each in poll.rounds)
    return not poll.open and poll.id <= dismissed and not has_votes


def _infer_layers(
    progress: StoredJson, polls: Sequence[Question], in_challenge: bool
) -> StoredJson:
    """Rebuild the layers of a class that was stored without them. They had a fixed order."""
    detour = ["detour"] if progress["parked"] else []
    challenge = ["challenge"] if in_challenge else []
    own_poll = [each.id for each in polls if each.id == progress["shown"] and each.step is None]
    return {"layers": [*detour, *challenge, *own_poll], "carried": own_poll}


def _complete(progress: StoredJson) -> SavedProgress:
    """Add the fields that are newer than the layers, and update the digests of visited lessons."""
    visits = progress.get("visits", {})
    for lesson, visit in visits.items():
        # A draft has a digest of its own, and a visit since format 10 has one for each step.
        if "steps" in visit and not lesson.startswith(DRAFT_PREFIX):
            visit["steps"] = RELEASED_DIGESTS.get(visit["steps"], visit["steps"])
    layered_polls = [each for each in progress["layers"] if isinstance(each, int)]
    return cast("SavedProgress", {"carried": layered_polls, **progress, "visits": visits})
