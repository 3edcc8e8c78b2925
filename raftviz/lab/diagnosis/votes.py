"""Mistakes in requesting, granting and counting votes."""

from collections import defaultdict

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.lab.diagnosis.history import History, Mistake, fields_of, mistake
from raftviz.lab.stages.steps import CANDIDATE, LEADER, NodeState, NodeStep
from raftviz.simulation.programs.messages import LEADER_MESSAGES


def _last_entry(state: NodeState) -> tuple[int, int]:
    """Return the term and index of a log's last entry, which order logs as §5.4.1 does."""
    return state.log[-1] if state.log else 0, len(state.log)


class VoteRules:
    """The rules of RequestVote."""

    def __init__(self, history: History) -> None:
        self._history = history
        self._candidates: dict[tuple[str, int], NodeState] = {}
        self._votes: dict[tuple[str, int], str] = {}
        self._cleared: dict[tuple[str, int], Event] = {}
        self._voters: dict[tuple[str, int], set[str]] = defaultdict(set)

    def _new_vote(self, step: NodeStep) -> Event | None:
        """Return the event in which a node votes for another one.

        A node that only records the term's leader as `votedFor` does not vote. Neither does one
        that keeps its old vote when it hears from that leader. A change of `votedFor` in the
        handler for a leader's message or for a reply is not a mistake in granting a vote.
        """
        history, term = self._history, step.after.term
        events = history.events(step, ev.VOTED)
        if not events or (vote := events[-1].data["for"]) == step.node:
            return None
        sender = step.origin and step.origin.after
        if vote == step.before.vote and sender and (sender.role, sender.term) == (LEADER, term):
            return None
        replies = history.sent(step, "RequestVote", reply=True)
        granted = any(reply["voteGranted"] and reply["to"] == vote for _, reply in replies)
        has_won = term in history.leaders and history.leaders[term][0] == vote
        is_reply = step.input.kind == ev.MESSAGE_DELIVERED and step.input.data["reply"]
        is_other_handler = is_reply or step.message_type in LEADER_MESSAGES
        return events[-1] if granted or not (has_won or is_other_handler) else None

    def one_vote(self, step: NodeStep) -> Mistake | None:
        """Blame a second vote in one term, or the step that made room for it."""
        before, after = step.before, step.after
        key = (step.node, after.term)
        if before.term == after.term and before.vote and not after.vote:
            for change in self._history.events(step, ev.STATE_REPORTED, changed=["votedFor"]):
                self._cleared.setdefault(key, change)
        if step.input.kind == ev.RESTARTED and self._votes.get(key) != after.vote:
            self._votes.pop(key, None)  # The vote may not have left the node before the crash.
            self._cleared.pop(key, None)
        if step.starts_election:
            self._votes[key] = step.node
        if (event := self._new_vote(step)) is None:
            return None
        vote = event.data["for"]
        if self._votes.setdefault(key, vote) == vote:
            return None
        facts = {"term": after.term, "first": self._votes[key], "other": vote}
        if key in self._cleared:
            return mistake("cleared_vote", self._cleared[key], **facts)
        return mistake("second_vote", event, **facts) if before.vote else None

    def stale_vote(self, step: NodeStep) -> Mistake | None:
        """Blame a majority that rests on a vote from an earlier term, on the node that erred.

        Only the request shows whether the reply is late or the voter has stayed in its old term.
        """
        term, voter = step.after.term, step.origin
        if step.after.vote:
            self._voters[step.after.vote, term].add(step.node)
        reply = fields_of(step.input, "RequestVote", reply=True)
        if not (step.wins_election and reply and reply["voteGranted"] and voter and voter.origin):
            return None
        # A voter may put its previous term in the reply to a vote that does count.
        voters = self._voters[step.node, term] | {step.node}
        if voter.node in voters or 2 * len(voters) > len(self._history.observer.nodes):
            return None
        request = fields_of(voter.input, "RequestVote")
        # A pre-vote asks about a term that its sender has not entered.
        if not request or (request["from"], request["term"]) != (
            step.node,
            voter.origin.after.term,
        ):
            return None
        if request["term"] < term:
            facts = {"other": voter.node, "term": term, "sent": request["term"]}
            return mistake("stale_vote", step.input, **facts)
        if voter.after.term < term:
            event, _ = self._history.sent(voter, "RequestVote", reply=True)[-1]
            return mistake("kept_term", event, other=step.node, term=term, own=voter.after.term)
        return None

    def last_log_term(self, step: NodeStep) -> Mistake | None:
        """Blame a candidate that misstates the term of its last entry."""
        state = step.after
        if state.role != CANDIDATE or not state.log or state.log != step.before.log:
            return None
        for event, request in self._history.sent(step, "RequestVote"):
            if request["term"] == state.term and request["lastLogTerm"] != state.log[-1]:
                terms = {"sent": request["lastLogTerm"], "term": state.log[-1]}
                return mistake("last_log_term", event, **terms)
        return None

    def up_to_date(self, step: NodeStep) -> Mistake | None:
        """Blame a vote for a candidate whose log is less up-to-date than the voter's."""
        if step.starts_election:
            self._candidates[step.node, step.after.term] = step.after
        if (event := self._new_vote(step)) is None:
            return None
        vote = event.data["for"]
        if (candidate := self._candidates.get((vote, step.after.term))) is None:
            return None
        theirs, own = _last_entry(candidate), min(map(_last_entry, (step.before, step.after)))
        leader, _ = self._history.leaders.get(step.after.term, (None, None))
        if theirs >= own or (leader == vote and own[0] == step.after.term):
            return None  # A late request may be granted after the winner's entries have arrived.
        if theirs[0] == own[0] or not candidate.log:
            return mistake("outdated_vote", event, "index", other=vote, last=theirs[1], own=own[1])
        return mistake("outdated_vote", event, "term", other=vote, last=theirs[0], own=own[0])
