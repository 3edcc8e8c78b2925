"""Every verdict names the write that it is about, and its index."""

from __future__ import annotations

import re

import pytest

from raftviz.cli.why import explain
from raftviz.narrate import languages
from raftviz.simulation import Simulation
from tests.campaigns import sweep
from tests.explanations.scenarios import PROTOCOLS, moments


def unnamed_verdicts(sim: Simulation) -> list[str]:
    """Return the explanations that give an entry's fate without its write and its index.

    A client's explanation counts if it is about an entry. A range must name both of its ends.
    """
    view, found = sim.view(), []
    for answer in sim.waiting():
        kind, lead = answer.about[0], answer.reason.said[0]
        if kind == "client" and "index" in lead.params:
            name, indexes = view["clients"][answer.about[1]]["to"], [lead.params["index"]]
        elif answer.verdict:
            _, name, *indexes = answer.about
        else:
            continue
        log = view["nodes"][name]["log"]
        writes = [each.get("set", {}) for each in log if each["index"] in indexes]
        if kind == "client" and not any(writes):
            continue
        patterns = [rf"(index|slot|索引|槽位) {index}\b" for index in indexes]
        patterns += [re.escape(f"{key}={value}") for each in writes for key, value in each.items()]
        for lang in languages():
            text = explain(sim, answer, view, lang)
            if not all(re.search(pattern, text) for pattern in patterns):
                found.append(f"{answer.about}: {text}")
    return found


@pytest.mark.parametrize("seed", sweep(2, 0, 3, 5))
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.integration
def test_every_verdict_names_its_entry(protocol: str, seed: int) -> None:
    has_verdict = False
    for _, sim in moments(protocol, seed, 25):
        assert unnamed_verdicts(sim) == []
        has_verdict = has_verdict or any(each.verdict for each in sim.waiting())
    assert has_verdict
