"""The `slide` key: what the loader accepts, and what each output makes of it."""

import base64
from pathlib import Path
from xml.etree import ElementTree

import pytest

from raftviz.cli import main
from raftviz.course import lessons
from raftviz.course.lessons.execution.kept_steps import kept_steps
from raftviz.course.lessons.format import template
from raftviz.errors import LessonError
from raftviz.explain.drawing import slide_card
from raftviz.server.content import thumbnails
from raftviz.server.content.worksheets import build_worksheet
from raftviz.server.wire.lessons import wire_step
from tests.lessons.samples import publish
from tests.lessons.slide_lessons import HEAD, ONLY_SLIDES, PICTURE, WITH_QUESTION, WITH_RUN


def run(text: str) -> lessons.Run:
    return lessons.run(lessons.loads(text, "talk.yaml"))


def errors(steps: str) -> list[tuple[str, int | None]]:
    with pytest.raises(LessonError) as caught:
        lessons.loads(HEAD + steps, "talk.yaml")
    return [(each.kind, each.line) for each in caught.value.errors]


def data_url(kind: str, content: bytes) -> str:
    return f"data:image/{kind};base64,{base64.b64encode(content).decode()}"


def test_slides_reach_the_page_and_leave_the_run_unchanged() -> None:
    with_slides = run(WITH_RUN)
    steps = [wire_step(step) for step in with_slides.steps]
    assert [(step.get("slide"), step.get("picture")) for step in steps] == [
        (None, None),
        (True, None),
        (True, PICTURE),
        (None, None),
    ]
    assert steps[2]["title"] == ""
    assert with_slides.simulation.view() == run(f"{HEAD}  - elect: node1\n").simulation.view()


def test_slide_can_ask_a_question() -> None:
    step = wire_step(run(WITH_QUESTION).steps[1])
    assert (step["slide"], step["picture"], step["ask"]["answer"]) == (True, PICTURE, "Impossible")


def test_worksheet_shows_a_slide_in_place_of_the_cluster() -> None:
    later = "  - ask: {question: How many, choices: [1, 2], answer: 2}\n"
    slide, question = build_worksheet(run(WITH_QUESTION + later), "en").items
    assert (slide.picture, slide.scene) == (PICTURE, None)
    assert question.scene is not None


def test_table_keeps_its_rows_and_alignment_and_escapes_its_cells() -> None:
    text = "| a | b |\n|---|--:|\n| <i> | 2 |\n| | 3 |"
    table = ElementTree.fromstring(template.html(text))
    cells = [(cell.text, cell.attrib) for cell in table.iterfind("tbody/tr[1]/td")]
    assert cells == [("<i>", {}), ("2", {"class": "align-right"})]
    assert template.plain(text).splitlines() == ["a | b", "<i> | 2", " | 3"]


def test_short_rows_cannot_inflate_a_table() -> None:
    text = f"{'|a' * 200}|\n{'|-' * 200}|\n" + "x\n" * 200
    assert template.html(text).count("<td") < len(text)


def test_headings_stay_below_the_title_of_their_step() -> None:
    markup = template.html("\n".join(f"{'#' * level} A" for level in range(1, 7)))
    tags = [each.tag for each in ElementTree.fromstring(f"<div>{markup}</div>")]
    assert tags == ["h3", "h3", "h3", "h4", "h4", "h4"]


def test_slide_false_is_an_ordinary_step() -> None:
    assert not run(f"{HEAD}  - {{slide: false, elect: node1}}\n").steps[0].screen.slide


@pytest.mark.parametrize(
    "line",
    [
        "do: {timeout: node1}",
        "elect: node1",
        "crash: node1",
        "predict: {field: leader, after: {timeout: node1}}",
        "beside: zab",
        "try: Crash a node.",
    ],
)
def test_slide_rejects_a_key_that_needs_the_cluster(line: str) -> None:
    assert errors(f"  - slide: true\n    {line}\n") == [("lesson.slide.cluster", 6)]


