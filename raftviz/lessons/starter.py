"""The starter template for a new lesson."""

from __future__ import annotations

_TEXT = """\
id: {id}
title: {title}
summary: A one-sentence summary for the lesson card.
goal: State in one sentence what students will learn.
level: beginner                    # beginner, intermediate or advanced
minutes: 5
sources: ["Raft §5.2"]
cluster:
  nodes: 3                         # 1 to 9, or a list of names
  timers: manual                   # manual: timers fire only on command; auto: they fire on their own
  timing: {{election_timeout: [150, 300], heartbeat: 50, latency: [10, 10]}}     # milliseconds
steps:
  - title: Three followers
    say: |
      There is no leader yet. Every node is a **follower** in term {{node1.term}}.
    expect:
      leader: none

  - predict:
      question: node1 times out. Which node does it vote for?
      field: node1.votedFor
      after: {{timeout: node1}}
      why: A candidate votes for itself.

  - title: node1 wins
    say: |
      {{leader}} requests votes from the other nodes and becomes the leader for term {{node1.term}}.
    do:
      - timeout: node1
      - settle: true
    expect:
      leader: node1
      node2: {{state: follower, term: 1, votedFor: 1}}
      node3: {{state: follower, term: 1, votedFor: 1}}
recap: |
  - List the key takeaways here.
try: |
  - Suggest something to try next in the sandbox.
"""


_TEXT_ZH = """\
id: {id}
title: {title}
summary: 显示在课程卡片上的一句话简介。
goal: 用一句话说明学生将学到什么。
level: beginner                    # 难度：beginner、intermediate 或 advanced
minutes: 5
sources: ["Raft §5.2"]
cluster:
  nodes: 3                         # 1 到 9，或者节点名的列表
  timers: manual                   # manual：定时器只由命令触发；auto：自动触发
  timing: {{election_timeout: [150, 300], heartbeat: 50, latency: [10, 10]}}     # 毫秒
steps:
  - title: 三个跟随者
    say: |
      还没有领导者。每个节点都是任期 {{node1.term}} 的**跟随者**。
    expect:
      leader: none

  - predict:
      question: node1 超时了。它会投票给哪个节点？
      field: node1.votedFor
      after: {{timeout: node1}}
      why: 候选人投票给自己。

  - title: node1 当选
    say: |
      {{leader}} 向其他节点请求选票，并成为任期 {{node1.term}} 的领导者。
    do:
      - timeout: node1
      - settle: true
    expect:
      leader: node1
      node2: {{state: follower, term: 1, votedFor: 1}}
      node3: {{state: follower, term: 1, votedFor: 1}}
recap: |
  - 在这里列出本课要点。
try: |
  - 建议学生接下来在沙盒里尝试什么。
"""

#: The template and default title for each language.
_TEXTS = {"en": (_TEXT, "My lesson"), "zh": (_TEXT_ZH, "我的课程")}


def starter_lesson(lesson_id: str = "my-lesson", title: str | None = None, lang: str = "en") -> str:
    """Return the YAML of a working three-step starter lesson in `lang`, including one prediction."""
    text, untitled = _TEXTS[lang]
    return text.format(id=lesson_id, title=title or untitled)
