import assert from 'node:assert/strict';
import { test } from 'node:test';

import {
  columnCount,
  visibleColumns,
  scrollToTail,
  scrollToShow,
  columnWidth,
  entryFontSize,
  rowHeights,
} from '../../../static/js/geometry/log_layout.js';
import { termColor } from '../../../static/js/lib/protocol.js';
import { changedPositions } from '../../../static/js/views/parts/log_changes.js';

test('draws only the visible columns', () => {
  assert.deepEqual(visibleColumns(0, 500, 100, 1000, 0), { first: 1, last: 5 });
  assert.deepEqual(visibleColumns(95_000, 500, 100, 1000, 2), { first: 949, last: 957 });
  assert.deepEqual(visibleColumns(0, 500, 100, 3, 2), { first: 1, last: 3 });
});

test('the column count covers the longest log, the next entry and the leader’s pointers', () => {
  assert.equal(columnCount([0, 0], [], 6), 6);
  assert.equal(columnCount([9, 2], [10], 6), 10);
  assert.equal(columnCount([2], [14], 6), 14);
  assert.equal(columnCount([1, 0], [], 6, 1), 1);
});

test('follows the tail until the user scrolls away', () => {
  assert.equal(scrollToTail({ scroll: 500, width: 500, before: 1000, after: 1100 }), 600);
  assert.equal(scrollToTail({ scroll: 200, width: 500, before: 1000, after: 1100 }), 200);
});

test('terms cycle through the color palette', () => {
  const colors = (/** @type {number[]} */ terms, owned = false) => terms.map((term) => termColor(term, { owned }));
  assert.deepEqual(colors([0, 1, 8, 9, 17]), [0, 1, 8, 1, 1]);
  assert.deepEqual(colors([0, 11, 21, 13, 33], true), [0, 1, 1, 3, 3], 'a ballot has the color of its node');
});

test('scrolls the minimum distance needed to show changes', () => {
  /** @type {Array<[what: string, scroll: number, spots: Array<[number, number]>, scroll: number]>} */
  const cases = [
    ['nothing to show', 70, [], 70],
    [
      'in view already',
      70,
      [
        [80, 90],
        [150, 160],
      ],
      70,
    ],
    [
      'to the left',
      70,
      [
        [40, 50],
        [100, 110],
      ],
      40,
    ],
    [
      'to the right',
      70,
      [
        [100, 110],
        [190, 200],
      ],
      100,
    ],
    [
      'too far apart: shows the most changes',
      300,
      [
        [0, 10],
        [210, 220],
        [220, 230],
      ],
      130,
    ],
    [
      'too far apart, and as much in view already',
      0,
      [
        [0, 10],
        [220, 230],
      ],
      0,
    ],
    [
      'too far apart, and none in view: the later',
      400,
      [
        [0, 10],
        [220, 230],
      ],
      130,
    ],
  ];
  for (const [what, scroll, spots, wanted] of cases) assert.equal(scrollToShow(scroll, 100, spots), wanted, what);
});

test('rows share the height, with extra space for the leader’s replica counts', () => {
  /** @type {Array<[count: number, height: number, rows: import('../../../static/js/geometry/log_layout.js').Rows]>} */
  const cases = [
    [3, 400, { head: 18, gap: 3, row: 56, counted: 73 }],
    [3, 200, { head: 18, gap: 3, row: 53, counted: 69 }],
    [3, 86, { head: 18, gap: 3, row: 18, counted: 26 }],
    [3, 68, { head: 14, gap: 1, row: 15, counted: 23 }],
    [7, 138, { head: 14, gap: 1, row: 15, counted: 23 }],
    [9, 100, { head: 14, gap: 1, row: 15, counted: 23 }],
  ];
  for (const [count, height, rows] of cases) {
    assert.deepEqual(rowHeights(count, height, 1), rows, `${count} in ${height}`);
  }
  const { head, gap, row, counted } = rowHeights(7, 138, 1);
  assert.ok(head + counted + 6 * (row + gap) <= 138);
  assert.equal(rowHeights(3, 600, 1.5).row, 84, 'a larger font has taller rows');
});

test('the font size of entries scales with the row height', () => {
  assert.deepEqual(
    [15, 26, 40, 56].map((row) => Math.round(entryFontSize(row, 1) * 10) / 10),
    [9.9, 11, 14.4, 17],
  );
});

test('column width depends on the entries and the available space', () => {
  /** @type {Array<[what: string, overrides: Partial<Parameters<typeof columnWidth>[0]>, width: number]>} */
  const cases = [
    ['few entries share the panel', { columns: 2, wanted: 84 }, 100],
    ['long entries get wider columns', { columns: 2, wanted: 160 }, 166],
    ['a fraction of a pixel too long for six columns', { columns: 2, wanted: 83.2, defaultWidth: 60 }, 100],
    ['all columns fit, some entries are shortened', { columns: 4, wanted: 160 }, 125],
    ['extra columns that all fit in a lesson', { columns: 10, minWidth: 30, whole: true }, 50],
    ['too many to fit: as many as stay legible', { columns: 30, minWidth: 30, whole: true }, 31],
    ['too many to be measured', { columns: 30, minWidth: Infinity, whole: true }, 100],
    ['while entries are added, the columns stay', { columns: 10, minWidth: 30, whole: false }, 100],
  ];
  for (const [what, overrides, width] of cases) {
    const defaults = { width: 500, defaultWidth: 84, wanted: 84, minWidth: 40, columns: 1, whole: true };
    assert.equal(columnWidth({ ...defaults, ...overrides }), width, what);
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
