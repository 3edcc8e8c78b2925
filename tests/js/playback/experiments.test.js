// Experiments in lessons, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { toldMoments } from '../../../static/js/queries/run/moments.js';
import '../../../static/js/views/tools/random_faults.js'; // Loaded now, so that the lazy import ends within a frame.
import { test } from '../suite.js';
import { lastOn, startPages } from './pages.js';

const WRITE = { command: { write: { key: 'x', value: 9 } } };
const [AUTO, MANUAL] = ['auto', 'manual'].map((timers) => ({ option: { timers } }));
const [LESSON, NARRATED] = [
  [1 / 50, false],
  [1 / 20, true],
];

const speedOf = (page) => [page.model().rate, page.model().narrated];
const holdsCommit = (page) => page.model().hold?.kind === 'commit';
const nodeOf = (page, id) => page.model().view.nodes[id];
const inFlight = (page) => Object.keys(page.model().view.messages).length;
const timersOf = (page) => page.model().view.options.timers;
const sentBy = (page) => page.requests.flatMap(({ body }) => body?.command ?? []);
const runningNodes = (page) => page.model().nodes.filter((id) => !nodeOf(page, id).crashed);
const leadersOf = (page) => runningNodes(page).filter((id) => nodeOf(page, id).state === 'leader');

/** Plays for a stretch of virtual time, ms, without slow motion. */
async function playFor(room, page, ms) {
  const end = page.model().view.time + ms * 1000;
  page.dispatch({ type: 'rate', value: 1 });
  if (!page.model().running) page.dispatch({ type: 'play' });
  await room.until(() => page.model().view.time >= end);
}

async function openLesson(room, lesson = 'what-is-consensus', index = 3) {
  const page = await room.open({ lesson });
  await page.act('lessonStep', { index });
  return page;
}

test.slow('a write in a guided experiment travels slowly, and its commit is held', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  page.dispatch({ type: 'command', ...WRITE });
  const travel = await room.until(() => holdsCommit(page));
  assert.ok(travel >= 2000 && travel <= 4500, `${travel} ms`);
  assert.deepEqual(speedOf(page), NARRATED);
  assert.match(lastOn(page), /2 of 3/);
  assert.ok((await room.until(() => !page.model().hold)) >= 1400);
  assert.ok(page.model().running);
  assert.deepEqual(sentBy(page), [WRITE.command, AUTO]);
});

test.slow('Skip continues an experiment without another command', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
  const { p } = page.model();
  await page.act('play');
  assert.ok(page.model().p > p && page.model().playing);
  assert.deepEqual(sentBy(page), [WRITE.command, AUTO]);
});

test.slow('an action ends a hold, and stays on the branch of the experiment', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
  const { branch } = page.model();
  await page.act('command', WRITE);
  assert.deepEqual([page.model().hold, page.model().branch], [null, branch]);
  await room.until(() => toldMoments(page.model()).filter(({ kind }) => kind === 'commit').length === 2);
});

test.slow(
  'an unguided experiment plays its messages after each action, and Play starts its timers',
  async (context) => {
    const room = await startPages(context);
    const page = await openLesson(room, 'partition', 0);
    page.dispatch({ type: 'command', command: { timeout: 'node1' } });
    await room.until(() => page.model().hold);
    assert.deepEqual(speedOf(page), NARRATED);
    await page.act('play'); // This only skips the hold.
    await room.until(() => !page.model().running && inFlight(page) === 0);
    assert.deepEqual([leadersOf(page), timersOf(page), page.model().notice], [['node1'], undefined, null]);

    await page.act('command', { command: { timeout: 'node2' } });
    assert.ok(page.model().running);
    await room.until(() => !page.model().running && inFlight(page) === 0);
    assert.equal(timersOf(page), undefined);
    assert.notEqual(nodeOf(page, 'node3').term, nodeOf(page, 'node2').term, 'leader stickiness has not expired');
    await page.act('play');
    await room.until(() => timersOf(page) === 'auto');
  },
);

test.slow('each action of an experiment plays, whenever it comes', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  for (let value = 1; value <= 12; value += 1) {
    await page.act('command', WRITE);
    await room.wait(value * 300);
    await page.act('command', { command: { write: { key: 'x', value } } });
    await room.until(() => !page.model().running && nodeOf(page, 'node1').stateMachine.x === value);
  }
});

