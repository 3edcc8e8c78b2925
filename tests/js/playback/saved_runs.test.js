// Saving a run after Undo, and deleting branches, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { targetInSavedRun } from '../../../static/js/features/share/links.js';
import { createBranches } from '../../../static/js/views/inspect/branches.js';
import { findForks } from '../../../static/js/views/story/story_forks.js';
import { sampleOf, test } from '../suite.js';
import { startPages } from './pages.js';

/** Writes a value to a node. Each test writes a value only once, so it identifies the action. */
const write = (page, value) => page.act('gesture', { commands: [{ write: { to: 'node1', key: 'x', value } }] });

const valuesIn = (commands) => commands.flatMap((command) => command?.write?.value ?? []);

/** Returns the values that were written on the branch on screen. */
function writtenOn(page) {
  const { event, last } = page.model();
  return valuesIn(Array.from({ length: last }, (_, index) => event(index + 1).data.command));
}

const writtenIn = (saved) => valuesIn(saved.branches.flatMap(({ log }) => log.map(({ command }) => command)));

const forksOf = (page) => page.tab.run(() => findForks(page.model()));

async function start(context, seed = 1) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 3, seed } });
  await room.until(() => page.model().seq > 20);
  await page.act('pause');
  await page.act('toEnd');
  return { room, page };
}

/** Lets some events happen. */
async function play(page) {
  await page.act('rate', { value: 1 / 10 });
  await page.act('play');
  await page.act('pause');
  await page.act('toEnd');
}

/** Saves a page's run, and opens it in another browser. */
async function reopen(room, page) {
  const { branch, seq } = page.model();
  const saved = await page.save({ moment: { branch, seq } });
  const copy = await room.open({ session: saved });
  assert.deepEqual(copy.model().session.replayed.differs, []);
  return { saved, copy };
}

test.slow('a saved run lacks an undone action, although the next action forks from its branch', async (context) => {
  const { room, page } = await start(context);
  await write(page, 1);
  await write(page, 2);
  await page.act('undo');
  await write(page, 3);
  const { saved, copy } = await reopen(room, page);
  assert.deepEqual([writtenIn(saved), writtenOn(copy), forksOf(copy)], [[1, 3], [1, 3], []]);
});

test.slow('a run that is saved right after Undo has no empty branch', async (context) => {
  const { room, page } = await start(context);
  const { seq } = page.model();
  await write(page, 1);
  await page.act('seekSeq', { seq });
  await write(page, 2);
  await write(page, 3);
  await page.act('undo');
  const { saved, copy } = await reopen(room, page);
  assert.deepEqual(
    saved.branches.map(({ name }) => name),
    ['Main', 'What if 1'],
  );
  assert.deepEqual([writtenOn(copy), copy.model().seq], [[2], page.model().seq]);
});

test.slow('in a saved run, Switch leads to the ending without the undone action', async (context) => {
  const { room, page } = await start(context);
  const { seq } = page.model();
  await write(page, 1);
  await write(page, 2);
  await page.act('undo');
  await page.act('seekSeq', { seq });
  await write(page, 3);
  const { copy } = await reopen(room, page);
  const [fork] = forksOf(copy);
  await copy.act('branch', fork.action);
  assert.deepEqual(writtenOn(copy), [1]);

  page.drop(60_000);
  const offline = await room.open({ session: await page.save({}) });
  const endings = offline.model().branches.map(({ last }) => last);
  assert.ok(endings.includes(copy.model().last), "the page's own copy has that ending too");
});

test.slow('a saved run keeps an undone branch that is named or compared, under its new id', async (context) => {
  const { room, page } = await start(context);
  for (const value of [1, 2, 3]) {
    await write(page, value);
    await page.act('undo');
  }
  await page.act('rename', { id: 'main', name: 'Mine' });
  page.uiState.compare = 'branch:b2';
  const { saved } = await reopen(room, page);
  assert.deepEqual(writtenIn(saved), [1, 3]);
  assert.equal(targetInSavedRun('branch:b2', saved), 'branch:b1');
  assert.equal(targetInSavedRun('paper', saved), 'paper');
});

/** Returns a seeded function that draws an integer below its argument. */
function createRandom(seed) {
  let state = seed * 7919;
  return (limit) => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
}

const SEEDS = Array.from({ length: 60 }, (_, index) => index + 1);

for (const seed of sampleOf(SEEDS, [1, 6, 7, 11, 25])) {
  test.slow(
    `a saved run tells the same story after random actions, Undos and rewinds, seed ${seed}`,
    async (context) => {
      const random = createRandom(seed);
      const { room, page } = await start(context, seed);
      const first = page.model().seq;
      /** The values on the run at each point from which the user went back and acted. */
      const originals = [];
      for (let value = 1; value <= 14; value += 1) {
        const move = random(8);
        if (move < 3) await page.act(move < 2 ? 'undo' : 'redo');
        else if (move === 3) await play(page);
        else {
          if (move > 5) await page.act('seekSeq', { seq: first + random(page.model().last - first + 1) });
          if (page.model().seq < page.model().last) originals.push(...writtenOn(page));
          await write(page, value);
        }
        await page.act('pause');
        await page.act('toEnd');
      }
      const { saved, copy } = await reopen(room, page);
      assert.deepEqual(writtenOn(copy), writtenOn(page));
      const allowed = [...writtenOn(page), ...originals];
      assert.deepEqual(
        writtenIn(saved).filter((value) => !allowed.includes(value)),
        [],
      );
      const [live, opened] = [forksOf(page), forksOf(copy)];
      const outline = (forks) => forks.map(({ seq, text }) => [seq, text]);
      assert.deepEqual(outline(opened), outline(live));
      const index = live.findIndex(({ action }) => action.type === 'branch');
      if (index < 0) return;
      await page.act('branch', live[index].action);
      await copy.act('branch', opened[index].action);
      assert.deepEqual([writtenOn(copy), copy.model().last], [writtenOn(page), page.model().last]);
    },
  );
}

test.slow('Undo brings back deleted branches with their names and events, the latest first', async (context) => {
  const { room, page } = await start(context);
  for (const value of [1, 3]) {
    await write(page, value);
    const { seq } = page.model();
    await write(page, 0);
    await page.act('seekSeq', { seq });
    await write(page, value + 1);
    await page.act('rename', { id: page.model().branch, name: `Idea ${value}` });
  }
  const root = document.createElement('div');
  const view = createBranches(root, page.dispatch);
  const button = (label) => [...root.querySelectorAll('button')].find((each) => each.textContent === label);
  async function press(label) {
    page.tab.run(() => view.update(page.model()));
    button(label).click();
    await room.wait();
    page.tab.run(() => view.update(page.model()));
    return page.model().branches.map(({ name }) => name);
  }
  await press('Delete this branch');
  assert.deepEqual(await press('Delete this branch'), ['Main']);
  assert.match(root.querySelector('[role=status]').textContent, /Idea 1/);
  assert.deepEqual(await press('Undo'), ['Main', 'Idea 1']);
  assert.deepEqual(await press('Undo'), ['Main', 'Idea 1', 'Idea 3']);
  assert.deepEqual([writtenOn(page), button('Undo').hidden], [[1, 2, 3, 4], true]);
});
