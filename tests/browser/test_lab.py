"""The page for the user's own program, its recording, and a trace."""

import json
import random
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz.lab import failure_file, reports
from raftviz.server.export import run_page, session_page
from raftviz.simulation.programs import ProgramFault
from raftviz.simulation.session import Session
from tests.browser.room import CLOSED_ROOM, Room
from tests.lab_tests.samples import NODE, RECORDING, TRACE, read
from tests.lab_tests.scenes import failing
from tests.lab_tests.scripted import Puppets, answer
from tests.narrate.program_runs import unanswered_trace
from tests.server.process import Server

SERVE_PROGRAM = """
import app
from raftviz.lab.process import ProcessProgram
from raftviz.server.content.program import LocalProgram
program = LocalProgram(ProcessProgram([{path!r}]), watched=({path!r},))
app.run(app.wsgi.server, find_addresses=None, program=program)
"""
"""Starts the server of `raftviz lab open`, without the two new interpreters of that command."""


def test_program_shows_its_output_and_recovers_from_a_bad_edit(
    open_room: Callable[..., Room], start_server: Callable[..., Server], tmp_path: Path
) -> None:
    program = tmp_path / "my_raft.py"
    program.write_text(NODE)
    server = start_server(script=SERVE_PROGRAM.format(path=str(program)))
    room = open_room("/?play=no", url=server.url)
    page = room.page
    room.press("More")
    expect(room.page.get_by_role("menu")).to_be_visible()
    expect(room.page.get_by_role("menuitem", name="Inject bug")).to_be_hidden()
    room.page.keyboard.press("Escape")
    expect(room.button("Crash leader")).to_have_attribute(
        "title", "Crashes are available once your program has saved its state"
    )
    room.node("node2").click()
    room.do("timeout: 'node1'")
    # The first save adds Crash to the open menu, which must grow.
    expect(page.locator(".menu-quick")).to_contain_text("Crash")
    expect(page.locator(".menu-more")).to_be_in_viewport(ratio=0.9)
    page.keyboard.press("Escape")
    expect(page.locator("#caption samp")).to_have_text("<b>timed out</b>")
    page.locator(".caption-event").click()
    expect(page.locator("#panel-why pre")).to_have_text("<b>timed out</b>")
    room.do("advance: 100", "crash: 'node3'")

    program.write_text("def (")
    expect(page.locator("#fault")).to_contain_text("SyntaxError")
    expect(room.node("node1")).to_contain_text("Exited")
    program.write_text(NODE)
    expect(room.node("node1")).to_contain_text("Leader")
    expect(room.node("node3")).to_contain_text("Crashed")
    expect(page.locator("#fault")).to_be_hidden()

    page.evaluate(
        "raftviz.seekSeq(raftviz.model().marks.find((each) => each.kind === 'leader').seq)"
    )
    time, branch = room.model("time"), room.model("branch")
    program.write_text(f"{NODE}# edited")
    room.wait_for(f"model.branch !== '{branch}' && model.marks === raftviz.store.journal().marks")
    assert room.model("time") == time

    room.do("crash: 'node2'")  # In the past, so this starts a branch.
    expect(room.node("node2")).to_contain_text("Crashed")
    for crashed, running, other in (("node2", "node3", 0), ("node3", "node2", 1)):
        root = room.model("branches[0].id")
        program.write_text(f"{NODE}# with {crashed} down")
        room.wait_for(f"model.branches[0].id !== '{root}' && model.branches.length === 2")
        expect(room.node(crashed)).to_contain_text("Crashed")
        branch = room.model(f"branches[{other}].id")
        page.evaluate("(id) => raftviz.dispatch({ type: 'branch', id, atEnd: true })", branch)
        expect(room.node(running)).to_contain_text("Crashed")
        expect(room.node(crashed)).not_to_contain_text("Crashed")


