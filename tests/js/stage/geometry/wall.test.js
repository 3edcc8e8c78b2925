import assert from 'node:assert/strict';

import { distanceToBox } from '../../../../static/js/stage/geometry/labels.js';
import { firstCrossing } from '../../../../static/js/stage/geometry/message_path.js';
import { sweptNodes } from '../../../../static/js/stage/geometry/node_drop.js';
import { pairsOf, routePoint, routePoints } from '../../../../static/js/stage/geometry/routes.js';
import { partitionSides } from '../../../../static/js/queries/cluster/sides.js';
import { stopFraction, wallBetween, wallPath } from '../../../../static/js/stage/geometry/wall.js';
import { computeLayout } from '../../../../static/js/stage/layout.js';
import { sideCaptions } from '../../../../static/js/stage/sides.js';
import '../../english.js';
import { test } from '../../suite.js';
import { STAGES, names, split } from './stages.js';

/** @typedef {import('../../../../static/js/stage/geometry/wall.js').Wall} Wall */

const ARRANGEMENTS = /** @type {const} */ (['ring', 'rows']);

/** @param {string[][]} groups @param {'ring'|'rows'} [arrangement] */
const stage = (groups, arrangement = 'ring', size = STAGES[0]) =>
  computeLayout(names(groups.flat().length), size, { groups, arrangement });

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

/** Partitions into adjacent, interleaved and many sides. */
const PARTITIONS = [
  ...['1|2', '12|3', '1|23', '13|2', '1|2|3', '12|34', '13|24', '1|234', '12|345', '1|2345', '1245|3', '13|245'],
  ...['12|34|5', '1|2|3|4|5', '123|456', '123|4567', '12|345|67', '1357|2468', '1234|56789', '147|258|369'],
];

test.slow('a wall crosses the cut links and touches no card', () => {
  for (const sides of PARTITIONS.map(split)) {
    for (const layout of STAGES.flatMap((size) => ARRANGEMENTS.map((each) => stage(sides, each, size)))) {
      const where = `${sides.join('|')} in ${layout.width}×${layout.height}, ${layout.arrangement}`;
      const wall = wallBetween(sides, links(sides), layout);
      assert.ok(wall, where);
      for (const [a, b] of pairsOf(layout.ids)) {
        const parted = !sides.some((side) => side.includes(a) && side.includes(b));
        const path = routePoints(layout.link(a, b));
        const crosses = wall.arms.some(({ barrier }) => firstCrossing(path, barrier) !== null);
        assert.equal(crosses, parted, `${where}: ${a} to ${b}`);
        assert.equal(wall.blocked.has(`${a}>${b}`), parted);
      }
      const points = wall.arms.flatMap((arm) => arm.points);
      const away = Math.min(...points.flatMap((at) => layout.obstacles.map((box) => distanceToBox(at, box))));
      assert.ok(away > 5 * layout.scale, `${where}: a card is ${away} from the wall`);
    }
  }
});

test('a message stops just short of the wall from either direction', () => {
  const sides = split('12|3');
  for (const arrangement of ARRANGEMENTS) {
    const layout = stage(sides, arrangement);
    const wall = /** @type {Wall} */ (wallBetween(sides, links(sides), layout));
    const axis = arrangement === 'ring' ? 'x' : 'y';
    for (const [from, to, sign] of /** @type {const} */ ([
      ['node1', 'node3', 1],
      ['node3', 'node1', -1],
    ])) {
      const route = layout.route(from, to);
      const short = sign * (wall.arms[0].points[0][axis] - routePoint(route, stopFraction(route, wall, 1))[axis]);
      assert.ok(short > 5 && short < 20, `${arrangement}: ${from} stops ${short} before the wall`);
    }
  }
});

test('a one-way wall has gaps with arrows in the open direction', () => {
  const sides = split('12|3');
  for (const arrangement of ARRANGEMENTS) {
    for (const [deaf, sign] of [
      [1, -1],
      [0, 1],
    ]) {
      const wall = /** @type {Wall} */ (
        wallBetween(
          sides,
          links(sides, (_, to) => to === deaf),
          stage(sides, arrangement),
        )
      );
      assert.equal(wall.blocked.size, 2);
      const { line, arrows } = wallPath(wall.arms[0], 1);
      const shafts = arrows.split('M').filter((_, i) => i % 2 === 1);
      assert.ok(shafts.length > 1);
      assert.equal(line.match(/M/g)?.length, shafts.length + 1);
      // node3 is on the right or at the bottom, so its outgoing messages travel left or up.
      for (const shaft of shafts) {
        const [x1, y1, x2, y2] = shaft.split(/[ L]/).map(Number);
        assert.equal(Math.sign(arrangement === 'ring' ? x2 - x1 : y2 - y1), sign);
      }
    }
  }
});

test('draws no wall without sides, between interleaved cards, or with one-way cuts between three sides', () => {
  const sides = split('1|2|3');
  assert.equal(wallBetween([], {}, stage(sides)), null);
  assert.equal(wallBetween(split('13|24'), links(split('13|24')), stage([names(4)])), null);
  assert.equal(
    wallBetween(
      sides,
      links(sides, (from, to) => from < to),
      stage(sides),
    ),
    null,
  );
});

test('only running nodes count toward the quorum of a side', () => {
  const captions = (/** @type {string[]} */ stopped) =>
    partitionSides(names(5), links(split('12|345')), null, stopped).map((side) =>
      sideCaptions(side, stopped)[0].join(''),
    );
  assert.deepEqual(captions([]), ['No quorum · 2 of 5 nodes on this side', 'Quorum · 3 of 5 nodes on this side']);
  assert.deepEqual(captions(['node4']), [
    'No quorum · 2 of 5 nodes on this side',
    'No quorum · 2 of 5 nodes running on this side',
  ]);
  assert.equal(captions(['node1', 'node2'])[0], 'No quorum · no node running on this side');
});

test('dragging a wall moves the nodes that it sweeps over to the other side', () => {
  const card = (/** @type {number} */ x) => ({ x: x - 20, y: -20, width: 40, height: 40 });
  const boxes = { a: card(0), b: card(100), c: card(200), d: card(300) };
  const swept = (/** @type {number} */ to) =>
    sweptNodes(
      { x: 150, y: 0 },
      { x: to, y: 0 },
      [
        ['a', 'b'],
        ['c', 'd'],
      ],
      boxes,
    );
  assert.deepEqual(swept(170), { moved: [], side: [] });
  assert.deepEqual(swept(195), { moved: ['c'], side: ['a', 'b'] });
  assert.deepEqual(swept(310), { moved: ['c', 'd'], side: ['a', 'b'] });
  assert.deepEqual(swept(100), { moved: ['b'], side: ['c', 'd'] });
});

test('the arrows of a one-way wall keep away from labels, but at least one remains', () => {
  /** @type {import('../../../../static/js/stage/geometry/wall.js').Arm} */
  const arm = { points: [0, 288].map((x) => ({ x, y: 0 })), between: [[], []], open: 1 };
  /** @param {number} width The width of a label just above the wall. */
  const shafts = (width) =>
    [...wallPath(arm, 1, [{ x: 0, y: -29, width, height: 18 }]).arrows.matchAll(/M([\d.]+) -8/g)].map(([, x]) => +x);
  assert.deepEqual(shafts(150), [216]);
  assert.deepEqual(shafts(288), [72, 144, 216]);
});
