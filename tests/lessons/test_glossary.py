"""The glossary agrees with the lessons that teach its terms."""

import re

import pytest

from raftviz.course.lessons.chapters import ORDER
from raftviz.course.lessons.material.glossary import glossary
from tests.lessons.cached_runs import played_in

LANGUAGES = pytest.mark.parametrize("language", ["en", "zh"])


def steps(lesson, language):
    return played_in(language, lesson).steps


@pytest.mark.slow
@LANGUAGES
def test_each_term_is_bold_in_the_step_it_links_to(language):
    missing = []
    for term in glossary(language):
        text = " ".join(steps(term["lesson"], language)[term["step"] - 1].say.split())
        bold = " | ".join(re.findall(r"\*\*(.+?)\*\*", text)).lower()
        if not any(name.lower() in bold for name in (term["name"], *term["forms"])):
            missing.append(term["id"])
    assert missing == []


@LANGUAGES
def test_definitions_are_one_or_two_sentences(language):
    for term in glossary(language):
        assert 1 <= len(re.findall(r"\.(?: |$)|。", term["definition"])) <= 2, term["id"]


@LANGUAGES
def test_each_spelling_belongs_to_one_term(language):
    names = [name.lower() for term in glossary(language) for name in (term["name"], *term["forms"])]
    assert len(names) == len(set(names))


def test_terms_are_in_course_order():
    positions = [ORDER.index(term["lesson"]) for term in glossary("en")]
    assert positions == sorted(positions)


def test_every_definition_is_translated():
    assert [t["id"] for t in glossary("zh") if not re.search("[一-鿿]", t["definition"])] == []


@pytest.mark.parametrize("name", ["term", "ballot", "epoch"])
def test_equivalent_terms_name_each_other(name):
    (term,) = (each for each in glossary("en") if each["id"] == name)
    assert term["equivalents"] == {"raft": "term", "paxos": "ballot", "zab": "epoch"}


def test_unknown_language_gets_english():
    assert glossary("fr") == glossary("en")
