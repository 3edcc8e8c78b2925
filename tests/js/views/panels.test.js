import assert from 'node:assert/strict';

import { PROTOCOLS } from '../../../static/js/queries/cluster/protocols.js';
import { createClientTimeline } from '../../../static/js/views/lesson/client_timeline.js';
import { createEvents } from '../../../static/js/views/inspect/events.js';
import { createViews } from '../../../static/js/views/index.js';
import { waitingSection } from '../../../static/js/views/inspect/why/waiting.js';
import { findButton, useFakeDom, visible, visibleTexts } from '../fake_dom.js';
import { event } from '../recorded.js';
import { testWith } from '../suite.js';

let root;

const test = testWith(() => {
  useFakeDom();
  root = document.createElement('div');
  document.body = Object.assign(document.createElement('body'), { dataset: {} });
  globalThis.getComputedStyle = () => ({ fontSize: '16px', getPropertyValue: () => '' });
  globalThis.addEventListener = () => {};
  globalThis.ResizeObserver = class {
    observe() {}
  };
});

/** Returns the model of a branch whose only event is a client's read of `key`. */
function branchReading(key) {
  const data = { client: 'ann', serial: 1, request: { op: 'read', key } };
  const events = [event(1, { kind: 'client_request', data, say: ['client_request.read', {}] })];
  return { events, event: (seq) => events[seq - 1], first: 1, last: 1, seq: 1, reveal: 1, pointed: null };
}

test('the client history is hidden during a comparison', () => {
  document.getElementById = (id) => (id === 'history' ? root : null);
  const [history] = createViews(() => {});
  const model = { ...branchReading('x'), screen: { history: true, hidden: [] }, session: {} };
  history.update({ ...model, compare: {} });
  assert.equal(root.hidden, true);
  history.update(model);
  assert.equal(root.hidden, false);
});

test('the client history starts over on another branch', () => {
  const timeline = createClientTimeline(root);
  for (const key of ['x', 'y']) {
    timeline.update({ ...branchReading(key), screen: { hidden: [] } });
    const reads = visibleTexts(root).filter((each) => each.startsWith('read'));
    assert.deepEqual(reads, [`read ${key} …`]);
  }
});

test('the list of events is redrawn when the narration arrives', () => {
  const list = createEvents(root, () => {});
  visible(root).find((each) => each.getAttribute('class') === 'event-scroller').scrollTop = 0;
  const model = branchReading('x');
  list.update({ ...model, explain: () => null });
  assert.ok(visibleTexts(root).includes('client_request'));
  list.update({ ...model, explain: () => ({ text: 'Ann reads x.', sources: [] }) });
  assert.ok(visibleTexts(root).includes('Ann reads x.'));
});

test('the second click of a double-click does not run the fix that appears under the pointer', () => {
  const model = { seq: 1, role: 'presenter', protocol: PROTOCOLS.raft, explain: () => null };
  const wait = { about: ['node', 'node1'], say: ['x', {}], ends: ['x', {}], helps: [{ restart: 'node1' }] };
  const actions = [];
  const section = waitingSection(model, wait, 1, (action) => actions.push(action));
  findButton(section, 'Do it now').click(2);
  assert.deepEqual(actions, []);
  findButton(section, 'Do it now').click(1);
  assert.deepEqual(actions, [{ type: 'applyHint', commands: wait.helps }]);
});

/** Returns whether a wait with a tally of replicas shows a part that matches. */
function showsPart(protocol, wait, matches) {
  const model = { protocol: PROTOCOLS[protocol], explain: () => null };
  const counts = [{ needed: 2, members: { node1: 'counted', node2: 'none' } }];
  return visible(waitingSection(model, { say: ['x', {}], counts, ...wait }, 1, () => {})).some(matches);
}

test('the supporters of a ZAB node are not shown as replicas of an entry', () => {
  const isTally = (each) => each.getAttribute('class') === 'why-count';
  assert.ok(showsPart('zab', { about: ['client', 'ann'] }, isTally));
  assert.ok(!showsPart('zab', { about: ['node', 'node1'] }, isTally));
});

test("Raft's rule about the current term is not shown for Multi-Paxos", () => {
  const wait = { about: ['client', 'ann'], terms: [1, 1] };
  const isTable = (each) => each.getAttribute('scope') === 'row';
  assert.ok(showsPart('raft', wait, isTable));
  assert.ok(!showsPart('multipaxos', wait, isTable));
});

test('beside the count of a later entry, the tally names its own entry and no commit rule is shown', () => {
  const node = { log: [{ index: 1, term: 1, set: { x: 1 } }], snapshot: null };
  const model = { protocol: PROTOCOLS.raft, explain: () => null, viewAt: () => ({ nodes: { node1: node } }) };
  const counts = [{ needed: 2, members: { node1: 'counted', node2: 'there' } }];
  const render = (params) =>
    visible(waitingSection(model, { about: ['entry', 'node1', 1, 1], say: ['x', params], counts, terms: [1, 2] }, 1));
  const label = (parts) => parts.find((each) => each.getAttribute('class') === 'why-tallied')?.textContent;
  assert.match(label(render({ later: 2 })), /x=1/);
  assert.ok(!render({ later: 2 }).some((each) => each.getAttribute('scope') === 'row'));
  assert.equal(label(render({})), undefined);
});

test('a Multi-Paxos tally names the ballot whose acceptances it shows', () => {
  const wait = { about: ['client', 'ann'], terms: [21, 21] };
  assert.ok(showsPart('multipaxos', wait, (each) => each.getAttribute('aria-label')?.includes('21')));
});
