import assert from 'node:assert/strict';
import { protocolNamed } from '../../../static/js/queries/cluster/protocol.js';
import { crashTarget, duelCommand, splitCommand } from '../../../static/js/commands/quick_commands.js';
import { test } from '../suite.js';

test('a duel uses the first two running nodes and is available until a value is chosen', () => {
  /** @type {Array<[what: string, nodes: Record<string, object>, duel: string[]|null]>} */
  const cases = [
    ['all run', { a: {}, b: {}, c: {} }, ['a', 'b']],
    ['some do not', { a: { crashed: true }, b: {}, c: { paused: true }, d: {} }, ['b', 'd']],
    ['one is left', { a: { crashed: true }, b: {}, c: { crashed: true } }, null],
    ['a value is chosen', { a: {}, b: {}, c: { commitIndex: 1 } }, null],
  ];
  for (const [what, nodes, duel] of cases) {
    const model = /** @type {any} */ ({ nodes: Object.keys(nodes), view: { nodes } });
    assert.deepEqual(duelCommand(model), duel && { duel }, what);
  }
});

/**
 * Returns a model of a five-node cluster.
 * @param {string} protocol
 * @param {string|null} leader
 */
const run = (protocol, leader) =>
  /** @type {any} */ ({
    protocol: protocolNamed(protocol),
    nodes: ['a', 'b', 'c', 'd', 'e'],
    view: { nodes: leader ? { [leader]: { state: 'leader', term: 1 } } : {} },
  });

test('a split puts the leaders of both compared runs on the same side', () => {
  /** @type {Array<[here: string, there: string|null, size: number, command: object]>} */
  const cases = [
    ['a', null, 2, { split: [2, 3] }],
    ['a', 'a', 2, { split: [2, 3] }],
    ['a', 'b', 1, { split: [1, 4] }],
    [
      'b',
      'a',
      2,
      {
        partition: [
          ['a', 'b'],
          ['c', 'd', 'e'],
        ],
      },
    ],
    [
      'a',
      'e',
      2,
      {
        partition: [
          ['e', 'a'],
          ['b', 'c', 'd'],
        ],
      },
    ],
    [
      'a',
      'c',
      2,
      {
        partition: [
          ['a', 'c'],
          ['b', 'd', 'e'],
        ],
      },
    ],
  ];
  for (const [here, there, size, command] of cases) {
    const parallelRun = { pending: true, at: () => run('zab', there) };
    assert.deepEqual(splitCommand({ ...run('raft', here), parallelRun }, [size, 5 - size]), command);
  }
  const parallelRun = { pending: true, at: () => run('zab', 'c') };
  const alone = { partition: [['c'], ['a', 'b', 'd', 'e']] };
  assert.deepEqual(splitCommand({ ...run('paxos', null), parallelRun }, [1, 4]), alone, 'this run has no leader');
});

test("the crash button targets each run's leader if possible, and otherwise names one node", () => {
  const paxos = run('paxos', null);
  /** @type {Array<[what: string, here: any, there: any, found: ReturnType<typeof crashTarget>]>} */
  const cases = [
    ['single run', run('raft', 'a'), null, { crash: 'a', named: false }],
    ['single run, no leader', run('raft', null), null, { crash: null, named: false }],
    ['single run, leaderless protocol', paxos, null, null],
    ['each side has a leader', run('raft', 'a'), run('zab', 'b'), { crash: 'a', named: false }],
    ['other rules', run('raft', 'a'), run('raft', 'b'), { crash: 'a', named: true }],
    ['only this run has leaders', run('zab', 'a'), paxos, { crash: 'a', named: true }],
    ['only the other run has leaders', paxos, run('zab', 'b'), { crash: 'b', named: true }],
    ['only the other run has leaders, but none is elected', paxos, run('zab', null), { crash: null, named: false }],
  ];
  for (const [what, here, there, found] of cases) {
    const parallelRun = there && { pending: true, at: () => there };
    assert.deepEqual(crashTarget({ ...here, parallelRun }), found, what);
  }
});
