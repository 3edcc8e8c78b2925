"""The page's one-sentence answers to "Why?" are true of the simulator's runs."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from raftviz import Simulation
from raftviz.server.room.diagnosis import serialize_wait
from raftviz.server.wire.serialize import wire_event
from tests.campaigns import campaign, sweep
from tests.explanations.continuations import Future
from tests.explanations.scenarios import PROTOCOLS, moments

pytestmark = pytest.mark.integration

SETTLE = {"settle": True}
ELECT = ({"timeout": "node1"}, SETTLE)
WRITE = {"write": {"key": "x", "value": 1, "to": "node1"}}
HERE = Path(__file__).parent
KEYS = {
    key.removeprefix("why.answer.")
    for key in json.loads((HERE.parents[1] / "static/words/en.json").read_text("utf-8"))
    if key.startswith("why.answer.")
}


def failover(protocol, fault="isolate", **options):
    """Yield a run in which an isolated or paused leader is replaced, after each command."""
    sim = Simulation(protocol=protocol, nodes=5, seed=1, timers="auto", options=options)
    sim.do({"advance": 500})
    (leader,) = (name for name, node in sim.view()["nodes"].items() if node["state"] == "leader")
    write = {"write": {"key": "x", "value": 1, "to": leader}}
    for command in (write, {"advance": 100}, {fault: leader}, write, {"advance": 30}):
        sim.do(command)
        yield sim
    repair = {"heal": True} if fault == "isolate" else {"resume": leader}
    for command in ({"advance": 600}, repair, {"advance": 100}):
        sim.do(command)
        yield sim


def scripted(*commands, **settings):
    """Yield the end of a run of five nodes."""
    sim = Simulation(nodes=5, seed=1, **settings)
    for command in commands:
        sim.do(command)
    yield sim


def summaries(run, kind):
    """Return the name and the parameters of the summary of each event of a kind that has one."""
    ((sim, page),) = ask_page([run])
    return [
        (each["summary"][0].removeprefix("why.answer."), each["summary"][1])
        for each in page["answers"]
        if each["summary"] and sim.events[each["seq"] - 1].kind == kind
    ]


def named(text):
    return set(re.findall(r"node\d+", text))


def ask_page(runs):
    """Play each run, and return its simulation with the page's answers."""
    sims, requests = [], []
    for run in runs:
        waits = []
        for sim in run:
            if any(each["outcome"] == "waiting" for each in sim.view()["clients"].values()):
                found = (each for each in sim.waiting() if each.about[0] == "client")
                waits += [(len(sim.events), serialize_wait(each)) for each in found]
        events = [wire_event(each, lambda seq, log=sim.events: log[seq - 1]) for each in sim.events]
        sims.append(sim)
        requests.append({"protocol": sim.protocol, "events": events, "waits": waits})
    output = subprocess.run(
        ["node", HERE / "answers.mjs"],
        input=json.dumps(requests).encode(),
        stdout=subprocess.PIPE,
        check=True,
    ).stdout
    return zip(sims, json.loads(output), strict=True)


def received(sim, event, since=0):
    """Return the messages that an event's node had received by then, after the event `since`."""
    earlier = sim.events[since : event.seq]
    return [e.data for e in earlier if e.kind == "message_delivered" and e.node == event.node]


def is_silenced(view, source, target):
    node = view["nodes"][source]
    return (
        node["crashed"] or node["paused"] or view["links"].get(f"{source}>{target}", {}).get("cut")
    )


def voters_of(view, node):
    options = view["options"]
    if "acceptors" in options:
        return set(options["acceptors"] or view["nodes"])
    members = view["nodes"][node].get("members", view["nodes"])
    return set(members) - {*(options.get("learners") or ()), *(options.get("observers") or ())}


def stopped_hearing(sim, event, said):
    """The node followed that leader, which was then out of reach or silent for a whole timeout."""
    timer = next(
        each
        for each in reversed(sim.events[: event.seq])
        if (each.kind, each.node, each.data.get("name")) == ("timer_fired", event.node, "election")
    )
    view = sim.view_at(timer.seq - 1)
    followed = view["nodes"][event.node]
    heard = [
        each
        for each in received(sim, timer, since=timer.cause)
        if (each["from"], each["term"], each["reply"]) == (said["leader"], followed["term"], False)
    ]
    has_expired = sim.events[timer.cause - 1].kind == "timer_set" and not heard
    return followed["leader"] == said["leader"] and (
        has_expired or is_silenced(view, said["leader"], event.node)
    )


