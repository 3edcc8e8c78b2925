import assert from 'node:assert/strict';
import { test } from 'node:test';

import { sweptNodes } from '../../../static/js/geometry/node_drop.js';
import { intersections, wallBetween, wallPath } from '../../../static/js/geometry/wall.js';
import { createLayoutCache } from '../../../static/js/views/stage/layout.js';

/** @typedef {import('../../../static/js/geometry/wall.js').Wall} Wall */

const names = (/** @type {number} */ count) => Array.from({ length: count }, (_, i) => `node${i + 1}`);

/** @param {string} groups For example "12|345". */
const split = (groups) => groups.split('|').map((side) => [...side].map((digit) => `node${digit}`));

/** @param {number} count */
function stage(count, width = 820, height = 520) {
  const ids = names(count);
  const model = /** @type {any} */ ({ nodes: ids, p: 0, roles: {}, view: { nodes: {} } });
  return createLayoutCache()(model, { width, height, scale: 1 });
}

/** @param {import('../../../static/js/views/stage/layout.js').Layout} layout */
function wallGeometry({ ids, ring, radius, gap, scale, width, height, labels }) {
  return {
    ids,
    positions: ring.positions,
    center: ring.center,
    radius,
    gap,
    scale,
    width,
    height,
    texts: labels.texts,
  };
}

/**
 * @param {string[][]} sides
 * @param {(from: number, to: number) => boolean} [cut] Whether messages from one side to another are blocked.
 */
const links = (sides, cut = () => true) =>
  Object.fromEntries(
    sides.flatMap((from, i) =>
      sides.flatMap((to, j) =>
        i === j || !cut(i, j) ? [] : from.flatMap((a) => to.map((b) => [`${a}>${b}`, { cut: true }])),
      ),
    ),
  );

/** @param {Wall} wall @param {{x: number, y: number}} a @param {{x: number, y: number}} b */
const crossings = ({ arms }, a, b) => arms.flatMap(({ points }) => intersections(points, a, b)).length;

test('a wall crosses exactly the cut links and touches no node', () => {
  for (const groups of ['12|3', '1|23', '12|34', '12|345', '1|2345', '123|4567', '12|34|5', '1|2|3', '12|345|67']) {
    const sides = split(groups);
    const layout = stage(sides.flat().length);
    const wall = wallBetween(sides, links(sides), wallGeometry(layout));
    assert.ok(wall?.isComplete, groups);
    const { positions } = layout.ring;
    for (const a of layout.ids) {
      for (const b of layout.ids.filter((each) => each > a)) {
        const parted = !sides.some((side) => side.includes(a) && side.includes(b));
        const count = crossings(wall, positions[a], positions[b]);
        assert.ok(parted ? count > 0 : count === 0, `${groups}: ${a} to ${b} crosses it ${count} times`);
        assert.equal(wall.stops.has(`${a}>${b}`), parted);
      }
      for (const at of wall.arms.flatMap(({ points }) => points)) {
        const away = Math.hypot(at.x - positions[a].x, at.y - positions[a].y);
        assert.ok(away > layout.radius + 7, `${groups}: ${a} is ${away} from the wall`);
      }
    }
  }
});

test('a message stops at the wall from either direction', () => {
  const sides = split('1|2345');
  const { stops } = /** @type {Wall} */ (wallBetween(sides, links(sides), wallGeometry(stage(5))));
  assert.ok(Number(stops.get('node1>node3')) < 0.4);
  assert.ok(Number(stops.get('node3>node1')) > 0.6);
});

test('a one-way wall has gaps with arrows in the open direction', () => {
  const sides = split('12|3');
  for (const [deaf, sign] of /** @type {const} */ ([
    [1, -1],
    [0, 1],
  ])) {
    const wall = /** @type {Wall} */ (
      wallBetween(
        sides,
        links(sides, (_, to) => to === deaf),
        wallGeometry(stage(3)),
      )
    );
    assert.equal(wall.stops.size, 2);
    const { path, arrows } = wallPath(wall.arms[0], 1);
    assert.ok(arrows.length > 1);
    assert.equal(path.match(/M/g)?.length, arrows.length + 1);
    // node3 is on the right, so its outgoing messages travel left.
    for (const { angle } of arrows) assert.equal(Math.sign(Math.cos((angle * Math.PI) / 180)), sign);
  }
});

test('draws separate wall segments between sides that interleave on the ring', () => {
  const sides = split('13|245');
  const layout = stage(5);
  const wall = /** @type {Wall} */ (wallBetween(sides, links(sides), wallGeometry(layout)));
  assert.equal(wall.isComplete, false);
  assert.equal(wall.arms.length, 4);
  const { positions } = layout.ring;
  for (const [a, b] of ['13', '24', '25', '45'].map((pair) => [...pair].map((digit) => positions[`node${digit}`]))) {
    assert.equal(crossings(wall, a, b), 0);
  }
});

test('draws no wall without sides or with one-way cuts between three sides', () => {
  const sides = split('1|2|3');
  assert.equal(wallBetween([], {}, wallGeometry(stage(3))), null);
  assert.equal(
    wallBetween(
      sides,
      links(sides, (from, to) => from < to),
      wallGeometry(stage(3)),
    ),
    null,
  );
});

test('dragging a wall moves the nodes that it sweeps over to the other side', () => {
  const positions = { a: { x: 0, y: 0 }, b: { x: 100, y: 0 }, c: { x: 200, y: 0 }, d: { x: 300, y: 0 } };
  const swept = (/** @type {number} */ to) =>
    sweptNodes(
      { x: 150, y: 0 },
      { x: to, y: 0 },
      [
        ['a', 'b'],
        ['c', 'd'],
      ],
      positions,
      20,
    );
  assert.deepEqual(swept(170), { moved: [], side: [] });
  assert.deepEqual(swept(195), { moved: ['c'], side: ['a', 'b'] });
  assert.deepEqual(swept(310), { moved: ['c', 'd'], side: ['a', 'b'] });
  assert.deepEqual(swept(100), { moved: ['b'], side: ['c', 'd'] });
});
