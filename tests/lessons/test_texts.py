"""Lesson translations, whose errors give the file, the line and a hint."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from jsonschema import Draft202012Validator

from raftviz.cli import main
from raftviz.course import lessons
from raftviz.course.lessons import Lesson
from raftviz.course.lessons.format import template
from raftviz.course.lessons.format.translation_schema import translation_file_schema
from raftviz.course.lessons.syntax.yaml_tree import parse
from raftviz.errors import LessonError
from raftviz.explain import narrate
from tests.conventions.files import ROOT, assert_no_violations
from tests.errors import is_error
from tests.lessons.cached_runs import played, played_in
from tests.lessons.samples import LESSON, TEXTS
from tests.tables import for_each

LIBRARY = lessons.library()
EACH = for_each("lesson", LIBRARY)
Capture = pytest.CaptureFixture[str]


#: name: (line to replace, new text, line of the error, part of the message, part of the hint)
Case = tuple[int, str, int, str, str]
CASES: dict[str, Case] = yaml.safe_load(
    (Path(__file__).parent / "translation_errors.yaml").read_text("utf-8")
)


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "sound.yaml").write_text(LESSON, "utf-8")
    (tmp_path / "sound.zh.yaml").write_text(TEXTS, "utf-8")
    yield tmp_path


def test_translation_next_to_the_lesson_is_loaded(folder: Path) -> None:
    lesson = lessons.load("sound.yaml")
    assert list(lesson.texts) == ["zh"]
    run = lessons.run(lesson)
    translated = lessons.translate_run(run, "zh")
    assert (translated.lesson.title, translated.lesson.goal, translated.lesson.try_it) == (
        "完好的一课",
        "解释。",
        "切断它。",
    )
    assert translated.lesson.steps[0].notes == "慢慢讲。"
    first, ask, which, acts, predict = translated.steps
    assert (first.title, first.say) == ("node1 参加选举", "它在任期 1。")
    assert first.say_html == "<p>它在任期 1。</p>"
    assert first.differs_html is not None and first.differs_html.paper == "<p>乙</p>"
    assert first.lines == run.steps[0].lines, "comments are not translated"
    assert ask.ask is not None and (ask.ask.choices, ask.ask.answer) == (("一", "二"), "二")
    assert which.predict is not None and (which.predict.question, which.predict.answer) == (
        "哪一个",
        "空",
    )
    assert (ask.title, which.title, acts.title) == ("一个问题", "接下来会怎样？", "继续")
    assert predict.predict is not None and run.steps[4].predict is not None
    assert predict.predict.question == "届时 node3 的 term 是什么？"
    assert predict.predict.choices == run.steps[4].predict.choices
    assert lessons.translate_run(run, "tlh") is run


def test_lesson_without_a_translation_file_has_no_texts(folder: Path) -> None:
    (folder / "other.yaml").write_text(LESSON, "utf-8")
    assert lessons.load("other.yaml").texts == {}


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES.values(), ids=list(CASES))
def test_invalid_translation_reports_line_message_and_hint(case: Case, folder: Path) -> None:
    number, text, line, message, hint = case
    lines = TEXTS.split("\n")
    lines[number - 1] = text
    Path("sound.zh.yaml").write_text("\n".join(lines), "utf-8")
    with pytest.raises(LessonError) as caught:
        lessons.load("sound.yaml")
    error = caught.value
    assert (error.file, error.line) == ("sound.zh.yaml", line), error
    assert message in error.message, error
    assert hint in (error.hint or ""), error
    assert "\n" not in str(error)


def test_translation_must_be_a_mapping(folder: Path) -> None:
    Path("sound.zh.yaml").write_text("- 一\n", "utf-8")
    with pytest.raises(
        LessonError,
        check=is_error("file.type", name="a lesson translation", wanted=is_error("kind.object")),
    ):
        lessons.load("sound.yaml")


def test_translation_cannot_be_loaded_as_a_lesson(folder: Path) -> None:
    with pytest.raises(
        LessonError,
        check=is_error(
            "lesson.texts.of", where="sound.zh.yaml", name="sound.yaml", lesson="sound.yaml"
        ),
    ):
        lessons.load("sound.zh.yaml")


@pytest.mark.slow
def test_check_validates_translations(folder: Path, capsys: Capture) -> None:
    for paths in (["."], ["sound.yaml"], ["sound.zh.yaml"], ["sound.yaml", "sound.zh.yaml"]):
        assert main(["check", *paths]) == 0
        *results, warning = capsys.readouterr().out.splitlines()
        assert results == [
            "ok   sound: 5 steps (sound.yaml)",
            "ok   sound in zh: 5 steps (sound.zh.yaml)",
        ]
        assert warning.startswith("warn sound.yaml:16: given.node2.log")  # It omits terms.
    Path("sound.zh.yaml").write_text(TEXTS.replace("  - {}\n", ""), "utf-8")
    assert main(["check", "sound.yaml"]) == 2
    assert capsys.readouterr().err.startswith("raftviz: sound.zh.yaml:6: `steps` has 4 items")


def test_run_prints_the_translation(folder: Path, capsys: Capture) -> None:
    assert main(["run", "sound.yaml", "--lang", "zh"]) == 0
    out = capsys.readouterr().out
    assert out.startswith("完好的一课\n==========\n应有尽有。\n")
    for expected in (
        "node1 的选举定时器到期",
        "常见误解：甲",
        "问题：多少票",
        "选项：一 | 二",
        "答案：二。因为。",
    ):
        assert expected in out
    assert "election timer" not in out
    assert main(["run", "sound.yaml", "--lang", "zh", "--format", "events"]) == 0
    narration = [json.loads(line)["text"] for line in capsys.readouterr().out.splitlines()]
    assert "触发 node1 的选举定时器。" in narration
    assert main(["run", "sound.yaml", "--lang", "tlh"]) == 2
    assert "unsupported language 'tlh'; valid choices: en, zh" in capsys.readouterr().err


@pytest.mark.slow
def test_chinese_lines_fit_the_terminal(capsys: Capture) -> None:
    assert main(["run", "partition", "--lang", "zh"]) == 0
    lines = capsys.readouterr().out.splitlines()
    translated = [
        line for line in lines if line.startswith("   ") and not line.startswith("    node")
    ]
    assert max(sum(1 + (ord(letter) > 0x2E80) for letter in line) for line in translated) <= 102
    assert not any(line.strip().startswith(("，", "。", "、")) for line in lines)


def test_translation_schema_is_published(capsys: Capture) -> None:
    assert main(["schema", "--texts"]) == 0
    published = json.loads(capsys.readouterr().out)
    assert published == translation_file_schema()
    Draft202012Validator.check_schema(published)
    assert Draft202012Validator(published).is_valid(parse(TEXTS, "x").value)
    assert not Draft202012Validator(published).is_valid({"title": "x", "steps": [{}]})


@EACH
def test_every_lesson_is_translated_into_every_language(lesson: Lesson) -> None:
    pages = {file.stem for file in (ROOT / "static" / "words").glob("*.json")}
    assert pages == set(narrate.languages()), "the UI and narration must have the same languages"
    assert_no_violations(
        [
            f"raftviz/course/lessons/library/{lesson.id}.{language}.yaml is missing"
            for language in sorted(pages - {"en"} - set(lesson.texts))
        ]
    )


@pytest.mark.slow
@EACH
def test_translations_preserve_state_lines_and_answers(lesson: Lesson) -> None:
    run = played(lesson.id)
    for language in lesson.texts:
        for step, plain in zip(played_in(language, lesson.id).steps, run.steps, strict=True):
            assert not {"{", "**"} & set(step.title), step.title
            assert "*" not in template.plain(step.say) and "*" not in step.say_html, step.say
            assert template.placeholders(step.say) == []
            assert step.lines == plain.lines
            assert bool(step.differs) == bool(plain.differs)
            for translated, asked in ((step.ask, plain.ask), (step.predict, plain.predict)):
                assert bool(translated) == bool(asked)
                if translated and asked:
                    right = asked.choices.index(asked.answer)
                    assert translated.choices.index(translated.answer) == right


@pytest.mark.slow
@EACH
def test_plain_text_fields_contain_no_markdown(lesson: Lesson) -> None:
    for language in ("en", *lesson.texts):
        translated = played_in(language, lesson.id)
        asked = [each for step in translated.steps for each in (step.ask, step.predict) if each]
        texts = [text for each in asked for text in (each.question, each.why, *each.choices)]
        texts += [translated.lesson.title, translated.lesson.summary, translated.lesson.goal]
        assert not [text for text in texts if re.search(r"[*`]", text)]


def test_line_break_between_chinese_characters_adds_no_space() -> None:
    assert (
        template.html("一行，\n又*一*\n行 two\nlines") == "<p>一行，又<em>一</em>行 two\nlines</p>"
    )
    assert template.html("一行\ntwo\n行") == "<p>一行\ntwo\n行</p>", (
        "a line break next to a Latin word is kept"
    )
    assert template.plain("一行，\n又一行 two\nlines") == "一行，又一行 two lines"
    assert template.unwrap("一行，\n  又一行 two\nlines") == "一行，又一行 two lines"
