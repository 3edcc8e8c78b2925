"""Rewrite `captions/transcript.txt` with today's texts: `python -m tests.story.caption_transcript`.

It has the title and the caption, in both languages, of each shorthand step in the examples.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

from raftviz.course import lessons
from raftviz.course.lessons.execution.captions import automatic_caption
from raftviz.course.lessons.execution.shorthand_texts import title

FOLDER = Path(__file__).with_name("captions")
TRANSCRIPT = FOLDER / "transcript.txt"
EXAMPLES = [
    *sorted((FOLDER.parents[1] / "fixtures" / "shorthand").glob("*.yaml")),
    *sorted(FOLDER.rglob("*.yaml")),
]


@cache
def played_example(path: Path) -> lessons.Run:
    """Return the cached run of an example. Callers must not modify it."""
    return lessons.run(lessons.load(path))


def transcribe(path: Path) -> str:
    """Return the part of the transcript for one example."""
    return "\n".join([f"# {path.stem}", *_lines(played_example(path))]) + "\n\n"


def _lines(run: lessons.Run) -> Iterator[str]:
    for step, result in zip(run.lesson.steps, run.steps, strict=True):
        if step.shorthand:
            yield f"{result.index + 1}. {title(step.shorthand, 'en')} / {title(step.shorthand, 'zh')}"
            chinese = automatic_caption(
                step, run.simulation, result.start_seq, result.end_seq, "zh"
            )
            yield from (f"    {caption}" for caption in (result.say, chinese) if caption)


if __name__ == "__main__":
    TRANSCRIPT.write_text("".join(map(transcribe, EXAMPLES)), encoding="utf-8", newline="\n")
