"""Typing variations in lesson files.

Unambiguous variations are accepted, errors are explained on their line, and likely typos produce
warnings.
"""

import pytest

from raftviz.course import lessons
from raftviz.errors import LessonError
from tests.errors import is_error
from tests.tables import for_each

CLEAN = """\
id: typed
title: The leader crashes
summary: A leader is elected and lost.
level: beginner
cluster:
  nodes: 3
  timing: {heartbeat: 50, latency: [12, 12]}
steps:
  - title: node1 leads
    say: |
      A list:

      \t- with a tab
    do:
      - timeout: node1
      - settle: true
    expect:
      node2: {state: follower, votedFor: 1}
  - ask: {question: Can two lead, choices: [yes, no], answer: yes}
"""


TEXTS = """\
title: 领导者
summary: 它崩溃了。
steps:
  - {title: 领导, say: 看。}
  - ask: {question: 能吗？, choices: [能, 不能], answer: 能}
"""


def changed(line: int, text: str) -> str:
    lines = CLEAN.split("\n")
    lines[line - 1] = text
    return "\n".join(lines)


def read(text: str) -> lessons.Lesson:
    lesson = lessons.loads(text, "typed.yaml")
    assert lessons.run(lesson).ok
    return lesson


#: The clean file, indented with tabs.
TABS = "\n".join(
    "\t" * ((len(line) - len(line.lstrip(" "))) // 2) + line.lstrip(" ")
    for line in CLEAN.replace("      \t- with a tab", "").split("\n")
)

EQUIVALENT = {
    "a tab after a key": changed(6, "  nodes:\t3"),
    "tabs after a value": changed(6, "  nodes: 3\t\t# three"),
    "tabs in a list": changed(7, "  timing: {heartbeat:\t50,\tlatency: [12,\t12]}"),
    "a tab after a hyphen": changed(15, "      -\ttimeout: node1"),
    "a line of a tab": changed(4, "level: beginner\n\t"),
    "a blank of a web page after a key": changed(6, "  nodes:\u00a03"),
    "blanks of a web page before a key": changed(6, "\u00a0\u00a0nodes: 3"),
    "a blank of a web page after a value": changed(6, "  nodes: 3\u00a0"),
    "blanks of a web page in a list": changed(7, "  timing: {heartbeat:\u00a050, latency: [12,\u00a012]}"),
    "a blank of a Chinese keyboard after a key": changed(6, "  nodes:\u30003"),
    "a blank of a Chinese keyboard before a key": changed(6, "\u3000nodes: 3"),
    "a blank without a width": changed(2, "\u200btitle:\u200b The leader crashes"),
    "a line break of a word processor": changed(3, "summary: A leader is elected\u2028and lost."),
    "true in other letters": changed(16, "      - settle: TRUE"),
    "a key in capitals": changed(2, "TITLE: The leader crashes"),
    "keys that begin with a capital": changed(5, "Cluster:").replace("  - title", "  - Title"),
    "a word in capitals": changed(4, "level: BEGINNER"),
    "a state that begins with a capital": changed(18, "      node2: {State: Follower, votedfor: 1}"),
    "times with their units": changed(7, "  timing: {heartbeat: 50ms, latency: [12 ms, 0.012s]}"),
    "yes for true": changed(16, "      - settle: yes"),
    "a command in capitals": changed(15, "      - Timeout: node1"),
    "with the fence of an example": f"```yaml\n{CLEAN}```\n",
}  # fmt: skip


@pytest.mark.slow
@for_each("text", EQUIVALENT.values())
def test_unambiguous_variation_loads_like_the_clean_file(text: str) -> None:
    assert text != CLEAN
    assert read(text) == read(CLEAN)


def test_tab_indented_file_is_accepted() -> None:
    lesson = read(TABS)
    assert "  " not in TABS and lesson.cluster == read(CLEAN).cluster
    assert lesson.steps[0].do == read(CLEAN).steps[0].do


def test_text_values_are_not_normalized() -> None:
    assert read(CLEAN).steps[0].say == "A list:\n\n\t- with a tab"
    assert read(changed(2, "title: Qui mène\u00a0?")).title == "Qui mène\u00a0?"
    assert read(changed(2, "title: “分区”：一，二")).title == "“分区”：一，二"


#: Line number, invalid text for that line, and the expected error.
ERRORS = {
    "a full-width colon": (2, "title：领导者", "`：` is a full-width colon; use `:` followed by a space"),
    "a full-width colon in the first line": (1, "id：typed", "`：` is a full-width colon"),
    "a full-width colon after an item's key": (9, "  - title：One", "`：` is a full-width colon"),
    "a full-width colon before a list": (8, "steps：", "`：` is a full-width colon"),
    "a full-width colon in a command": (15, "      - timeout：node1", "`：` is a full-width colon"),
    "a full-width colon in braces": (7, "  timing: {heartbeat：50}", "`：` is a full-width colon"),
    "a full-width comma in braces": (7, "  timing: {heartbeat: 50， latency: [1, 2]}",
        "`，` is a full-width comma; use `,` instead"),
    "a full-width comma in a list": (7, "  timing: {latency: [12，12]}", "`，` is a full-width comma"),
    "a full-width comma between nodes": (16, "      - partition: [[node1，node2], [node3]]",
        "`，` is a full-width comma"),
    "a full-width comma between answers": (19, "  - ask: {question: 能吗, choices: [能，不能], answer: 能}",
        "`，` is a full-width comma"),
    "a full-width comma between some answers": (19, "  - ask: {question: 能吗, choices: [能，不能, 也许], answer: 能}",
        "`，` is a full-width comma"),
    "an enumeration comma": (7, "  timing: {latency: [12、12]}",
        "`、` is a Chinese enumeration comma; use `,` instead"),
    "full-width brackets": (7, "  timing: {latency: 【12, 12】}", "`】` is a full-width bracket; use `]` instead"),
    "full-width brackets around a list": (4, "sources: 【Raft】", "`【` is a full-width bracket; use `[` instead"),
    "a full-width brace": (7, "  timing: ｛heartbeat: 50｝", "`｛` is a full-width bracket; use `{` instead"),
    "a full-width digit": (6, "  nodes: ３", "`３` is a full-width character; use `3` instead"),
    "a dash for a hyphen": (15, "      – timeout: node1", "`–` is a typographic dash; use `-` instead"),
    "no space after a colon": (2, "title:A", "missing space after `title:`; use `title: …`"),
    "no space after the first colon": (1, "id:typed", "missing space after `id:`"),
    "no space after an item's key": (9, "  - title:One", "missing space after `title:`"),
    "no space in a command": (15, "      - timeout:node1", "missing space after `timeout:`"),
    "no space in braces": (7, "  timing: {heartbeat:50}", "missing space after `heartbeat:`"),
    "typographic quotes around a colon": (2, "title: “Raft: a story”", "`“` is a curly quote; use `\"` instead"),
    "a typographic quote that ends a text": (2, 'title: "Raft”', "`”` is a curly quote"),
    "typographic quotes that do no harm": (2, "title: “Raft” is: a story", "any value that contains ': '"),
    "typographic quotes around a word": (1, "id: “typed”", "`“` is a curly quote"),
    "typographic quotes around a key": (2, "“title”: A", "`“` is a curly quote"),
    "a comment within a text": (3, "summary: Look at #1 now\n  and then",
        "YAML treats `#1 now` as a comment; put the value in quotes if it contains ` #`"),
    "a comment within braces": (19, "  - ask: {question: Is #1 right, choices: [yes, no]}", "as a comment"),
    "a comment for a text": (2, "title: #1", "YAML treats `#1` as a comment"),
    "a comment beside another mistake": (10, "    say: Its term is {node9.term} #1.\n    notes: |",
        "node `node9` does not exist, and YAML treats `#1.` as a comment"),
    "a full-width colon in the only entry of a step's part": (18, "      leader： node1", "`：` is a full-width colon"),
    "full-width brackets around a number": (6, "  nodes: （3）",
        "`（` is a full-width bracket; use [ ] for lists, { } for mappings, "
        "quotes for text and no brackets for numbers"),
    "full-width brackets around keys": (18, "      node2: （state: follower）", "`（` is a full-width bracket"),
    "a text that begins with a place": (10, "    say: {node1.term} is its term.\n    notes: |",
        "text that starts with `{node1.term}` must be quoted; put the entire value in quotes"),
    "an apostrophe in single quotes": (2, "title: 'It's mine'",
        "unexpected `s` after the closing quote; enclose the entire value in \"…\""),
    "a word in quotes before others": (2, 'title: "Raft" explained', "unexpected `explained` after the closing quote"),
    "a bullet for a hyphen": (15, "      • timeout: node1", "`•` is a bullet; use `-` instead"),
    "an asterisk for a hyphen": (15, "      * timeout: node1", "`*` is a bullet; use `-` instead"),
    "a text that begins with a bracket": (3, "summary: [Raft] is it", "text that starts with `[Raft]` must be quoted"),
    "no space after a hyphen": (15, "      -timeout: node1", "missing space after `-`; use `- timeout: …`"),
    "no space after a later hyphen": (16, "      -settle: true", "missing space after `-`"),
    "a tab among spaces": (6, "\tnodes: 3", "indent with spaces, not tabs"),
    "a number in quotes": (6, '  nodes: "3"', "a list of names, without quotes"),
    "a number for a text": (2, "title: 2024", "to use this value as text, put it in quotes"),
    "a time in another unit": (16, "      - advance: 5min", "'5min' is not valid for `advance`; use a duration"),
    "a key twice, once in capitals": (2, "Title: B\ntitle: A", "unknown key `Title`"),
    "a number with a comma": (16, "      - advance: 1,000", "'1,000' is not valid for `advance`; use a duration"),
    "a range in words": (7, "  timing: {latency: 10 to 20}", "such as [150, 300]"),
    "a node in capitals": (15, "      - timeout: NODE1", "did you mean 'node1'?"),
}  # fmt: skip


@pytest.mark.slow
@for_each(("line", "text", "expected"), ERRORS.values())
def test_typo_is_explained_on_its_line(line: int, text: str, expected: str) -> None:
    with pytest.raises(LessonError) as caught:
        read(changed(line, text))
    assert str(caught.value).startswith(f"typed.yaml:{line}: "), caught.value
    assert expected in str(caught.value)


#: The same for input that loads with a warning.
WARNINGS = {
    "a text with a hash": (2, "title: Issue #3 explained", "YAML treats `#3 explained` as a comment"),
    "a sentence with a hash": (3, "summary: It asks # 2", "YAML treats `# 2` as a comment"),
    "a hash after two blanks": (3, "summary: It asks  #2", "YAML treats `#2` as a comment"),
    "an answer cut in two": (19, "  - ask: {question: Q, choices: [“a, b”, c], answer: c}",
        "`“` is a curly quote"),
    "a source cut in two": (4, "sources: [“Raft §5.2, Fig. 2”]", "`“` is a curly quote"),
    "a value in typographic quotes": (16, "      - write: {key: “x”, value: 1, to: node1}",
        "`”` is a curly quote"),
    "a number with zeros before it": (16, "      - write: {key: x, value: 007, to: node1}",
        "YAML reads `007` as the number 7; put it in quotes"),
    "a number with a zero after it": (16, "      - write: {key: x, value: 1.10, to: node1}",
        "YAML reads `1.10` as the number 1.1"),
}  # fmt: skip


@pytest.mark.parametrize(("line", "text", "expected"), WARNINGS.values(), ids=list(WARNINGS))
def test_likely_typo_warns_with_its_line(line: int, text: str, expected: str) -> None:
    first = lessons.loads(changed(line, text), "typed.yaml").warnings[0]
    assert str(first).startswith(f"typed.yaml:{line}: ")
    assert expected in str(first)


@pytest.mark.parametrize(
    "text",
    [
        "title: The leader crashes     # what it is about",
        'title: "Issue #3"',
        "title: C# is no language of ours",
        "title: “分区”是什么",
        "title: Say “hello”",
    ],
)
def test_intentional_text_does_not_warn(text: str) -> None:
    assert read(changed(2, text)).warnings == ()


def test_markdown_table_warns_only_if_it_cannot_be_rendered() -> None:
    def warnings(*rows: str, style: str = "|") -> list[tuple[str, int | None]]:
        say = "".join(f"\n    {row}" for row in rows)
        text = f"id: a\ntitle: A\nsummary: A.\nsteps:\n- title: A\n  say: {style}{say}\n"
        return [(each.kind, each.line) for each in lessons.loads(text, "a.yaml").warnings]

    for rule in ("|---|---|", "| :-- | --: |", "--- | ---", "|-|-|"):
        assert warnings("| a | b |", rule) == []
        assert warnings("| a | b | c |", rule) == [("typed.table", 6)]
        assert warnings("| a | b |", rule, style=">") == [("typed.table", 6)]
        assert warnings("```", "| a | b |", rule, "```") == []
        assert warnings("Logs:", "", "    | a | b |", f"    {rule}") == []
    assert warnings("The sides are A B | C -- or `|--|`.", "", "---") == []


def test_translations_get_the_same_typo_handling(tmp_path) -> None:
    file = tmp_path / "typed.yaml"
    file.write_text(CLEAN, "utf-8")
    translation = tmp_path / "typed.zh.yaml"
    translation.write_text(TEXTS.replace("领导者", "领导者 #1"), "utf-8")
    (warning,) = lessons.load(file).warnings
    assert str(warning).startswith(f"{translation}:1: YAML treats `#1` as a comment")
    translation.write_text(TEXTS.replace("title: 领导者", "Title: 领导者"), "utf-8")
    assert lessons.load(file).texts["zh"].title == "领导者"
    translation.write_text(TEXTS.replace("title: 领导者", "title：领导者"), "utf-8")
    expected = is_error("typed.key", where=f"{file.with_suffix('.zh.yaml')}:1", sign="：")
    with pytest.raises(LessonError, check=expected):
        lessons.load(file)


@pytest.mark.parametrize(
    ("lesson", "texts"),
    [
        ("typed.yaml", "typed.zh.yaml"),
        ("typed.yaml", "typed.zh-CN.yaml"),
        ("typed.yaml", "typed.ZH.yaml"),
        ("typed.yaml", "typed.zh.yml"),
        ("typed.YAML", "typed.zh.yaml"),
        ("typed.yml", "typed.zh_CN.yml"),
    ],
)
def test_translation_file_name_variants_are_found(lesson, texts, tmp_path) -> None:
    file = tmp_path / lesson
    file.write_text(CLEAN, "utf-8")
    (tmp_path / "typed.in-class.yaml").write_text("notes", "utf-8")
    (tmp_path / texts).write_text(TEXTS, "utf-8")
    assert lessons.load(file).texts["zh"].title == "领导者"


def test_two_translations_for_one_language_are_rejected(tmp_path) -> None:
    (tmp_path / "typed.yaml").write_text(CLEAN, "utf-8")
    for name in ("typed.zh.yaml", "typed.zh-CN.yaml"):
        (tmp_path / name).write_text(TEXTS, "utf-8")
    with pytest.raises(LessonError, match=r"already a zh translation in .*typed\.zh-CN\.yaml"):
        lessons.load(tmp_path / "typed.yaml")


def test_combining_accents_are_normalized() -> None:
    text = (
        changed(2, "title: E\u0301lu")
        .replace("yes, no", "e\u0301, no")
        .replace("answer: yes", "answer: é")
    )
    assert read(text).title == "Élu"


NUMBERS = """\
id: typed
title: Numbers
summary: Every setting that is a number.
minutes: <5>
Picture: <1>
cluster:
  seed: <7>
  timing: {heartbeat: <40.5>, latency: [<10>, <12>], election_timeout: <200>}
steps:
  - {seconds: <30>, do: {write: {key: x, value: "5", to: node1}}}
"""


@pytest.mark.parametrize("quote", ['"', "'"])
def test_quoted_numbers_are_numbers_but_values_stay_text(quote):
    clean, quoted = (
        lessons.loads(NUMBERS.replace("<", mark).replace(">", mark), "typed.yaml")
        for mark in ("", quote)
    )
    assert quoted == clean and quoted.tree.value == clean.tree.value
    assert (quoted.minutes, quoted.picture, quoted.steps[0].seconds) == (5, 1, 30)
    assert quoted.steps[0].do[0]["write"]["value"] == "5"


@pytest.mark.parametrize("text", ["five", "", "true", "-1"])
@pytest.mark.parametrize("number", ["5", "1", "7", "40.5", "10", "200", "30"])
def test_quoted_text_that_is_not_a_valid_number_is_an_error_on_its_line(number, text):
    line = NUMBERS[: NUMBERS.index(f"<{number}>")].count("\n") + 1
    source = NUMBERS.replace(f"<{number}>", f'"{text}"').replace("<", "").replace(">", "")
    with pytest.raises(LessonError) as caught:
        lessons.loads(source, "typed.yaml")
    assert caught.value.line == line


@pytest.mark.parametrize(
    ("before", "after", "line"),
    [("Here it is:\n", "", 2), ("Try this.\n\n", "Enjoy!\n", 3), ("", "Enjoy!\n", 6)],
)
def test_prose_around_a_code_fence_is_explained(before, after, line):
    text = f"{before}```yaml\nid: a\ntitle: A\nsummary: A.\nsteps: [{{elect: node1}}]\n```\n{after}"
    with pytest.raises(LessonError) as raised:
        lessons.loads(text, "a.yaml")
    assert (raised.value.kind, raised.value.line) == ("typed.fence", line)