test.slow('the messages of a task that is done by hand wait, even at an earlier step', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'leader-crash', 11);
  await page.act('tryOut');
  for (const step of [11, 0]) {
    await page.act('task', { index: 1, step });
    await page.act('command', WRITE);
    await room.wait(5000);
    assert.deepEqual([inFlight(page), page.model().running], [2, false]);
  }
  await page.act('task', { index: 2 });
  await page.act('command', WRITE);
  await room.until(() => inFlight(page) === 0);
});

test.slow('a first task that is done by hand waits, although the timers are automatic', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'election', 7);
  await page.act('command', { command: { timeout: 'node2' } });
  assert.ok(!page.model().running);
  await page.act('task', { index: 1 });
  await page.act('undo');
  await page.act('command', { command: { crash: 'node1' } });
  await room.until(() => leadersOf(page).length === 1);
});

test.slow('the lesson gets its own speed back, and each experiment that of a new sandbox', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('rate', { value: 1 / 10 });
  for (let count = 0; count < 2; count += 1) {
    await page.act('tryOut');
    assert.deepEqual(speedOf(page), NARRATED);
    await page.act('rate', { value: 1 });
    await page.act('forward');
    assert.deepEqual(speedOf(page), [1 / 10, false]);
  }
});

test.slow('an experiment starts at the speed that the user picked for sandboxes', async (context) => {
  const room = await startPages(context);
  globalThis.localStorage = { getItem: (key) => (key === 'raftviz:speed' ? '{"rate": 0.2}' : null), setItem() {} };
  context.after(() => delete globalThis.localStorage);
  const page = await openLesson(room);
  await page.act('tryOut');
  assert.deepEqual(speedOf(page), [1 / 5, false]);
});

test.slow("a reload keeps an experiment's speed, which does not carry over to the lesson", async (context) => {
  const room = await startPages(context);
  let page = await openLesson(room);
  await page.act('tryOut');
  page = await room.reload(page);
  assert.deepEqual(speedOf(page), NARRATED);
  await page.act('rate', { value: 1 });
  page = await room.reload(page);
  assert.deepEqual(speedOf(page), [1, false]);
  const { position } = page.close();
  assert.deepEqual(speedOf(await room.open({ lesson: 'what-is-consensus', position })), LESSON);
  page = await room.reload(page);
  await page.act('forward');
  assert.deepEqual(speedOf(page), LESSON);
});

test.slow("an experiment without a story keeps the lesson's speed, and a clicker leaves it", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'two-phase-commit', 0);
  await page.act('command', { command: { crash: 'node2' } });
  assert.deepEqual([page.model().lesson, speedOf(page)], [null, LESSON]);
  await page.act('back');
  assert.ok(page.model().lesson);
});

test.slow("a clicker retraces an experiment's sentences, and then returns to the lesson", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  const { seq } = page.model();
  const told = new Set();
  await page.act('command', WRITE);
  await room.until(() => told.add(lastOn(page)).size === 3);
  for (const sentence of [...told].slice(0, -1).reverse()) {
    await page.act('back', { byMoment: true });
    assert.equal(lastOn(page), sentence);
  }
  await page.act('back', { byMoment: true });
  assert.deepEqual([page.model().seq, page.model().lesson], [seq, null]);
  await page.act('back', { byMoment: true });
  assert.deepEqual([page.model().seq, page.model().step], [seq, 3]);
});

test.slow('Step forward during an experiment takes one step from the picture', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await page.act('wholeStep', { direction: 1 });
  await room.wait(1000);
  const { playing, past } = page.model();
  assert.deepEqual([playing, past, nodeOf(page, 'node1').stateMachine.x], [false, false, 1]);
});

test.slow("a class sees the remote's experiment at one pace, and then the lesson at its own", async (context) => {
  const room = await startPages(context);
  const projector = await openLesson(room, 'partition', 2);
  const [student, remote] = await room.teach(projector);
  const pages = [projector, student, remote];
  await remote.act('showJoin', { on: false });
  await remote.act('command', WRITE);
  assert.ok((await room.until(() => pages.every(holdsCommit))) >= 1500);
  assert.ok((await room.until(() => !pages.every(holdsCommit))) >= 1200);
  await remote.act('pause');
  await room.until(() => pages.every((page) => !page.model().playing));
  assert.equal(new Set(pages.map(lastOn)).size, 1);
  await remote.act('forward');
  for (const page of pages) assert.deepEqual(speedOf(page), LESSON, page.name);
});

