"""Roles, quorum sizes and non-voting members, from the sandbox form to the stage."""

import re
from collections.abc import Callable
from urllib.parse import urlencode

import pytest
from playwright.sync_api import expect

from raftviz.simulation import PROTOCOLS
from tests.browser.room import Room

Open = Callable[..., Room]


def test_exam_question_is_set_up_in_the_form(open_room: Open) -> None:
    room = open_room("/sandbox")
    page = room.page
    room.open_setup()
    page.get_by_role("radio", name=re.compile("^Paxos")).check()
    summary = page.get_by_text("Roles and quorums")
    status = page.locator(".setup-status")
    submit = room.button("New sandbox")
    page.get_by_label("Commit quorum").select_option("5")
    page.get_by_role("button", name="Separate proposers and acceptors").click()
    expect(page.get_by_label("Commit quorum")).to_have_value("3")
    expect(status).to_contain_text("These sizes are safe")

    page.get_by_role("checkbox", name="node2: Proposer").uncheck()
    summary.click()
    submit.click()
    expect(status).to_be_focused()
    expect(status).to_contain_text("node2 has no role")
    page.get_by_role("checkbox", name="node2: Proposer").check()
    page.get_by_label("Commit quorum").select_option("1")
    expect(status).to_contain_text("need not intersect (2 + 1 ≤ 3 acceptors)")
    room.submit_setup()

    expect(page.get_by_role("note")).to_contain_text("Unsafe quorums: 2 of 3 acceptors in phase 1")
    assert room.model("view.options.proposers") == ["node1", "node2"]


@pytest.mark.proof
def test_exam_question_is_played_from_the_menus(open_room: Open) -> None:
    roles = "proposers=node1,node2&acceptors=node3,node4,node5&learners="
    room = open_room(f"/sandbox?protocol=paxos&nodes=5&{roles}&commit_quorum=1")
    page = room.page
    room.do_to_node("node2", "Propose with ballot…")
    room.menu().get_by_label("ballot", exact=True).fill("1.5")
    room.menu().get_by_role("button", name="Propose", exact=True).click()
    expect(room.menu().get_by_role("alert")).to_contain_text("Enter a ballot from 1")
    room.menu().get_by_label("ballot", exact=True).fill("4")
    room.menu().get_by_label("value", exact=True).fill("B")
    room.menu().get_by_role("button", name="Propose", exact=True).click()
    room.wait_for("model.view.nodes.node2.term === 4")
    room.do("settle: true")
    expect(page.locator("#stage .chosen")).to_contain_text("x=BChosen in ballot 4")


def test_new_zab_runs_break_ties_as_zookeeper_does(open_room: Open) -> None:
    room = open_room("/sandbox")
    page = room.page
    room.open_setup()
    page.get_by_role("radio", name=re.compile("^ZAB")).check()
    page.get_by_text("Observers and tie-break").click()
    expect(page.get_by_label("Commit quorum")).to_have_count(0)
    page.get_by_role("checkbox", name="node5: Observer").check()
    page.get_by_role("radio", name="3", exact=True).check()
    expect(page.get_by_role("checkbox", name="node5: Observer")).to_be_hidden()
    room.submit_setup()
    assert room.model("view.options.tie_break") == "highest_id"
    assert room.model("view.options.observers") is None

    room.press("ZAB · 3 nodes")
    expect(room.button("New sandbox")).to_be_visible()
    counts = page.locator(".dropdown-form [name=nodes]").evaluate_all(
        "all => all.map(e => e.value)"
    )
    assert counts == list("3456789")
    with page.expect_request(re.compile(r"/sandbox\?protocol=zab&nodes=3&tie_break=highest_id$")):
        room.press("New sandbox")


@pytest.mark.sweep
@pytest.mark.parametrize("protocol", [name for name, each in PROTOCOLS.items() if each.inject_form])
def test_every_message_in_the_inject_form_is_delivered(open_room: Open, protocol: str) -> None:
    room = open_room(f"/sandbox?protocol={protocol}&nodes=3&seed=1&play=no")
    types = room.act("Inject a message").get_by_role("combobox", name="Message")
    for count, name in enumerate(types.locator("option").all_inner_texts(), 1):
        form = room.act("Inject a message")
        types.select_option(name)
        form.get_by_role("button", name="Inject", exact=True).click()
        room.wait_for(f"model.events.filter(e => e.data.command?.inject).length === {count}")
        expect(form).to_be_hidden()


def test_sandbox_skips_no_further_than_the_shortest_timeout(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&election_timeouts=node2:40&play=yes")
    room.wait_for("model.events.some(e => e.data.command?.advance)")
    assert room.model("events.find(e => e.data.command?.advance).data.command.advance") < 40


def test_new_sandbox_keeps_the_changed_rules_and_offers_only_what_they_allow(
    open_room: Open,
) -> None:
    rules = {"wins": "votes + 1 > 2", "follower_commit": "max(leaderCommit, 0)"}
    query = urlencode([("rules", f"{name}={text}") for name, text in rules.items()])
    room = open_room(f"/sandbox?nodes=3&play=no&{query}")
    room.open_setup()
    keep = room.page.get_by_role("checkbox", name="Keep the changed rules")
    expect(keep).to_be_checked()
    expect(room.page.locator("input[name=pre_vote]")).to_have_count(0)
    room.submit_setup()
    assert room.model("view.options.rules") == rules

    room.open_setup()
    room.page.get_by_role("radio", name=re.compile("^ZAB")).check()
    expect(keep).to_be_hidden()
    room.submit_setup()
    assert room.model("protocol.name") == "zab"
