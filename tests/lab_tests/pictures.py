"""Checks that a failure's page opens on a picture that shows what its banner says."""

import json
from collections.abc import Callable, Sequence
from types import SimpleNamespace
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.errors import Error
from raftviz.i18n.narration import Sentence
from raftviz.lab import failure_file, reports
from raftviz.lab.diagnosis.history import holds, term_at
from raftviz.lab.reproduce import Reproduction
from raftviz.lab.stages.failure import Description, Message
from raftviz.lab.stages.steps import NodeState, Observer


class Picture(SimpleNamespace):
    """The cluster after some events. The banner's placeholders are its attributes."""

    def __init__(self, events: Sequence[Event], facts: dict[str, Any]) -> None:
        super().__init__(**facts)
        self.events, self.event, self.observer = events, events[-1], Observer()
        for _ in self.observer.steps(events):
            pass

    def state(self, node: str) -> NodeState:
        return self.observer.state(node)

    @property
    def subject(self) -> NodeState:
        return self.state(self.node)

    def is_role(self, role: str, term: int) -> bool:
        return (self.subject.role, self.subject.term) == (role, term)

    def has_just(self, kind: str, **data: object) -> bool:
        """Return whether the subject had such an event in the step that the picture ends with."""
        return any(
            (each.step, each.node, each.kind) == (self.event.step, self.node, kind)
            and data.items() <= each.data.items()
            for each in self.events
        )

    def sends(self, **data: object) -> bool:
        return self.has_just(ev.MESSAGE_SENT, **data)

    def client_outcome(self) -> str:
        return str(self.observer.view["clients"][self.client]["outcome"])

    def has_no_leader(self) -> bool:
        return all(self.state(node).role != "leader" for node in self.group)


def _campaigns(p: Picture) -> bool:
    return p.subject.role == "candidate" and p.has_just(ev.TERM_CHANGED)


def _lacks_first(p: Picture) -> bool:
    return not holds(p.subject, p.first, term_at(p.state(p.other), p.first))


def _votes(p: Picture) -> bool:
    return p.subject.vote == p.other


def _leads(p: Picture) -> bool:
    return p.is_role("leader", p.term)


def _commits(p: Picture) -> bool:
    return p.subject.commit == p.index


def _matches(p: Picture) -> bool:
    return p.subject.match[getattr(p, "peer", None) or p.other] == p.index


def _has_no_place(_: Picture) -> bool:
    """Accept any picture for a sentence about the whole run, such as a field that it never reports."""
    return True


