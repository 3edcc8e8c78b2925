"""Question banks: which questions they hold, and how a platform would grade each format."""

import io
import json
import re
import zipfile
from collections.abc import Iterator
from dataclasses import replace
from itertools import product
from xml.etree import ElementTree

import pytest

from raftviz.course.practice.banks.bank import Bank, draw_bank
from raftviz.course.practice.banks.content import full_text, statement
from raftviz.course.practice.banks.formats import FORMATS
from raftviz.course.practice.banks.markup import Table, to_html
from raftviz.course.practice.catalog import KINDS, Kind
from raftviz.course.practice.question import Choice, Message, Question, Row
from raftviz.i18n.practice_text import CATALOG, Text
from tests.tables import for_each

LANGUAGES = CATALOG.languages


@pytest.fixture(scope="module")
def bank() -> Bank:
    return draw_bank(KINDS, 2, 7301)


def questions(bank: Bank) -> list[Question]:
    return [question for group in bank.groups.values() for question in group]


def seeds(bank: Bank) -> list[int]:
    return [question.seed for question in questions(bank)]


def literal(value: object) -> Text:
    return Text("literal", value=value)


def election(logs: list[list[int]], right: list[bool]) -> Question:
    rows = [Row(node=f"node{number}", log=log) for number, log in enumerate(logs, 1)]
    return Question(
        kind="election",
        seed=0,
        prompt=[],
        choices=[
            Choice(id=row.node, label=literal(row.node), is_right=is_right)
            for row, is_right in zip(rows, right)
        ],
        takes_several=True,
        rows=rows,
        answer=None,
        verdict=literal("verdict"),
    )


def bank_of(*group: Question) -> Bank:
    return Bank("0", {KINDS["election"]: group})


def draw_from(monkeypatch: pytest.MonkeyPatch, *pool: Question) -> list[Question]:
    """Ask for more questions than there are, from a kind that generates only `pool`."""
    monkeypatch.setattr(Kind, "generate", lambda _, seed, version: pool[seed % len(pool)])
    return questions(draw_bank(["election"], 10, 1))


def unzip(content: bytes) -> dict[str, str]:
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}


def selections(question: Question) -> Iterator[tuple[tuple[bool, ...], bool]]:
    """Yield everything that a student can select, and whether it is the right answer."""
    right = tuple(choice.is_right for choice in question.choices)
    for selected in product([False, True], repeat=len(right)):
        if question.takes_several or sum(selected) == 1:
            yield selected, selected == right


# Drawing.


@pytest.mark.slow
def test_a_kind_has_the_same_questions_whatever_else_is_in_the_bank(bank: Bank) -> None:
    alone = draw_bank(["commit", "commit"], 3, 7301)
    assert seeds(alone)[:2] == [each.seed for each in bank.groups[KINDS["commit"]]]
    assert len(seeds(alone)) == 3


def test_neighboring_seeds_give_unrelated_banks() -> None:
    first, second = (draw_bank(["paxos-value"], 5, seed) for seed in (1, 2))
    assert first.id != second.id
    assert all(abs(a - b) > 1000 for a, b in product(seeds(first), seeds(second)))


def test_a_fixed_pool_caps_the_count() -> None:
    pool = questions(draw_bank(["rule-change"], 1000, 1))
    assert len({full_text(each, "en") for each in pool}) == len(pool)
    assert len(pool) == KINDS["rule-change"].pool_size


@pytest.mark.slow
@for_each(
    ("others", "version", "has_paxos"), [([], 1, True), ([], 2, False), (["paxos-value"], 2, True)]
)
def test_new_banks_change_paxos_rules_only_with_a_paxos_kind(
    others: list[str], version: int, has_paxos: bool
) -> None:
    drawn = draw_bank(["rule-change", *others], 24, 1, version=version).groups[KINDS["rule-change"]]
    assert any(each.details["protocol"] != "raft" for each in drawn) == has_paxos
    assert sum(each.details["protocol"] == "raft" for each in drawn) == 18


def test_repeated_and_renamed_questions_are_left_out(monkeypatch: pytest.MonkeyPatch) -> None:
    drawn = draw_from(
        monkeypatch,
        election([[1], [1, 2]], [False, True]),
        election([[1, 2], [1]], [True, False]),
        election([[1], [1, 1]], [False, True]),
    )
    assert sorted(max(row.log for row in each.rows) for each in drawn) == [[1, 1], [1, 2]]


