// The story's forks, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { createBranches } from '../../../static/js/views/inspect/branches.js';
import { findForks } from '../../../static/js/views/story/story_forks.js';
import { createStoryList } from '../../../static/js/views/story/story_list.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const crash = (page, number) => page.act('gesture', { commands: [{ crash: `node${number}` }] });
const crashed = (page) => {
  const { viewAt, last } = page.model();
  return [1, 2, 3, 4, 5].filter((each) => viewAt(last).nodes[`node${each}`].crashed);
};

function storyOf(page) {
  const list = createStoryList(page.dispatch);
  page.tab.run(() => list.draw(page.model()));
  return list.root;
}

const forksOf = (page) => [...storyOf(page).querySelectorAll('.story-fork')];

/** Opens a paused sandbox, in which node1 and then node2 have crashed. `rewind` goes back between the two. */
async function start(context) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 5, seed: 1 } });
  await room.until(() => page.model().seq > 20);
  await page.act('pause');
  await page.act('toEnd');
  await crash(page, 1);
  const seq = page.model().last;
  await crash(page, 2);

  /** Checks the story's only fork, and presses its button. */
  async function take(from, pattern) {
    const forks = forksOf(from);
    assert.equal(forks.length, 1);
    assert.match(forks[0].textContent, pattern);
    forks[0].querySelector('button').click();
    await room.wait();
  }
  return { room, page, take, rewind: (on = page) => on.act('seekSeq', { seq }) };
}

test.slow('a fork names the other side and switches to it, and several open Branches', async (context) => {
  let { room, page, take, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  page = await room.reload(page);
  const current = storyOf(page).querySelector('.story-fork + [aria-current]');
  assert.ok(current.querySelector('.story-why'));
  await take(page, /node2/);
  assert.deepEqual(crashed(page), [1, 2]);
  await take(page, /node3/);
  assert.deepEqual(crashed(page), [1, 3]);
  await rewind(page);
  await crash(page, 4);
  await take(page, /^2 /);
  assert.deepEqual([page.model().inspect, page.model().tab], [true, 'branches']);
});

for (const playback of ['pause', 'play']) {
  test.slow(`Switch shows the other ending rather than the fork, after ${playback}`, async (context) => {
    const { page, take, rewind } = await start(context);
    await rewind();
    await crash(page, 3);
    await page.act(playback);
    await take(page, /node2/);
    const { view, past, running } = page.model();
    assert.deepEqual([view.nodes.node2.crashed, past, running], [true, false, playback === 'play']);
  });
}

test.slow("only a presenter's free run offers a fork, and only to another continuation", async (context) => {
  const { page, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  const model = page.model();
  const [{ seq }] = findForks(model);
  const { session, branches } = model;
  for (const [name, fields] of Object.entries({
    viewer: { role: 'viewer' },
    lesson: { lesson: {} },
    challenge: { session: { ...session, challenge: {} } },
    'start of an experiment': { session: { ...session, lesson: {} }, origin: { seq } },
    'no action': { branches: branches.map((branch) => ({ ...branch, did: null })) },
    'no later event': { branches: branches.map((branch) => ({ ...branch, last: seq })) },
  })) {
    assert.deepEqual(findForks({ ...model, ...fields }), [], name);
  }
});

test.slow('Undo and a timer switch leave no fork', async (context) => {
  const { page, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  await page.act('undo');
  assert.equal(forksOf(page).length, 0);
  await page.act('command', { command: { option: { timers: 'manual' } } });
  assert.equal(forksOf(page).length, 0);
});

test.slow('the original run returns without the action that Undo took back', async (context) => {
  const { page, take, rewind } = await start(context);
  await crash(page, 5);
  await page.act('undo');
  await rewind();
  await crash(page, 3);
  await take(page, /node2/);
  assert.deepEqual(crashed(page), [1, 2]);
  await crash(page, 4);
  await take(page, /node3/);
  await take(page, /node2/);
  assert.deepEqual(crashed(page), [1, 2, 4]);
});

test.slow("a nested fork is labeled with its own action, not with its parent's undone one", async (context) => {
  const { room, page, take } = await start(context);
  const { seq } = page.model();
  await page.act('play');
  await room.until(() => page.model().seq > seq);
  await page.act('pause');
  await crash(page, 5);
  await page.act('undo');
  await crash(page, 4);
  await page.act('seekSeq', { seq });
  await crash(page, 3);
  await take(page, /node4/);
  assert.deepEqual(crashed(page), [1, 2, 4]);
});

/** Draws Branches, and returns a branch's row. */
function rowOf(page, id) {
  const root = page.tab.run(() => {
    const element = document.createElement('div');
    createBranches(element, page.dispatch).update(page.model());
    return element;
  });
  return root.querySelector(`[data-branch=${id}]`);
}

const labelOf = (page, id) => rowOf(page, id).querySelector('strong').textContent;

test.slow("a fork and its row have one label, which is the user's name if there is one", async (context) => {
  const { room, page, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  const labels = () => ['main', 'b1'].map((id) => labelOf(page, id));
  const forkLabel = () => forksOf(page)[0].querySelector('span').textContent;
  const before = labels();
  assert.match(before.join('|'), /node2.*\|node3/);
  assert.equal(forkLabel(), before[0]);

  rowOf(page, 'main').click();
  await room.wait();
  assert.deepEqual([page.model().branch, page.model().seq], ['main', page.model().last]);
  assert.deepEqual([labels(), forkLabel()], [before, before[1]]);

  await page.act('rename', { id: 'main', name: 'Mine' });
  await page.act('branch', { id: 'b1' });
  assert.deepEqual([labelOf(page, 'main'), forkLabel()], ['Mine', 'Mine']);
});

test.slow('a label adds only an ending that follows the fork, and may be told', async (context) => {
  const { page, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  const model = page.model();
  const [{ seq }] = findForks(model);
  const tellsEnding = (at, hidden = []) => {
    const branches = model.branches.map((each) => ({ ...each, ending: { seq: at, property: 'Election Safety' } }));
    return findForks({ ...model, branches, screen: { ...model.screen, hidden } })[0].text.includes('Election Safety');
  };
  assert.deepEqual([tellsEnding(seq + 1), tellsEnding(seq), tellsEnding(seq + 1, ['verdicts'])], [true, false, false]);
});

test.slow('a branch of a branch is labeled with its own action', async (context) => {
  const { page, rewind } = await start(context);
  await rewind();
  await crash(page, 3);
  const seq = page.model().last;
  await crash(page, 4);
  await page.act('seekSeq', { seq });
  await crash(page, 5);
  await page.act('branch', { id: 'main' });
  assert.match(`${labelOf(page, 'b1')}|${labelOf(page, 'b2')}`, /node3.*\|node5/);
});
