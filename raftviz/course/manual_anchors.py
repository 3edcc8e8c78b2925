"""Where the headings of released manuals have moved. The manual's script follows this table."""

from collections.abc import Mapping

_EARLIER_LESSONS = "older-files#lessons-from-earlier-versions"
_REMOVED_NAMES = "changelog#removed-names"

MOVED_ANCHORS: Mapping[str, Mapping[str, str]] = {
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
    "lessons": {"lessons-from-earlier-versions": _EARLIER_LESSONS},
    "older-files": {"aliases": _REMOVED_NAMES},
    "python": {"aliases": _REMOVED_NAMES},
    "scaling-design": dict.fromkeys(
        ("scaling-design-10000-classes", "bottlenecks", "simulation"), "redis#independent-groups"
    ),
    "site": {"troubleshooting": "site#a-course-website"},
    "teaching": {"website-or-server": "teaching#ways-to-share"},
}
"""The new address of each anchor, by the name of its former page."""
