// The keys of Undo and Redo and the Branches tab, as a presenter and a viewer see them.

import assert from 'node:assert/strict';

import '../../../static/js/views/inspect/branches.js'; // Loaded now, so that the lazy import ends within a frame.
import { t } from '../../../static/js/lib/i18n.js';
import { listenToKeys } from '../../../static/js/ui/keys.js';
import { createCaption } from '../../../static/js/views/story/caption.js';
import { all, fill, openBareRoom, texts } from '../room_page.js';
import { test } from '../suite.js';
import { findButton, startPages } from './pages.js';

const CTRL = { ctrlKey: true };

const crashed = (page) => page.model().nodes.filter((id) => page.model().view.nodes[id].crashed);
const branchNames = (page) => page.model().branches.map(({ name }) => name);

/** Opens a paused sandbox with a viewer, and crashes two nodes. */
async function crashTwo(context) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 3, seed: 1 } }, { views: ['branches'] });
  await page.act('pause');
  await page.act('toEnd');
  const views = ['branches', 'stage-tools'];
  const viewer = await room.open({ room: page.model().room }, { views });
  document.body.replaceChildren(page.root);
  listenToKeys(page.dispatch);
  await page.run({ crash: 'node1' }, { crash: 'node2' });
  return { room, page, viewer };
}

test.slow('before the first event, a viewer is told that it is watching', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  room.store.setRole('viewer');
  room.seek(0);
  createCaption(document.body, () => {}).update(room.model(), null);
  assert.match(texts(':not(:has(*))').join(), /You are watching live/);
});

test.slow('the keys undo and redo each action for a viewer too, and say when none is left', async (context) => {
  const { room, page, viewer } = await crashTwo(context);
  assert.deepEqual(all('[role=toolbar]', viewer.root), []);
  for (const [key, shiftKey, expected, notice] of [
    ['z', false, ['node1'], 'note.undo'],
    ['z', false, [], 'note.undo'],
    ['z', false, [], 'note.undo.none'],
    ['Z', true, ['node1'], 'note.redo'],
    ['y', false, ['node1', 'node2'], 'note.redo'],
    ['y', false, ['node1', 'node2'], 'note.redo.none'],
  ]) {
    await room.pressKey(key, { ...CTRL, shiftKey });
    assert.deepEqual([crashed(page), page.model().notice], [expected, t(notice)]);
    await room.until(() => String(crashed(viewer)) === String(expected));
  }
  assert.deepEqual(branchNames(page), ['Main']);
});

test.slow('an action after Undo gets a branch, which can be revisited and renamed', async (context) => {
  const { room, page, viewer } = await crashTwo(context);
  const current = ({ root }) => texts('[role=treeitem][aria-selected=true]', root).join();
  await room.pressKey('z', CTRL);
  await page.run({ pause: 'node3' });
  for (const each of [page, viewer]) await each.act('tab', { id: 'branches' });
  assert.match(current(page), new RegExp(`^node3 is paused.*What if 1.*from event ${page.model().branches[1].at}\\b`));
  for (const [index, expected] of [['node1', 'node2'], ['node1']].entries()) {
    all('[role=treeitem]')[index].click();
    await room.wait();
    assert.deepEqual(crashed(page), expected);
  }

  for (const [name, error] of [
    ['', 'Enter a name.'],
    ['  \t ', 'Enter a name.'],
    ['x'.repeat(500), 'Name is too long (500 characters; maximum is 60).'],
  ]) {
    fill('Current branch name', name);
    await room.press('Rename');
    assert.deepEqual([texts('#branches [role=alert]'), branchNames(page)], [[error], ['Main', 'What if 1']]);
  }
  fill('Current branch name', 'Two are down');
  await room.press('Rename');
  assert.match(current(viewer), /Two are down/);
  assert.equal(all('[role=treeitem]', viewer.root).length, 2);
  assert.ok(!findButton('Rename', viewer.root));
});
