/** Tests how a bug's run is opened, and what its guide shows. */

import assert from 'node:assert/strict';

import { createBugGuide } from '../../../../static/js/features/bugs/guide.js';
import { openBugRun } from '../../../../static/js/features/bugs/runs.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { propertyName, propertyText } from '../../../../static/js/queries/cluster/property_names.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { bugDescription } from '../../../../static/js/queries/cluster/options.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, button, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const BUG = 'never-refill';
const [CAUSE, HARM] = [12, 40];
const sandbox = {
  protocol: PROTOCOLS.raft,
  session: { nodes: ['node1'], cluster: { options: { bugs: [BUG] } } },
  classroom: {},
  role: 'presenter',
  connection: 'open',
  room: 'first',
  branch: 'main',
  seq: 1,
  screen: { hidden: [] },
  explain: () => ({ placeholders: { message: 'node1 lags' } }),
};

function openGuide({ hasPrevious = true } = {}) {
  useHappyDom();
  globalThis.history = window.history;
  history.replaceState(null, '', `/run?bug=${BUG}&stops=${CAUSE}-${HARM}`);
  document.body.hidden = true;
  const actions = [];
  const guide = createBugGuide(document.body, {
    uiState: { classroom: {} },
    runHistory: { hasPrevious: () => hasPrevious },
    dispatch: ({ type }) => actions.push(type),
    changed() {},
  });
  return { actions, show: (changes) => guide.update({ ...sandbox, ...changes }) };
}

const offers = (key) => texts('button').includes(t(key));

test('the caption adds the bug at the first stop, and the property at the second', () => {
  const { show } = openGuide();
  const name = PROTOCOLS.raft.mistakes[BUG];
  const parts = [bugDescription(BUG, PROTOCOLS.raft), propertyName(name), propertyText({ name })];
  const said = (changes) => {
    show(changes);
    return parts.filter((part) => texts('[role=status]').join().includes(part));
  };
  assert.deepEqual(said({ seq: CAUSE - 1 }), []);
  assert.deepEqual(said({ seq: CAUSE }), parts.slice(0, 1));
  assert.deepEqual(said({ seq: HARM }), parts);
  assert.deepEqual(said({ seq: HARM, violation: { data: { property: name } } }), [propertyName(name)]);
  assert.match(texts('[role=status]').join(), /node1 lags/);
  assert.deepEqual(said({ seq: HARM, screen: { hidden: ['verdicts'] } }), parts.slice(0, 1));
  assert.deepEqual(said({ seq: HARM, branch: 'other' }), []);
});

test('each button is offered only where it applies', () => {
  const { show } = openGuide();
  for (const [key, changes, isOffered] of [
    ['bug.run.again', { seq: CAUSE }, false],
    ['bug.run.again', { seq: HARM }, true],
    ['bug.run.again', { branch: 'other' }, true],
    ['bug.run.compare', {}, true],
    ['bug.run.compare', { compare: 'bugs' }, false],
    ['bug.run.compare', { role: 'viewer' }, false],
    ['tab.why', { seq: HARM }, false],
    ['tab.why', { seq: HARM, violation: { seq: HARM, data: {} } }, true],
    ['rulebook.back', {}, true],
    ['rulebook.back', { classroom: { taught: true } }, false],
  ]) {
    show(changes);
    assert.equal(offers(key), isOffered, `${key} ${JSON.stringify(changes)}`);
  }
  openGuide({ hasPrevious: false }).show();
  assert.ok(!offers('rulebook.back'));
});

test('playback starts once, when the room is connected', () => {
  const { show, actions } = openGuide();
  show({ connection: 'connecting' });
  assert.deepEqual(actions, []);
  show();
  show();
  assert.deepEqual(actions, ['seekSeq', 'play']);
});

test('the second click of a double click starts no comparison', async () => {
  const { show, actions } = openGuide();
  show();
  for (const detail of [1, 2]) {
    (await button(t('bug.run.compare'))).dispatchEvent(new window.MouseEvent('click', { detail }));
    show();
  }
  assert.equal(actions.filter((type) => type === 'compare').length, 1);
});

test("the guide follows the page to another room, and hides if that has no bug's run", () => {
  const { show } = openGuide();
  show();
  const buttons = texts('button');
  show({ room: 'second' });
  assert.deepEqual(texts('button'), buttons);
  history.replaceState(null, '', '/sandbox');
  show({ room: 'third' });
  assert.equal(all('.bug-guide').length, 0);
});

test('the runs are fetched again after a failure, but not after a success', async () => {
  useHappyDom();
  const responses = [Response.json({}, { status: 503 }), Response.json({ [BUG]: { session: {}, stops: [1, 2] } })];
  globalThis.fetch = async () => responses.shift();
  const opened = [];
  const context = { runHistory: { open: () => opened.push('run') }, room: { ask: (name) => opened.push(name) } };
  await assert.rejects(openBugRun(context, sandbox, BUG), { message: t('bug.run.missing', { name: BUG }) });
  await openBugRun(context, sandbox, BUG);
  await openBugRun(context, { ...sandbox, classroom: { taught: true } }, BUG);
  assert.deepEqual(opened, ['run', 'detour']);
});
