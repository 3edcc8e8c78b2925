import assert from 'node:assert/strict';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';

import { overlap } from '../../../../static/js/stage/geometry/labels.js';
import { isQuiet } from '../../../../static/js/queries/cluster/message_weight.js';
import { routePoint } from '../../../../static/js/stage/geometry/routes.js';
import { stopFraction, wallBetween } from '../../../../static/js/stage/geometry/wall.js';
import { svg } from '../../../../static/js/lib/dom.js';
import { ARRIVAL_GAP } from '../../../../static/js/queries/run/presentation_gaps.js';
import { protocolNamed } from '../../../../static/js/queries/cluster/protocol.js';
import { KEYFRAME_INTERVAL } from '../../../../static/js/store/keyframes.js';
import { createLessonPlayer } from '../../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../../static/js/store/model.js';
import { createPlayer } from '../../../../static/js/store/player.js';
import { createStore } from '../../../../static/js/store/store.js';
import { computeLayout, createLayoutCache } from '../../../../static/js/stage/layout.js';
import { createMessages } from '../../../../static/js/stage/messages/messages.js';
import { createNodes } from '../../../../static/js/stage/nodes.js';
import { createStage } from '../../../../static/js/views/stage/stage.js';
import { createWall } from '../../../../static/js/stage/wall.js';
import { reducedMotion, useHappyDom } from '../../happy_dom.js';
import { recorded } from '../../recorded.js';
import { openRoom, request } from '../../room_page.js';
import { timerLengths } from '../../stage/card/timers.js';
import { test } from '../../suite.js';

const never = () => 0;

useHappyDom();

