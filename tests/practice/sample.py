"""Generate questions once for several tests, and measure a sample of them."""

import hashlib
import json
import re
from collections import Counter
from functools import cache

from raftviz.course.practice.catalog import KINDS
from tests.practice.oracles import ORACLES
from tests.practice.shortcuts import SHORTCUTS


@cache
def questions(kind, count, version=1):
    return [KINDS[kind].generate(seed, version) for seed in range(count)]


def key_of(question):
    return {choice.id for choice in question.choices if choice.is_right}


def wrong_keys(sample):
    """Return the seeds whose answer key differs from the oracle's."""
    return [each.seed for each in sample if key_of(each) != ORACLES[each.kind](each)]


def score(shortcut, sample):
    return sum(key_of(each) == shortcut(each) for each in sample) / len(sample)


def shortcut_failure_rate(sample):
    return 1 - score(SHORTCUTS[sample[0].kind], sample)


def best_constant_score(sample):
    """Return the score of always giving the best answer, or the best position from either end."""
    scores = Counter()
    for question in sample:
        right = [n for n, choice in enumerate(question.choices) if choice.is_right]
        scores["id", frozenset(key_of(question))] += 1
        scores["from the top", tuple(right)] += 1
        scores["from the bottom", tuple(len(question.choices) - n for n in right)] += 1
    return max(scores.values()) / len(sample)


def without_names(question):
    """Return what the picture shows, with no names. Questions that differ in it are distinct."""
    rows = [
        (row.role, row.term, row.log, row.marked, [fact.render() for fact in row.facts])
        for row in question.rows
    ]
    message = question.message and (question.message.fields, question.message.entries)
    history = [{**operation, "client": ""} for operation in question.history]
    return tuple(sorted(re.sub(r"node\d", "", repr(each)) for each in (*rows, message, *history)))


def digest(sample):
    """Return a hash of what the questions ask and answer. Rewording a sentence leaves it alone."""
    content = [
        [
            [(row.node, row.term, row.log, row.marked) for row in each.rows],
            [(choice.id, choice.is_right) for choice in each.choices],
            each.history,
            each.details,
            each.state,
        ]
        for each in sample
    ]
    return hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()[:16]
