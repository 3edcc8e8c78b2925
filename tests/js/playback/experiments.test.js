// Experiments in lessons, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { toldMoments } from '../../../static/js/lib/moments.js';
import { test } from '../suite.js';
import { lastOn, startPages } from './pages.js';

const WRITE = { command: { write: { key: 'x', value: 9 } } };
const [LESSON, NARRATED] = [
  [1 / 50, false],
  [1 / 20, true],
];

const speedOf = (page) => [page.model().rate, page.model().narrated];
const holdsCommit = (page) => page.model().hold?.kind === 'commit';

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
  await room.until(() => !page.model().playing);
  assert.equal(page.model().seq, page.model().last);
});

test.slow('Skip continues an experiment without starting the clock', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
  const { p } = page.model();
  await page.act('play');
  assert.ok(page.model().p > p && page.model().playing);
  await room.until(() => !page.model().playing);
  assert.ok(page.requests.every(({ type }) => type !== 'play'));
});

test.slow('an action ends a hold, and stays on the branch of the experiment', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => holdsCommit(page));
  const { branch } = page.model();
  await page.act('command', WRITE);
  assert.deepEqual([page.model().hold, page.model().branch], [null, branch]);
  await room.until(() => holdsCommit(page));
});

test.slow('with manual timers, an unguided experiment waits for Play and is then narrated', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  await page.act('command', WRITE);
  await room.wait(2000);
  assert.deepEqual([speedOf(page), page.model().playing], [NARRATED, false]);
  assert.ok(Object.keys(page.model().view.messages).length > 0);
  await page.act('play');
  await room.until(() => holdsCommit(page));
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
  await room.until(() => told.add(lastOn(page)) && !page.model().playing);
  assert.ok(told.size >= 3);
  for (const sentence of [...told].slice(0, -1).reverse()) {
    await page.act('back');
    assert.equal(lastOn(page), sentence);
  }
  await page.act('back');
  assert.deepEqual([page.model().seq, page.model().lesson], [seq, null]);
  await page.act('back');
  assert.deepEqual([page.model().seq, page.model().step], [seq, 3]);
});

test.slow('Step forward during an experiment takes one step from the picture', async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await page.act('wholeStep', { direction: 1 });
  await room.wait(1000);
  const { seq, moments, playing } = page.model();
  assert.ok(!playing && seq < moments.findLast(({ kind }) => kind === 'commit').seq);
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
  await room.until(() => pages.every((page) => !page.model().playing));
  assert.equal(new Set(pages.map(lastOn)).size, 1);
  await remote.act('forward');
  for (const page of pages) assert.deepEqual(speedOf(page), LESSON, page.name);
});

test.slow('Play replaces a lost leader as the projector does, and one Undo takes that back', async (context) => {
  const room = await startPages(context);
  for (const command of [{ crash: 'node1' }, { isolate: 'node1' }]) {
    const page = await openLesson(room, 'partition', 2);
    const hasSuccessor = () => page.model().view.nodes.node2.state === 'leader';
    await page.act('command', { command });
    await room.until(() => !page.model().playing);
    const { seq } = page.model();
    assert.ok(!hasSuccessor());
    await page.act('play');
    await room.until(() => hasSuccessor() && !page.model().playing);
    assert.match(lastOn(page), /2 of 3/);
    await page.act('undo');
    assert.equal(page.model().seq, seq);
  }
});

test.slow("a clicker returns to an experiment's last sentence before it resumes the lesson", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room);
  await page.act('command', WRITE);
  await room.until(() => !page.model().playing);
  const sentence = lastOn(page);
  await page.act('back');
  await page.act('forward', { byMoment: true });
  assert.deepEqual([lastOn(page), page.model().lesson], [sentence, null]);
  await page.act('forward', { byMoment: true });
  assert.equal(page.model().step, 3);
});

test.slow("the reader's heartbeat is still told after Play, unlike Play's own commands", async (context) => {
  const room = await startPages(context);
  const page = await openLesson(room, 'partition', 2);
  const command = { heartbeat: 'node1' };
  await page.act('command', { command });
  await room.until(() => !page.model().playing);
  const { seq } = page.model();
  await page.act('play');
  await room.until(() => page.model().seq > seq && !page.model().playing);
  const model = page.model();
  assert.deepEqual(model.view.messages, {});
  assert.deepEqual(
    toldMoments(model).flatMap(({ about }) => model.event(about).data.command ?? []),
    [command],
  );
  await page.act('undo');
  assert.equal(page.model().seq, seq);
});
