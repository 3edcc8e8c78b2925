"""The beats of changed settings, which leave out any value that a command only repeats."""

from collections.abc import Mapping

from raftviz.engine.core.clients import DEFAULT_CLIENT
from raftviz.engine.core.events import Event
from raftviz.engine.core.network import PERFECT
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.cluster_options import TIMEOUTS, TIMERS
from raftviz.explain.narrate.commands import describe_command, format_link_setting
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.notable import narrate
from raftviz.explain.story.scene import Scene
from raftviz.i18n.narration import Sentence

_TIMER_OPTIONS = (TIMEOUTS, "heartbeat_interval")


def commanded(scene: Scene, event: Event, data: ev.Command) -> Beat | None:
    """Tell what an `option`, `network` or `link` command changes, or that a client is new."""
    ((name, argument),) = data["command"].items()
    if name == "option":
        said = _options(scene, is_for_node="node" in argument)
    elif name == "network":
        changed = _changed_link_settings(scene, argument)
        said = [_network_setting(scene, *each) for each in changed.items()]
    elif name == "link":
        changed = _changed_link_settings(scene, argument)
        ends = {"from": argument["from"], "to": argument["to"]}
        said = [describe_command({"link": ends | changed})] if changed else []
    elif name == "client" and argument.get("patience") != 0 and _is_new(scene, argument["client"]):
        said = [scene.say("settings.client")]
    else:
        return None
    if not said and TIMERS in argument:
        return None
    about = next((each for each in scene.step if each.kind == ev.OPTION_CHANGED), event)
    nodes = (about.node,) if about.node else ()
    return Beat("event", about.seq, nodes, tuple(said or [scene.say("settings.same")]))


def _is_new(scene: Scene, client: str) -> bool:
    """Return whether the stage has yet to draw a client, so that its name would mean nothing."""
    return client not in (scene.view_before["clients"] or [DEFAULT_CLIENT])


def _options(scene: Scene, is_for_node: bool) -> list[Sentence]:
    said: list[Sentence] = []
    affects_timers = False
    for event in (each for each in scene.step if each.kind == ev.OPTION_CHANGED):
        scene.covered.add(event.seq)
        scene.told.add(event.seq)
        # Once every node has the same value, a second event makes it the cluster's.
        is_echo = is_for_node and not event.node
        if not is_echo and any(old != new for _, old, new in event.changes):
            is_switch = event.data["name"] == TIMERS
            said += _timer_switch(event) if is_switch else narrate(event, scene.lookup).said
            affects_timers |= event.data["name"] in _TIMER_OPTIONS
    # A command that also switches to manual or automatic timers restarts them.
    if affects_timers and TIMERS not in scene.step[0].data["command"]["option"]:
        said.append(scene.say("settings.timers"))
    return said


def _timer_switch(event: Event) -> list[Sentence]:
    """Tell a switch to manual timers, and one back. Play starting a lesson's timers is neither."""
    _, old, new = event.changes[0]
    return [describe_command({"option": {TIMERS: new}})] if "manual" in (old, new) else []


def _changed_link_settings(scene: Scene, settings: Mapping[str, object]) -> dict[str, object]:
    """Return those of a command's settings that are new on at least one link."""
    changed: set[str] = set()
    for event in (each for each in scene.step if each.kind == ev.LINK_CHANGED):
        _, old, _ = event.changes[0]
        before = old or PERFECT.view()
        changed.update(name for name, value in before.items() if event.data[name] != value)
    return {name: value for name, value in settings.items() if name in changed}


def _network_setting(scene: Scene, name: str, value: object) -> Sentence:
    if value == "usual":
        return scene.say("settings.latency.default")
    return scene.say(f"settings.{name}", value=format_link_setting(name, value))