def won(sim, event, said):
    """Exactly that many of the voters backed the node in this term."""
    voters = voters_of(sim.view_at(event.seq), event.node)
    backers = {event.node} | {
        each["from"]
        for each in received(sim, event)
        if each["term"] == event.data["term"]
        and each["type"] in ("RequestVote", "Prepare")
        and (each.get("voteGranted") or each.get("promised"))
    }
    return (said["count"], said["of"]) == (len(backers & voters), len(voters))


def latest(sim, event, kind, **data):
    """Return the node's latest event of a kind with these fields, up to and including `event`."""
    return next(
        each
        for each in reversed(sim.events[: event.seq])
        if (each.kind, each.node) == (kind, event.node) and data.items() <= each.data.items()
    )


def term_in(said):
    return int(said["term"].split()[-1])


def overtaken(sim, event, said):
    """The leader stepped down on a message from that peer, of that term or a later one."""
    message = sim.events[latest(sim, event, "role_changed").cause - 1]
    before = sim.view_at(message.seq - 1)["nodes"][event.node]
    is_newer = before["term"] < term_in(said) <= message.data["term"]
    return before["state"] == "leader" and message.data["from"] == said["peer"] and is_newer


def deposed(sim, event, said):
    return received(sim, event)[-1]["term"] == term_in(said)


def election_in(sim, event, said):
    """Return the earlier event in which that leader won that term, or None."""
    wanted = ("role_changed", said["leader"], "leader", term_in(said))
    found = (
        each
        for each in sim.events[: event.seq]
        if (each.kind, each.node, each.data.get("to"), each.data.get("term")) == wanted
    )
    return next(found, None)


def is_partitioned(view, node, others):
    """Return whether every link between `others` and the remaining nodes is cut."""
    pairs = [(near, far) for near in view["nodes"].keys() - others for far in others]
    links = [view["links"].get(key, {}) for a, b in pairs for key in (f"{a}>{b}", f"{b}>{a}")]
    return node not in others and bool(links) and all(link.get("cut") for link in links)


def elected_across_partition(sim, event, said):
    view, others = sim.view_at(election_in(sim, event, said).seq), named(said["others"])
    return said["leader"] in others and is_partitioned(view, event.node, others)


def cut_off(sim, event, said):
    """The leader's quorum check failed while its side of a partition had no quorum."""
    change, others = latest(sim, event, "role_changed"), named(said["others"])
    view = sim.view_at(change.seq)
    voters = voters_of(view, event.node)
    return (
        change.data["why"] in ("check_quorum", "no_quorum")
        and is_partitioned(view, event.node, others)
        and len(voters - others) < commit_quorum(view, voters)
    )


def commit_quorum(view, voters):
    return view["options"].get("commit_quorum") or len(voters) // 2 + 1


def commit_of(sim, event, said):
    """Return the view at the commit behind an event, and the entry whose copies are counted."""
    if event.kind == "chosen":
        commit, index = event, event.data["index"]
    else:
        commit = latest(sim, event, "index_changed", what="commitIndex")
        index = commit.data["to"]
    view = sim.view_at(commit.seq)
    log = {each["index"]: each for each in view["nodes"][event.node]["log"]}
    if event.kind in ("applied", "client_reply"):
        own = latest(sim, event, "applied").data["index"]
        if sim.protocol.endswith("paxos") or log[own]["term"] == log[index]["term"]:
            index = own
    for key, value in log[index].get("set", {}).items():
        assert said["entry"] == f"{key}={value}"
    return view, log[index]