CLAIMS: dict[str, Callable[[Picture], object]] = {
    "mistake.cleared_vote": lambda p: (p.subject.vote, p.subject.term) == (None, p.term),
    "mistake.deleted": _lacks_first,
    "mistake.deleted.snapshot": lambda p: _lacks_first(p) and 0 < p.subject.snapshot < p.first,
    "mistake.follower_commit": _commits,
    "mistake.ignored_commit": lambda p: p.sends(success=True) and p.subject.commit == p.own,
    "mistake.kept_conflict": lambda p: p.sends(success=True) and holds(p.subject, p.index, p.own),
    "mistake.kept_term": lambda p: p.sends(voteGranted=True) and p.subject.term == p.own,
    "mistake.last_log_term": lambda p: p.sends(lastLogTerm=p.sent),
    "mistake.match_index": _matches,
    "mistake.no_majority": _commits,
    "mistake.not_stored": lambda p: p.sends(success=True) and len(p.subject.log) < p.index,
    "mistake.old_term": _commits,
    "mistake.other_entry": lambda p: p.client_outcome() == "ok",
    "mistake.outdated_vote": _votes,
    "mistake.second_vote": _votes,
    "mistake.stale_vote": _leads,
    "mistake.unchecked": lambda p: p.sends(success=True) and not holds(p.subject, p.index, p.term),
    "stage.burst": lambda p: any(each.kind == ev.MESSAGE_SENT for each in p.events[-10:]),
    "stage.commit": _commits,
    "stage.leader.candidate": lambda p: _leads(p) and p.state(p.other).role == "candidate",
    "stage.leader.ignored": lambda p: _leads(p) and p.state(p.other).term == p.own,
    "stage.leader.lockstep": Picture.has_no_leader,
    "stage.leader.no_election": Picture.has_no_leader,
    "stage.leader.none": Picture.has_no_leader,
    "stage.leader.postponed": lambda p: p.subject.role == "follower" and p.has_just(ev.TIMER_SET),
    "stage.leader.second": lambda p: _leads(p) and p.state(p.other).role == "leader",
    "stage.majority": _leads,
    "stage.match": _matches,
    "stage.missing": _has_no_place,
    "stage.no_timer": lambda p: p.subject.term == p.term and not p.subject.timers,
    "stage.repeat": _has_no_place,
    "stage.repeat.random": lambda p: p.has_just(ev.TIMER_SET, name=p.timer),
    "stage.request.rejected": lambda p: _leads(p) and p.client_outcome() in ("failed", "unknown"),
    "stage.request.unanswered": lambda p: _leads(p) and p.client_outcome() == "waiting",
    "stage.restored.log": lambda p: p.has_just(ev.RESTARTED) and len(p.subject.log) == p.index,
    "stage.restored.term": lambda p: p.has_just(ev.RESTARTED) and p.subject.term == p.now,
    "stage.restored.vote": lambda p: p.has_just(ev.RESTARTED) and not _votes(p),
    "stage.saved.vote": _leads,
    "stage.stable.follower": _campaigns,
    "stage.stable.leader": lambda p: p.subject.role != "leader" and p.has_just(ev.ROLE_CHANGED),
    "stage.step_down": lambda p: _leads(p) and p.state(p.other).term >= p.later,
    "stage.timer_reset": lambda p: p.has_just(ev.TIMER_SET, name="election"),
    "stage.timer_reset.denied.clock": _campaigns,
    "stage.timer_reset.missing": _campaigns,
    "stage.timer_reset.stale.clock": _campaigns,
    "stage.vote": _votes,
    "stage.write.append": _leads,
    "stage.write.apply": lambda p: p.state(p.other).applied < p.state(p.other).commit,
    "stage.write.commit": lambda p: p.subject.commit < len(p.subject.log),
    "stage.write.follow": lambda p: p.state(p.other).commit < p.subject.commit,
    "stage.write.replicate": lambda p: p.state(p.other).log != p.subject.log,
    "warning.candidate": lambda p: p.is_role("candidate", p.term),
    "warning.commit_lowered": lambda p: p.subject.commit == p.later,
    "warning.commit_past": _commits,
    "warning.kept_vote": _votes,
    "warning.late_request": _votes,
    "warning.leader_campaigns": _campaigns,
    "warning.match": _matches,
    "warning.next_index": lambda p: p.subject.next_index[p.other] == p.index,
    "warning.role": lambda p: p.subject.role == "leader",
    "warning.stale_suffix": lambda p: p.subject.snapshot == p.index < len(p.subject.log),
    "warning.step_down": lambda p: _leads(p) and p.state(p.other).term >= p.later,
    "warning.unsaved_term": lambda p: p.subject.term == p.term,
    "warning.unsaved_term.lost": lambda p: p.subject.term < p.term,
    "warning.unused_vote": lambda p: p.subject.term == p.term and p.subject.vote,
}
"""The claim of each catalog key. It also applies to longer keys that have no claim of their own."""


def claim_of(key: str) -> Callable[[Picture], object]:
    """Return the claim of a catalog key. Raise KeyError if it has none."""
    prefixes = [each for each in CLAIMS if f"{key}.".startswith(f"{each}.")]
    return CLAIMS[max(prefixes, key=len, default=key)]


def _banner(found: Reproduction) -> Description:
    """Return the sentence that the banner starts with."""
    sentence = found.mistake.sentence if found.mistake else found.failure.sentence
    while isinstance(sentence, Message) and (
        inner := sentence.params.get("text") or sentence.params.get("failure")
    ):
        sentence = inner.sentence
    return sentence


def check_first_picture(found: Reproduction) -> None:
    """Assert that a failure's page has the report's sentence, and opens on a picture that shows it."""
    saved = json.loads(failure_file.dumps(found, "title", 1, 0))
    opening, sentence = saved["moment"]["event"], _banner(found)
    events = found.simulation.event_log[:opening]
    if diagnosis := saved["failure"].get("diagnosis"):
        assert diagnosis["event"] <= opening
        assert reports.failure_text(found, "en").startswith(diagnosis["paragraphs"]["en"][0])
    step = [each for each in events if each.step == events[-1].step]
    if isinstance(sentence, Error):
        assert ev.PROGRAM_FAILED in {each.kind for each in step}
    elif isinstance(sentence, Sentence):
        violations = [e.payload.fields["message"] for e in step if e.kind == ev.INVARIANT_VIOLATED]
        assert sentence in violations or events[-1].node == sentence.params["node"]
        assert diagnosis or violations[-1:] == [sentence], "the banner is about another violation"
    else:
        assert diagnosis, sentence.key
        picture = Picture(events, dict(sentence.params))
        assert claim_of(sentence.key)(picture), f"event {opening}: {sentence.localize('en')}"
