import assert from 'node:assert/strict';

import { firstConflict, logColumns } from '../../../../static/js/stage/card/log_columns.js';
import { seededRandom } from '../../recorded.js';
import { test } from '../../suite.js';

/** @param {ReturnType<typeof logColumns>} columns @returns {string} "C" for a cell, "|" for a sliver, or a range. */
const sketch = (columns) =>
  columns.map(({ kind, first, last }) => ({ cell: 'C', sliver: '|', fold: `[${first}-${last}]` })[kind]).join('');

/** @param {number[]} terms @param {object} [more] @returns {any} */
const nodeWith = (terms, more = {}) => ({
  log: terms.map((term, i) => ({ index: i + 1, term, set: { x: i } })),
  commitIndex: 0,
  ...more,
});

test('a log goes from cells to slivers to a folded prefix as it grows', () => {
  const drawn = [0, 6, 7, 12, 24].map((last) => sketch(logColumns({ last, width: 270, cellWidth: 44 })));
  assert.deepEqual(drawn, ['CCCCCC', 'CCCCCC', '|||||CC', '||||||||||CC', '[1-12]||||||||||CC']);
});

test('long commands get fewer and wider empty slots', () => {
  assert.equal(sketch(logColumns({ last: 1, width: 270, cellWidth: 80 })), 'CCC');
});

test.slow('columns cover every index once, fit the width and never fold a pinned or featured index', () => {
  const random = seededRandom(1);
  for (let round = 0; round < 1000; round += 1) {
    const last = 1 + random([8, 30, 10000][round % 3]);
    const pinned = Array.from({ length: random(11) }, () => 1 + random(last));
    const featured = Array.from({ length: random(2) }, () => 1 + random(last));
    const width = 110 + random(500);
    const columns = logColumns({
      last,
      pinned,
      featured,
      width,
      cellWidth: 44 + random(80),
      maxCells: 6 + 6 * random(2),
    });
    let [next, x] = [1, 0];
    for (const column of columns) {
      assert.ok(column.first === next && column.x >= x && column.width > 0, sketch(columns));
      [next, x] = [column.last + 1, column.x + column.width];
    }
    assert.ok(next > last && x <= width && columns.length <= 48, sketch(columns));
    const kindAt = (/** @type {number} */ index) => columns.find((column) => column.last >= index)?.kind;
    for (const index of pinned) assert.notEqual(kindAt(index), 'fold');
    for (const index of featured) assert.equal(kindAt(index), 'cell');
  }
});

test('the first conflict is the lowest index at which any two logs differ', () => {
  assert.equal(firstConflict([nodeWith([1, 1, 2]), nodeWith([1]), nodeWith([])], false), 0);
  assert.equal(firstConflict([nodeWith([1]), nodeWith([1, 1, 2, 2]), nodeWith([1, 1, 3, 3, 3])], false), 3);
});

test('in Paxos, one command in two ballots is not a conflict', () => {
  const [a, b] = [nodeWith([11, 11]), nodeWith([12, 12])];
  assert.equal(firstConflict([a, b], true), 0);
  b.log[1].set = { y: 1 };
  assert.equal(firstConflict([a, b], true), 2);
});

test('finding a conflict reads few of 10,000 entries', () => {
  for (const bySlot of [false, true]) {
    let reads = 0;
    const nodes = [2, 3].map((later) => {
      const { log } = nodeWith(Array.from({ length: 10000 }, (_, i) => (i < 6000 ? 1 : later)));
      return nodeWith([], { log: new Proxy(log, { get: (target, key) => ((reads += 1), target[key]) }) });
    });
    assert.equal(firstConflict(nodes, bySlot), bySlot ? 0 : 6001);
    assert.ok(reads < 500, `${reads} reads`);
  }
});

test('a log gets equal narrow cells instead of slivers as long as its terms fit', () => {
  const columns = logColumns({ last: 12, width: 192, cellWidth: 44, termWidth: 12 });
  assert.equal(sketch(columns), 'C'.repeat(12));
  assert.equal(new Set(columns.map(({ width }) => width.toFixed(1))).size, 1);
  assert.match(sketch(logColumns({ last: 17, width: 192, cellWidth: 44, termWidth: 12 })), /\|/);
});

test('spare width goes to marked commands first, then to the latest', () => {
  const wide = (/** @type {number[]} */ marked) =>
    logColumns({ last: 8, marked, width: 200, cellWidth: 60, termWidth: 12, widthsOf: () => [60, 60] })
      .filter(({ width }) => width > 50)
      .map(({ first }) => first);
  assert.deepEqual(wide([]), [7, 8]);
  assert.deepEqual(wide([2]), [2, 8]);
});

test('a marked index in a long log gets a cell if there is room', () => {
  const kindAt = (/** @type {number} */ width) =>
    logColumns({ last: 99, marked: [40], width, cellWidth: 44 }).find(({ first }) => first === 40)?.kind;
  assert.deepEqual([kindAt(200), kindAt(60)], ['cell', 'sliver']);
});
