"""Checks of the sentences about writes, reads and lost entries."""

from itertools import takewhile

from raftviz.i18n.narration import Sentence
from tests.story.oracle_clauses import Clause, checks, listed, named, short_name
from tests.story.oracle_facts import Entry, Step, leaders, log, snapshot_index, write_label

COMMITS = (
    *(f"commit{count}{ok}" for count in ("", ".counted", ".plain") for ok in ("", ".ok")),
    "commit.also",
    "chosen.waits",
)
LOSSES = tuple(
    f"lost{fate}{number}" for fate in ("", ".committed", ".plain") for number in ("", ".several")
)
REMOVALS = ("replace", "delete", "drop")


def _request(step: Step, reply) -> dict:
    """Return the operation that a reply answers."""
    fields = {name: reply.data[name] for name in ("client", "serial")}
    return next(step.so_far("client_request", **fields)).data["request"]


def _unanswered(step: Step, node: str | None) -> list:
    """Return the requests that a node has got since its last start, and had not answered before a step."""
    start = next((each.seq for each in step.so_far("restarted", node)), 0)
    events = (event for each in step.earlier() for event in reversed(each.events))
    latest = {}
    for event in (each for each in events if each.seq > start and each.node == node):
        if event.kind in ("client_request", "client_reply"):
            latest.setdefault((event.data["client"], event.data["serial"]), event)
    return [each for each in reversed(latest.values()) if each.kind == "client_request"]


def _answered(step: Step, node: str | None, outcome: str) -> list[Entry]:
    """Return the writes that get an outcome in this step, as entries without a position."""
    replies = step.find("client_reply", node, outcome=outcome)
    if outcome == "unknown" and step.find("crashed", node):
        replies = [*_unanswered(step, node), *replies]
    by_request = {(each.data["client"], each.data["serial"]): each for each in replies}
    if outcome == "unknown":
        for each in step.so_far("client_reply", outcome="ok"):
            by_request.pop((each.data["client"], each.data["serial"]), None)
    requests = [_request(step, each) for each in by_request.values()]
    return [{"set": {each["key"]: each["value"]}} for each in requests if each["op"] == "set"]


def _added(step: Step, node: str) -> list[Entry]:
    kinds = ("log_appended", "accepted", "proposed", "learned")
    return [each.data["entry"] for kind in kinds for each in step.find(kind, node)]


def open_entries(step: Step, node: str) -> list[Entry]:
    """Return the entries that a node does not yet know to be committed or chosen."""
    state = step.node(node)
    return [each for each in log(step.after, node) if each["index"] > state["commitIndex"]]


def decided(step: Step, node: str) -> list[Entry]:
    """Return the entries that a node commits, or marks as chosen, in this step."""
    if step.run.is_paxos:
        marked = {each.data["index"] for each in step.find("chosen", node)}
        if marked and step.run.is_standard:
            return [e for each, e in step.commits if each == node and e["index"] >= min(marked)]
    return [entry for each, entry in step.commits if each == node]


def told_commits(c: Clause) -> list[Entry]:
    """Return the entries that a sentence says are committed, or none if that is false."""
    pool = decided(c.step, c.recall("node"))
    told = [e for each in c.previous if each.name in COMMITS for e in told_commits(each)]
    rest = [each for each in pool if each not in told]
    term = c.step.node(c.recall("node"))["term"]
    own = [each for each in rest if each["term"] == term]
    run = c.step.run
    new = [each for each in rest if run.committed[run.identity(each)] == c.step.number]
    return named(c.entries, rest) or named(c.entries, own) or named(c.entries, new)


def told_removals(c: Clause) -> list[Entry]:
    """Return the entries that the sentence's or the moment's `entries` name, among the removed."""
    step = c.step
    removed = [entry for node in step.after["nodes"] for entry in step.removed(node)]
    return named(c.recall("entries"), step.lost) or named(c.recall("entries"), removed)