def stored(sim, event, said):
    """The named nodes are voters that have the entry, and they are that large a quorum."""
    (view, entry), nodes = commit_of(sim, event, said), named(said["nodes"])
    groups = [(voters_of(view, event.node), said["count"], said["of"])]
    if old := view["nodes"][event.node].get("oldMembers"):
        groups.append((set(old), said["oldCount"], said["oldOf"]))
    holders = [view["nodes"][each] for each in nodes]
    return (
        nodes <= set().union(*(voters for voters, _, _ in groups))
        and all(
            len(nodes & voters) == count >= commit_quorum(view, voters) and len(voters) == of
            for voters, count, of in groups
        )
        and all(
            entry["index"] <= (node["snapshot"] or {"index": 0})["index"]
            or any(
                (each["index"], each.get("set")) == (entry["index"], entry.get("set"))
                for each in node["log"]
            )
            for node in holders
        )
    )


def accepted(sim, event, said):
    """Each named acceptor accepted a value for the slot in that ballot."""
    _, entry = commit_of(sim, event, said)
    return named(said["nodes"]) <= {
        each.node
        for each in sim.events[: event.seq]
        if each.kind == "accepted"
        and (each.data["index"], each.data["term"]) == (entry["index"], term_in(said))
    }


def is_earlier(sim, event, said):
    _, entry = commit_of(sim, event, said)
    return latest(sim, event, "applied").data["index"] < entry["index"]


def applied(sim, event, said):
    message = received(sim, event)[-1]
    announced = message.get("leaderCommit") or message.get("commitIndex")
    return message["from"] == said["peer"] and announced >= event.data["index"]


def learned(sim, event, said):
    """The last message was from that peer, and reported the slot as chosen or carried its value."""
    message, index = received(sim, event)[-1], event.data.get("index") or event.data["to"]
    slots = [message.get("chosen") or 0]
    if message["type"] != "Accept":
        slots += [each["index"] for each in message["entries"]]
    return message["from"] == said["peer"] and max(slots) >= index


def confirmed(sim, event, said):
    """The node has committed and applied the write that it answers."""
    node, asked = (
        sim.view_at(event.seq)["nodes"][event.node],
        (said["client"], event.data["serial"]),
    )
    request = next(
        each.data["request"]
        for each in sim.events
        if each.kind == "client_request" and (each.data["client"], each.data["serial"]) == asked
    )
    return said["entry"] == f"{request['key']}={request['value']}" and any(
        each.data["entry"].get("set") == {request["key"]: request["value"]}
        and node["commitIndex"] >= each.data["index"]
        for each in sim.events[: event.seq]
        if (each.kind, each.node) == ("applied", event.node)
    )


CLAIMS = {
    "silence": [stopped_hearing],
    "votes": [won],
    "promises": [won],
    "votes.silence": [won, stopped_hearing],
    "promises.silence": [won, stopped_hearing],
    "deposed": [overtaken, deposed],
    "deposed.elected": [overtaken, election_in],
    "deposed.partition": [overtaken, election_in, elected_across_partition],
    "cutOff": [cut_off],
    "applied": [applied],
    "applied.chosen": [learned],
    "learned": [learned],
    "committed": [stored],
    "committed.earlier": [stored, is_earlier],
    "committed.joint": [stored],
    "confirmed": [stored, confirmed],
    "chosen": [stored, accepted],
    "chosen.confirmed": [stored, accepted, confirmed],
}


def check_waiting(sim, seq, wait, said):
    """The named nodes are out of reach, and no quorum remains without them."""
    view, node, peers = sim.view_at(seq), said["node"], named(said["peers"])
    assert all(is_silenced(view, each, node) or is_silenced(view, node, each) for each in peers)
    voters = voters_of(view, node)
    assert said["needed"] == commit_quorum(view, voters) > len(voters - peers)
    future = Future(sim.fork(seq))
    future.do({"settle": True})
    assert future.cluster.clients[wait["about"][1]].outcome != "ok"


def check_answers(runs):
    """Check every answer in `runs`, and return the names of the summaries that occurred."""
    seen = set()
    for sim, page in ask_page(runs):
        for answer in page["answers"]:
            event, steps = sim.events[answer["seq"] - 1], answer["steps"]
            assert steps == sorted(set(steps)) and steps[-1] == event.seq
            quorum = named(answer["summary"][1].get("nodes", "")) if answer["summary"] else set()
            assert len(steps) - len(answer["votes"]) - len(quorum) <= 7
            if answer["summary"]:
                key, said = answer["summary"]
                seen.add(name := key.removeprefix("why.answer."))
                assert said["node"] == event.node
                assert all(claim(sim, event, said) for claim in CLAIMS[name]), (sim, answer)
        for each in page["waiting"]:
            if each["summary"]:
                seen.add("waiting")
                check_waiting(sim, each["seq"], each["wait"], each["summary"][1])
    return seen