test.slow('Play replaces a lost leader, and one Undo takes back the fault for good', async (context) => {
  const room = await startPages(context);
  for (const command of [{ crash: 'node1' }, { isolate: 'node1' }]) {
    const page = await openLesson(room, 'partition', 2);
    await page.act('command', WRITE);
    await page.act('pause');
    const { last } = page.model();
    await page.act('command', { command });
    assert.deepEqual([timersOf(page), page.model().running], [undefined, false]);
    await playFor(room, page, 1000);
    assert.ok(leadersOf(page).some((id) => id !== 'node1'));
    await page.act('undo');
    const { branch, seq } = page.model();
    assert.equal(seq, last);
    await playFor(room, page, 500);
    assert.deepEqual([page.model().branch, leadersOf(page)], [branch, ['node1']]);
    await page.act('pause');
  }
});

test.slow("a clicker returns to an experiment's last sentence before it resumes the lesson", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
  const sentence = lastOn(page);
  await page.act('back', { byMoment: true });
  await page.act('forward', { byMoment: true });
  assert.deepEqual([lastOn(page), page.model().lesson], [sentence, null]);
  await page.act('forward', { byMoment: true });
  assert.equal(page.model().step, 3);
});

test.slow("the reader's heartbeat is still told after Play, unlike the switch", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  const command = { heartbeat: 'node1' };
  const { seq } = page.model();
  await page.act('command', { command });
  await room.until(() => !page.model().running);
  await playFor(room, page, 200);
  const model = page.model();
  assert.deepEqual(
    toldMoments(model).flatMap(({ about }) => model.event(about).data.command ?? []),
    [command],
  );
  await page.act('undo');
  assert.equal(page.model().seq, seq);
});

test.slow('firing a timer or handling one message leaves the timers manual, even if guided', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('tryOut');
  await page.act('command', { command: { heartbeat: 'node1' } });
  await page.act('pause');
  await page.act('command', { command: { timeout: 'node2' } });
  for (const name of ['duplicate', 'drop', 'deliver']) {
    const [{ id }] = Object.values(page.model().view.messages);
    await page.act('command', { command: { [name]: { id } } });
  }
  await page.act('wholeStep', { direction: 1 });
  assert.deepEqual(
    page.requests.filter(({ error }) => error),
    [],
  );
  assert.deepEqual([timersOf(page), page.model().running], [undefined, false]);
});

test.slow('once the user chooses manual, no action, Play, Undo or reload switches the timers', async (context) => {
  const room = await startPages(context);
  let page = await openLesson(room);
  await page.act('command', WRITE);
  await page.act('command', { command: MANUAL });
  await page.act('undo');
  page = await room.reload(page);
  await page.act('command', WRITE);
  await page.act('play');
  assert.deepEqual([timersOf(page), sentBy(page)], ['manual', [WRITE.command]]);
});

test.slow('one Undo takes back a guided action, and the next action plays again', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  const { seq } = page.model();
  await page.act('command', { command: { crash: 'node1' } });
  await page.act('undo');
  assert.deepEqual([page.model().seq, page.model().running], [seq, false]);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
});

for (const [kind, lesson] of [
  ['guided', 'what-is-consensus'],
  ['projected', 'partition'],
]) {
  test.slow(`a ${kind} experiment plays from its first action, but later ones respect Pause`, async (context) => {
    const room = await startPages(context);
    const page = await openLesson(room, lesson, 2);
    if (kind === 'projected') await page.act('project', { on: true });
    await page.act('command', WRITE);
    assert.ok(page.model().running);
    await page.act('pause');
    const { branch } = page.model();
    await page.act('command', { command: { crash: 'node3' } });
    await room.wait();
    const model = page.model();
    assert.deepEqual([model.running, model.past, model.branch, timersOf(page)], [false, false, branch, 'auto']);
  });
}

