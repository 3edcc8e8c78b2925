"""Using a sandbox in a real browser."""

import json
import signal
from collections.abc import Callable

import pytest
from playwright.sync_api import BrowserContext, expect

from raftviz.simulation import Simulation
from raftviz.simulation.session import Session, save
from tests.browser.layout import LAPTOP, PHONE
from tests.browser.proxy import Proxy
from tests.browser.room import CLOSED_ROOM, Room, elected, follower_of, leader_of
from tests.campaigns import sweep
from tests.server.process import Server

Open = Callable[..., Room]


@pytest.mark.proof
def test_five_nodes_play_and_elect(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=5&seed=3", reduced_motion="no-preference")
    expect(room.nodes("follower")).to_have_count(5)
    room.speed(5)
    room.press("Play")
    expect(room.nodes("leader")).to_have_count(1)
    room.wait_for("model.live && model.last - model.seq < 200")
    room.press("Pause")
    room.wait_until_idle()
    room.press("Jump to the end")  # Includes the events that the server ran ahead.
    last = room.model("last")
    assert room.model("seq") == last
    room.press("Step forward")  # At the head, this runs the next step.
    assert room.model("last") > last
    room.wait_until_idle()
    assert room.model("seq") == room.model("last")


def test_cluster_is_controlled_by_forms_menus_and_tools(open_room: Open) -> None:
    room = elected(open_room)
    room.do_to_node("node1", "Move to partition…")
    expect(room.page.get_by_role("checkbox", name="node1")).to_be_checked()
    room.node("node3").click()
    room.press("Separate them")
    room.wait_for(
        "Object.entries(model.view.links).filter(([, link]) => link.cut).map(([way]) => way).sort().join()"
        " === 'node1>node2,node2>node1,node2>node3,node3>node2'"
    )
    room.tools().get_by_role("button", name="Heal", exact=True).click()
    room.wait_for("Object.values(model.view.links).every(link => !link.cut)")

    room.do_to_node("node2", "Crash")
    expect(room.node("node2", "crashed")).to_be_visible()
    room.do_to_node("node2", "Restart")
    expect(room.node("node2", "follower")).to_be_visible()

    name = follower_of(room)
    room.do_to_node(name, "Time out")
    expect(room.node(name, "candidate")).to_be_visible()

    room.do_to_node("node3", "Isolate")
    room.wait_for("Object.values(model.view.links).filter(link => link.cut).length === 4")
    room.do_to_node("node3", "Reconnect")
    room.wait_for("Object.values(model.view.links).every(link => !link.cut)")
    room.do_to_node("node3", "↔ node1")
    room.choose("Cut both directions")
    room.wait_for("Object.values(model.view.links).some(link => link.cut)")


def test_write_is_committed_and_shown_with_markup_escaped(open_room: Open) -> None:
    room = elected(open_room)
    form = room.request_form()
    form.get_by_label("key").fill("")
    form.get_by_role("button", name="Send").click()
    expect(form.get_by_role("alert")).to_contain_text("Enter a key")
    form.get_by_label("key").fill("colour")
    expect(form.get_by_role("alert")).to_be_hidden()
    form.get_by_label("value").fill("green")
    form.get_by_role("button", name="Send").click()
    room.do("advance: 200")
    expect(room.nodes("commit 1")).to_have_count(3)
    assert all("stateMachine: {colour: green}" in line for line in room.lines())

    key = "<script>document.title='x'</script><img src=x onerror=document.title='x'>"
    form = room.request_form()
    form.get_by_label("key").fill(key)
    form.get_by_label("value").fill("<b>bold</b>")
    form.get_by_role("button", name="Send").click()
    room.do("advance: 200")
    expect(room.nodes("commit 2")).to_have_count(3)
    assert all(f"(set, {key}=<b>bold</b>)" in line for line in room.lines())
    shown = room.page.get_by_role("tabpanel")
    room.inspect("Key-value")
    expect(shown.get_by_role("rowheader").filter(has_text="script")).to_have_text(key)
    room.inspect("Events")
    room.page.locator("#tabs").get_by_role("combobox").select_option(label="Clients")
    expect(shown.get_by_text("onerror").first).to_be_attached()
    assert "raftviz" in room.page.title()
    assert room.page.locator("main script, main img").count() == 0
    assert room.page.locator("main b", has_text="bold").count() == 0


@pytest.mark.parametrize("protocol", sweep("raft", "multipaxos", "zab"))
def test_writes_before_the_first_election_can_be_undone_or_succeed(
    open_room: Open, protocol: str
) -> None:
    room = open_room(f"/sandbox?nodes=3&seed=1&protocol={protocol}")
    before = room.model("seq")
    room.press("Write x=1")
    room.wait_for("model.view.clients.client2?.outcome === 'waiting'")
    room.press("Undo")
    room.wait_for("model.branches.length === 2 && !model.view.clients.client2")
    assert room.model("seq") == before

    for write in ("x=1", "y=2"):
        room.press(f"Write {write}")
    room.wait_for("Object.keys(model.view.clients).length === 2")
    room.do("advance: 1500")
    room.wait_for("Object.keys(model.view.nodes.node1.stateMachine).length === 2")
    room.wait_for("Object.values(model.view.clients).every((each) => each.outcome === 'ok')")
    assert room.model("view.nodes.node1.stateMachine") == {"x": 1, "y": 2}
    outcomes = [client["outcome"] for client in room.model("view.clients").values()]
    assert outcomes == ["ok", "ok"]


def test_past_banner_fits_its_text_above_the_inspector_on_a_phone(open_room: Open) -> None:
    room = elected(open_room, "/sandbox?nodes=5&seed=3", viewport={"width": 390, "height": 664})
    room.seek(0.3)
    room.press("Inspect")
    banner = room.page.locator("#past")
    expect(room.page.get_by_role("tabpanel")).to_be_visible()
    expect(banner).to_be_visible()
    assert banner.evaluate("(element) => element.scrollHeight - element.clientHeight") == 0


def test_command_in_the_past_forks_and_keeps_the_old_branch(open_room: Open) -> None:
    room = elected(open_room)
    last = room.model("last")
    banner, timeline = room.page.locator("#past"), room.page.locator("#scrub")
    width = timeline.bounding_box()
    expect(banner).to_be_hidden()
    expect(room.button("Back to now")).to_be_hidden()
    room.seek(0.3)
    expect(banner).to_be_visible()
    assert timeline.bounding_box() == width
    expect(room.tools().locator(".primary:visible")).to_have_count(0)
    room.press("Back to now")
    expect(banner).to_be_hidden()
    assert room.model("seq") == last
    room.seek(0.3)
    room.do_to_node("node1", "Crash")
    expect(room.node("node1", "crashed")).to_be_visible()
    expect(banner).to_be_hidden()
    room.branch("Main").click()
    room.wait_for(f"model.branch === 'main' && model.last === {last}")
    expect(room.node("node1", "crashed")).to_have_count(0)


@pytest.mark.proof
def test_suggested_partition_pauses_before_a_zab_leader_steps_down(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=zab&nodes=3&seed=1")
    room.page.evaluate("raftviz.dispatch({type: 'rate', value: 5})")
    room.press("Play")
    expect(room.page.locator("#suggestion")).to_contain_text("Press Write")
    room.press("Write x=1")
    room.press("Split and pause")
    room.wait_for("!model.playing && model.marks.some(mark => mark.kind === 'cut')")
    expect(room.page.locator("#suggestion[data-move='stranded']")).to_contain_text("Press Write")
    room.press("Write y=2")
    expect(room.page.locator("#suggestion")).to_contain_text("Press the play button")
    room.press("Play")
    expect(room.page.locator("#suggestion[data-move='quorum']")).to_contain_text("Press Write")
    assert room.model("events.some((each) => each.data.request?.key === 'y')")


def test_paxos_demo_is_suggested_on_a_projector(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=paxos&nodes=3&seed=1&screen=projector")
    expect(room.button("Run until chosen")).to_be_in_viewport()


def test_start_over_passes_the_focus_to_propose(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=paxos&nodes=3&seed=1")
    room.do("propose: {node: 'node1', value: 1}", "settle: true")
    room.page.locator(".tools").get_by_text("Start over").click()
    expect(room.page.locator("[data-tool=write]")).to_be_focused()


@pytest.mark.proof
def test_paxos_starts_over_once_a_value_is_chosen(open_room: Open) -> None:
    room = open_room("/sandbox?protocol=paxos&nodes=3&seed=1")
    room.page.evaluate("raftviz.dispatch({type: 'rate', value: 5})")
    room.do("option: {bugs: ['own-value-first']}")
    room.press("Propose x=1")
    room.press("Start over")
    expect(room.button("Propose x=1")).to_be_focused()
    assert room.model("view.options.bugs") == ["own-value-first"]
    assert room.model("branches.length") == 2

    room.do("option: {bugs: []}")
    for label in ("Run until chosen", "Crash node1", "Propose x=2", "Replay as a duel"):
        room.press(label)
    room.wait_for("model.branches.length === 3 && model.events.some(e => e.data.command?.duel)")
    assert room.model("error") is None

    room.press("Legend")
    room.press("Hide suggestions")
    open_room("/sandbox?nodes=3", page=room.page)
    expect(room.page.locator("#suggestion")).to_be_hidden()


@pytest.mark.parametrize("size", sweep(PHONE, LAPTOP), ids=["phone", "laptop"])
def test_partition_picker_starts_with_the_one_click_split_and_covers_no_node(
    open_room: Open, size: dict[str, int]
) -> None:
    room = open_room("/sandbox?nodes=9&seed=1", viewport=size)
    room.do("run_until: {leader: true}")
    room.press("Choose the sides of a partition")
    picker = room.page.get_by_role("dialog", name="Partition")
    expect(picker.get_by_role("checkbox", checked=True)).to_have_count(4)
    expect(picker.get_by_label(leader_of(room))).to_be_checked()
    box = picker.bounding_box()
    bottoms = room.nodes().evaluate_all("all => all.map(e => e.getBoundingClientRect().bottom)")
    assert box and max(bottoms) <= box["y"]

    for each in picker.get_by_role("checkbox").all():
        each.set_checked(each.input_value() in ("node2", "node5"))
    room.press("Separate them")
    room.wait_for("model.view.links['node2>node3']?.cut && !model.view.links['node2>node5']?.cut")


@pytest.mark.parametrize("size", sweep(PHONE, LAPTOP), ids=["phone", "laptop"])
def test_write_form_sends_the_chosen_write_and_covers_no_node(
    open_room: Open, size: dict[str, int]
) -> None:
    room = open_room("/sandbox?nodes=9&seed=1", viewport=size)
    room.do("run_until: {leader: true}")
    form = room.request_form()
    expect(form.get_by_label("key")).to_have_value("x")
    box = form.bounding_box()
    bottoms = room.nodes().evaluate_all("all => all.map(e => e.getBoundingClientRect().bottom)")
    assert box and max(bottoms) <= box["y"]

    expect(form.get_by_label("key")).to_be_focused()
    room.page.keyboard.type(" ")  # It replaces the suggested key.
    room.press("Send")
    expect(form.get_by_label("key")).to_have_attribute("aria-invalid", "true")
    form.get_by_label("key").fill("size")
    form.get_by_label("value").fill("42")
    form.get_by_role("combobox", name="to").select_option("node9")
    room.press("Send")
    expect(form).to_be_hidden()
    room.wait_for("model.view.clients.client?.to === 'node9'")
    sent = room.model("events.findLast(({data}) => data.command?.write).data.command.write")
    assert (sent["key"], sent["value"]) == ("size", 42)


def test_right_arrow_steps_from_a_clicked_timeline_mark(open_room: Open) -> None:
    room = elected(open_room)
    room.do("crash: 'leader'", "advance: 1000")
    room.page.locator(".scrub-dot").first.click()
    marked = room.model("seq")
    room.page.keyboard.press("ArrowRight")
    room.wait_for(f"model.seq > {marked}")


def test_invalid_commands_and_those_of_viewers_are_rejected(open_room: Open) -> None:
    room = elected(open_room)
    before = room.model("last")
    room.page.evaluate("raftviz.dispatch({type: 'command', command: {timeout: 'node9'}})")
    alert = room.page.get_by_role("alert").filter(has_text="node9")
    expect(alert).to_contain_text("node1")
    assert room.model("last") == before
    room.press("Dismiss")
    expect(alert).to_be_hidden()
    huge = "{write: {key: 'k', value: 'x'.repeat(10_000_000)}}"
    room.page.evaluate(f"raftviz.dispatch({{type: 'command', command: {huge}}})")
    expect(room.page.get_by_role("alert").filter(has_text="too large")).to_be_visible()
    assert room.model("connection") == "open"

    watcher = open_room(f"/room/{room.model('room')}")
    assert watcher.model("role") == "viewer"
    assert watcher.lines() == room.lines()
    room.page.evaluate("raftviz.dispatch({type: 'command', command: {crash: 'node1'}})")
    expect(watcher.node("node1", "crashed")).to_be_visible()
    watcher.page.evaluate("raftviz.dispatch({type: 'command', command: {restart: 'node1'}})")
    expect(watcher.page.get_by_role("alert").filter(has_text="presenter")).to_be_visible()


def test_reload_during_playback_restores_the_room_and_theme(
    open_room: Open,
) -> None:
    room = open_room("/sandbox?nodes=3&seed=1", color_scheme="light")
    light = room.page.locator("html")
    expect(light).to_have_attribute("data-theme", "light")
    room.press("Toggle theme")
    expect(light).to_have_attribute("data-theme", "dark")
    room.speed(5)
    room.press("Play")
    room.wait_for("model.last > 30")
    name = room.model("room")
    room.page.reload()
    room.wait_until_open()
    assert room.model("room") == name
    assert room.model("role") == "presenter"
    expect(light).to_have_attribute("data-theme", "dark")
    room.wait_for("model.live")
    room.press("Pause")


def test_page_reconnects_without_missing_events(open_room: Open, proxy: Proxy) -> None:
    room = elected(open_room, url=proxy.url)
    room.press("Play")
    room.wait_for("model.live && model.last > 30")
    name = room.model("room")
    proxy.cut()
    expect(room.page.get_by_text("Connection lost")).to_be_visible()
    room.seek(0.2)
    assert room.model("seq") < room.model("last")
    held = room.model("last")
    proxy.heal()
    expect(room.page.get_by_text("Connection lost")).to_be_hidden()
    assert room.model("room") == name
    room.page.evaluate("raftviz.dispatch({type: 'toEnd'})")
    room.wait_for(f"model.last > {held}")
    seqs = room.page.evaluate("raftviz.model().events.map(event => event.seq)")
    assert seqs == list(range(1, len(seqs) + 1))


def test_ended_room_can_be_resumed_from_browser_storage(
    context: Callable[..., BrowserContext], server: Server
) -> None:
    page = context(may_log=CLOSED_ROOM).new_page()
    page.goto(f"{server.url}/room/nosuchroom")
    expect(page.get_by_text("this session has ended")).to_be_visible()
    expect(page.get_by_role("link", name="Open a sandbox")).to_be_visible()
    carry = page.get_by_role("button", name="Continue from here")
    expect(carry).to_have_count(0)
    simulation = Simulation(nodes=3, seed=1)
    simulation.do({"timeout": "node2"})
    run = {**save(Session.of(simulation)), "moment": {"branch": "main", "event": 3}}
    page.evaluate(
        "run => localStorage.setItem('raftviz:run:nosuchroom', run)",
        json.dumps(run),
    )
    page.reload()
    carry.click()
    room = Room(page)
    expect(page.locator("[data-node-line]").first).to_be_attached()
    assert room.model("seq") == 3
    assert room.model("role") == "presenter"


def test_run_survives_a_server_restart_and_a_reload(
    open_room: Open, start_server: Callable[..., Server]
) -> None:
    """Successive servers on one port are killed, and none of them persists its rooms."""
    server = start_server(port=5240, RAFTVIZ_DATA="none")
    room = elected(open_room, url=server.url)
    leader = leader_of(room)
    room.do_to_node(leader, "Crash")
    expect(room.node(leader, "crashed")).to_be_visible()
    room.seek(0.3)
    room.do_to_node(leader, "Pause")
    room.wait_for("model.branches.length === 2")
    room.wait_until_idle()
    room.press("Previous event")
    watcher = open_room(f"/room/{room.model('room')}", url=server.url)
    lines, seq, old = room.lines(), room.model("seq"), room.model("room")
    saved = room.page.evaluate("raftviz.store.saved(raftviz.model().seq)")

    server.stop(signal.SIGKILL)
    expect(room.page.get_by_text("Connection lost")).to_be_visible()
    server = start_server(port=server.port, RAFTVIZ_DATA="none")
    veil = room.page.get_by_role("alertdialog", name="This room has closed")
    expect(veil.get_by_role("button", name="Continue from here")).to_be_focused()
    with room.page.expect_download() as download:
        veil.get_by_role("button", name="Save run").click()
    assert json.loads(download.value.path().read_text("utf-8")) == saved
    room.press("Jump to the start")
    expect(room.page.locator("[data-node-line]")).not_to_have_text(lines)
    room.page.evaluate(f"raftviz.seekSeq({seq})")
    veil.get_by_role("button", name="Continue from here").click()
    room.wait_for(f"model.connection === 'open' && model.seq === {seq}")
    expect(veil).to_be_hidden()
    room.expect_lines(lines)
    assert room.model("room") != old
    assert room.page.evaluate("raftviz.store.saved(raftviz.model().seq)") == saved
    gone = watcher.page.get_by_role("alertdialog", name="This room has closed")
    expect(gone).to_contain_text("Ask the presenter to resume the run")
    gone.get_by_role("button", name="Open my own copy").click()
    watcher.wait_for("model.connection === 'open' && model.role === 'presenter'")
    assert watcher.model("room") not in (old, room.model("room"))

    server.stop(signal.SIGKILL)
    expect(room.page.get_by_text("Connection lost")).to_be_visible()
    server = start_server(port=server.port, RAFTVIZ_DATA="none")
    room.page.reload()
    expect(veil).to_contain_text(
        "Your run was saved in this browser",
    )
    room.press("Continue from here")
    room.wait_until_open()
    room.expect_lines(lines)
    assert room.model("seq") == seq

    stale = """for (const key of Object.keys(sessionStorage)) {
      sessionStorage.setItem(key, sessionStorage.getItem(key).replace(/"room":"\\w+"/, '"room":"nosuchroom"'));
    }
    localStorage.setItem('raftviz:run:nosuchroom', '{"format":"raftviz-session","vers');"""
    room.page.add_init_script(stale)
    room.page.reload()
    banner = room.page.get_by_role("alert").filter(has_text="saved in this browser is corrupted")
    expect(banner).to_be_visible()
    room.wait_until_open()


COUNT_FRAME_REQUESTS = """async (frames) => {
  const request = window.requestAnimationFrame;
  let count = 0;
  window.requestAnimationFrame = (callback) => { count += 1; return request(callback); };
  for (let i = 0; i < frames; i += 1) await new Promise((done) => request(done));
  return count;
}"""
"""Counts the page's own requests for an animation frame during the given number of frames."""


def test_idle_page_draws_nothing(open_room: Open) -> None:
    room = elected(open_room, reduced_motion="no-preference")
    room.wait_until_loaded()
    assert room.page.evaluate(COUNT_FRAME_REQUESTS, 30) == 0


@pytest.mark.proof
def test_leadership_transfer_from_the_menu_of_either_node(open_room: Open) -> None:
    room = elected(open_room)
    first = leader_of(room)
    heir = follower_of(room)
    room.do_to_node(first, "Transfer leadership to…")
    menu = room.page.get_by_role("dialog", name="Actions", exact=True)
    menu.get_by_role("combobox").select_option(heir)
    menu.get_by_role("button", name="Transfer", exact=True).click()
    expect(room.node(first, f"leader → {heir}")).to_be_visible()
    room.press("Play")
    expect(room.node(heir, "leader")).to_be_visible()
    room.press("Pause")
    room.wait_until_idle()
    room.do_to_node(first, "Transfer leadership to this node")
    expect(room.node(heir, f"leader → {first}")).to_be_visible()


def test_sandbox_with_prevote_from_the_cluster_menu(open_room: Open) -> None:
    room = open_room("/sandbox")
    form = room.open_setup()
    form.get_by_role("radio", name="3").check()
    form.get_by_role("checkbox", name="PreVote").check()
    room.wait_for("model.view.options.pre_vote")
    room.settle()
    room.submit_setup()
    room.do_to_node("node1", "Time out")
    expect(room.node("node1", "precandidate", "1 pre-vote")).to_be_visible()
    expect(room.node("node1", "term 0")).to_be_visible()


def test_dropped_message_fades_in_place_and_disappears(open_room: Open) -> None:
    room = open_room("/lesson/partition?step=5", reduced_motion="no-preference")
    room.page.evaluate("raftviz.dispatch({type: 'rate', value: 1 / 50})")
    room.page.evaluate(
        "() => { window.dying = []; const look = () => {"
        " for (const f of raftviz.model().flights) if (f.fade > 0) window.dying.push(f.fraction);"
        " requestAnimationFrame(look); }; look(); }"
    )
    identity = room.model("flights.find(f => f.message.to === 'node1').id")
    room.page.evaluate(
        f"raftviz.dispatch({{type: 'command', command: {{drop: {{id: {identity}}}}}}})"
    )
    room.wait_for(f"model.view.messages[{identity}] === undefined")
    room.wait_for(f"!model.flights.some(flight => flight.id === {identity})")
    expect(room.page.locator(f'[data-message="{identity}"]')).to_have_count(0)
    dying = room.page.evaluate("window.dying")
    assert len(dying) > 5
    assert max(dying) < 0.2


def test_page_stays_current_between_two_events_of_a_live_run(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&election_timeout=9000-10000&play=no")
    room.press("Play")
    room.wait_for("model.live && model.time > 0")
    speed, label = room.page.locator("#bar .speed"), room.page.locator("#stage .dial.next text")
    before = speed.text_content() or ""
    room.page.evaluate("raftviz.dispatch({ type: 'rate', value: 1 / 50 })")
    expect(speed).not_to_have_text(before)
    expect(label).not_to_have_text(label.text_content() or "")


def test_sandbox_paused_at_its_start_stays_paused_after_a_reload(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3&seed=1&play=yes")
    room.press("Pause")
    room.wait_until_idle()
    room.page.evaluate("raftviz.seek(0)")
    room.do("crash: 'node1'")
    room.page.reload()
    room.wait_until_open()
    room.do("crash: 'node2'")  # Its response follows that of any command that the page sent itself.
    assert room.model("event(raftviz.last).time") == 0


def test_tools_of_an_experiment_fit_on_a_tablet_with_large_text(open_room: Open) -> None:
    room = open_room("/lesson/two-sides")
    room.resize(820, 1106)
    room.press("Large text")
    tools = room.tools()
    room.do("crash: 'node3'")
    expect(tools.locator("[data-tool=undo]")).to_be_in_viewport(ratio=1)


def test_open_menu_stays_in_a_window_that_shrinks(open_room: Open) -> None:
    room = open_room("/sandbox?nodes=3")
    room.press("More options")
    room.resize(844, 240)
    expect(room.page.get_by_role("dialog", name="More options")).to_be_in_viewport(ratio=1)
