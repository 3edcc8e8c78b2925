"""The lesson parser follows YAML 1.2 where PyYAML does not."""

from collections.abc import Callable

import pytest

from raftviz.course import lessons
from raftviz.course.lessons.syntax import yaml_tree
from raftviz.course.lessons.syntax.yaml_loaders import MAX_DEPTH, Loader
from raftviz.course.lessons.syntax.yaml_tree import parse
from raftviz.course.lessons.translations import parse_translation
from raftviz.errors import LessonError
from raftviz.server.content.drafts import run_draft
from raftviz.server.core.limits import Limits
from tests.errors import is_error


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("[!!str 5, !!str true, !!str null, !!str , ! 5]", ["5", "true", "null", "", "5"]),
        ("[!!int '5', !!float 5, !!bool 'true', !!null '']", [5, 5.0, True, None]),
        ("[5, '5', yes, 2020-01-01, ~]", [5, "5", "yes", "2020-01-01", None]),
        ("[x?y, Who leads?, a ? b]", ["x?y", "Who leads?", "a ? b"]),
        ("{question: Who?, ? key : 1}", {"question": "Who?", "key": 1}),
        ("[&a 1, *a, &a [2], *a]", [1, 1, [2], [2]]),
        (r'{"\ud83d\ude42": "\ud83d\ude42"}', {"🙂": "🙂"}),
    ],
)
def test_valid_yaml_has_its_standard_value(text: str, value: object) -> None:
    assert repr(parse(text, "lesson.yaml").value) == repr(value)


def test_libyaml_also_honors_tags() -> None:
    assert parse("[!!str 5, 5, '5']", "lesson.yaml", trusted=True).value == ["5", 5, "5"]


@pytest.mark.parametrize(
    "read",
    [
        lambda text: lessons.loads(text, "a.yaml"),
        lambda text: parse_translation(text, "a.zh.yaml"),
        lambda text: list(run_draft(text, Limits())),
    ],
    ids=["lesson", "translation", "draft"],
)
def test_text_of_a_user_has_a_nesting_limit(read: Callable[[str], object]) -> None:
    nested = "[" * MAX_DEPTH + "]" * MAX_DEPTH
    # The second text's first line stops both libyaml and PyYAML's own loader.
    for text in (f"a: {nested}", f"a: [Who?, x:[1]]\nb: {nested}", f"a: *unknown\nb: {nested}"):
        with pytest.raises(LessonError, check=is_error("yaml.deep")):
            read(text)


def test_nesting_up_to_the_limit_is_accepted_repeatedly() -> None:
    nested = "[" * (MAX_DEPTH - 1) + "]" * (MAX_DEPTH - 1)
    assert repr(parse(f"- {nested}\n- {nested}", "lesson.yaml").value) == f"[{nested}, {nested}]"


def test_syntax_error_is_reported_before_an_undefined_alias() -> None:
    with pytest.raises(LessonError, check=is_error("yaml.anchor")):
        parse("say: *Vote", "lesson.yaml")
    with pytest.raises(LessonError) as caught:
        parse("say: *Vote for node1", "lesson.yaml")
    assert caught.value.kind != "yaml.anchor"


def test_text_of_a_user_is_parsed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    texts: list[str] = []
    for name in ("FAST_LOADER", "Loader"):
        monkeypatch.setattr(yaml_tree, name, lambda text: texts.append(text) or Loader(text))
    assert parse("[1]", "lesson.yaml").value == [1]
    assert texts == ["[1]"]


def test_builtin_text_is_parsed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    texts: list[str] = []
    monkeypatch.setattr(yaml_tree, "FAST_LOADER", lambda text: texts.append(text) or Loader(text))
    assert parse("[1]", "lesson.yaml", trusted=True).value == [1]
    assert texts == ["[1]"]


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("a: !!int five", "yaml.tag.value"),
        ("a: !!int true", "yaml.tag.value"),
        ("a: !!bool 1", "yaml.tag.value"),
        ("a: !!binary AA==", "yaml.tag"),
        ("a: !mine 1", "yaml.tag"),
    ],
)
def test_wrong_tag_is_rejected(text: str, kind: str) -> None:
    with pytest.raises(LessonError) as caught:
        parse(text, "lesson.yaml")
    assert caught.value.kind == kind


@pytest.mark.parametrize(
    ("rule", "lines"), [("! granted", [5]), ("'! granted'", []), ("not granted", [])]
)
def test_negation_that_yaml_drops_from_a_rule_gets_a_warning(rule: str, lines: list[int]) -> None:
    text = (
        "id: a\ntitle: ! 5\nsummary: A\ncluster:\n"
        f"  options: {{rules: {{vote_resets_timer: {rule}}}}}\nsteps: [{{say: A}}]"
    )
    assert [each.line for each in lessons.loads(text, "a.yaml").warnings] == lines


@pytest.mark.parametrize(
    ("text", "line", "hint"),
    [
        ("steps: [", 1, "yaml.bracket"),
        ("steps: [{elect: node1", 1, "yaml.brace"),
        ("steps: [\n  {elect: node1},\n  {write: '[C1]'},", 1, "yaml.bracket"),
        ("steps:\n  - {elect: node1\n  - {crash: [node1]}", 2, "yaml.brace"),
        ("steps: [\n  {elect: node1}\n  {write: C1}\n]", 3, "yaml.bracket"),  # A missing comma.
    ],
)
def test_unclosed_bracket_is_reported_where_it_opens(text: str, line: int, hint: str) -> None:
    with pytest.raises(LessonError) as caught:
        parse(f"{text}\nid: a\ntitle: A\n", "lesson.yaml")
    assert (caught.value.line, caught.value.params["right"].kind) == (line, hint)
