"""Every lesson error gives the file, the line and a hint.

Each case replaces a line of one valid lesson, then checks the error's line, kind and parameters.
"""

from pathlib import Path
from typing import Any

import pytest

from raftviz.course import lessons
from raftviz.errors import LessonError
from tests.errors import ErrorCheck, is_error
from tests.lessons.samples import CASES, VALID_LESSON, Case, changed
from tests.tables import for_each


def lesson_error(text: str, name: str = "wrong.yaml") -> LessonError:
    with pytest.raises(LessonError) as caught:
        lessons.run(lessons.loads(text, name))
    return caught.value


def as_check(kind: str, **params: Any) -> ErrorCheck:
    """Return the check for a case's error, in which a mapping stands for a nested error."""
    parts = {name: as_check(**each) for name, each in params.items() if isinstance(each, dict)}
    return is_error(kind, **params | parts)


def test_base_lesson_is_valid() -> None:
    run = lessons.run(lessons.loads(VALID_LESSON, "sound.yaml"))
    assert [str(failure) for failure in run.failures] == []


@pytest.mark.slow
@for_each("case", CASES.values())
def test_invalid_lesson_reports_line_message_and_hint(case: Case) -> None:
    number, text, line, expected = case
    error = lesson_error(changed(number, text))
    assert (error.file, error.line) == ("wrong.yaml", line), error
    assert as_check(**expected)(error) and error.hint
    assert str(error).startswith(f"wrong.yaml:{line}: ")
    assert "\n" not in str(error)


def test_runtime_error_reports_its_line() -> None:
    error = lesson_error(
        changed(18, "      - settle: true\n      - crash: node1\n      - timeout: node1")
    )
    assert error.line == 20
    assert "node1 is down" in error.message
    assert error.hint == "restart node1 first"


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ("[]", "`steps` has too few items (found 0, minimum 1); list the steps"),
        ("{a: b}", "`steps` must be a list, not a mapping; list the steps"),
        ("[{}]", "item 1 of `steps` is empty; use keys such as title, say, do and expect"),
        (
            "[{do: crash}]",
            "`do` cannot be the string 'crash'; use a command or a list of commands",
        ),
        ("[{do: 7}]", "`do` cannot be 7; use a command"),
    ],
)
def test_malformed_steps_are_rejected(steps: str, expected: str) -> None:
    error = lesson_error(VALID_LESSON[: VALID_LESSON.index("steps:")] + f"steps: {steps}\n")
    assert error.line == 14
    assert expected in str(error)


def test_single_command_error_reports_its_line() -> None:
    error = lesson_error(
        changed(17, "    do: {heartbeat: node1}\n    #").replace("      - timeout: node1\n", "")
    )
    assert error.line == 17
    assert "no heartbeat timer" in error.message


def test_failing_prediction_reports_its_line() -> None:
    error = lesson_error(
        changed(28, "  - predict:\n      field: node2.term\n      after: {heal: node8}")
    )
    assert error.line == 30
    assert "node 'node8' does not exist" in error.message


def test_prediction_answer_must_be_among_the_choices() -> None:
    error = lesson_error(
        changed(28, "  - predict: {field: node2.term, after: {settle: true}, choices: [7, 8]}")
    )
    assert error.line == 28
    assert "the simulation produces the answer '1', which is not among the choices" in error.message
    assert error.hint == "add '1' to the choices"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", "this file is empty"),
        ("# nothing\n", "this file is empty"),
        ("- a\n- b\n", "a lesson must be a mapping"),
        ("hello", "a lesson must be a mapping"),
        ("x" * 1_000_001, "exceeds the size limit of 1,000,000 bytes"),
        ("[" * 2000, "nested more than 40 levels deep"),
        ("a: " + "[" * 50 + "]" * 50, "nested more than 40 levels deep"),
        ("a: &a [*a]", "this alias refers to itself"),
    ],
)
def test_non_lesson_file_is_rejected(text: str, expected: str) -> None:
    error = lesson_error(text)
    assert error.line == 1
    assert expected in error.message


@pytest.mark.slow
def test_alias_bomb_is_rejected_before_expansion() -> None:
    lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x, x]"]
    lines += [f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]" for n in range(1, 9)]
    assert "the aliases expand to more than 50,000 values" in lesson_error("\n".join(lines)).message


def test_small_aliases_are_allowed() -> None:
    text = changed(18, "      - timeout: &who node1").replace("node: node1}", "node: *who}")
    assert lessons.loads(text, "alias.yaml").steps[0].expect["event"]["node"] == "node1"


def test_yes_and_no_are_strings() -> None:
    text = changed(27, "  - ask: {question: Q, choices: [yes, no], answer: no}")
    ask = lessons.loads(text, "words.yaml").steps[1].ask
    assert ask is not None
    assert (ask.choices, ask.answer) == (("yes", "no"), "no")


def test_missing_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(LessonError, check=is_error("file.none", right=is_error("file.path"))):
        lessons.load(tmp_path / "none.yaml")


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("left-too-early", "left-too-early"),
        (Path("left-too-early"), "left-too-early"),
        ("partition", "my-own"),
        (
            "left-too-early.yaml",
            "left-too-early.yaml: file not found; did you mean `left-too-early`? (check the path)",
        ),
    ],
)
def test_library_id_is_used_unless_a_file_has_that_name(
    name: str | Path, expected: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    own = "id: my-own\ntitle: T\nsummary: S\nsteps: [{title: A, say: B}]\n"
    Path("partition").write_text(own, "utf-8")
    try:
        found = lessons.load(name).id
    except LessonError as error:
        found = str(error)
    assert found == expected


def test_folder_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(LessonError, check=is_error("lesson.folder")):
        lessons.load(tmp_path)


def test_non_utf8_file_is_rejected(tmp_path: Path) -> None:
    file = tmp_path / "latin.yaml"
    file.write_bytes(b"id: x\ntitle: caf\xe9\n")
    with pytest.raises(LessonError, check=is_error("file.letter", where=f"{file}:2")):
        lessons.load(file)


def test_oversized_file_is_rejected(tmp_path: Path) -> None:
    file = tmp_path / "huge.yaml"
    file.write_text("é" * 600_000, "utf-8")
    with pytest.raises(LessonError, check=is_error("yaml.large")):
        lessons.load(file)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("elektion", "did you mean `election`?"),
        ("zzz", "raftviz lessons"),
        ("none.yaml", "file not found"),
    ],
)
def test_unknown_lesson_gets_a_hint(name: str, expected: str) -> None:
    with pytest.raises(LessonError) as caught:
        lessons.find(name)
    assert expected in str(caught.value)


@pytest.mark.parametrize(
    ("more", "advice"),
    [
        ("steps: [" + "{title: Wait}, " * 201 + "]", "lesson.steps.many"),
        ("steps: [{title: Wait}]\nsources: [" + "Raft, " * 13 + "]", "file.fewer"),
    ],
    ids=["steps", "sources"],
)
def test_list_that_is_too_long_gets_advice_to_shorten_it(more: str, advice: str) -> None:
    with pytest.raises(LessonError) as caught:
        lessons.loads(f"id: long\ntitle: Long\nsummary: Long.\n{more}\n", "long.yaml")
    assert (caught.value.kind, caught.value.params["right"].kind) == ("file.many", advice)