@checks("unknown", "unknown.count", "unknown.several", "unknown.several.count")
def unknown(c):
    writes = _answered(c.step, c.recall("node"), "unknown")
    is_named = c.count == len(writes) if c.name.endswith(".count") else named(c.entries, writes)
    yield is_named, f"the unknown outcomes are {writes}"
    replies = c.step.find("client_reply", c.recall("node"), outcome="unknown")
    clients = {each.data["client"] for each in (*replies, *_unanswered(c.step, c.recall("node")))}
    yield "several" not in c.name or len(clients) > 1, f"the only client is {clients}"


@checks("unknown.same")
def unknown_same(c):
    writes = _answered(c.step, c.recall("node"), "unknown")
    yield len(writes) == 1 and named(c.recall("entries"), writes), f"unknown are {writes}"


@checks("redirect.write")
def redirected_write(c):
    rejected = _answered(c.step, None, "failed")
    yield named(c.entry, rejected), f"the rejected writes are {rejected}"


@checks("read.asked", "read.waits")
def read_begins(c):
    requests = [each.data for each in c.step.find("client_request", c.node)]
    reads = [
        each for each in requests if each["request"].items() >= {"op": "read", "key": c.key}.items()
    ]
    yield reads, "it gets no such read"
    yield c.node in leaders(c.step.after), "it is not a leader"
    yield (
        not c.step.find(
            "client_reply", c.node, client=reads[0]["client"], serial=reads[0]["serial"]
        ),
        "it answers at once",
    )
    if c.name == "read.waits":
        state = c.step.node(c.node)
        done = [each for each in log(c.step.after, c.node) if each["index"] <= state["commitIndex"]]
        terms = {each["term"] for each in (*done, state["snapshot"]) if each}
        yield state["term"] not in terms, "it has committed an entry of its term"
    elif c.step.run.sim.protocol != "raft":
        yield any("noop" in each for each in _added(c.step, c.node)), "it proposes no no-op"
    else:
        yield (
            c.step.find("message_sent", c.node) or c.step.node(c.node)["stalled"],
            "it asks no node",
        )


@checks("read.waits.follower")
def follower_read_begins(c):
    requests = (each.data["request"] for each in c.step.find("client_request", c.node))
    yield any((each["op"], each["key"]) == ("read", c.key) for each in requests), "no such read"
    yield c.step.find("message_sent", c.node, to=c.leader), "it does not ask that node"
    yield lacks_own_entry(c.step, c.leader), "that leader has an entry of its term"


@checks("no_noop")
def no_noop(c):
    yield lacks_own_entry(c.step, c.node), "it is not a leader without an entry of its term"
    yield not lacks_majority(c.step, c.node), "it would wait with a no-op too"
    waits = ("inherited", "inherited.safe", "read.waits", "read.waits.follower", "stranded")
    yield c.previous[-1].name in waits, "no sentence says what takes a write"


def lacks_majority(step: Step, node: str) -> bool:
    """Return whether a Raft node needs a plain majority, and too few members can answer it."""
    state = step.node(node)
    members = state["members"]
    if not step.run.sim.quorums.are_majorities or state["oldMembers"] or node not in members:
        return False
    answering = [
        name
        for name, other in step.after["nodes"].items()
        if name in members
        and not (other["crashed"] or other["paused"] or other["stalled"])
        and not (step.is_cut(node, name) or step.is_cut(name, node))
    ]
    return len(answering) <= len(members) // 2


def lacks_own_entry(step: Step, node: str) -> bool:
    """Return whether a node is a Raft leader without any entry from its own term."""
    state = step.node(node)
    terms = {each["term"] for each in (*state["log"], state["snapshot"]) if each}
    is_raft = step.run.sim.protocol == "raft"
    return is_raft and node in leaders(step.after) and state["term"] not in terms


@checks("read")
def read(c):
    value = None if isinstance(c.value, Sentence) else int(c.value)
    replies = c.step.find("client_reply", c.node, outcome="ok")
    fits = [
        each.data["why"]
        for each in replies
        if each.data["value"] == value and _request(c.step, each)["key"] == c.key
    ]
    yield {"read_index", "log"}.intersection(fits), f"it replies {[e.data for e in replies]}"


