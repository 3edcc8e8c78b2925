import assert from 'node:assert/strict';
import test from 'node:test';
import { logMarksOf } from '../../../static/js/lib/log_icons.js';
import { protocolNamed, sandboxTitle } from '../../../static/js/lib/protocol.js';
import { roleSpanColor } from '../../../static/js/views/parts/canvas_colors.js';
import { marksIn } from '../../../static/js/views/parts/log_legend.js';
import { roleLabels } from '../../../static/js/views/stage/node_description.js';
import '../english.js';

test('the title of a sandbox names its protocol unless it is Raft', () => {
  const titles = {
    raft: 'Sandbox with 5 nodes',
    paxos: 'Paxos, 5 nodes',
    multipaxos: 'Multi-Paxos, 5 nodes',
    zab: 'ZAB, 5 nodes',
  };
  for (const [name, title] of Object.entries(titles)) assert.equal(sandboxTitle(5, protocolNamed(name)), title);
  assert.equal(sandboxTitle(5, protocolNamed(undefined)), titles.raft);
});

test('the help lists only the log markers of the current protocol', () => {
  const named = (/** @type {string} */ protocol) => logMarksOf(protocolNamed(protocol)).map(({ name }) => name);
  const explains = (/** @type {string} */ protocol, /** @type {string[]} */ names) =>
    names.filter((name) => named(protocol).some((each) => each === name));
  const own = ['next', 'match', 'confirmed', 'count'];
  assert.deepEqual(explains('raft', own), ['next', 'match', 'count']);
  assert.deepEqual(explains('zab', own), ['confirmed', 'count']);
  assert.deepEqual(explains('multipaxos', own), ['count']);
  assert.deepEqual(explains('paxos', own), []);
});

test("the legend of a node's view lists only the markers of its protocol", () => {
  /** An observed node has the fields of every protocol. @type {any} */
  const heard = { commitIndex: 0, lastApplied: 0, log: [], snapshot: null, nextIndex: {}, matchIndex: {}, heard: {} };
  const range = { first: 1, last: 4 };
  const named = (/** @type {string} */ protocol) => [
    ...marksIn([heard], true, protocolNamed(protocol), range).values(),
  ];
  assert.deepEqual(named('raft'), ['open', 'next', 'match', 'count', 'veiled']);
  assert.deepEqual(named('zab'), ['open', 'confirmed', 'count', 'veiled']);
  assert.deepEqual(named('multipaxos'), ['open', 'count', 'veiled']);
});

test('the legend explains configuration entries only if one is visible', () => {
  const configuration = { members: ['node1'], old: [] };
  const node = /** @type {any} */ ({ commitIndex: 0, lastApplied: 0, log: [{ index: 3, term: 1, configuration }] });
  const explained = (/** @type {number} */ first, /** @type {number} */ last) =>
    marksIn([node], false, protocolNamed('raft'), { first, last }).has('members');
  assert.deepEqual([explained(1, 3), explained(1, 2), explained(4, 9)], [true, false, false]);
});

test("a node's line has its term's color, and a proposer's line has that of its own ballot", () => {
  /** @type {Array<[protocol: string, role: any, position: number, term: number, color: string]>} */
  const cases = [
    ['paxos', 'preparing', 1, 11, 'term-1'],
    ['paxos', 'proposing', 1, 22, 'term-1'],
    ['paxos', 'proposing', 9, 19, 'term-1'],
    ['paxos', 'acceptor', 2, 13, 'term-3'],
    ['multipaxos', 'leader', 2, 13, 'term-2'],
    ['raft', 'follower', 2, 0, 'term-0'],
    ['raft', 'candidate', 2, 3, 'term-3'],
    ['raft', 'leader', 2, 9, 'term-1'],
    ['zab', 'leader', 2, 4, 'term-4'],
  ];
  for (const [name, role, position, term, color] of cases) {
    assert.equal(roleSpanColor({ role, term }, position, protocolNamed(name)), color, `${name}: ${role} in ${term}`);
  }
});

test('a ZAB node shows its phase between election and broadcast', () => {
  /** @type {Array<[state: string, phase: string|undefined, expected: string[]]>} */
  const cases = [
    ['looking', 'election', ['looking', 'looking', 'look.', 'look.']],
    ['looking', 'discovery', ['looking, phase 1', 'look., phase 1', 'phase 1', 'look.']],
    ['looking', 'synchronization', ['looking, phase 2', 'look., phase 2', 'phase 2', 'look.']],
    ['leader', 'broadcast', ['leader', 'leader', 'lead', 'lead']],
    ['leader', undefined, ['leader', 'leader', 'lead', 'lead']],
  ];
  for (const [state, phase, expected] of cases) {
    assert.deepEqual(roleLabels(/** @type {any} */ (state), 'member', /** @type {any} */ ({ state, phase })), expected);
  }
});
