"""On three participants, the nodes reach exactly the decisions that an independent model reaches."""

from itertools import product

import pytest

from raftviz.engine.interface.base import ClientRequest, Send
from raftviz.engine.interface.description import Timing
from raftviz.engine.interface.node import ELECTION
from raftviz.protocols.two_phase_commit import TWO_PHASE_COMMIT
from tests.campaigns import campaign
from tests.two_phase_commit import model

NODES = ("coordinator", "a", "b", "c")
WRITE = ClientRequest("ann", 1, {"op": "set", "key": "x", "value": 1})
WILLING = (True, True, True)


class Search:
    """Every order of deliveries, timeouts and restarts. A sent message can arrive at any time."""

    def __init__(self, willing, bug):
        self.rules = {}
        for name, would in zip(NODES, (True, *willing)):
            options = {"vote_no": not would, "bugs": [bug] if bug else []}
            self.rules[name] = TWO_PHASE_COMMIT(NODES, {}, options, Timing(150, 300, 50))
        self.states, self.steps = {}, {}

    def after(self, name, node, effects):
        """Return a hashable name for a node's state, and the messages that it sent."""
        self.states[name, repr(node.state)] = node.state
        sent = {(each.target, name, each.message) for each in effects if isinstance(each, Send)}
        return repr(node.state), frozenset(sent)

    def step(self, name, state, cause):
        if (name, state, cause) not in self.steps:
            rules, before = self.rules[name], self.states[name, state]
            node = rules.resume(name, before)
            if cause == "restart":
                node = rules.node(name, before.persistent)
                effects = node.restart()
            else:
                effects = node.timer(ELECTION) if cause == "timeout" else node.receive(*cause)
            self.steps[name, state, cause] = self.after(name, node, effects)
        return self.steps[name, state, cause]

    def successors(self, states, sent):
        inputs = [*product(NODES, ("timeout", "restart")), *((m[0], m[1:]) for m in sent)]
        for name, cause in inputs:
            at = NODES.index(name)
            state, more = self.step(name, states[at], cause)
            yield (*states[:at], state, *states[at + 1 :]), sent | more

    def saturated(self, states, sent):
        """Send all that can be sent without a change of state. More messages rule nothing out."""
        while True:
            more = sent.union(*(m for same, m in self.successors(states, sent) if same == states))
            if more == sent:
                return states, sent
            sent = more

    def reachable(self):
        nodes = {name: rules.node(name) for name, rules in self.rules.items()}
        first = [
            self.after(name, node, node.request(WRITE) if name == NODES[0] else [])
            for name, node in nodes.items()
        ]
        seen = {(tuple(state for state, _ in first), first[0][1])}
        unexplored = list(seen)
        while unexplored:
            following = set(self.successors(*self.saturated(*unexplored.pop())))
            unexplored += following - seen
            seen |= following
        return {tuple(map(self.phase, NODES, states)) for states in {each for each, _ in seen}}

    def phase(self, name, state):
        view = self.rules[name].view(self.states[name, state])
        if name != NODES[0]:
            assert view["stateMachine"] == ({"x": 1} if view["phase"] == "committed" else {})
        return view["phase"]


@pytest.mark.slow
@pytest.mark.parametrize("willing", campaign(product((True, False), repeat=3)), ids=str)
def test_the_correct_protocol_reaches_the_models_decisions(willing):
    reached = Search(willing, None).reachable()
    assert reached == model.reachable(willing)
    assert not any(map(model.is_split, reached))
    assert (("committed",) * 4 in reached) == all(willing)


@pytest.mark.sweep
@pytest.mark.parametrize("bug", TWO_PHASE_COMMIT.bugs)
def test_each_bug_reaches_the_models_split_decisions(bug):
    reached = Search(WILLING, bug).reachable()
    assert reached == model.reachable(WILLING, bug)
    assert any(map(model.is_split, reached))