/** Returns the models of a recorded run as it plays live, at four moments between consecutive events. */
function playLive() {
  const store = createStore();
  store.opened(recorded('sandbox'));
  const journal = store.journal();
  const player = createPlayer(journal, 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const uiState = createUiState();
  const explain = () => null;
  const times = [...new Set(journal.presentation.times)].slice(0, 36);
  return times.slice(1).flatMap((end, i) =>
    [0.1, 0.4, 0.6, 0.9].map((share) => {
      player.seek(times[i] + (end - times[i]) * share);
      return { ...createModel(store, player, lessonPlayer, uiState, explain), live: true, playing: true };
    }),
  );
}

/** Creates a stage in a parent of its own. It searches its parent, which would be slow among other stages. */
function mountStage() {
  const root = document.createElement('div');
  document.createElement('div').append(root);
  return { root, stage: createStage(root, never) };
}

/** @param {Element} root @param {string} selector */
const markupOf = (root, selector) => root.querySelector(selector)?.innerHTML;

/** Asserts that a live stage draws the same messages as one that redraws everything. @param {any[]} models */
function assertSameMessages(models) {
  const [live, full] = [mountStage(), mountStage()];
  let messages = 0;
  for (const model of models) {
    live.stage.update(model, null);
    full.stage.update({ ...model, live: false }, null);
    for (const layer of ['.stage-air', '.message-arrows', '.message-transfers'])
      assert.equal(markupOf(live.root, layer), markupOf(full.root, layer), `${layer} at event ${model.seq}`);
    messages += live.root.querySelectorAll('.message').length;
  }
  assert.ok(messages > 0);
}

/** Returns consecutive frames in which only heartbeats move. @param {object} [fields] */
function heartbeatFrames(fields = {}) {
  const model = playLive().findLast(
    ({ flights }) => flights.length > 1 && flights.every(({ message }) => isQuiet(message, PROTOCOLS.raft)),
  );
  return Array.from({ length: 19 }, (_, i) => ({
    ...model,
    ...fields,
    p: model.p + i,
    flights: model.flights.map((each) => ({ ...each, fraction: (i + 1) / 20 })),
  }));
}

test.slow('a live stage draws the same messages as one that redraws everything', () => assertSameMessages(playLive()));

test.slow('heartbeats are redrawn in full if they do not simply move', () => {
  const [{ flights, session }] = heartbeatFrames();
  assertSameMessages(heartbeatFrames({ selection: { kind: 'message', id: String(flights[0].id) } }));
  assertSameMessages(
    heartbeatFrames().map((model, i) => ({
      ...model,
      flights: model.flights.map((each) => ({ ...each, fade: (i + 1) / 20 })),
    })),
  );
  assertSameMessages(heartbeatFrames({ lesson: { steps: [] }, session: { ...session, timers: 'manual' } }));
  reducedMotion.matches = true;
  assertSameMessages(heartbeatFrames());
  reducedMotion.matches = false;
});

test('a crowd of heartbeats is painted in every frame', () => {
  let painted = 0;
  const canvas = { draw: () => (painted += 1) && 'follow' };
  const messages = createMessages(document.createElement('div'), never, never, canvas);
  const frames = heartbeatFrames();
  const layout = computeLayout(frames[0].nodes, { width: 1000, height: 700 });
  for (const model of frames) messages.update(model, layout, [], () => null);
  assert.equal(painted, frames.length);
});

test('cards glide on a projector, but not while its stage appears', (context) => {
  const [model] = heartbeatFrames();
  const animate = context.mock.method(window.Element.prototype, 'animate');
  const cards = createNodes(svg('g'), svg('g'), never);
  const show = (height, isProjected, arrangement) =>
    cards.update(model, computeLayout(model.nodes, { width: 1600, height, isProjected }, { arrangement }));
  show(700, false, 'ring');
  show(700, true, 'rows');
  show(900, true, 'rows');
  assert.equal(animate.mock.callCount(), 0);
  show(900, true, 'ring');
  assert.ok(animate.mock.callCount() > 0);
});

test('the layout follows the size and a joining node between two events', () => {
  const [first, second, third] = heartbeatFrames();
  const size = { width: 1000, height: 700 };
  /** @param {[object, object][]} frames */
  function boxesAfter(...frames) {
    const layoutOf = createLayoutCache();
    return frames.map(([model, each]) => layoutOf(model, each)).at(-1).boxes;
  }
  const narrow = [second, { ...size, width: 400 }];
  assert.deepEqual(boxesAfter([first, size], narrow), boxesAfter(narrow));
  const rows = [{ ...second, screen: { ...second.screen, arrangement: 'rows' } }, size];
  assert.deepEqual(boxesAfter([first, size], rows), boxesAfter(rows));
  const roles = { ...first.roles, node9: [{ p: second.p + ARRIVAL_GAP }] };
  const joining = [{ ...third, roles }, size];
  assert.notDeepEqual(boxesAfter(joining), boxesAfter([third, size]));
  assert.deepEqual(boxesAfter([{ ...first, roles }, size], joining), boxesAfter(joining));
});

test('a timer that is reset, canceled or set shows at once', () => {
  const [model] = playLive();
  const { root, stage } = mountStage();
  const [id] = model.nodes;
  /** @param {object|undefined} election */
  function barWith(election) {
    const node = { ...model.view.nodes[id], timers: { election } };
    stage.update({ ...model, view: { ...model.view, nodes: { ...model.view.nodes, [id]: node } } }, null);
    return timerLengths(root)[0];
  }
  const timer = (/** @type {number} */ age) => ({
    set: model.time - age,
    due: model.time - age + 300_000,
    low: 150_000,
    high: 300_000,
  });
  assert.equal(barWith(undefined), 0);
  const half = barWith(timer(150_000));
  assert.ok(half > 0 && barWith(timer(0)) > half);
  assert.equal(barWith(timer(300_000)), 0);
});

test.slow('a proposer shows a request as soon as its client sends it', () => {
  const [start] = playLive();
  const [id] = start.nodes;
  const nodes = { ...start.view.nodes, [id]: { ...start.view.nodes[id], state: 'candidate', term: 1 } };
  const model = { ...start, protocol: protocolNamed('paxos'), view: { ...start.view, nodes } };
  const clients = { c1: { to: id, outcome: 'waiting', request: { key: 'x', value: 77 } } };
  const layer = svg('g');
  const cards = createNodes(layer, svg('g'), never);
  const layout = computeLayout(model.nodes, { width: 1000, height: 700 });
  for (const each of [model, { ...model, view: { ...model.view, clients } }]) cards.update(each, layout);
  assert.match(layer.textContent, /x=77/);
});

test.slow('the timers are not redrawn in the frame after the cards', () => {
  const { root, stage } = mountStage();
  const models = playLive();
  let checked = 0;
  models.forEach((model, i) => {
    const before = markupOf(root, '.stage-dials');
    stage.update(model, null);
    const { nodes } = model.view;
    if (i < 2 || nodes !== models[i - 1].view.nodes || nodes === models[i - 2].view.nodes) return;
    assert.equal(markupOf(root, '.stage-dials'), before);
    checked += 1;
  });
  assert.ok(checked > 0);
});

test.slow('cards that keep their size are rearranged when a presentation starts', () => {
  const model = playLive().at(-1);
  const rows = computeLayout(model.nodes, { width: 400, height: 700 }, { arrangement: 'rows' });
  const projected = { ...rows, isProjected: true };
  /** @param {object[]} layouts */
  function cellAfter(layouts) {
    const nodes = createNodes(svg('g'), svg('g'), never);
    for (const layout of layouts) nodes.update(model, layout);
    return nodes.cellAt(model.nodes[0], 1);
  }
  assert.notDeepEqual(cellAfter([projected]), cellAfter([rows]));
  assert.deepEqual(cellAfter([rows, projected]), cellAfter([projected]));
});

test.slow('a live stage draws the same cards and timers as a new one, whenever it is paused', () => {
  const live = mountStage();
  const read = (/** @type {Element} */ root) => [
    root.querySelector('.layer-nodes')?.textContent,
    root.querySelector('.stage-dials')?.textContent,
    ...timerLengths(root),
  ];
  playLive().forEach((model, i) => {
    live.stage.update(model, null);
    if (i % 4 !== 3) return;
    const fresh = mountStage();
    for (const { stage } of [live, fresh]) stage.update({ ...model, playing: false }, null);
    assert.deepEqual(read(live.root), read(fresh.root), `at event ${model.seq}`);
  });
});

test.slow('during playback, the time left is redrawn less often than the timer bars', () => {
  const { root, stage } = mountStage();
  const [labels, bars] = [new Set(), new Set()];
  const [model] = playLive();
  for (let frame = 0; frame < 25; frame += 1) {
    stage.update({ ...model, p: model.p + frame, time: model.time + 1000 * frame }, null);
    labels.add(root.querySelector('.stage-dials')?.textContent);
    bars.add(timerLengths(root)[0]);
  }
  assert.deepEqual([labels.size, bars.size], [3, 9]);
});

test.slow("the page's stage keeps moving between two events", async () => {
  const { createViews } = await import('../../../../static/js/views/index.js');
  const root = Object.assign(document.createElement('div'), { id: 'stage' });
  document.body.append(root);
  const [view] = createViews(never);
  const frames = heartbeatFrames();
  const pictures = frames.map((model, i) => {
    view.update(model, frames[i - 1] ?? null);
    return markupOf(root, '.stage-air');
  });
  assert.equal(new Set(pictures).size, frames.length);
});

test('a moving message stays clear of a label that appears on its route', () => {
  const messages = createMessages(document.createElement('div'), never, never);
  const frames = heartbeatFrames({ live: false });
  const layout = computeLayout(frames[0].nodes, { width: 1000, height: 700 });
  /** @param {object[]} labels */
  const pathWith = (labels) =>
    frames.map((model) => {
      messages.update(model, layout, labels, () => null, labels);
      return messages.at(String(model.flights[0].id));
    });
  const { x, y } = pathWith([])[9];
  const label = { x: x - 20, y: y - 12, width: 40, height: 24 };
  assert.ok(!pathWith([label]).some((center) => overlap(label, { ...center, width: 1, height: 1 })));
});

test("the wall's label leaves free the places where messages stop", () => {
  const others = ['node2', 'node3', 'node4', 'node5'];
  const layout = computeLayout(['node1', ...others], { width: 980, height: 500 });
  const lanes = others.flatMap((id) => [`node1>${id}`, `${id}>node1`]);
  const links = Object.fromEntries(lanes.map((id) => [id, { cut: true }]));
  const wall = wallBetween([['node1'], others], links, layout);
  const { labelBox } = createWall(svg('g'), svg('g'))(
    wall,
    ['Partition · clients can cross'],
    layout,
    layout.obstacles,
    true,
  );
  for (const lane of lanes) {
    const route = layout.route(...lane.split('>'));
    const stop = routePoint(route, stopFraction(route, wall, layout.scale));
    assert.ok(!overlap(labelBox, { ...stop, width: 1, height: 1 }), lane);
  }
});

test.slow('a heartbeat redraws no card, wherever the cursor is among the events that have arrived', async () => {
  const room = await openRoom({ sandbox: { nodes: 5, seed: 1 } });
  await room.run({ run_until: { leader: true } }, { write: { key: 'x', value: 1 } }, { advance: 200 });
  const journal = room.store.journal();
  let drawn = 0;
  const cards = createNodes(svg('g'), svg('g'), never, (card) => (drawn += 1) && card.id);
  const layout = computeLayout(room.model().nodes, { width: 1000, height: 700 });
  const model = room.model();
  const show = (seq) => cards.update({ ...model, view: journal.viewAt(seq), seq }, layout);
  show(journal.last());
  const start = journal.last();
  assert.equal(drawn, 5);
  while (journal.last() <= start + KEYFRAME_INTERVAL) {
    const from = journal.last();
    (await request({ command: { advance: 50 } })).frames.forEach(room.store.frame);
    for (let seq = from + 1; seq <= journal.last(); seq += 1) show(seq);
  }
  assert.equal(drawn, 5);
});
