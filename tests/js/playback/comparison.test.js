// Two runs side by side, with the real server and a fake clock.

import assert from 'node:assert/strict';

import '../../../static/js/features/compare/compare.js'; // Loaded now, so that the lazy import ends within a frame.
import { listenToKeys } from '../../../static/js/ui/keys.js';
import { all, texts } from '../room_page.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const differences = () => texts('.compare-told').join();
const otherStage = () => texts('#compare-words').join();
const otherName = () => texts('#compare-there').join();
const markedNodes = () => all('.node[data-differs]').length;

/** Opens the partition lesson before its leader is isolated, and compares it with the rules of Figure 2. */
async function compareWithPaper(context) {
  const room = await startPages(context);
  const settings = { views: ['stage', 'tabs'], reducesMotion: true };
  const page = await room.open({ lesson: 'partition', query: { step: '5' } }, settings);
  listenToKeys(page.dispatch);
  await page.act('compare', { target: 'paper' });
  await room.until(() => page.model().compare === 'paper');
  return { room, page };
}

test.slow('the buttons lead to the differences, and O switches the panels between the runs', async (context) => {
  const { room, page } = await compareWithPaper(context);
  assert.equal(otherName(), 'Basic Raft');
  assert.equal(differences(), 'The runs are identical at this point.');
  assert.match(otherStage(), /node1: leader, term 1\b/);

  await room.press('First difference');
  const { p, step } = page.model();
  assert.match(otherStage(), /node1: follower, term 2\b/);
  assert.match(differences(), /^5 differences.*node1 leader vs\. follower · term 1 vs\. 2 · votedFor 1 vs\. 3/);
  assert.deepEqual([markedNodes(), step], [4, 6]);

  await page.act('tab', { id: 'state' });
  for (const [run, line] of [
    ['Basic Raft', /state: follower, term: 2/],
    ['Lesson · leader stickiness', /state: leader, term: 1/],
  ]) {
    await room.pressKey('o');
    assert.equal(document.querySelector('.compare-whose [aria-pressed=true]').textContent, run);
    assert.match(document.querySelector('[data-node-line]').textContent, line);
  }

  await room.press('Next difference');
  assert.ok(page.model().p > p);
  await room.press('First difference');
  assert.equal(page.model().p, p);
  await room.pressKey('x');
  assert.deepEqual([otherName(), markedNodes()], ['', 0]);
});

test.slow('the chooser replaces the other run, which follows the playback controls', async (context) => {
  const { room } = await compareWithPaper(context);
  await room.pressKey('d');
  await room.press('Basic Raft with PreVote');
  await room.until(() => otherName() === 'Basic Raft with PreVote');
  await room.pressKey('Home');
  assert.match(otherStage(), /node1: follower, term 0\b/);
});

test.slow('a skipped command is listed with its reason, and leads to its event', async (context) => {
  const { room, page } = await compareWithPaper(context);
  await room.pressKey('End');
  assert.deepEqual(texts('.compare-skipped'), ['3 commands do not apply here']);
  const list = document.getElementById('compare-skipped');
  list.showPopover();
  assert.match(list.textContent, /node1 has no \w+ timer .*\(follower\)/);
  all('button', list)
    .find((each) => each.textContent.includes("node1's heartbeat"))
    .click();
  await room.wait();
  assert.equal(page.model().seq, 86);
});

test.slow('an experiment runs on both sides, and can be compared and swapped with the lesson', async (context) => {
  const { room, page } = await compareWithPaper(context);
  await page.act('seekSeq', { seq: 86 });
  await page.act('command', { command: { crash: 'node1' } });
  await room.until(() => /node1: crashed\b/.test(otherStage()));
  assert.deepEqual([page.model().branch, page.model().compare], ['b1', 'paper']);
  await room.press('Compare with…');
  await room.press('Lesson', all('.compare-chooser')[0]);
  await room.until(() => otherName() === 'Lesson · leader stickiness');
  await room.pressKey('End');
  assert.match(differences(), /node1 down vs\. running/);
  await room.pressKey('O', { shiftKey: true });
  await room.until(() => /node1 running vs\. down/.test(differences()));
});