test.slow("a class sees an isolated follower's term rise, and one press returns to the lesson", async (context) => {
  const room = await startPages(context);
  const projector = await openLesson(room, 'partition', 21);
  const [student] = await room.teach(projector);
  await projector.act('showJoin', { on: false });
  const { term } = nodeOf(projector, 'node3');
  await projector.act('command', { command: { isolate: 'node3' } });
  await projector.act('rate', { value: 1 });
  await room.until(() => nodeOf(student, 'node3').term >= term + 2);
  await projector.act('forward', { byMoment: true });
  await room.wait();
  for (const page of [projector, student])
    assert.deepEqual([page.model().step, page.model().running, nodeOf(page, 'node3').term], [21, false, term]);
});

test.slow('slow heartbeats cause an election in an experiment', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  await page.act('tryOut');
  await playFor(room, page, 600);
  assert.equal(nodeOf(page, 'node1').term, 1);
  await page.act('command', { command: { option: { heartbeat_interval: 400 } } });
  await room.until(() => nodeOf(page, 'node1').term > 1);
});

test.slow('Random faults acts in an experiment whose timers run', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  await page.act('tryOut');
  await page.act('play');
  await page.act('randomFaults', { on: true });
  await room.until(() => sentBy(page).length > 1);
});

const write = { write: { ...WRITE.command.write, to: 'node1' } };
const isolate = { isolate: 'node1' };
const crash = (number) => ({ crash: `node${number}` });
const restart = (number) => ({ restart: `node${number}` });

// `leaders` matches the leaders' names, and `stored` counts the running nodes that have applied the write.
for (const [name, actions, leaders, stored] of [
  ['a write reaches every store', [[write]], /^node1$/, 3],
  ['a write succeeds without one follower', [[crash(3)], [write]], /^node1$/, 2],
  ['a restarted node catches up', [[crash(3), write], [restart(3)]], /^node1$/, 3],
  ['a leader that is cut off is replaced, and commits nothing', [[isolate, write]], /^node1,node[23]$/, 0],
  ['healing in time commits the waiting write', [[isolate, write, { heal: true }]], /^node1$/, 3],
  ['a crashed leader is replaced', [[write], [crash(1)]], /^node[23]$/, 2],
  [
    'an election passes over a node that is cut off',
    [
      [isolate, write, crash(2), crash(1)],
      [restart(1), restart(2)],
    ],
    /^node[23]$/,
    0,
  ],
  ['a minority elects nobody', [[crash(2), crash(1)]], /^$/, 0],
]) {
  test.slow(`in a guided experiment, ${name}`, async (context) => {
    const room = await startPages(context);
    const page = await openLesson(room);
    for (const commands of actions) {
      await page.act('gesture', { commands });
      await playFor(room, page, 600);
    }
    assert.match(leadersOf(page).join(), leaders);
    assert.equal(runningNodes(page).filter((id) => nodeOf(page, id).stateMachine.x === 9).length, stored);
  });
}

test.slow('after a reload and an Undo, leaving an experiment returns to its step', async (context) => {
  const room = await startPages(context);
  let page = await openLesson(room, 'partition', 3);
  const { seq, step } = page.model();
  await page.act('command', { command: { crash: 'node1' } });
  page = await room.reload(page);
  await page.act('undo');
  await page.act('forward');
  assert.deepEqual([page.model().seq, page.model().step], [seq, step]);
});

for (const roundTrip of [40, 240]) {
  test.slow(
    `one press of Restart brings all nodes back together, with a round trip of ${roundTrip} ms`,
    async (context) => {
      const room = await startPages(context, { roundTrip });
      const page = await room.open({ lesson: 'what-is-consensus' });
      await room.until(() => page.model().room);
      await page.act('lessonStep', { index: page.model().lesson.steps.length - 1 });
      await page.act('command', { command: { crash: 'node1' } });
      await room.until(() => runningNodes(page).length === 1 && page.model().live);
      await page.act('pause');
      await page.act('task', { index: 1 });
      page.dispatch({ type: 'gesture', commands: [{ restart: 'node1' }, { restart: 'node2' }] });
      await room.until(() => runningNodes(page).length > 1);
      await room.until(() => runningNodes(page).length === 3, roundTrip + 400);
    },
  );
}
