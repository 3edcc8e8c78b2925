"""Calls that were written against an earlier release, where the releases differ from each other."""

from dataclasses import asdict, fields, replace

from raftviz import Simulation, checks, errors, lessons, narrate, session, variants


def test_verdict_takes_a_message_or_a_sentence():
    real = Simulation().linearizability()
    assert real == checks.Verdict("ok", real.message, 0, 0, ())
    assert real == checks.Verdict(outcome="ok", message=real.message, judged=0, places=0, order=())
    assert real == checks.Verdict(outcome="ok", said=real.said, judged=0, places=0, order=())
    assert asdict(real).keys() >= {"message", "said"}
    assert replace(real, message="mine", facts=(1, 2)).violation.message == "mine"
    other = narrate.sentence("setting.none")
    assert replace(real, said=other).message == narrate.text(other)


def test_lesson_takes_positional_arguments_with_or_without_needs():
    lesson = lessons.find("partition")
    head = [getattr(lesson, each.name) for each in fields(lesson)][:14]
    for tail, needs, picture in [((2,), None, 2), ((None,), None, None), ((("a",), 2), ("a",), 2)]:
        built = lessons.Lesson(*head, *tail, lesson.texts)
        assert (built.needs, built.picture, built.texts) == (needs, picture, lesson.texts)
    assert lessons.Lesson(*head, 2).picture == 2


def test_errors_can_be_built_from_plain_text():
    error = errors.Error("no such node", **errors.meant("nod", ["node", "x"]))
    assert error.remedy == errors.did_you_mean("nod", ["node", "x"])
    assert error.facts["near"] == "node"
    assert errors.choice(["a"]) == {"remedy": errors.one_of(["a"]), "known": ["a"]}
    phrase = errors.Phrase("text", "kind", count=1)
    assert (str(phrase), phrase.kind, phrase.facts) == ("text", "kind", {"count": 1})


def test_wait_phrase_has_facts():
    phrase = Simulation().waiting()[0].reason.said[0]
    assert phrase.facts is phrase.params


def test_skipped_needs_no_time():
    assert variants.Skipped(1, {"heal": True}, errors.Error("no")).seq == 1


def test_session_schema_keeps_its_earlier_names():
    assert (
        session.SHAPE["properties"]["branches"]["items"]["properties"]["log"]["items"]
        is session.DONE
    )