def test_offline_page_opens_at_the_violation_and_passes_nothing_unchecked(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    puppets = Puppets()
    puppets.elect("node1", 1)
    sends = [{"send": to, "body": {"type": "constructor"}} for to in ("node1", "node3")]
    puppets.play("node1", answer("leader", 1, "node1", sends))
    puppets.sim.do({"advance": 5})
    puppets.elect("node2", 1)
    puppets.sim.do({"advance": 100})
    file = tmp_path / "failure.html"
    file.write_text(run_page(Session.of(puppets.sim), "en"), encoding="utf-8")
    room = Room(context(offline=True).new_page())
    room.page.goto(file.as_uri())
    expect(room.page.locator("#violation")).to_contain_text("node2")
    assert room.model("seq") == puppets.sim.violations[0].seq
    expect(room.page.locator(".lane-label[data-to~=node3]")).to_contain_text("constructor")
    safety = room.inspect("Safety")
    expect(safety.get_by_label("Log Matching: not checked")).to_contain_text("not checked")
    expect(safety.get_by_label("Terms never decrease: holds")).to_be_visible()

    file.write_text(run_page(Session.of(unanswered_trace()), "en"), encoding="utf-8")
    room.page.reload()
    expect(room.page.locator(".node").first).to_be_visible()
    expect(room.inspect("Events")).to_contain_text("not seen to arrive")
    expect(room.page.get_by_role("tab", name="Branches")).to_be_hidden()


def test_failure_page_opens_at_the_wrong_step_and_why_agrees(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    found = failing("always-truncate", "late-append-entries")
    assert found.mistake is not None
    mistake, consequence = reports.failure_paragraphs(found, "zh")
    file = tmp_path / "failure.html"
    file.write_text(session_page(failure_file.dumps(found, "t", 1, 0), "zh", []), encoding="utf-8")
    room = Room(page := context(offline=True).new_page())
    page.goto(file.as_uri())
    banner = page.locator("#violation")
    expect(banner).to_contain_text(mistake + consequence)
    assert room.model("seq") == found.end_of_first_wrong_step
    banner.get_by_role("button").click()
    expect(page.locator(".why-answer")).to_have_text(mistake)
    page.evaluate(f"raftviz.seekSeq({found.mistake.seq - 1})")
    expect(banner).to_be_hidden()


def test_banner_leads_with_a_panic_and_blames_no_node_for_a_build(
    context: Callable[..., BrowserContext], tmp_path: Path
) -> None:
    page = context(offline=True).new_page()
    for reason, names_node in (("panic", True), ("unbuilt", False)):
        puppets = Puppets()
        puppets.play("node2", ProgramFault(reason, "boom\n    in Start (raft.go:8)", "chatter"))
        file = tmp_path / f"{reason}.html"
        file.write_text(run_page(Session.of(puppets.sim), "en"), encoding="utf-8")
        page.goto(file.as_uri())
        banner = page.locator("#fault [role=alert]")
        expect(banner).to_contain_text("boom")
        assert banner.inner_text().rstrip().endswith("boom\n    in Start (raft.go:8)")
        assert ("node2" in banner.inner_text()) == names_node


@pytest.mark.parametrize("path", [RECORDING, TRACE], ids=["recording", "trace"])
def test_saved_run_opens_from_a_file_and_then_from_browser_storage(
    path: Path, context: Callable[..., BrowserContext], server: Server
) -> None:
    room = Room(page := context(may_log=CLOSED_ROOM).new_page())
    page.goto(server.url)
    page.locator("#session-file").set_input_files(path)
    page.wait_for_url("**/run#s=*")
    room.wait_until_open()
    assert room.model("session.program.source") == path.stem
    assert room.model("session.replayed") == {"differs": []}
    view = room.model("view")

    page.goto(f"{server.url}/healthz")
    page.evaluate(
        """() => {
          const [room] = JSON.parse(localStorage['raftviz:runs']);
          localStorage['raftviz:run:closedroom'] = localStorage[`raftviz:run:${room}`];
          sessionStorage.clear();
        }"""
    )
    page.goto(f"{server.url}/room/closedroom")
    room.button("Continue from here").click()
    page.wait_for_url("**/run#s=*")
    room.wait_until_open()
    assert room.model("view") == view


def test_recording_too_large_to_upload_names_the_command_that_opens_it(
    context: Callable[..., BrowserContext], server: Server, tmp_path: Path
) -> None:
    saved, rng = read(RECORDING), random.Random(1)
    steps = saved["cluster"]["recording"]["steps"]
    steps += [[0, str(number), "{}", rng.randbytes(2000).hex()] for number in range(200)]
    (tmp_path / "long.json").write_text(json.dumps(saved))
    page = context().new_page()
    page.goto(server.url)
    page.locator("#session-file").set_input_files(tmp_path / "long.json")
    expect(page.get_by_role("alertdialog")).to_contain_text("raftviz export FILE")
