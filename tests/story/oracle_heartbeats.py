"""The oracle's rules for blaming heartbeats: whenever they are the cause, and never otherwise."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Any

from raftviz.engine.core.events import Event
from tests.story.oracle_clauses import Clause, checks
from tests.story.oracle_facts import Step, leaders


def early_timeout(step: Step) -> dict[str, Any] | None:
    """Return the facts of a follower's timeout between two heartbeats, if the step has one."""
    changes = step.find("role_changed", from_="follower")
    if not changes or not step.find("timer_fired", changes[0].node, name="election"):
        return None
    node, now = changes[0].node, changes[0].time
    leader = step.before["nodes"][node]["leader"]
    terms = {each: step.node(each)["term"] for each in leaders(step.after)}
    if leader not in terms or terms[leader] < max(terms.values()):
        return None
    is_cut = step.is_cut(leader, node) or step.is_cut(node, leader)
    if is_cut or step.node(leader)["paused"] or step.node(leader)["stalled"]:
        return None
    beats = step.so_far("timer_set", leader, name="heartbeat")
    beat = next(beats)
    reset = next(each for each in step.earlier() if each.find("timer_set", node, name="election"))
    timer = reset.find("timer_set", node, name="election")[-1]
    if timer.data["due"] != now or (beat.data["due"] or -1) < now:
        return None
    heard = {_message_id(each) for each in reset.find("message_delivered", node)}
    sent = next((e for e in step.so_far("message_sent", leader) if _message_id(e) in heard), None)
    if not sent:
        return None
    if sent.time < beat.time:
        # The next heartbeat is on its way. It must be the only one, and about as fast as the last.
        latest, beat = beat, next(beats, None)
        if not beat or beat.time > sent.time or beat.data["due"] != latest.time:
            return None
        flights = [m for m in step.pending.values() if (m["from"], m["to"]) == (leader, node)]
        flights = [each for each in flights if not each["lost"]]
        slowest = timer.time - sent.time + (latest.time - beat.time) / 10
        if not any(
            m["sent"] == latest.time and m["arrives"] - m["sent"] <= slowest for m in flights
        ):
            return None
    return {
        "node": node,
        "leader": leader,
        "timeout": round((now - timer.time) / 1000),
        "interval": round((beat.data["due"] - beat.time) / 1000),
        "is_fast": now - timer.time < timer.payload.low_us,
    }


def _message_id(event: Event) -> str:
    return next(path[1] for path, _, _ in event.changes if path[0] == "messages")


def since_action(step: Step) -> list[Step]:
    """Return the earlier steps back to the user's last action, including that one."""
    found = []
    for each in () if step.is_action else step.earlier():
        found.append(each)
        if each.is_action:
            break
    return found


def is_told_twice(step: Step, told: Sequence[Clause], stem: str, **facts: object) -> bool:
    """Return whether two sentences with these facts have been told since the user's last action."""
    similar = [each for each in told if each.name.startswith(stem)]
    numbers = {each.number for each in since_action(step)} if similar else ()
    similar = [each for each in similar if each.step.number in numbers]
    return sum(all(c.recall(name) == fact for name, fact in facts.items()) for c in similar) >= 2


def told_since_change(step: Step, told: list[Clause]) -> list[Clause]:
    """Return the clauses since the user's last change of the latency, the loss or the timing."""
    changes = {"start", "network", "link", "delay", "clock", "option"}
    change = next(e for e in step.so_far("command") if changes.intersection(e.data["command"]))
    return [each for each in told if each.step.seq >= change.seq]


def summed_up_leader(step: Step) -> str | None:
    """Return the last winner if three have won since an action, so that a summary stands for more."""
    winners = _winners(step)
    return winners[0] if len(winners) >= 3 else None


def keeps_winning(step: Step, node: str) -> bool:
    """Return whether a node has won the last three elections, so that it is not a new leader."""
    return _winners(step)[:3] == [node] * 3


def _winners(step: Step) -> list[str]:
    """Return the winners since the last action that is not a request, the latest first."""
    winners = []
    for each in (step, *step.earlier()):
        if each is not step:
            winners += [event.node for event in each.find("role_changed", to="leader")]
        if each.is_action and not each.find("client_request"):
            break
    return winners


def _since_election(step: Step) -> list[Step]:
    return [*takewhile(lambda each: not each.find("role_changed", to="leader"), step.earlier())]


def _states(clause: Clause, facts: dict[str, Any] | None) -> bool:
    said = {**clause.sentence.params, "is_fast": clause.name.endswith(".clock")}
    return facts is not None and said.items() <= facts.items()


@checks("heartbeats", "heartbeats.clock")
def times_out_early(c):
    yield _states(c, early_timeout(c.step)), f"the early timeout is {early_timeout(c.step)}"
    yield c.timeout <= c.interval, "the timeout outlasts the interval"


@checks("heartbeats.narrow")
def times_out_narrowly(c):
    facts = early_timeout(c.step) or {}
    yield c.sentence.params.items() <= facts.items(), f"the early timeout is {facts}"


@checks("step_down.heartbeats")
def checks_too_often(c):
    node, before = c.recall("node"), next(c.step.earlier())
    for name, said in (("heartbeat", c.interval), ("check_quorum", c.period)):
        timer = next(before.so_far("timer_set", node, name=name))
        yield said == round((timer.data["due"] - timer.time) / 1000), f"wrong {name} timer"
    yield c.interval > c.period and c.step.reaches_majority(node), "that is not the cause"


@checks("heartbeats.earlier", "heartbeats.earlier.clock")
def timed_out_early(c):
    found = [*filter(None, map(early_timeout, _since_election(c.step)))]
    yield any(_states(c, each) for each in found), f"the early timeouts are {found}"


def untold_heartbeats(
    step: Step, clauses: list[Clause], told: list[Clause]
) -> Iterator[tuple[str, str]]:
    """Yield an early timeout that the story neither tells nor sums up at the next election."""
    if any(each.name in ("elected.changing", "elected.again") for each in clauses):
        facts = next(filter(None, map(early_timeout, _since_election(step))), None)
        is_told = False
    elif facts := early_timeout(step):
        recent = takewhile(lambda each: not each.is_action, step.earlier())
        is_changing = sum(bool(each.find("role_changed", to="leader")) for each in recent) >= 2
        first = step.number - len(_since_election(step))
        own = (each for each in told if each.step.number >= first)
        is_told = is_changing or any(each.name.startswith("heartbeats") for each in own)
    if not facts or is_told:
        return
    if not any(each.name.startswith("heartbeats") for each in told_since_change(step, told)):
        yield "untold heartbeats", str(facts)
