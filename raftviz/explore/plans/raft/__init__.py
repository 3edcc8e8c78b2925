"""Raft's search plan."""

from raftviz.checks import liveness, progress
from raftviz.explore.plan import SearchPlan
from raftviz.explore.plans.raft import initial_states, probes
from raftviz.protocols.raft.algorithm import bugs
from raftviz.protocols.raft.checks import clients, figure3

PLAN = SearchPlan(
    also_violated={
        bugs.COMMIT_OLD_TERMS: (figure3.LEADER_COMPLETENESS, figure3.STATE_MACHINE_SAFETY),
        bugs.ACCEPT_STALE_TERM: (figure3.LOG_MATCHING, figure3.LEADER_APPEND_ONLY),
        bugs.DEDUPLICATE_ON_ARRIVAL: (clients.EXACTLY_ONCE,),
        bugs.WAIT_FOR_LOST_PROBE: (liveness.EVERYONE_CATCHES_UP, progress.WRITES_GO_THROUGH),
    },
    draw_given=initial_states.random_mid_term_state,
    is_reachable=initial_states.is_reachable,
    probes=probes.PROBES,
)