@checks("read.stale")
def stale_read(c):
    step = c.step
    stored = (each for node in step.after["nodes"] for each in log(step.after, node))
    later = (each for each in stored if each["index"] > step.node(c.node)["commitIndex"])
    missed = named(c.entry, [*filter(step.was_committed, later)])
    yield missed, "it misses no such committed entry"
    ((key, value),) = missed[0]["set"].items()
    replies = step.find("client_reply", c.node, why="local")
    values = {each.data["value"] for each in replies if _request(step, each)["key"] == key}
    yield values - {value}, f"it replies {values}"


@checks("append.second", "append.burst")
def append_burst(c):
    yield c.node in leaders(c.step.after), "it is not a leader"
    writes = [each for each in open_entries(c.step, c.node) if "set" in each]
    yield len(writes) > 1 + (c.name == "append.burst"), f"its open writes are {writes}"


@checks("append", "append.plain", "append.second", "append.minority", "append.alone")
@checks("append.relayed", "append.stalled")
def append(c):
    step = c.step
    entries = named(c.entry, _added(step, c.node))
    yield entries, "it appends no such entry"
    original, *retries = step.copies(write_label(entries[0]))
    is_retry = step.run.identity(original) != step.run.identity(entries[0])
    name = short_name(c.entry.key) if isinstance(c.entry, Sentence) else None
    yield (name == "entry.retry") == is_retry, f"the original is {original}"
    yield name != "entry.original" or entries[0] not in retries, "a retry has created this entry"
    yield c.node in leaders(step.before) | leaders(step.after), "it is not a leader"
    if c.name == "append":
        sent = [
            e for each in step.find("message_sent", c.node) for e in each.data.get("entries", ())
        ]
        yield entries[0]["index"] in {each["index"] for each in sent}, "it sends it to no node"
    elif c.name == "append.stalled":
        yield step.node(c.node)["stalled"] and not step.find("message_sent", c.node), "it continues"
    elif c.name in ("append.minority", "append.alone", "append.relayed"):
        peers = set(listed(c.peers)) if c.name != "append.alone" else set()
        known = {*step.node(c.node).get("members", step.after["nodes"])}
        receivers = step.receivers(c.node) - {c.node}
        yield receivers & known <= peers <= receivers, f"its messages reach {receivers}"
        yield not step.is_majority(c.node, peers | {c.node}), "they are a majority"


@checks(*COMMITS)
def commit(c):
    node = c.recall("node")
    entries = told_commits(c)
    yield entries, f"it commits {decided(c.step, node)}"
    if c.name.endswith(".ok"):
        answered = {write_label(each) for each in _answered(c.step, node, "ok")}
        yield any(named(label, entries) for label in answered), "it replies no OK"


@checks("commit.covers")
def covers(c):
    before = next(c.step.earlier())
    known = [each for each in decided(c.step, c.recall("node")) if before.was_committed(each)]
    yield named(c.entries, known), f"it covers {known}"


@checks("commit", "commit.ok")
def confirmed(c):
    step, peers = c.step, set(listed(c.peers))
    voters, *old = step.voter_sets(c.node, step.before)
    yield c.size == len(voters) and not old, f"the voters are {voters, *old}"
    yield peers | {c.node} <= voters, f"the voters are {voters}"
    yield c.count == len(peers | {c.node}) == len(peers) + 1, "the count is wrong"
    yield 2 * c.count > c.size, "that is not a majority"
    for entry in told_commits(c):
        if step.run.is_paxos:
            tallies = step.so_far("acceptance_counted", c.node, index=entry["index"])
            heard = {each.data["from"] for each in tallies}
        else:
            matches = dict(step.before["nodes"][c.node]["matchIndex"])
            for each in step.find("index_changed", c.node, what="matchIndex"):
                matches[each.data["peer"]] = each.data["to"]
            heard = {peer for peer, index in matches.items() if index >= entry["index"]}
        yield peers <= heard, f"only {heard} confirmed {entry}"
        have = {each for each in peers if step.has_stored(each, entry)} | step.holders(entry)
        yield peers <= have, f"only {have} stored {entry}"


