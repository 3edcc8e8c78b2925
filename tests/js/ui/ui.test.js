import assert from 'node:assert/strict';
import { messageDetail, messageLabel } from '../../../static/js/queries/cluster/messages.js';
import { PROTOCOLS } from '../../../static/js/queries/cluster/protocols.js';
import { actionFor, BINDINGS } from '../../../static/js/ui/keys.js';
import { interpolate } from '../../../static/js/lib/i18n.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { createDispatch } from '../../../static/js/controllers/dispatch.js';
import { createFrameLoop } from '../../../static/js/lib/frame_loop.js';
import {
  withThousands,
  milliseconds,
  nextRate,
  RATES,
  snapRate,
  speedText,
} from '../../../static/js/queries/words/format.js';
import { event, recorded } from '../recorded.js';
import { PHRASES } from '../english.js';
import { test } from '../suite.js';

/** @param {string} key @param {Partial<KeyboardEvent>} [held] */
const press = (key, held = {}) =>
  actionFor({ key, shiftKey: false, ctrlKey: false, altKey: false, metaKey: false, ...held })?.type ?? null;

test('each key triggers the action shown in the help, and no binding is duplicated', () => {
  for (const { key, shift, ctrl, action } of BINDINGS) {
    assert.equal(press(key, { shiftKey: shift ?? false, ctrlKey: ctrl ?? false }), action.type);
  }
  assert.equal(new Set(BINDINGS.map(({ shown }) => shown)).size, BINDINGS.length);
  assert.equal(new Set(BINDINGS.map(({ label }) => label)).size, BINDINGS.length);
});

test('Shift steps by event, letter case is ignored, and browser shortcuts pass through', () => {
  assert.equal(press('ArrowRight'), 'forward');
  assert.equal(press('ArrowRight', { shiftKey: true }), 'step');
  assert.equal(press('E', { shiftKey: true }), 'nextElection');
  assert.equal(press('?', { shiftKey: true }), 'help');
  assert.equal(press('c', { ctrlKey: true }), null);
  assert.equal(press('ArrowLeft', { altKey: true }), null);
  assert.equal(press('q'), null);
});

test('the English catalog fills every placeholder in the recorded narration', () => {
  const explain = createPhrases(PHRASES.en);
  for (const name of /** @type {const} */ (['election', 'partition', 'sandbox'])) {
    for (const each of recorded(name).events) {
      const sentence = explain(each);
      if (!each.say) assert.equal(sentence, null);
      else assert.doesNotMatch(String(sentence?.text), /[{}]\w*[{}]/, each.say[0]);
    }
  }
});

test('does not expand placeholders inside user input', () => {
  assert.equal(interpolate('{key} is {value}', { key: '{value}', value: 7 }), '{value} is 7');
  const explain = createPhrases(/** @type {any} */ ({ said: { text: '{key} is {value}' } }));
  assert.equal(explain(event(1, { say: ['said', { key: '{value}', value: 7 }] }))?.text, '{value} is 7');
  assert.equal(interpolate('{nobody}', {}), '{nobody}');
  assert.equal(interpolate('{constructor}', {}), '{constructor}');
});

test('cites only the sentences that apply to the protocol', () => {
  const catalog = { shared: { text: 'a', sources: ['Raft §8'] }, 'toy.own': { text: 'b', sources: ['Toy §1'] } };
  /** @param {string} [prefix] */
  const cited = (prefix) =>
    Object.keys(catalog).flatMap((key) => createPhrases(catalog, () => prefix)(event(1, { say: [key, {}] }))?.sources);
  assert.deepEqual(cited('toy.'), ['Toy §1']);
  assert.deepEqual(cited(), ['Raft §8', 'Toy §1']);
});

test('falls back to the event kind when there is no catalog', () => {
  assert.equal(createPhrases({})(event(1, { kind: 'role_changed' }))?.text, 'role changed');
});

test('formats numbers and speeds, and snaps rates to presets', () => {
  assert.equal(milliseconds(1284999), '1,284\u202fms');
  assert.equal(withThousands(1234567), '1,234,567');
  assert.deepEqual([1 / 50, 1 / 14.13, 1 / 1.41, 1, 2, 3.16].map(speedText), [
    '1/50×',
    '1/14×',
    '1/1.4×',
    '1×',
    '2×',
    '3.2×',
  ]);
  assert.deepEqual([10 ** -1.7, 10 ** 0.3, 99, 0, 0.07].map(snapRate), [1 / 50, 2, 10, 1 / 100, 0.07]);
  assert.equal(nextRate(1 / 50, 1), 1 / 20);
  assert.equal(nextRate(RATES[0], -1), RATES[0]);
  assert.equal(nextRate(10, 1), 10);
});

