"""Where the headings of released manuals have moved. The manual's script follows this table."""

from collections.abc import Mapping

_EARLIER_LESSONS = "older-files#lessons-from-earlier-versions"
_REMOVED_NAMES = "changelog#removed-names"

MOVED_ANCHORS: Mapping[str, Mapping[str, str]] = {
    "architecture": {
        "classes": "architecture#live-classes",
        "snapshots": "operations#snapshots",
        "playing-and-the-past": "architecture#the-path-of-a-command",
        "the-trail": "screen#the-trail",
        "the-lanes": "screen#messages-beside-rows",
        "pace": "screen#speed",
        "changed-rules": "rules",
        "mit-solutions": "mit",
    },
    "embedding": {"images-and-videos": "embedding#images-videos-and-sessions"},
    "lesson-format": {
        "moved-to-other-pages": "challenge-format",
        "challenges": "challenge-format",
        "goals": "challenge-format#goals",
        "decisions": "challenge-format#decisions",
        "lessons-about-paxos": "protocol-lessons#lessons-about-paxos",
        "initial-state-in-paxos": "protocol-lessons#initial-state-in-paxos",
        "initial-state-in-multi-paxos": "protocol-lessons#initial-state-in-multi-paxos",
        "checking-what-is-chosen": "protocol-lessons#checking-what-is-chosen",
        "lessons-about-zab": "protocol-lessons#lessons-about-zab",
        "initial-state-in-zab": "protocol-lessons#initial-state-in-zab",
        "lessons-about-primary-backup": "protocol-lessons#lessons-about-primary-backup",
        "lessons-about-two-phase-commit": "protocol-lessons#lessons-about-two-phase-commit",
        "lessons-from-earlier-versions": _EARLIER_LESSONS,
    },
    "lessons": {
        "reword-the-steps": "lessons#merge-or-remove-steps",
        "add-a-stop-and-a-question": "lessons#add-a-stop",
        "present-it": "teaching#presenting",
        "fixing-an-error": "lessons#a-complete-example",
        "lessons-from-earlier-versions": _EARLIER_LESSONS,
    },
    "older-files": {"aliases": _REMOVED_NAMES},
    "python": {"aliases": _REMOVED_NAMES},
    "scaling-design": dict.fromkeys(
        ("scaling-design-10000-classes", "bottlenecks", "simulation"), "redis#independent-groups"
    ),
    "screen": {
        "searching-the-course": "embedding#urls",
        "limits-of-the-situation": "screen#the-situation",
    },
    "site": {"troubleshooting": "site#a-course-website"},
    "teaching": {
        "website-or-server": "teaching#ways-to-share",
        "the-glossary": "embedding#urls",
        "practice-questions-as-polls": "teaching#asking-your-own-question",
    },
}
"""The new address of each anchor, by the name of its former page."""
