"""The safety properties of Paxos and the rules that check them.

P1 to P2c refer to the conditions in "Paxos Made Simple" §2.2, where P2c implies P2b, and P2b
implies P2.
"""

from collections.abc import Sequence

from raftviz.checks.common.base import Expectation, Property, Violation
from raftviz.checks.common.rule import RuleTable, rules_for, violation_of
from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.engine.interface import event_data as ev
from raftviz.protocols.paxos.checks.history import NOOP, History, Unsaved

ONE_VALUE = Property(
    "One value per ballot",
    Expectation.ALWAYS,
    "For each slot, at most one value is proposed in a ballot.",
    "Paxos Made Simple §2.2",
)
AGREEMENT = Property(
    "Agreement",
    Expectation.ALWAYS,
    "For each slot, only a single value is chosen.",
    "Paxos Made Simple §2.1",
)
SAFE_PROPOSAL = Property(
    "Safe proposal",
    Expectation.ALWAYS,
    "A proposer has promises from a quorum, and either none of those acceptors has "
    "accepted a value in a lower ballot, or it proposes the value from the highest such "
    "ballot.",
    "Paxos Made Simple §2.2, P2c",
)
CHOSEN_STAYS = Property(
    "Chosen stays",
    Expectation.ALWAYS,
    "Once a value is chosen, every higher ballot proposes that value.",
    "Paxos Made Simple §2.2, P2b",
)
PROMISE_KEPT = Property(
    "Promise kept",
    Expectation.ALWAYS,
    "An acceptor never accepts a proposal with a lower ballot than one it has promised, "
    "even after a crash.",
    "Paxos Made Simple §2.2, P1a; §2.5",
)
DURABLE = Property(
    "Durable before told",
    Expectation.ALWAYS,
    "An acceptor persists its promises and accepted values before it reports them.",
    "Paxos Made Simple §2.5",
)
VALIDITY = Property(
    "Validity",
    Expectation.ALWAYS,
    "Only client requests and no-ops are proposed.",
    "Paxos Made Simple §2.1, §3",
)
LEARNED = Property(
    "Learned is chosen",
    Expectation.ALWAYS,
    "A node learns only values that were chosen, and applies them in slot order.",
    "Paxos Made Simple §2.1, §3",
)

SAME_COMMANDS = Property(
    "Same commands",
    Expectation.ALWAYS,
    "No two nodes apply different values for the same slot.",
    "Paxos Made Simple §3",
)

PROPERTIES: Sequence[Property] = (
    AGREEMENT,
    ONE_VALUE,
    SAFE_PROPOSAL,
    CHOSEN_STAYS,
    PROMISE_KEPT,
    DURABLE,
    VALIDITY,
    LEARNED,
    SAME_COMMANDS,
)


def promise_is_kept(history: History, event: Event, data: ev.Accepted) -> Violation | None:
    """Check that a node does not accept a value in a ballot lower than one it promised."""
    node, ballot = history.nodes[str(event.node)], data["term"]
    if ballot >= node.pledged or data["why"] == "given":
        return None
    params = {"index": data["index"], "ballot": ballot, "promised": node.pledged}
    return violation_of(PROMISE_KEPT, event, node.pledged_seq, "broken.paxos.promise", **params)


def one_value_per_ballot(history: History, event: Event, data: ev.Accepted) -> Violation | None:
    """Check that an accepted value matches the first value proposed for its slot and ballot."""
    index, ballot = data["index"], data["term"]
    first = history.proposed.get((index, ballot))
    if first is None or first.value == history.value_of(data["entry"]):
        return None
    return violation_of(
        ONE_VALUE, event, first.seq, "broken.paxos.values", index=index, ballot=ballot
    )


def _is_proposal(history: History, data: ev.Accepted) -> bool:
    """Return whether an acceptance is the first for its slot and ballot, and so the proposer's.

    The proposals behind an initial state predate the run (see `protocols.paxos.user_input.reachability`).
    """
    return data["why"] != "given" and (data["index"], data["term"]) not in history.proposed


def proposes_what_is_chosen(history: History, event: Event, data: ev.Accepted) -> Violation | None:
    """Check that a proposal matches any value chosen for its slot in a lower ballot (P2b)."""
    index, ballot = data["index"], data["term"]
    chosen = history.chosen.get(index)
    if (
        chosen is None
        or chosen.ballot >= ballot
        or chosen.value == history.value_of(data["entry"])
        or not _is_proposal(history, data)
    ):
        return None
    params = {"index": index, "ballot": ballot, "older": chosen.ballot}
    return violation_of(CHOSEN_STAYS, event, chosen.seq, "broken.paxos.stays", **params)


def proposes_what_promises_allow(
    history: History, event: Event, data: ev.Accepted
) -> Violation | None:
    """Check that a proposal is justified by the promises of a quorum (P2c)."""
    index, ballot = data["index"], data["term"]
    if not _is_proposal(history, data) or is_safe(
        history, index, ballot, history.value_of(data["entry"])
    ):
        return None
    earlier = (each.seq for (slot, _), each in history.proposed.items() if slot == index)
    latest = max(earlier, default=1)
    promised = len(_last_acceptances(history, index, ballot)) >= history.roles.election_quorum
    key = history.roles.phrase_key("broken.paxos.safe.other" if promised else "broken.paxos.safe")
    return violation_of(SAFE_PROPOSAL, event, latest, key, index=index, ballot=ballot)


