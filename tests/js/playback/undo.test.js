// Undo and Redo, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { loadUndoRecord } from '../../../static/js/store/undo_record.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const crash = (page, ...numbers) =>
  page.act('gesture', { commands: numbers.map((each) => ({ crash: `node${each}` })) });
const switchTimers = (page, timers) => page.act('command', { command: { option: { timers } } });
const crashed = (page) => [1, 2, 3, 4, 5].filter((each) => page.model().view.nodes[`node${each}`]?.crashed);
const timersOf = (page) => page.model().view.options.timers;
const undoneOf = (page) => page.tab.run(() => loadUndoRecord(page.model().room).undone);

function placeOf(page) {
  const { branch, seq, last } = page.model();
  return { branch, seq, last };
}

/** Opens a sandbox, and pauses it during its first election. */
async function start(context) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 5, seed: 1 } });
  await room.until(() => page.model().seq > 20);
  await page.act('pause');
  await page.act('toEnd');
  return { room, page };
}

test.slow('after a reload, Undo takes back whole actions, but never the automatic start', async (context) => {
  let { room, page } = await start(context);
  const { last } = page.model();
  await crash(page, 1, 2);
  await crash(page, 3, 4);
  for (const expected of [[1, 2], [], []]) {
    page = await room.reload(page);
    await page.act('undo');
    assert.deepEqual(crashed(page), expected);
  }
  assert.equal(page.model().seq, last);
});

test.slow('an action that takes the place of the automatic start can be undone', async (context) => {
  const { page } = await start(context);
  await page.act('seekSeq', { seq: 1 });
  const original = placeOf(page);
  await crash(page, 1);
  assert.deepEqual(crashed(page), [1]);
  await page.act('undo');
  assert.deepEqual(placeOf(page), original);
});

test.slow('with blocked storage, Undo takes back an action, and after a reload one command', async (context) => {
  let { room, page } = await start(context);
  for (const method of ['get', 'set']) context.mock.method(page.tab.items, method, () => assert.fail('blocked'));
  await crash(page, 1, 2);
  await crash(page, 3, 4);
  await page.act('undo');
  assert.deepEqual(crashed(page), [1, 2]);
  page = await room.reload(page);
  await page.act('undo');
  assert.deepEqual(crashed(page), [1]);
});

test.slow('Undo takes back the newest action, even if the cursor has not reached it', async (context) => {
  const { room, page } = await start(context);
  await crash(page, 1);
  await page.act('rate', { value: 1 / 20 });
  await page.act('play');
  page.dispatch({ type: 'command', command: { crash: 'node2' } });
  await page.act('undo');
  assert.deepEqual(crashed(page), [1]);
  await page.act('redo');
  await room.wait();
  assert.deepEqual([crashed(page), page.model().seq], [[1, 2], page.model().last]);
});

test.slow('undoing an action in the past returns to the original run, also after a reload', async (context) => {
  let { room, page } = await start(context);
  await crash(page, 1);
  for (const seq of [15, 1]) {
    await page.act('seekSeq', { seq });
    const original = placeOf(page);
    await crash(page, 2, 3);
    const { branch } = page.model();
    await crash(page, 4);
    page = await room.reload(page);
    await page.act('undo');
    await page.act('undo');
    assert.deepEqual(placeOf(page), original);
    assert.ok(undoneOf(page).includes(branch));
    await page.act('redo');
    await page.act('redo');
    assert.deepEqual(crashed(page), [2, 3, 4]);
    assert.ok(!undoneOf(page).includes(branch) && !undoneOf(page).includes('main'));
    await page.act('branch', { id: 'main' });
  }
});

test.slow('the original run is the one that was on screen, without the actions undone before', async (context) => {
  const { page } = await start(context);
  await crash(page, 1);
  await page.act('undo');
  for (const later of [[], [2]]) {
    if (later.length > 0) await crash(page, ...later);
    const { last } = page.model();
    await page.act('seekSeq', { seq: 15 });
    await crash(page, 3);
    await page.act('undo');
    assert.deepEqual([page.model().seq, page.model().last], [15, last]);
    await page.act('toEnd');
    assert.deepEqual(crashed(page), later);
  }
});

test.slow('undoing the action after an Undo does not bring back the first one', async (context) => {
  const { page } = await start(context);
  const { last } = page.model();
  for (const number of [1, 2]) {
    await crash(page, number);
    await page.act('undo');
    assert.deepEqual([page.model().seq, page.model().last], [last, last]);
  }
});

test.slow('quick Undos and Redos skip a switch of the timers, and keep its mode', async (context) => {
  const { room, page } = await start(context);
  await crash(page, 1);
  await crash(page, 2);
  await switchTimers(page, 'manual');
  for (const [type, expected] of [
    ['undo', []],
    ['redo', [1, 2]],
  ]) {
    for (let count = 0; count < 3; count += 1) page.dispatch({ type });
    await room.wait(1000);
    assert.deepEqual([crashed(page), timersOf(page), page.model().seq], [expected, 'manual', page.model().last]);
  }
});

test.slow('the original run takes over a later switch of the timers, but not an inherited one', async (context) => {
  const { page } = await start(context);
  await switchTimers(page, 'manual');
  const { seq } = page.model();
  await switchTimers(page, 'auto');
  await crash(page, 1);
  for (const [from, choice] of [
    [seq, null],
    [15, 'manual'],
  ]) {
    await page.act('seekSeq', { seq: from });
    await crash(page, 2);
    if (choice) await switchTimers(page, choice);
    await page.act('undo');
    assert.deepEqual([page.model().branch, page.model().seq], ['main', from]);
    await page.act('toEnd');
    assert.deepEqual([crashed(page), timersOf(page)], [[1], choice ?? 'auto']);
  }
});

test.slow('Redo keeps a switch of the timers that followed Undo', async (context) => {
  const { page } = await start(context);
  await crash(page, 1);
  await page.act('undo');
  await switchTimers(page, 'manual');
  await page.act('redo');
  assert.deepEqual([crashed(page), timersOf(page)], [[1], 'manual']);
});