@pytest.mark.parametrize(
    "value",
    [
        '""',
        "A definition",
        "figure.png",
        "https://example.org/figure.png",
        data_url("svg+xml", b"<svg/>"),
        data_url("png", b"<svg/>"),
        PICTURE.replace("png", "html"),
        f"https://example.org/?{PICTURE}",
        PICTURE.replace("AAAA", 'AA"AA'),
        PICTURE[:-3],
        PICTURE[:-4] + "图图==",
    ],
)
def test_slide_rejects_anything_but_a_picture(value: str) -> None:
    assert errors(f"  - slide: {value}\n") == [("lesson.slide.picture", 5)]


@pytest.mark.parametrize("value", ["1", "[a]"])
def test_slide_is_a_flag_or_a_string(value: str) -> None:
    assert errors(f"  - slide: {value}\n") == [("file.type", 5)]


@pytest.mark.parametrize(
    "url",
    [PICTURE, data_url("jpeg", b"\xff\xd8\xff\xe0" * 9), data_url("webp", b"RIFF\n\0\0\0WEBP")],
)
def test_picture_may_be_wrapped(url: str) -> None:
    text = f"{HEAD}  - slide: |\n      {url[:30]}\n      {url[30:]}\n"
    assert run(text).steps[0].screen.picture == url


def test_large_picture_survives_publishing() -> None:
    url = data_url("png", b"\x89PNG" + bytes(range(256)) * 170)
    published = publish(f"{HEAD}  - slide: {url}\n")
    assert lessons.loads(published, "b.yaml").steps[0].screen.picture == url


def test_recording_keeps_the_slides_of_its_lesson() -> None:
    kept = kept_steps(lessons.loads(ONLY_SLIDES, "talk.yaml"), 0, "en", with_answers=True)
    assert [step.get("title") for step in kept] == ["Majority", None]
    assert kept[1] == {"slide": PICTURE}


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("See ![a figure](figure.png).", ["typed.picture"]),
        ("Write `![a](b)`, or \\![a](https://example.org).", []),
        (r"We need $n \ge 2f+1$.", ["typed.formula"]),
        ("Then $$ n = 3 $$.", ["typed.formula"]),
        (r"Then \(n\) is odd.", ["typed.formula"]),
        ("See term<sub>V</sub>.", ["typed.formula"]),
        ("Pay $5 and $6, or $5-$6, with `$a$`.", []),
    ],
)
def test_markdown_picture_or_formula_gets_a_warning(text: str, kinds: list[str]) -> None:
    lesson = lessons.loads(f"{HEAD}  - say: {text}\n", "talk.yaml")
    assert [each.kind for each in lesson.warnings] == kinds


@pytest.mark.parametrize("color", ["never", "always"])
def test_run_prints_a_slide_without_the_cluster(
    color: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "talk.yaml"
    path.write_text(WITH_RUN, "utf-8")
    assert main(["run", str(path), "--color", color, "--lang", "en"]) == 0
    printed = capsys.readouterr().out
    slides = printed[printed.index("2. Majority") : printed.index("4. node1")]
    assert "half" in slides
    assert slides.count("[picture]") == 1
    assert "node1" not in slides
    assert "base64" not in printed


def test_thumbnail_shows_a_slide_only_if_it_is_chosen_or_nothing_runs() -> None:
    with_run = run(WITH_RUN)
    assert PICTURE not in thumbnails.draw(with_run, animated=True)
    assert PICTURE in thumbnails.draw(with_run, step=3)
    assert "<text" not in thumbnails.draw(with_run, step=2)
    assert PICTURE in thumbnails.draw(run(ONLY_SLIDES))


def test_slide_thumbnail_escapes_its_title_and_picture() -> None:
    text = 'a < b & "c"'
    root = ElementTree.fromstring(slide_card(text, text))
    assert root.findtext("{*}title") == text
    assert [image.get("href") for image in root.iterfind("{*}image")] == [text]


def test_opening_slide_is_not_a_frame_of_an_animated_thumbnail() -> None:
    text = f"{HEAD}  - slide: true\n  - crash: node2\n  - elect: node1\n"
    svg = thumbnails.draw(run(text), animated=True)
    assert 'data-step="2"' in svg
    assert 'data-step="1"' not in svg
