"""ZAB's search plan."""

from raftviz.explore.plan import SearchPlan

PLAN = SearchPlan(rare_bugs=("epoch-before-history",))
