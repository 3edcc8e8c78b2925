// Moving through a run with the keys and the buttons, with the real server and a fake clock.

import assert from 'node:assert/strict';

// The lazily loaded modules are loaded now, so that their imports end within a frame.
import '../../../static/js/views/inspect/inspect_head.js';
import '../../../static/js/views/inspect/safety.js';
import { listenToKeys } from '../../../static/js/ui/keys.js';
import { all, texts } from '../room_page.js';
import { test } from '../suite.js';
import { findButton, startPages } from './pages.js';

const leaders = (page) => Object.values(page.model().view.nodes).filter(({ state }) => state === 'leader');

test.slow('the page keys move by one step, and N visits the key moments that the filter leaves', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ lesson: 'partition' }, { views: ['inspect-head'], reducesMotion: true });
  listenToKeys(page.dispatch);
  for (const [key, step] of Object.entries({ PageDown: 1, PageUp: 0 })) {
    await room.pressKey(key);
    assert.equal(page.model().step, step);
  }

  await page.act('inspect', { open: true });
  const menu = document.getElementById(findButton('Jump').getAttribute('popovertarget'));
  menu.showPopover();
  const unwanted = ['votes', 'terms', 'commits', 'clients', 'commands', 'safety violations'];
  for (const label of all('label', menu)) {
    label.firstChild.checked = !unwanted.includes(label.textContent);
    label.firstChild.dispatchEvent(new window.Event('change'));
  }
  await room.pressKey('n');
  assert.deepEqual(page.model().jumpKinds, ['role']);
  await room.press('Next key moment', menu);
  assert.equal(leaders(page).length, 1);
  const { seq } = page.model();
  await room.pressKey('n');
  assert.ok(page.model().seq > seq);
  await room.pressKey('N', { shiftKey: true });
  assert.equal(page.model().seq, seq);
});

test.slow('Play elects a leader, and after Pause, Step forward extends the run', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 5, seed: 3 } }, { views: ['stage', 'transport', 'view-tools'] });
  await room.press('Pause');
  await page.act('rate', { value: 0.5 });
  assert.deepEqual(leaders(page), []);
  await room.press('Play');
  await room.until(() => leaders(page).length === 1 && page.model().live);
  await room.press('Pause');
  await page.act('toEnd');
  const { seq, last, running } = page.model();
  assert.deepEqual([seq, running], [last, false]);
  await room.press('Step forward');
  await room.until(() => !page.model().playing);
  assert.ok(page.model().last > last);
  assert.equal(page.model().seq, page.model().last);
});

test.slow('a viewer sees how far behind it is, and returns to the live run', async (context) => {
  const room = await startPages(context);
  const teacher = await room.open({ sandbox: { nodes: 3, seed: 1 } }, { views: [] });
  await teacher.act('rate', { value: 1 });
  const viewer = await room.open({ room: teacher.model().room }, { views: ['past'] });
  await room.until(() => viewer.model().live && viewer.model().seq > 30);
  await viewer.act('seekSeq', { seq: 5 });
  assert.ok(viewer.model().behind > 10);
  assert.match(texts('#past').join(), new RegExp(`\\b${viewer.model().behind} events behind`));
  await room.press('Back to now');
  assert.deepEqual([texts('#past'), viewer.model().live], [[], true]);
});

test.slow('Safety explains a violation once the cursor has reached it, and links to its event', async (context) => {
  const room = await startPages(context);
  const sandbox = { nodes: 3, seed: 1, options: { bugs: ['majority-minus-one'] } };
  const page = await room.open({ sandbox }, { views: ['tabs'] });
  const rows = (status) => all(`li[aria-label$="${status}"]`);
  await page.act('pause');
  await page.act('toStart');
  await page.act('tab', { id: 'panel-safety' });
  assert.equal(rows('Election Safety: holds').length, 1);
  await page.run({ timeout: 'node2' }, { timeout: 'node3' });
  assert.deepEqual(
    rows(': violated').map((row) => row.getAttribute('aria-label')),
    ['Election Safety: violated'],
  );
  assert.match(rows(': violated')[0].textContent, /node3 became the leader for term 1, but node2 had already won/);
  assert.equal(all('[role=tab][aria-label="Safety: violated"]').length, 1);

  await page.act('toStart');
  assert.equal(rows('Election Safety: holds').length, 1);
  await page.act('toEnd');
  const { seq } = page.model().events.find(({ kind }) => kind === 'invariant_violated');
  assert.ok(page.model().seq > seq);
  await room.press('Jump to violation');
  assert.equal(page.model().seq, seq);
});

const isAtMark = ({ marks, p, seq }, kind) =>
  marks.some((mark) => (mark.p === p || mark.seq === seq) && (!kind || mark.kind === kind));
const windowLength = ({ timeWindow }) => timeWindow.p1 - timeWindow.p0;
const isNextStep = (now, was) => now.step === was.step + 1;
const isPreviousStep = (now, was) => now.step === was.step - 1;
const isRearranged = (now, was) => now.screen.arrangement !== was.screen.arrangement;

/** Keys in the order of their presses, each with its effect on the model. */
const SHORTCUTS = [
  ['Shift ArrowRight', (now, was) => now.seq > was.seq],
  ['Shift ArrowLeft', (now, was) => now.seq < was.seq],
  ['ArrowRight', isNextStep],
  ['ArrowLeft', isPreviousStep],
  ['PageDown', isNextStep],
  ['PageUp', isPreviousStep],
  ['e', (now, was) => now.p > was.p && isAtMark(now, 'election')],
  ['c', (now, was) => now.p > was.p && isAtMark(now, 'commit')],
  ['n', (now, was) => now.p > was.p && isAtMark(now)],
  ['Shift N', (now, was) => now.p < was.p && isAtMark(now)],
  ['+', (now, was) => windowLength(now) < windowLength(was)],
  ['-', (now, was) => windowLength(now) > windowLength(was)],
  ['+', (now) => now.timeWindow !== now.whole],
  ['0', (now) => now.timeWindow === now.whole],
  [']', (now, was) => now.rate > was.rate],
  ['[', (now, was) => now.rate < was.rate],
  ['w', (now) => now.question !== null],
  ['i', (now) => !now.inspect],
  ['i', (now) => now.inspect],
  ['l', isRearranged],
  ['l', isRearranged],
  ['p', (now) => now.guess],
  ['p', (now) => !now.guess],
  ['End', (now) => now.step === now.lesson.steps.length - 1],
  ['Home', (now) => now.step === 0],
  ['Space', (now) => now.playing],
  ['Space', (now) => !now.playing],
  ['Ctrl z', (now) => !now.playing],
  ['Ctrl Shift Z', isNextStep],
  ['Ctrl z', isPreviousStep],
  ['Ctrl y', isNextStep],
];

test.slow('the shortcuts control playback and the view', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ lesson: 'partition', query: { step: '3' } }, { views: [], reducesMotion: true });
  listenToKeys(page.dispatch);
  for (const [shortcut, holds] of SHORTCUTS) {
    const keys = shortcut.split(' ');
    const was = page.model();
    await room.pressKey(keys.at(-1).replace('Space', ' '), {
      shiftKey: keys.includes('Shift'),
      ctrlKey: keys.includes('Ctrl'),
    });
    assert.ok(holds(page.model(), was), shortcut);
  }
});
