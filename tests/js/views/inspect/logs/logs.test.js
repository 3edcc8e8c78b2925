import assert from 'node:assert/strict';

import { scrollToShow, visibleRows } from '../../../../../static/js/views/inspect/logs/log_layout.js';
import { termColor } from '../../../../../static/js/queries/cluster/protocol.js';
import { changedPositions } from '../../../../../static/js/views/inspect/logs/log_changes.js';
import { test } from '../../../suite.js';

test('draws only the visible rows and a few around them', () => {
  const range = (/** @type {number} */ scroll, /** @type {number} */ count) => {
    const rows = visibleRows(scroll, 500, 100, count);
    return [rows[0], rows.at(-1)];
  };
  assert.deepEqual(range(0, 10_000), [1, 12]);
  assert.deepEqual(range(95_000, 10_000), [948, 959]);
  assert.deepEqual(range(999_500, 10_000), [9989, 10_000]);
  assert.deepEqual(range(0, 3), [1, 12], 'the number of rows is constant');
});

test('terms cycle through the color palette', () => {
  const colors = (/** @type {number[]} */ terms, owned = false) => terms.map((term) => termColor(term, { owned }));
  assert.deepEqual(colors([0, 1, 9, 12, 13, 25]), [0, 1, 9, 12, 1, 1]);
  assert.deepEqual(colors([0, 11, 21, 13, 19], true), [0, 1, 6, 3, 9]);
  const ballots = [11, 12, 13, 14, 15, 21, 22, 23, 24, 25, 31, 32];
  assert.equal(new Set(colors(ballots, true)).size, ballots.length);
});

test('scrolls the minimum distance needed to show changes', () => {
  /** @type {Array<[what: string, scroll: number, indexes: number[], scroll: number]>} */
  const cases = [
    ['nothing to show', 70, [], 70],
    ['in view already', 70, [9, 16], 70],
    ['above', 70, [5, 11], 40],
    ['below', 70, [11, 20], 100],
    ['too far apart: the later ones', 300, [1, 22, 23], 130],
    ['too far apart, and none in view: the later', 400, [1, 23], 130],
  ];
  for (const [what, scroll, indexes, wanted] of cases) {
    assert.equal(scrollToShow(scroll, 100, 10, indexes), wanted, what);
  }
});

/** @param {number} index @param {number} term */
const entry = (index, term) => ({ index, term, noop: true });

/** @param {Record<string, any>} fields */
const node = (fields) => ({
  state: 'follower',
  term: 2,
  log: [entry(1, 1), entry(2, 1)],
  snapshot: null,
  commitIndex: 0,
  crashed: false,
  nextIndex: {},
  matchIndex: {},
  ...fields,
});

test('detects changed entries, commits and leader pointers', () => {
  const leader = node({ state: 'leader', nextIndex: { b: 3, c: 3 }, matchIndex: { b: 0, c: 2 } });
  const was = { a: leader, b: node({}), c: node({}) };
  /** @type {Array<[what: string, now: Record<string, any>, expected: Array<[string, number]>]>} */
  const cases = [
    ['nothing', {}, []],
    ['a mark that moved back', { a: { ...leader, nextIndex: { b: 2, c: 3 } } }, [['b', 2]]],
    ['a match', { a: { ...leader, matchIndex: { b: 2, c: 2 } } }, [['b', 2]]],
    ['an appended entry', { c: node({ log: [...was.c.log, entry(3, 2)] }) }, [['c', 3]]],
    [
      'removed entries',
      { c: node({ log: [] }) },
      [
        ['c', 2],
        ['c', 1],
      ],
    ],
    ['a replaced entry', { c: node({ log: [entry(1, 1), entry(2, 2)] }) }, [['c', 2]]],
    [
      'a commit',
      { b: node({ commitIndex: 2 }) },
      [
        ['b', 2],
        ['b', 1],
      ],
    ],
    ['a crash forgets what was committed', { b: node({ crashed: true }), c: was.c }, []],
    ['a snapshot', { c: node({ log: [], snapshot: { index: 2, term: 1 } }) }, [['c', 2]]],
  ];
  for (const [what, now, expected] of cases) {
    const model = /** @type {any} */ ({
      nodes: ['a', 'b', 'c'],
      previous: { nodes: was },
      view: { nodes: { ...was, ...now } },
    });
    assert.deepEqual(
      changedPositions(model),
      expected.map(([id, index]) => ({ node: id, index })),
      what,
    );
  }
  assert.deepEqual(changedPositions(/** @type {any} */ ({ nodes: [], previous: null, view: { nodes: {} } })), []);
});
