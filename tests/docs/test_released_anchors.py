"""Links to the headings of a released manual still lead to their subjects."""

import re

import pytest

from raftviz.course.manual import Manual
from raftviz.course.manual_anchors import MOVED_ANCHORS
from tests.conventions.files import ROOT, assert_no_violations

RELEASED_ANCHORS = {
    "tutorial": {
        "tutorial": "raft",
        "1-start-raftviz": "install",
        "2-watch-an-election": "vote",
        "3-write": "commit",
        "4-partition-the-network": "partition",
        "5-heal-it": "heal",
        "6-ask-why": "commitindex",
        "7-run-a-scripted-walkthrough": "raftviz run",
    },
    "screen": {
        "the-screen": "stage",
        "reading-a-card": "log",
        "colors": "red",
        "the-trail": "message",
        "ring-and-rows": "rows",
        "lessons": "next step",
        "saving-and-resetting-progress": "progress",
        "dark-mode-and-language": "theme",
        "the-sandbox": "crash",
        "speed": "slow",
        "stepping": "step forward",
        "exploring-a-run": "why?",
        "the-situation": "commit",
        "the-line-that-just-ran": "algorithm",
        "inspect": "inspect",
        "safe-pending-and-lost-entries": "pending",
        "keyboard-shortcuts": "?",
        "accessibility": "screen reader",
    },
    "teaching": {
        "teaching-with-raftviz": "students",
        "before-class": "plan",
        "the-course": "/#chapter-",
        "running-a-class": "start a class",
        "the-remote": "notes",
        "a-lecture-of-several-lessons": "next lesson",
        "your-own-lessons": "start a class",
        "detours": "back to the lesson",
        "the-report": "csv",
        "presenting": "?screen=projector",
        "sharing-and-assignments": "permanent link",
        "keeping-notes-and-answers-private": "raftviz_teacher_key",
        "troubleshooting": "firewall",
    },
    "lessons": {
        "writing-a-lesson": "steps",
        "getting-started": "edit as a lesson",
        "a-complete-example": "split.yaml",
        "asking-questions": "predict",
        "translating": ".zh.yaml",
        "sharing-your-lesson": "publish",
    },
}
"""The anchors of version 0.11.0 by page, each with a lowercase term that identifies its subject."""

MOVED_SUBJECTS = {
    "architecture": {
        "classes": "presenter",
        "snapshots": "replayed",
        "playing-and-the-past": "goes back",
        "the-trail": "message",
        "the-lanes": "sequence diagram",
        "pace": "narrated",
        "changed-rules": "expression",
        "mit-solutions": "goroutine",
    },
    "embedding": {"images-and-videos": "gif"},
    "lesson-format": {
        "moved-to-other-pages": "challenge",
        "challenges": "dead_ends",
        "goals": "lost_write",
        "decisions": "yes-or-no",
        "lessons-about-paxos": "ballot",
        "initial-state-in-paxos": "minproposal",
        "initial-state-in-multi-paxos": "slot",
        "checking-what-is-chosen": "chosen: none",
        "lessons-about-zab": "looking",
        "initial-state-in-zab": "zxid",
        "lessons-about-primary-backup": "waitingfor",
        "lessons-about-two-phase-commit": "coordinator",
        "lessons-from-earlier-versions": "duel",
    },
    "lessons": {
        "reword-the-steps": "merge with next",
        "add-a-stop-and-a-question": "add a stop here",
        "present-it": "projector",
        "fixing-an-error": "raftviz check",
        "lessons-from-earlier-versions": "duel",
    },
    "older-files": {"aliases": "document_lines"},
    "python": {"aliases": "document_lines"},
    "scaling-design": dict.fromkeys(
        ("scaling-design-10000-classes", "bottlenecks", "simulation"), "one core"
    ),
    "screen": {"searching-the-course": "common questions", "limits-of-the-situation": "predict"},
    "site": {"troubleshooting": "unstyled"},
    "teaching": {
        "website-or-server": "course website",
        "the-glossary": "/glossary",
        "practice-questions-as-polls": "ask the class",
    },
}
"""The anchors that the manual's script redirects, each with a term of its subject."""


def html_under(anchor: str, html: str) -> str:
    """Return the section at `anchor` with its subsections, or "" if there is none."""
    heading = re.search(rf'<h(\d) id="{re.escape(anchor)}".*?</h\1>', html)
    if heading is None:
        return ""
    return re.split(rf"<h[1-{heading[1]}]\b", html[heading.end() :])[0]


def text_under(anchor: str, html: str) -> str:
    """Return the text of the section at `anchor`, or of the whole page if `anchor` is empty."""
    body = html_under(anchor, html) if anchor else html
    return " ".join(re.sub(r"<[^>]+>", "", body).split())


@pytest.mark.parametrize("page", RELEASED_ANCHORS)
def test_released_anchors_lead_to_their_subjects(page: str) -> None:
    html = Manual(ROOT).render(page).html
    assert_no_violations(
        [
            f"docs/{page}.md#{anchor} should lead to a section that mentions {term!r}"
            for anchor, term in RELEASED_ANCHORS[page].items()
            if term not in text_under(anchor, html).lower()
        ]
    )


@pytest.mark.parametrize("page", MOVED_ANCHORS)
def test_moved_headings_redirect_to_their_subjects(page: str) -> None:
    manual = Manual(ROOT)
    assert MOVED_ANCHORS[page].keys() == MOVED_SUBJECTS[page].keys()
    for anchor, address in MOVED_ANCHORS[page].items():
        assert not html_under(anchor, manual.render(page).html), "the redirect hides a section"
        target, _, heading = address.partition("#")
        text = text_under(heading, manual.render(target).html)
        assert MOVED_SUBJECTS[page][anchor] in text.lower(), anchor


def test_search_has_the_changelog_but_none_of_its_sections() -> None:
    urls = [passage.heading.url for passage in Manual(ROOT).passages()]
    assert [url for url in urls if "changelog" in url] == ["./changelog"]
