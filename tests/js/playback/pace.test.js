// Plays sandboxes at the speed Narrated, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { describeCrossing } from '../../../static/js/queries/run/idle_stretch.js';
import { latestMoment } from '../../../static/js/queries/run/moments.js';
import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';
import { FRAME, createNetwork } from './network.js';
import { openPage } from './page.js';

const WRITE = { type: 'command', command: { write: { key: 'x', value: 1 } } };

/** Starts a server. Its `until` lets time pass, and returns how much was needed. */
async function start(context) {
  useHappyDom();
  const network = await createNetwork();
  const pages = new Set();
  const stored = new Map();
  globalThis.localStorage = {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
  };
  context.after(network.close);
  let count = 0;

  async function until(condition, limit = 20_000) {
    const started = network.now();
    do {
      assert.ok(network.now() - started <= limit, `timed out: ${condition}`);
      await network.advance();
      for (const page of pages) page.draw();
    } while (![...pages].every((page) => page.model()) || !condition());
    return network.now() - started;
  }

  function open(address, settings) {
    const page = openPage(network, `page${(count += 1)}`, address, settings);
    pages.add(page);
    return page;
  }

  return {
    until,
    open,
    now: network.now,
    wait(ms, each = () => {}) {
      const end = network.now() + ms;
      return until(() => (each(), network.now() >= end), Infinity);
    },
    reload: (page) => (pages.delete(page), open(page.close())),
    /** Opens a sandbox, and plays it up to the hold on its first leader. */
    async elect(sandbox = {}, settings = {}) {
      const page = open({ sandbox: { nodes: 3, seed: 7, ...sandbox } }, settings);
      await until(() => page.model().hold?.kind === 'elected');
      return page;
    },
  };
}

const skipButton = (page) => page.root.querySelector('#countdown:not([hidden]) button:not([hidden])');

/** Records a run with an election, an idle stretch, a write and another stretch, and pauses at its end. */
async function recordRun(room, page) {
  const advance = { type: 'command', command: { advance: 600 } };
  for (const action of [{ type: 'pause' }, advance, WRITE, advance]) {
    page.dispatch(action);
    await room.wait(2 * FRAME);
    page.dispatch({ type: 'toEnd' });
    await room.wait(2 * FRAME);
  }
  const [elected, commit] = ['elected', 'commit'].map((name) => page.model().moments.find(({ kind }) => kind === name));
  return { elected, commit };
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`a write in ${protocol} takes 2 to 4 seconds, and its commit is held`, async (context) => {
    const room = await start(context);
    const page = await room.elect({ protocol, nodes: 5 });
    await room.wait(4000);
    page.dispatch(WRITE);
    await room.until(() => latestMoment(page.model()).kind === 'append');
    const travel = await room.until(() => latestMoment(page.model()).kind === 'commit');
    assert.ok(travel >= 2000 && travel <= 4000, `${travel} ms`);
    const { p, hold } = page.model();
    assert.equal(hold.kind, 'commit');
    const held = await room.until(() => page.model().p > p);
    assert.ok(held >= 1200 && held <= 3000, `${held} ms`);
    assert.equal(page.model().hold, null);
  });

  test.slow(`one press crosses an idle stretch of ${protocol} in each direction`, async (context) => {
    const room = await start(context);
    const page = await room.elect({ protocol });
    await recordRun(room, page);
    const { seq: end } = page.model();
    const press = async (action) => (page.dispatch(action), await room.wait(1000), page.model());
    await press({ type: 'stepBack' }); // Otherwise Step back would go to the previous moment.
    const back = await press({ type: 'wholeStep', direction: -1 });
    assert.ok(back.timeAt(back.pOf(end)) - back.time > 400_000);
    const last = () => page.root.querySelector('.caption-last').title;
    const { text } = describeCrossing(back);
    assert.ok(last().startsWith(text) && last() !== text);
    assert.equal((await press({ type: 'wholeStep', direction: 1 })).seq, end);
    assert.equal(last(), text);
    const single = await press({ type: 'stepBack' });
    assert.ok(end - single.seq < 10);
    assert.equal(describeCrossing(single), null);
  });
}

test.slow('a viewer sees the hold, and only the presenter can skip it', async (context) => {
  const room = await start(context);
  const page = await room.elect();
  const viewer = room.open({ room: page.model().room });
  await room.until(() => viewer.model().hold, 400);
  assert.deepEqual([viewer.model().narrated, viewer.model().hold.seq], [true, page.model().hold.seq]);
  assert.equal(skipButton(viewer), null);
  skipButton(page).click();
  await room.until(() => !page.model().hold && !viewer.model().hold, 4 * FRAME);
  assert.ok(page.model().playing && page.model().narrated);
});

test.slow('a reload during a hold shows the rest of it', async (context) => {
  const room = await start(context);
  const first = await room.elect();
  const { holdTime } = first.model();
  await room.wait(600);
  const page = room.reload(first);
  await room.until(() => page.model().hold, 400);
  assert.ok(page.model().narrated && page.model().holdTime < holdTime - 500);
  await room.until(() => !page.model().hold, holdTime - 500);
});

for (const action of [WRITE, { type: 'pause' }, { type: 'undo' }, { type: 'rate', value: 1 / 20 }]) {
  test.slow(`the action ${action.type} ends a hold at once`, async (context) => {
    const room = await start(context);
    const page = await room.elect();
    page.dispatch(action);
    await room.until(() => !page.model().hold, 3 * FRAME);
  });
}

