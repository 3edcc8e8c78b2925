"""What the tests of "why?" share, whatever the protocol: a situation, what is said of it, and whether that helps.

A situation is how the cluster is made, its commands, what is asked about, words of the answer, and what ends the
wait: commands, "passes", or None where nothing does.
"""

from __future__ import annotations

import re

from raftviz import Simulation
from raftviz.narrate import Sentence, catalog, say_wait, say_way_out, text

SETTLE = {"settle": True}


def run(made, commands):
    sim = Simulation(**{"nodes": 3, "seed": 1, **made})
    for command in commands:
        sim.do(command)
    return sim


def told(answer, lang="en"):
    return text(say_wait(answer.reason.said), lang)


def assert_said(situation):
    """That the answer has these words, and names what ends the wait."""
    made, commands, about, words, ends = situation
    answers = {answer.about: answer for answer in reversed(run(made, commands).waiting())}
    assert about in answers, list(answers)
    answer = answers[about]
    assert re.search(words, told(answer)), told(answer)
    assert answer.passes is (ends == "passes")
    assert list(answer.helps) == ([] if ends in (None, "passes") else ends)


def is_over(sim, about, words):
    """Whether what waited, and was told so, has what it waited for."""
    if about[0] == "client":
        return sim.view()["clients"][about[1]]["outcome"] != "waiting"
    if about[0] == "entry" and "deletes" not in words:
        return sim.state(about[1])["commitIndex"] >= about[3]
    return (about, words) not in [(answer.about, told(answer)) for answer in sim.waiting()]


def carry_out(sim, helps):
    """Do what is said to help, as a person would."""
    sim.do(SETTLE)
    for command in helps:
        sim.do(command)
        sim.do(SETTLE)


def assert_helps(situation):
    """That what ends the wait does so."""
    made, commands, about, _, ends = situation
    sim = run(made, commands)
    words = next(told(answer) for answer in sim.waiting() if answer.about == about)
    carry_out(sim, [] if ends == "passes" else ends)
    assert is_over(sim, about, words)


def keys_of(value):
    """The keys of a sentence, and of those in its places."""
    if isinstance(value, Sentence):
        yield value.key
        for each in value.params.values():
            yield from keys_of(each)


def never_told(moments, *stems):
    """The phrases that begin so, and that none of these moments brings up: runs, each with an event or None."""
    told_of = set()
    for sim, seq in moments:
        for answer in sim.waiting(seq):
            for each in (say_wait(answer.reason.said), say_way_out(answer.passes, answer.helps)):
                told_of.update(keys_of(each))
    return [key for key in catalog() if key.startswith(stems) and key not in told_of]