def random_runs(seeds, length):
    return [
        (sim for _, sim in moments(protocol, seed, length))
        for protocol in PROTOCOLS
        for seed in seeds
    ]


def test_every_summary_occurs_and_is_true():
    runs = [failover(name) for name in ("raft", "multipaxos", "zab")]
    second = ({"timeout": "node2"}, SETTLE, {"write": {"key": "y", "value": 2, "to": "node2"}})
    runs += [
        failover("raft", fault="pause"),
        scripted(WRITE, SETTLE, protocol="paxos"),
        scripted(*ELECT, {"timeout": "node2"}, SETTLE),
        scripted(*ELECT, WRITE, {"deliver": {"to": "node2"}}, {"crash": "node1"}, *second, SETTLE),
        scripted(*ELECT, {"remove_node": "node5"}, SETTLE, options={"membership": "joint"}),
    ]
    assert check_answers(runs + random_runs([1], 15)) == KEYS


@pytest.mark.parametrize("protocol", campaign(PROTOCOLS, fast=2))
def test_reply_to_a_write_names_the_quorum_and_lists_its_copies(protocol):
    start = () if protocol == "paxos" else ({"advance": 500},)
    (sim,) = scripted(*start, protocol=protocol, timers="auto")
    sim.do({"write": {"key": "x", "value": 1, "to": sim.leader if start else "node1"}})
    sim.do({"advance": 100})
    ((_, page),) = ask_page([[sim]])
    (reply,) = (e for e in page["answers"] if sim.events[e["seq"] - 1].kind == "client_reply")
    said = reply["summary"][1]
    assert (len(named(said["nodes"])), said["count"], said["of"]) == (3, 3, 5)
    steps = [sim.events[seq - 1] for seq in reply["steps"]]
    assert {e.node for e in steps if e.kind in ("log_appended", "accepted")} >= named(said["nodes"])


def test_quorum_leaves_out_learners():
    run = scripted(*ELECT, WRITE, SETTLE, options={"learners": ["node2", "node3"]})
    ((_, said),) = summaries(run, "client_reply")
    assert (said["count"], said["of"]) == (2, 3)
    assert named(said["nodes"]) < {"node1", "node4", "node5"}


def test_no_quorum_is_named_if_a_counted_node_has_lost_the_entry():
    copies = [{"deliver": {"to": each}} for each in ("node2", "node3")]
    counted = {"deliver": {"from": "node2"}}
    run = list(
        scripted(*ELECT, WRITE, *copies, counted, {"wipe": "node2"}, {"deliver": {"from": "node3"}})
    )
    assert run[0].state("node1")["commitIndex"] == 1
    assert summaries(run, "client_reply") == []


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_deposed_leader_is_traced_to_the_partition_and_the_election(protocol):
    ((sim, page),) = ask_page([failover(protocol)])
    reply = next(
        e for e in page["answers"] if sim.events[e["seq"] - 1].data.get("why") == "stepped_down"
    )
    assert reply["summary"][0] == "why.answer.deposed.partition"
    fault, election, repair = (sim.events[seq - 1].data for seq in reply["steps"][:3])
    assert (
        "isolate" in fault["command"] and election["to"] == "leader" and "heal" in repair["command"]
    )


def test_one_cut_link_is_not_called_a_partition():
    cut = {"cut": ["node1", "node2"]}
    run = scripted(
        *ELECT,
        {"pause": "node1"},
        cut,
        {"timeout": "node2"},
        SETTLE,
        {"resume": "node1"},
        {"heartbeat": "node1"},
        SETTLE,
    )
    names = {name for name, said in summaries(run, "role_changed") if "peer" in said}
    assert names == {"deposed.elected"}


@pytest.mark.parametrize("seeds", sweep([0], [3, 1001]))
def test_summaries_are_true_in_random_runs(seeds):
    assert check_answers(random_runs(seeds, 40))