@checks("replied_before_cut")
def replied_before_cut(c):
    node = c.recall("node")
    for peer in c.peers:
        yield c.step.is_cut(peer, node), f"{peer} is not cut off"
        linked = next(each for each in c.step.earlier() if not each.is_cut(peer, node))
        reply = next(c.step.so_far("message_delivered", node, from_=peer))
        is_early = reply.seq <= linked.seq or str(reply.data["message"]) in linked.pending
        yield is_early, f"{peer} replied after the cut"


@checks("commit.counted", "commit.counted.ok")
def counted(c):
    step, (voters, *old) = c.step, c.step.voter_sets(c.node, c.step.before)
    yield c.size == len(voters) and not old, f"the voters are {voters, *old}"
    last = max(entry["index"] for entry in told_commits(c))
    if step.run.is_paxos:
        heard = set(next(step.so_far("chosen", c.node, index=last)).data["acceptors"])
    else:
        matches = step.node(c.node)["matchIndex"].items()
        heard = {c.node, *(peer for peer, index in matches if index >= last)}
    yield c.count == len(heard & voters), f"it counts {heard}"


@checks("received.promises")
def recovered(c):
    (node,) = c.nodes
    yield c.step.find("promise_counted", node), "it counts no promise"
    promises = c.step.so_far("message_delivered", node, type="Prepare", reply=True)
    reported = [entry for each in promises for entry in each.data.get("entries", ())]
    gained = [each for each in c.step.gained(node) if each in reported]
    yield named(c.entries, gained), f"the promises bring {gained}"


@checks("received.all")
def logs_match(c):
    step, nodes = c.step, c.step.after["nodes"]
    ends = {snapshot_index(state) + len(state["log"]) for state in nodes.values()}
    yield len(ends) == 1, f"the logs end at {ends}"
    for entry in (entry for node in nodes for entry in log(step.after, node)):
        yield step.holders(entry) == set(nodes), f"only {step.holders(entry)} have {entry}"


@checks("repaired")
def repaired(c):
    yield c.step.node(c.node)["leader"] == c.leader, "it follows another node"
    yield log(c.step.after, c.node) == log(c.step.after, c.leader), "their logs differ"


@checks("commit.burst", "commit.burst.ok")
def burst(c):
    step = c.step
    yield c.name == "commit.burst" or _answered(step, c.node, "ok"), "it replies no OK"
    yield decided(step, c.node), "it commits nothing"
    yield c.index == step.node(c.node)["commitIndex"] or not step.run.is_standard, "wrong index"
    steps = takewhile(lambda each: c.node in leaders(each.after), step.earlier())
    steps = [step, *steps]
    done = {entry["index"] for each in steps for node, entry in each.commits if node == c.node}
    yield done >= set(range(c.index - c.count + 1, c.index + 1)), f"as a leader it commits {done}"


@checks("learn", "learn.some")
def learn(c):
    step = c.step
    entries = named(c.entry, [entry for _, entry in step.commits])
    yield entries, "no node learns of that entry"
    index, nodes = entries[0]["index"], step.after["nodes"]
    knowing = {node for node in step.holders(entries[0]) if nodes[node]["commitIndex"] >= index}
    knew = _knew_at_commit(step, index) - {node for node, _ in step.commits}
    learners = set(listed(c.nodes)) if c.name == "learn.some" else set(nodes) - leaders(step.after)
    yield knew.isdisjoint(learners), f"{knew} knew that before"
    if c.name == "learn.some":
        yield set(listed(c.nodes)) <= knowing, f"only {knowing} know"
        followers = {n for n in knowing if nodes[n]["leader"] in leaders(step.after)}
        others = followers - leaders(step.after) - knew
        yield len(c.nodes) == 1 or set(c.nodes) >= others, f"{others} know"
    else:
        leader = max(leaders(step.after) or knowing, key=lambda node: nodes[node]["term"])
        members = set(nodes[leader].get("members", nodes))
        unaware = {node for node in members - knowing if not nodes[node]["crashed"]}
        yield not unaware, f"{unaware} do not know"


