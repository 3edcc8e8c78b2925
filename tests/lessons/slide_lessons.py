"""Small lessons with slides, for the tests of every place that shows one."""

PICTURE = (
    "data:image/png;base64,"
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=="
)
"""One black pixel."""

HEAD = "id: talk\ntitle: Quorums\nsummary: Why a < b matters\nsteps:\n"

ONLY_SLIDES = f"""{HEAD}\
  - title: The starting state
  - title: Majority
    slide: true
    say: More than **half** of the nodes.
  - slide: {PICTURE}
"""

WITH_QUESTION = f"""{HEAD}\
  - title: The starting state
  - title: One log
    slide: {PICTURE}
    say: |
      | Index | 1 | 2 |
      |---|---|---|
      | Term | 3 | 2 |
    ask:
      question: Is this log possible?
      choices: [Possible, Impossible]
      answer: Impossible
      why: Terms never decrease.
"""

WITH_RUN = f"{ONLY_SLIDES}  - elect: node1\n"