def test_questions_with_only_right_or_only_wrong_choices_are_left_out(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    mixed = election([[1], [2]], [False, True])
    uniform = election([[1], [1]], [True, True]), election([[2], [2]], [False, False])
    assert draw_from(monkeypatch, mixed, *uniform) == [mixed]


# Content.


def test_tables_show_the_whole_picture() -> None:
    question = replace(
        election([[1], [1]], [False, True]),
        rows=[Row(node="node1", term=0, log=[]), Row(node="node2", term=4, log=[1, 3], marked=2)],
        message=Message(title=literal("m"), fields=[("leaderCommit", 0)], entries=[4]),
    )
    nodes, message = (each for each in statement(question, "en") if isinstance(each, Table))
    assert nodes.rows == [("node1", "0", "", ""), ("node2", "4", "t1", "**[t3]**")]
    assert [value for _, value in message.rows] == ["0", "t4"]


@for_each("lang", LANGUAGES)
def test_log_tables_have_short_headers_and_a_legend(lang: str) -> None:
    rows = [Row(node="node1", term=4, log=[1, 3], commit=2, facts=[literal("votedFor: node2")])]
    _, table, *rest = statement(replace(election([[1]], [True]), rows=rows), lang)
    assert table.rows == [("node1", "4", "t1", "t3", "2")]
    assert table.columns[2:4] == ("1", "2")
    assert max(map(len, (table.caption, *table.columns))) <= 6
    assert rest[:2] == [Text(f"bank.{each}.legend").render(lang) for each in ("logs", "committed")]
    assert rest[2].rows == [("node1", "votedFor: node2")]


def test_text_stays_text_in_html() -> None:
    assert to_html(["**a** < `<b>`"]) == "<p><strong>a</strong> &lt; <code>&lt;b&gt;</code></p>"


@pytest.mark.slow
@for_each("lang", LANGUAGES)
def test_statements_use_only_plain_html_with_table_headers(bank: Bank, lang: str) -> None:
    plain = {"div", "p", "strong", "code", "table", "caption", "thead", "tbody", "tr", "th", "td"}
    for question in questions(bank):
        root = ElementTree.fromstring(f"<div>{to_html(statement(question, lang))}</div>")
        assert {each.tag for each in root.iter()} <= plain
        assert all(table.findtext("caption") for table in root.iter("table"))
        assert all(row[0].get("scope") for row in root.iter("tr"))


@for_each(("name", "lang"), product(["moodle", "qti", "html"], LANGUAGES))
def test_only_json_has_seeds_and_nothing_has_links(bank: Bank, name: str, lang: str) -> None:
    _, content = FORMATS[name].single_file(bank, lang)  # Zip files are not compressed.
    for secret in (*map(str, seeds(bank)), "/practice", "<a ", "&lt;a ", "**"):
        assert secret.encode() not in content


# Formats.


@for_each("right", range(1, 6))
def test_moodle_fractions_are_valid_and_cancel_out(right: int) -> None:
    question = election([[1]] * 6, [number < right for number in range(6)])
    root = ElementTree.fromstring(FORMATS["moodle"].write(bank_of(question), "en"))
    fractions = [float(answer.attrib["fraction"]) for answer in root.iter("answer")]
    assert {abs(each) for each in fractions} <= {100, 50, 33.33333, 25, 20}
    assert sum(fractions) == pytest.approx(0, abs=0.001)


@for_each("lang", LANGUAGES)
def test_moodle_gives_full_credit_only_to_the_right_answer(bank: Bank, lang: str) -> None:
    root = ElementTree.fromstring(FORMATS["moodle"].write(bank, lang))
    types = [each.get("type") for each in root]
    assert types == ["category", "multichoice", "multichoice"] * len(KINDS)
    assert len({each.text for each in root.findall("*/category/text")}) == len(KINDS)
    for item, question in zip(root.findall("*[@type='multichoice']"), questions(bank)):
        assert (item.findtext("single") == "false") == question.takes_several
        assert to_html([question.verdict.render(lang)]) in item.findtext("generalfeedback/text")
        answers = item.findall("answer")
        comments = [bool(each.findtext("feedback/text")) for each in answers]
        assert comments == [bool(choice.feedback) for choice in question.choices]
        for selected, is_right in selections(question):
            score = sum(float(each.get("fraction")) for each, on in zip(answers, selected) if on)
            assert (score > 99.9999) == is_right


def test_two_moodle_banks_share_no_category(bank: Bank) -> None:
    files = (FORMATS["moodle"].write(each, "en") for each in (bank, replace(bank, id="0")))
    first, second = (
        {path.text for path in ElementTree.fromstring(each).findall("*/category/text")}
        for each in files
    )
    assert first and first.isdisjoint(second)


def holds(condition: ElementTree.Element, selected: set[str]) -> bool:
    """Evaluate a QTI condition."""
    if condition.tag.endswith("varequal"):
        return condition.text in selected
    result = all(holds(each, selected) for each in condition)
    return not result if condition.tag.endswith("}not") else result


@for_each("lang", LANGUAGES)
def test_qti_gives_full_credit_only_to_the_right_answer(bank: Bank, lang: str) -> None:
    package = unzip(FORMATS["qti"].write(bank, lang))
    name = ElementTree.fromstring(package["imsmanifest.xml"]).find(".//{*}file").get("href")
    root = ElementTree.fromstring(package[name])
    groups = root.findall(".//{*}section/{*}section")
    assert [each.findtext(".//{*}selection_number") for each in groups] == ["1"] * len(KINDS)
    assert len({each.get("title") for each in groups}) == len(KINDS)
    items = root.findall(".//{*}item")
    assert len({each.get("ident") for each in items}) == len(questions(bank))
    for item, question in zip(items, questions(bank)):
        labels = [each.get("ident") for each in item.findall(".//{*}response_label")]
        *comments, scoring = item.findall(".//{*}respcondition")
        shown = [each.find("{*}displayfeedback").get("linkrefid") for each in comments]
        assert shown == [each.get("ident") for each in item.findall("{*}itemfeedback")]
        assert len(shown) == 1 + sum(bool(choice.feedback) for choice in question.choices)
        assert scoring.findtext("{*}setvar") == "100"
        for selected, is_right in selections(question):
            chosen = {label for label, on in zip(labels, selected) if on}
            assert holds(scoring.find("{*}conditionvar"), chosen) == is_right


def test_zip_files_have_no_timestamps(bank: Bank) -> None:
    with zipfile.ZipFile(io.BytesIO(FORMATS["qti"].write(bank, "en"))) as archive:
        assert {entry.date_time for entry in archive.infolist()} == {(1980, 1, 1, 0, 0, 0)}


def test_printed_variants_do_not_depend_on_the_answers_and_the_key_names_them() -> None:
    banks = [bank_of(election([[1], [2]], right)) for right in ([True, False], [False, True])]
    first, second = (unzip(FORMATS["html"].single_file(each, "en")[1]) for each in banks)
    assert first["bank.html"] == second["bank.html"]
    assert "verdict" not in first["bank.html"]
    letters = [re.findall(r"\b([A-F])</strong>", each["bank-key.html"]) for each in (first, second)]
    assert letters == [["A"], ["B"]]
    assert '<th scope="row">1</th><td>B</td>' in second["bank-key.html"]


@for_each("lang", LANGUAGES)
def test_variants_and_key_repeat_a_kind_that_runs_out(bank: Bank, lang: str) -> None:
    pool = KINDS["rule-change"]
    short = replace(bank, groups={**bank.groups, pool: bank.groups[pool][:1]})
    for page in unzip(FORMATS["html"].single_file(short, lang)[1]).values():
        main = ElementTree.fromstring(page[page.index("<main") : page.index("</body>")])
        assert [len(each) for each in main.findall("section/ol")] == [len(KINDS)] * 2
        first, second = (list(each[-1].itertext()) for each in main.findall("section/ol"))
        assert first == second
        assert len(main.findall("p")) == (1 if main.get("class") == "key" else 0)


@for_each("lang", LANGUAGES)
def test_json_has_the_documented_fields(bank: Bank, lang: str) -> None:
    common = {"kind", "version", "seed", "text", "details", "choices", "answer", "feedback"}
    operation = {"client", "op", "key", "value", "start", "end"}
    records = json.loads(FORMATS["json"].write(bank, lang))
    for record, question in zip(records, questions(bank), strict=True):
        is_history = record["kind"] == "linearizable"
        assert set(record) == common | {"history" if is_history else "state"}
        assert (record["seed"], record["answer"]) == (question.seed, question.answer)
        assert all(choice["text"] in record["text"] for choice in record["choices"])
        assert all(f"\n{row.node} | " in record["text"] for row in question.rows)
        for each in record.get("history", ()):
            assert set(each) == operation | ({"expected", "ok"} if each["op"] == "cas" else set())
            assert f"| {each['start']:g} | {each['end']:g}\n" in record["text"]
