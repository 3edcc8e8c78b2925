"""Checks of the sentences about settings, and about the elections that they cause."""

from itertools import takewhile
from statistics import mean

from tests.story.oracle_clauses import checks
from tests.story.oracle_facts import Step, leaders


def _wait(step: Step, node: str, timer: str = "election") -> tuple[int, list[Step]]:
    """Return how many milliseconds a node's expired timer ran, and the steps in that time."""
    start = next(next(step.earlier()).so_far("timer_set", node, name=timer))
    steps = takewhile(lambda each: each.all_events[0].seq > start.seq, step.earlier())
    return round((step.all_events[0].time - start.time) / 1000), list(steps)


def _losses(steps: list[Step]) -> list[tuple[str, str]]:
    drops = (each.data for step in steps for each in step.find("message_dropped", why="loss"))
    return [(each["from"], each["to"]) for each in drops]


@checks("cause.lost", "cause.late")
def misses_heartbeats(c):
    yield c.step.find("timer_fired", c.node, name="election"), "it does not time out"
    yield c.leader in leaders(c.step.after), "that node does not lead"
    yield not c.step.is_cut(c.leader, c.node), "the link is cut"
    if c.name == "cause.lost":
        yield (c.leader, c.node) in _losses(_wait(c.step, c.node)[1]), "nothing was lost"
    else:
        flights = [m for m in c.step.pending.values() if (m["from"], m["to"]) == (c.leader, c.node)]
        times = [round((m["arrives"] - m["sent"]) / 1000) for m in flights if not m["lost"]]
        yield c.latency in times, f"the messages take {times}"


@checks("cause.latency")
def gives_up_too_soon(c):
    def latency(source, target):
        own = c.step.after["links"].get(f"{source}>{target}", {}).get("latency")
        start = c.step.run.sim.event_log[0].data["command"]["start"]
        return mean(own) / 1000 if own else mean(start["timing"]["latency"])

    yield c.step.before["nodes"][c.node]["state"] != "follower", "it awaited no replies"
    yield c.timeout == _wait(c.step, c.node)[0] <= c.trip, "that was not its timeout"
    yield c.step.reaches_majority(c.node), "it reaches no majority"
    peers = c.step.receivers(c.node) - {c.node}
    trips = {peer: round(latency(c.node, peer) + latency(peer, c.node)) for peer in peers}
    faster = {peer for peer in peers if trips[peer] < c.trip}
    yield c.trip in trips.values(), f"the round trips are {trips}"
    yield not c.step.is_majority(c.node, {c.node, *faster}), f"{faster} reply sooner"


@checks("cause.removed")
def was_removed(c):
    commits = (entry for step in c.step.earlier() for _, entry in step.commits)
    changes = {each["index"]: each["configuration"] for each in commits if "configuration" in each}
    yield changes and c.node not in changes[max(changes)]["members"], "it is a member"
    own = c.step.node(c.node)
    yield c.node in (*own["members"], *(own["oldMembers"] or ())), "it knows"


@checks("step_down.lost")
def loses_replies(c):
    node = c.recall("node")
    losses = [ends for ends in _losses(_wait(c.step, node, "check_quorum")[1]) if node in ends]
    yield c.count == len(losses), f"the losses are {losses}"


@checks("settings.latency", "settings.latency.default", "settings.loss", "settings.duplicate")
def changes_network(c):
    def values(view):
        return {link: each[name] for link, each in view["links"].items() if each[name]}

    name = c.name.split(".")[1]
    yield values(c.step.before) != values(c.step.after), "that has not changed"
    value = c.step.find("link_changed")[0].data[name]
    if c.name == "settings.latency.default":
        yield value is None, f"it is {value}"
    elif name == "latency":
        yield {float(ms) * 1000 for ms in c.value.params.values()} == {*value}, f"it is {value}"
    else:
        yield float(c.value.rstrip(" %")) == round(100 * value, 4), f"it is {value}"


@checks("settings.client")
def sets_up_client(c):
    policy = c.step.all_events[0].data["command"]["client"]
    yield policy["client"] not in c.step.after["clients"], "the client has sent a request"
    yield policy.get("patience") != 0, "it does not retry"


@checks("settings.same")
def changes_nothing(c):
    yield c.step.before == c.step.after, "something changes"


@checks("settings.timers")
def keeps_timers(c):
    for name in ("election", "heartbeat"):
        yield not c.step.find("timer_set", name=name), "a timer restarts"