test.slow('a write that is undone and sent again is narrated again', async (context) => {
  const room = await start(context);
  const page = await room.elect();
  for (const action of [WRITE, { type: 'undo' }, WRITE]) {
    page.dispatch(action);
    await room.wait(400);
  }
  if (!page.model().playing) page.dispatch({ type: 'play' });
  assert.ok((await room.until(() => page.model().hold?.kind === 'commit')) > 1200);
});

test.slow('ten quick writes hold only once', async (context) => {
  const room = await start(context);
  const page = await room.elect();
  const holds = new Set();
  for (let count = 0; count < 10; count += 1) {
    page.dispatch({ type: 'command', command: { write: { key: 'x', value: count } } });
    await room.wait(200);
  }
  await room.wait(8000, () => holds.add(page.model().hold?.seq));
  assert.equal(holds.size - 1, 1);
});

test.slow('a picked speed applies to new sandboxes only', async (context) => {
  const room = await start(context);
  const sandbox = { nodes: 3, seed: 7 };
  const [old, picker] = [room.open({ sandbox }), room.open({ sandbox })];
  await room.wait(400);
  picker.dispatch({ type: 'rate', value: 1 / 5 });
  old.dispatch({ type: 'pause' });
  await room.wait(400);
  const pages = [room.reload(old), room.open({ sandbox })];
  await room.wait(400);
  const speeds = pages.map((page) => [page.model().rate, page.model().narrated]);
  assert.deepEqual(speeds, [
    [1 / 20, true],
    [1 / 5, false],
  ]);
});

test.slow('a protocol without a story of its own has a constant speed', async (context) => {
  const room = await start(context);
  const page = room.open({ sandbox: { protocol: '2pc' } });
  await room.wait(400);
  assert.deepEqual([page.model().rate, page.model().narrated], [1 / 20, false]);
});

test.slow('a class replays the past together, with holds and a fast-forward', async (context) => {
  const room = await start(context);
  const page = await room.elect();
  page.dispatch({ type: 'teach', on: true });
  await room.wait(200);
  const student = room.open({ room: page.model().room });
  const { elected, commit } = await recordRun(room, page);
  page.dispatch({ type: 'seekSeq', seq: elected.seq - 20 });
  await room.wait(400);
  page.dispatch({ type: 'play' });
  const both = (condition) => () => [page, student].every((each) => condition(each.model()));
  await room.until(both(({ hold }) => hold?.seq === elected.seq));
  assert.equal(skipButton(student), null);
  skipButton(page).click();
  await room.until(
    both(({ hold }) => !hold),
    6 * FRAME,
  );
  const firstRound = await room.until(() => page.model().isFastForward);
  assert.ok(firstRound >= 1000 && firstRound < 2600, `${firstRound} ms`);
  await room.until(() => !page.model().isFastForward, 1000);
  await room.until(() => latestMoment(page.model()).kind === 'append', 1000);
  const travel = await room.until(both(({ hold }) => hold?.seq === commit.seq));
  assert.ok(travel >= 2000 && travel <= 4000, `${travel} ms`);
  await room.until(both(({ live }) => live));
  await room.wait(4000, () => assert.ok(!page.model().isFastForward));
});

test.slow('with reduced motion, a replay jumps from moment to moment', async (context) => {
  const room = await start(context);
  const page = await room.elect({}, { reducesMotion: true });
  const { elected } = await recordRun(room, page);
  const moments = page.model().moments.filter(({ seq }) => seq > elected.seq);
  page.dispatch({ type: 'seekSeq', seq: elected.seq });
  page.dispatch({ type: 'play' });
  const shown = new Set();
  await room.until(() => !page.model().past || !shown.add(page.model().seq));
  assert.deepEqual(
    [...shown],
    moments.map(({ seq }) => seq),
  );
});

/** Plays until the commit of a write has given way to the next moment, and returns how long it stayed. */
async function timeCommit(room, page, each = () => {}) {
  await room.until(() => latestMoment(page.model()).kind === 'commit');
  const { reading } = latestMoment(page.model());
  const stayed = await room.until(() => (each(), latestMoment(page.model()).kind === 'learn'));
  return { stayed, reading: reading * 1000 };
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`a commit in ${protocol} can be read, live and in a replay`, async (context) => {
    const room = await start(context);
    const page = await room.elect({ protocol, nodes: 5 });
    await room.wait(4000);
    const from = page.model().seq;
    page.dispatch(WRITE);
    const live = await timeCommit(room, page);
    for (const action of [{ type: 'pause' }, { type: 'seekSeq', seq: from }, { type: 'play' }]) {
      page.dispatch(action);
      await room.wait(500);
    }
    for (const { stayed, reading } of [live, await timeCommit(room, page)])
      assert.ok(stayed > reading - 300 && stayed < reading + 1500, `${stayed} of ${reading} ms`);
  });
}

test.slow('a wait looks like a hold to a viewer too, and Skip ends it, live and in a replay', async (context) => {
  const room = await start(context);
  const page = await room.elect({ protocol: 'zab', nodes: 5 });
  const viewer = room.open({ room: page.model().room });
  await room.wait(4000);
  const from = page.model().seq;
  page.dispatch(WRITE);
  const isWaiting = (each) => each.model().hold?.kind === 'commit' && each.model().seq > each.model().hold.seq;
  for (const pages of [[page, viewer], [page]]) {
    await room.until(() => pages.every(isWaiting));
    skipButton(page).click();
    await room.until(() => latestMoment(page.model()).kind === 'learn', 600);
    for (const action of [{ type: 'pause' }, { type: 'seekSeq', seq: from }, { type: 'play' }]) {
      page.dispatch(action);
      await room.wait(500);
    }
  }
});