def _last_acceptances(history: History, index: int, ballot: int) -> list[int]:
    """Return, for each acceptor that promised `ballot`, its highest lower accepted ballot for a slot."""
    return [
        history.last_acceptance(node_id, index, ballot)
        for node_id, node in history.nodes.items()
        if max(node.promised, node.pledged) >= ballot and node_id in history.roles.acceptors
    ]


def is_safe(history: History, index: int, ballot: int, value: str) -> bool:
    """Return whether some quorum that promised `ballot` allows proposing `value` (P2c)."""
    last = _last_acceptances(history, index, ballot)
    if last.count(0) >= history.roles.election_quorum:
        return True
    return any(
        any((Unsaved(index, highest, value), node) in history.backed for node in history.nodes)
        and sum(each <= highest for each in last) >= history.roles.election_quorum
        for highest in last
        if highest
    )


def proposes_what_was_asked_for(
    history: History, event: Event, data: ev.Accepted
) -> Violation | None:
    """Check that an accepted value is a client's command or a no-op (Validity)."""
    command = history.command_of(data["entry"])
    if command == NOOP or command in history.requested or data["why"] == "given":
        return None
    return violation_of(VALIDITY, event, 1, "broken.paxos.valid", index=data["index"])


def one_value_is_chosen(history: History, event: Event, data: ev.Disk) -> Violation | None:
    """Check that persisting acceptances does not choose a second value for a slot (Agreement)."""
    node_id = str(event.node)
    for saved in history.nodes[node_id].saved(data["lastIndex"]):
        first = history.chosen.get(saved.slot)
        if first is None or first.value == saved.value or not history.has_quorum(saved, node_id):
            continue
        params = {"index": saved.slot, "ballot": saved.ballot, "older": first.ballot}
        key = history.roles.phrase_key("broken.paxos.agreement")
        # A later acceptance is reported too, because stored runs count these events.
        if history.has_quorum(saved, None):
            key = "broken.paxos.agreement.again"
        return violation_of(AGREEMENT, event, first.seq, key, **params)
    return None


def applies_what_is_chosen(history: History, event: Event, data: ev.Applied) -> Violation | None:
    """Check that a node applies only chosen values, in slot order."""
    index = data["index"]
    node = history.nodes[str(event.node)]
    chosen = history.chosen.get(index)
    if chosen is None:
        key = history.roles.phrase_key("broken.paxos.learned")
        return violation_of(LEARNED, event, 1, key, index=index)
    if chosen.value != history.value_of(data["entry"]):
        return violation_of(LEARNED, event, chosen.seq, "broken.paxos.learned.other", index=index)
    if index == node.last_applied + 1:
        return None
    params = {"index": index, "last": node.last_applied}
    return violation_of(LEARNED, event, node.applied_seq, "broken.paxos.order", **params)


def applies_the_same(history: History, event: Event, data: ev.Applied) -> Violation | None:
    """Check that a node applies the same value for a slot as the first node to apply it."""
    index = data["index"]
    first = history.applied.get(index)
    if first is None or first.value == history.value_of(data["entry"]):
        return None
    return violation_of(SAME_COMMANDS, event, first.seq, "broken.paxos.applied", index=index)


def persists_before_sending(
    history: History, event: Event, flight: InFlightMessage
) -> Violation | None:
    """Check that a node has persisted a promise or acceptance before announcing it."""
    node, message = history.nodes[flight.source], flight.message
    if DURABLE.name in node.reported:
        return None
    if implies_promise(flight) and message.term > node.durable:
        ballot = message.term
        return violation_of(DURABLE, event, node.pledged_seq, "broken.paxos.durable", ballot=ballot)
    if node.unsaved and message.TYPE == "Accept" and message.REPLY:
        slots = message.fields().get("slots", ())
        for index, _, _ in node.unsaved:
            if index in slots:
                seq = node.pledged_seq
                return violation_of(DURABLE, event, seq, "broken.paxos.accepted", index=index)
    return None


def implies_promise(flight: InFlightMessage) -> bool:
    """Return whether a message implies a promise by its sender: a Prepare or a granting reply."""
    message = flight.message
    return message.TYPE == "Prepare" and (not message.REPLY or bool(message.fields()["promised"]))


_PROPOSAL_RULES = (
    one_value_per_ballot,
    proposes_what_is_chosen,
    proposes_what_promises_allow,
    proposes_what_was_asked_for,
)

RULES: RuleTable[History] = dict(
    [
        rules_for(ev.PROPOSED, *_PROPOSAL_RULES),
        rules_for(ev.ACCEPTED, promise_is_kept, *_PROPOSAL_RULES),
        rules_for(ev.PERSISTED, one_value_is_chosen),
        rules_for(ev.APPLIED, applies_what_is_chosen, applies_the_same),
    ]
)
"""The rules for each event kind, in the order in which they run."""