def _knew_at_commit(step: Step, index: int) -> set[str]:
    """Return the nodes whose commit index already covered `index` when a leader last reached it."""
    for each in step.earlier():
        if any(entry["index"] == index and each.is_deciding(node) for node, entry in each.commits):
            states = each.after["nodes"].items()
            return {node for node, state in states if state["commitIndex"] >= index}
    return set()


@checks(*REMOVALS)
def removal(c):
    step, entries = c.step, told_removals(c)
    yield entries, "the step removes no such entries"
    for node in listed(c.nodes):
        had = [each for each in entries if step.has_stored(node, each)]
        yield had, f"{node} never had them"
        yield not any(node in step.holders(each) for each in entries), f"{node} still has one"
        if c.name == "replace":
            indexes = {each["index"] for each in entries}
            stored = [e for e in log(step.after, node) if e["index"] in indexes]
            compacted = snapshot_index(step.node(node)) >= min(indexes)
            yield named(c.entry, stored) or compacted, f"{node} has {stored} there"


@checks("kept")
def kept(c):
    entries = told_removals(c)
    for node in listed(c.nodes):
        compacted = [
            each
            for each in entries
            if each["index"] <= snapshot_index(c.step.node(node)) and node in c.step.holders(each)
        ]
        yield named(c.entry, compacted + log(c.step.after, node)), f"{node} does not have it"


@checks("revived")
def revived(c):
    entries = named(c.entries, c.step.gained(c.node))
    yield entries, "it stores no such entries"
    yield all(map(c.step.was_lost, entries)), "they were not lost"


@checks("stranded", "stranded.slots")
def stranded(c):
    for node in c.nodes:
        entries = stranded_entries(c, node)
        yield entries, f"{node} has {open_entries(c.step, node)}"
        yield c.name == "stranded.slots" or entries[0]["index"] == c.index, "wrong index"


def stranded_entries(c, node: str) -> list[Entry]:
    """Return the entries that a sentence names in a node's log, beyond the latest leader's."""
    step = c.step
    leader = step.node(max(leaders(step.after), key=lambda each: step.node(each)["term"]))
    end = snapshot_index(leader) + len(leader["log"])
    tail = [each for each in log(step.after, node) if each["index"] > end]
    starts = (named(c.recall("entries"), tail[: count + 1]) for count in range(len(tail)))
    return next(filter(None, starts), [])


@checks("inherited.safe", "inherited.unaware")
def unknown_commit(c):
    step, node = c.step, c.recall("node")
    entries = named(c.entries, unknown_commits(step, node))
    yield entries, f"its open entries are {open_entries(step, node)}"
    if c.name == "inherited.safe":
        answers = (a for a in step.run.sim.waiting(step.seq) if a.about[:2] == ("entry", node))
        verdicts = {each.verdict for each in answers if each.about[2] <= entries[-1]["index"]}
        yield verdicts == {"committed"}, f"the verdicts of Why? are {verdicts}"


@checks("stored", "stored.all")
def stored(c):
    step = c.step
    subject = next(each.node for each in reversed(c.previous) if "node" in each.sentence.params)
    nodes = set(step.after["nodes"] if c.name == "stored.all" else c.nodes)
    entries = [each for each in log(step.after, subject) if step.holders(each) == nodes]
    first = c.entries[0]
    if isinstance(first, Sentence) and "count" in first.params:
        yield len(entries) >= first.params["count"], f"just those nodes store {entries}"
    else:
        yield named(c.entries, entries), f"just those nodes store {entries}"


def unknown_commits(step: Step, node: str) -> list[Entry]:
    """Return a node's dashed entries whose indexes some node has committed."""
    done = {at for at, (number, _) in step.run.first_commits.items() if number <= step.number}
    return [each for each in open_entries(step, node) if each["index"] in done]