test('labels a message with its most relevant fields', () => {
  const base = { id: 1, from: 'a', to: 'b', term: 3, sent: 0, arrives: 1, lost: null };
  const append = { ...base, type: 'AppendEntries', reply: false, entries: [{}], prevLogIndex: 4, prevLogTerm: 2 };
  assert.equal(messageDetail(append, PROTOCOLS.raft), '+1 entry · prev 4/2');
  assert.equal(messageDetail({ ...append, entries: [] }, PROTOCOLS.raft), 'heartbeat · prev 4/2');
  const stored = { ...base, type: 'AppendEntries', reply: true, success: true, matchIndex: 5 };
  assert.equal(messageDetail(stored, PROTOCOLS.raft), 'match 5');
  const taught = (/** @type {any} */ message) => messageDetail(message, PROTOCOLS.raft, false);
  assert.deepEqual([append, { ...append, entries: [] }, stored].map(taught), ['+1 entry', 'heartbeat', 'term 3']);
  assert.equal(
    messageLabel({ ...base, type: 'RequestVote', reply: true, voteGranted: false }, PROTOCOLS.raft),
    'vote · denied',
  );
  assert.equal(messageLabel({ ...base, type: 'PreVote', reply: false }, PROTOCOLS.raft), 'PreVote');
  assert.equal(
    messageLabel({ ...base, type: 'PreVote', reply: true, voteGranted: true }, PROTOCOLS.raft),
    'pre-vote · granted',
  );
  assert.equal(messageDetail({ ...base, type: 'TimeoutNow', reply: false }, PROTOCOLS.raft), `term ${base.term}`);
  assert.equal(
    messageDetail({ ...base, type: 'RequestVote', reply: false, leadershipTransfer: true }, PROTOCOLS.raft),
    `term ${base.term} · transfer`,
  );
});

test('labels only empty Ping and Accept requests as heartbeats', () => {
  const base = { id: 1, from: 'a', to: 'b', reply: false, term: 3, sent: 0, arrives: 1, lost: null };
  /** @type {Array<[fields: {type: string, reply?: boolean, entries?: any[]}, expected: string]>} */
  const cases = [
    [{ type: 'Ping', entries: [] }, 'epoch 3 · heartbeat'],
    [{ type: 'Ping', entries: [{}] }, 'epoch 3 · +1 entry'],
    [{ type: 'Ping', reply: true }, 'epoch 3'],
    [{ type: 'Commit' }, 'epoch 3'],
    [{ type: 'UpToDate' }, 'epoch 3'],
    [{ type: 'Accept', entries: [] }, 'ballot 3 · heartbeat'],
    [{ type: 'Accept', entries: [{}] }, 'ballot 3 · +1 entry'],
  ];
  for (const [fields, expected] of cases) {
    const protocol = fields.type === 'Accept' ? PROTOCOLS.multipaxos : PROTOCOLS.zab;
    assert.equal(messageDetail({ ...base, ...fields }, protocol), expected);
  }
});

test('dispatches an action to its handler and throws on an unknown action', () => {
  /** @type {string[]} */
  const seen = [];
  const dispatch = createDispatch(/** @type {any} */ ({ play: () => seen.push('play') }), ({ type }) =>
    seen.push(`after ${type}`),
  );
  dispatch({ type: 'play' });
  assert.deepEqual(seen, ['play', 'after play']);
  assert.throws(() => dispatch(/** @type {any} */ ({ type: 'dance' })), /dance/);
});

test('the frame loop draws on request, continues while needed, and then idles', () => {
  /** @type {Array<(time: number) => void>} */
  const frames = [];
  let more = 2;
  const loop = createFrameLoop(
    () => (more -= 1) > 0,
    (callback) => frames.push(callback),
    () => frames.pop(),
  );
  loop.request();
  loop.request();
  assert.equal(frames.length, 1);
  frames.shift()?.(0);
  assert.equal(frames.length, 1);
  frames.shift()?.(16);
  assert.equal(frames.length, 0);
});

test('when frames are slow, the loop yields to the browser after every other frame', () => {
  /** @type {Array<(time: number) => void>} */
  const frames = [];
  /** @type {Array<() => void>} */
  const idle = [];
  const loop = createFrameLoop(
    () => true,
    (callback) => frames.push(callback),
    () => frames.pop(),
    (callback) => idle.push(callback),
  );
  loop.request();
  for (const time of [1000, 1016, 1032]) frames.shift()?.(time);
  assert.deepEqual([frames.length, idle.length], [1, 0]);
  frames.shift()?.(1200);
  loop.request();
  assert.deepEqual([frames.length, idle.length], [0, 1], 'frame requests also wait');
  idle.shift()?.();
  frames.shift()?.(1400);
  assert.deepEqual([frames.length, idle.length], [1, 0]);
  frames.shift()?.(1600);
  loop.suspend();
  loop.resume();
  assert.equal(frames.length, 1, 'draws immediately when visible again');
  idle.shift()?.();
  assert.equal(frames.length, 1);
});

test('a hidden page draws nothing and draws the pending frame once visible', () => {
  /** @type {Array<(time: number) => void>} */
  const frames = [];
  const loop = createFrameLoop(
    () => false,
    (callback) => frames.push(callback),
    () => frames.pop(),
  );
  loop.suspend();
  loop.resume();
  assert.equal(frames.length, 0);
  loop.request();
  loop.suspend();
  assert.equal(frames.length, 0);
  loop.request();
  loop.request();
  assert.equal(frames.length, 0);
  loop.resume();
  assert.equal(frames.length, 1);
});