@checks(*LOSSES, "loss", "loss.several", "loss.on", "loss.on.several")
def lost(c):
    entries = named(c.recall("entries"), c.step.lost_outright) or told_removals(c)
    yield entries, "the step removes no such entries"
    yield (len(entries) > 1) == c.name.endswith(".several"), f"they are {len(entries)}"
    for entry in entries:
        yield not c.step.holders(entry), f"{c.step.holders(entry)} still have {entry}"
        yield entry not in c.step.discarded, f"another attempt at {entry} survives"
        yield c.step.is_lost(entry), f"a message still has {entry}"
        yield not c.step.was_lost(entry), f"the loss of {entry} has been told"
        if c.name.startswith("lost") and ".plain" not in c.name:
            is_committed = c.step.was_committed(entry)
            yield is_committed == (".committed" in c.name), f"{entry} committed: {is_committed}"


def runs(step: Step, node: str, label: str) -> int:
    """Count how often a node has executed a write since it last started."""
    steps = takewhile(lambda each: not each.find("restarted", node), (step, *step.earlier()))
    applied = [event.data for each in steps for event in each.find("applied", node)]
    executed = (each["entry"] for each in applied if not each.get("duplicate"))
    return sum("set" in entry and write_label(entry) == label for entry in executed)


def attempts(step: Step, label: str) -> list:
    """Return the requests for a write so far."""
    writes = (each for each in step.so_far("client_request") if "value" in each.data["request"])
    return [each for each in writes if "{key}={value}".format(**each.data["request"]) == label]


@checks("duplicate", "duplicate.ok", "duplicate.ran", "duplicate.none")
def retry(c):
    label = c.entry
    yield len(attempts(c.step, label)) > 1, "it was not retried"
    count = runs(c.step, c.recall("node"), label)
    yield count > 1 if c.name == "duplicate.ran" else count == 1, f"it ran {count} times"


@checks("retried", "retried.series")
def retried(c):
    sent = [each for each in attempts(c.step, c.entry) if each.data["client"] == c.client]
    yield len(sent) > 1 and sent[0] in c.step.events, "it does not send the write again"
    yield sent[0].data["serial"] == sent[1].data["serial"], "it is another request"
    if c.name == "retried.series":
        yield len(sent) > 2, "it is the first retry"
        yield named(c.entry, _added(c.step, c.node)), "the node adds no such entry"


@checks("discarded", "discarded.committed")
def discarded(c):
    entries = [each for each in c.step.discarded if write_label(each) == c.entry]
    yield len(entries) == c.count, f"the discarded attempts are {entries}"
    if c.name == "discarded.committed":
        yield any(map(c.step.was_committed, c.step.copies(c.entry))), "no attempt is committed"


@checks("resend")
def resend(c):
    yield c.peers, "it names no follower"
    for peer in c.peers:
        sent = [each.data for each in c.step.find("message_sent", c.node, to=peer)]
        entries = named(c.entry, [entry for each in sent for entry in each.get("entries", ())[-1:]])
        yield entries, f"it sends no such entry to {peer}"
        past = c.step.so_far("message_sent", c.node, to=peer)
        first = min(each.seq for each in past if entries[0] in each.data.get("entries", ()))
        drops = (each for each in c.step.so_far("message_dropped") if each.seq > first)
        ends = [{each.data["from"], each.data["to"]} for each in drops]
        yield {c.node, peer} in ends, f"no message to or from {peer} was dropped since then"


@checks("resent.back")
def resent_after_return(c):
    for peer in c.peers:
        drops = c.step.so_far("message_dropped", to=peer, from_=c.node)
        yield any(each.data["why"] in ("crash", "cut") for each in drops), f"{peer} was not away"


@checks("resent", "resent.back")
def resent(c):
    pool = decided(c.step, c.node)
    # A retry behind a gap can have the same name as the one that closes the gap.
    marked = [each for each in pool if c.step.find("chosen", c.node, index=each["index"])]
    entries = named(c.entry, marked) or named(c.entry, pool)
    yield entries, "it commits no such entry"
    dropped = {each.data["message"] for each in c.step.so_far("message_dropped")}

    def is_resent(entry, peer):
        sent = (each.data for each in c.step.so_far("message_sent", c.node, to=peer))
        ids = [each["message"] for each in sent if entry in each.get("entries", ())]
        return dropped.intersection(ids[1:])

    for entry in entries:
        peers = [peer for peer in c.step.after["nodes"] if is_resent(entry, peer)]
        yield peers, "no message follows a dropped one"
