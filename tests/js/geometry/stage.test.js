import assert from 'node:assert/strict';
import { test } from 'node:test';

import { cardPosition } from '../../../static/js/geometry/card_position.js';
import { clientBox, layoutNodeLabels } from '../../../static/js/geometry/node_labels.js';
import {
  pointOnLane,
  bendAround,
  linesCross,
  curvePoints,
  laneBetween,
  lateralOffsets,
  timerFractionLeft,
} from '../../../static/js/geometry/message_path.js';
import { overlap, placeLabels, textWidth } from '../../../static/js/geometry/labels.js';
import { ringAngles, ringLayout } from '../../../static/js/geometry/ring.js';
import { areaPath, convexHull, distanceOutside, partitionSides } from '../../../static/js/geometry/sides.js';
import { createLayoutCache } from '../../../static/js/views/stage/layout.js';
import { fitName } from '../../../static/js/views/stage/node_drawing.js';
import { diskIconAngle } from '../../../static/js/views/stage/node_icons.js';

const SIZES = [
  [805, 500],
  [540, 450],
  [1160, 700],
  [374, 380],
];
const names = (/** @type {number} */ count) => Array.from({ length: count }, (_, i) => `node${i + 1}`);

test('nodes fit inside the stage without overlapping, for any cluster size', () => {
  for (const [width, height] of SIZES) {
    for (let count = 1; count <= 9; count += 1) {
      const { positions, radius } = ringLayout(names(count), width, height);
      const all = Object.values(positions);
      assert.equal(all.length, count);
      for (const position of all) {
        assert.ok(
          position.x - radius > 0 && position.x + radius < width,
          `${count} nodes in ${width}: x ${position.x}`,
        );
        assert.ok(
          position.y - radius > 0 && position.y + radius < height,
          `${count} nodes in ${height}: y ${position.y}`,
        );
      }
      for (const a of all) {
        for (const b of all) {
          const apart = Math.hypot(a.x - b.x, a.y - b.y);
          if (a !== b) {
            assert.ok(
              apart > radius * 2 + 12,
              `${count} nodes in ${width}×${height}: ${apart} apart, radius ${radius}`,
            );
          }
        }
      }
    }
  }
});

test('nodes shrink instead of touching at a larger font scale', () => {
  for (let count = 3; count <= 9; count += 1) {
    const { positions, radius } = ringLayout(names(count), 795, 430, 1.5);
    for (const a of Object.values(positions)) {
      for (const b of Object.values(positions)) {
        if (a !== b) assert.ok(Math.hypot(a.x - b.x, a.y - b.y) > radius * 2, `${count} nodes, radius ${radius}`);
      }
    }
  }
});

test('abbreviates the name of a small node but keeps its distinguishing part', () => {
  /** @type {Array<[id: string, radius: number, expected: string]>} */
  const cases = [
    ['node12', 60, 'node12'],
    ['node12', 28, 'n12'],
    ['Shanghai', 28, 'Shan…'],
    ['7', 28, '7'],
  ];
  for (const [id, radius, expected] of cases) {
    const name = fitName(id, { radius, scale: 1.5, minFontSize: 18 });
    assert.deepEqual([name.text, name.size >= 18], [expected, true], `${id} at ${radius}`);
  }
});

test('the ring layout is deterministic and preserves node order', () => {
  const ids = ['zoe', 'amy', 'bob', 'cid', 'dan'];
  assert.deepEqual(ringLayout(ids, 800, 500), ringLayout(ids, 800, 500));
  assert.deepEqual(Object.keys(ringLayout(ids, 800, 500).positions), ids);
  assert.equal(ringAngles(5).length, 5);
});

test('three nodes form a triangle with two on the left and one on the right', () => {
  const { positions } = ringLayout(names(3), 805, 500);
  assert.equal(positions.node1.x, positions.node2.x);
  assert.ok(positions.node1.y < positions.node3.y && positions.node3.y < positions.node2.y);
  assert.ok(positions.node3.x > positions.node1.x);
  assert.deepEqual(
    names(3).map((id) => positions[id].side),
    ['left', 'left', 'right'],
  );
});

test('labels go below the nodes on a phone and get more space at a larger font scale', () => {
  assert.ok(Object.values(ringLayout(names(5), 374, 380).positions).every((position) => position.side === 'below'));
  const defaultX = ringLayout(names(5), 1100, 600).positions.node5.x;
  assert.ok(ringLayout(names(5), 1100, 600, 1.5).positions.node5.x > defaultX);
});

test('the ring keeps its vertical order on very short stages', () => {
  for (const [width, height] of [
    [354, 60],
    [390, 110],
    [374, 175],
    [450, 180],
    [450, 230],
    [640, 190],
    [640, 249],
  ]) {
    for (let count = 2; count <= 9; count += 1) {
      const { positions } = ringLayout(names(count), width, height);
      const upright = ringLayout(names(count), 805, 500).positions;
      for (const a of names(count)) {
        for (const b of names(count)) {
          const [there, here] = [upright[a].y - upright[b].y, positions[a].y - positions[b].y];
          if (there < -1) assert.ok(here <= 0, `${count} nodes in ${width}×${height}: ${a} above ${b}`);
        }
      }
      if (height < 150 || count > 5) continue;
      const minGap = Math.min(
        ...names(count).flatMap((a) =>
          names(count)
            .filter((b) => b !== a)
            .map((b) => Math.hypot(positions[a].x - positions[b].x, positions[a].y - positions[b].y)),
        ),
      );
      assert.ok(minGap > 36, `${count} nodes in ${width}×${height}: ${minGap} apart`);
    }
  }
});

test('labels overlap neither other nodes nor other labels', () => {
  for (const [width, height] of SIZES) {
    for (let count = 3; count <= 9; count += 1) {
      const placed = ringLayout(names(count), width, height);
      const { of } = layoutNodeLabels(placed, width, height);
      const pills = Object.entries(of).map(([id, { pill }]) => ({
        id,
        x: placed.positions[id].x + pill.x - pill.width / 2,
        y: placed.positions[id].y + pill.y - pill.height / 2,
        width: pill.width,
        height: pill.height,
      }));
      for (const a of pills) {
        for (const b of pills) {
          if (a !== b) {
            assert.ok(!overlap(a, b), `${count} nodes in ${width}×${height}: the terms of ${a.id} and ${b.id}`);
          }
        }
      }
      for (const pill of pills) {
        for (const [id, { x, y }] of Object.entries(placed.positions)) {
          const { radius } = placed;
          const disc = { x: x - radius * 0.7, y: y - radius * 0.7, width: radius * 1.4, height: radius * 1.4 };
          if (id !== pill.id) {
            assert.ok(!overlap(pill, disc), `${count} nodes in ${width}×${height}: the term of ${pill.id} over ${id}`);
          }
        }
      }
    }
  }
  const wide = layoutNodeLabels(ringLayout(names(5), 805, 500), 805, 500);
  assert.equal(wide.short, false);
  assert.ok(Object.values(wide.of).every(({ lines }) => lines !== null));
  const phone = layoutNodeLabels(ringLayout(names(9), 374, 380), 374, 380);
  assert.equal(phone.short, true);
  assert.ok(Object.values(phone.of).some(({ lines }) => lines === null));
});

test('nodes, terms and the client do not overlap on a landscape phone, with one stage or two', () => {
  for (const [width, height, scale] of [
    [431, 166, 1],
    [492, 196, 1],
    [543, 236, 1],
    [370, 149, 0.8],
    [422, 179, 0.8],
    [466, 228, 0.8],
    [492, 179, 0.8],
  ]) {
    for (let count = 3; count <= 9; count += 1) {
      const ring = ringLayout(names(count), width, height, scale);
      const { of } = layoutNodeLabels(ring, width, height, scale);
      const all = Object.values(ring.positions);
      const where = `${count} nodes in ${width}×${height}`;
      const discs = all.map(({ id, x, y }) => {
        const half = ring.radius * 0.8;
        return { id, x: x - half, y: y - half, width: half * 2, height: half * 2 };
      });
      const pills = all.map(({ id, x, y }) => {
        const { pill } = of[id];
        return { ...pill, id, x: x + pill.x - pill.width / 2, y: y + pill.y - pill.height / 2 };
      });
      all.forEach((a, i) => {
        for (const b of all.slice(i + 1)) {
          const gap = Math.hypot(a.x - b.x, a.y - b.y) - ring.radius * 2;
          assert.ok(gap >= 18 * scale, `${where}: ${a.id} is ${gap} from ${b.id}`);
        }
      });
      const client = { id: 'the client', ...clientBox(ring.client, scale) };
      for (const text of [client, ...pills]) {
        for (const other of [...discs, ...pills]) {
          const own = other === text || (text !== client && other.id === text.id);
          assert.ok(own || !overlap(text, other), `${where}: ${text.id} covers ${other.id}`);
        }
        const inside = text.x >= 0 && text.y >= 0 && text.x + text.width <= width && text.y + text.height <= height;
        assert.ok(inside, `${where}: ${text.id} leaves the stage`);
      }
    }
  }
});

test('the two lanes of a link are parallel and end at the node edges', () => {
  const [a, b] = [
    { x: 0, y: 0 },
    { x: 100, y: 0 },
  ];
  const there = laneBetween(a, b, 20, 5);
  const back = laneBetween(b, a, 20, 5);
  assert.deepEqual([there.x1, there.x2, back.x1, back.x2], [20, 80, 80, 20]);
  assert.equal(there.y1, 5);
  assert.equal(back.y1, -5);
  assert.deepEqual(pointOnLane(there, 0.5), { x: 50, y: 5 });
  assert.deepEqual(pointOnLane(there, 7), pointOnLane(there, 1));
});

test('detects whether two line segments cross', () => {
  const [a, b] = [
    { x: 0, y: 0 },
    { x: 10, y: 10 },
  ];
  assert.ok(linesCross(a, b, { x: 0, y: 10 }, { x: 10, y: 0 }));
  assert.ok(!linesCross(a, b, { x: 20, y: 0 }, { x: 30, y: 10 }));
});

test('a curve is straight if unobstructed, otherwise bends around nodes within the stage', () => {
  const stage = { width: 400, height: 400 };
  const [from, to] = [
    { x: 100, y: 100 },
    { x: 300, y: 100 },
  ];
  assert.deepEqual(bendAround(from, to, [{ x: 200, y: 250 }], 40, stage), { x: 200, y: 100 });
  const other = { x: 200, y: 105 };
  const near = (
    /** @type {import('../../../static/js/geometry/message_path.js').Point} */ control,
    /** @type {number} */ steps = 20,
  ) => Math.min(...curvePoints(from, control, to, steps).map((at) => Math.hypot(at.x - other.x, at.y - other.y)));
  assert.ok(near(bendAround(from, to, [other], 40, stage)) >= 38);
  const low = { width: 400, height: 140 };
  for (const clear of [20, 40, 90]) {
    const tight = curvePoints(from, bendAround(from, to, [other], clear, low), to, 20);
    assert.ok(
      tight.every(({ x, y }) => x > 0 && y > 0 && x < low.width && y < low.height),
      `${clear} px from the other`,
    );
  }
  assert.deepEqual(bendAround(from, to, [other], 90, { width: 400, height: 120 }).x, 200);
});

test('the line from a client to a node avoids other nodes on phones, laptops and projectors', () => {
  for (const [width, height, scale] of [
    [390, 243, 1],
    [374, 380, 1],
    [693, 375, 1],
    [820, 520, 1],
    [705, 436, 1.5],
    [1063, 568, 2.25],
  ]) {
    for (let count = 2; count <= 9; count += 1) {
      const { positions, radius, client, corners } = ringLayout(names(count), width, height, scale);
      for (const from of corners.length > 0 ? corners : [client]) {
        for (const to of Object.values(positions)) {
          const others = Object.values(positions).filter((each) => each !== to);
          const control = bendAround(from, to, others, radius + 12 * scale, { width, height });
          const away = Math.min(
            ...curvePoints(from, control, to, 40).flatMap((at) =>
              others.map((other) => Math.hypot(at.x - other.x, at.y - other.y)),
            ),
          );
          assert.ok(away > radius + 7 * scale, `${count} nodes in ${width}×${height}, to ${to.id}: ${away}`);
        }
      }
    }
  }
});

test('on a small stage, the ring fills the height and the client stays clear of it', () => {
  for (const [width, height, scale] of [
    [390, 243, 1],
    [705, 436, 1.5],
    [705, 481, 1.5],
  ]) {
    for (let count = 3; count <= 7; count += 1) {
      const { positions, radius, client, corners } = ringLayout(names(count), width, height, scale);
      const all = Object.values(positions);
      const margin = 30 * scale;
      assert.ok(Math.min(...all.map(({ y }) => y)) - radius < margin, `${count} nodes in ${width}×${height}: top`);
      assert.ok(Math.max(...all.map(({ y }) => y)) + radius > height - margin, `${count} in ${width}: bottom`);
      assert.deepEqual(client, corners[0]);
      for (const { x, y } of all) {
        const away = [Math.abs(x - client.x) - 44 * scale, Math.abs(y - client.y) - 18 * scale];
        assert.ok(Math.hypot(...away.map((each) => Math.max(0, each))) > radius + 7 * scale);
      }
    }
  }
});

test('a timer arc shrinks from full to empty, and stays full for a manual timer', () => {
  assert.equal(timerFractionLeft({ set: 100, due: 300 }, 100), 1);
  assert.equal(timerFractionLeft({ set: 100, due: 300 }, 250), 0.25);
  assert.equal(timerFractionLeft({ set: 100, due: 300 }, 999), 0);
  assert.equal(timerFractionLeft({ set: 100, due: null }, 999), 1);
});

const cut = (/** @type {string[]} */ ...keys) => Object.fromEntries(keys.map((key) => [key, { cut: true }]));

test('a node whose incoming links are all cut forms its own side', () => {
  const found = partitionSides(names(3), cut('node1>node3', 'node2>node3'));
  assert.deepEqual(
    found.map((side) => side.name),
    ['majority side · 2 of 3', 'minority side · 1 of 3'],
  );
  assert.deepEqual(
    found.map((side) => side.ids),
    [['node1', 'node2'], ['node3']],
  );
});

test('a cluster that is connected, even indirectly, has no sides', () => {
  assert.deepEqual(partitionSides(names(3), {}), []);
  assert.deepEqual(partitionSides(names(3), cut('node1>node3', 'node3>node1')), []);
});

test('neither side of an even split has a majority', () => {
  const ids = names(4);
  const keys = ['node1', 'node2'].flatMap((a) => ['node3', 'node4'].flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
  assert.deepEqual(
    partitionSides(ids, cut(...keys)).map((side) => side.name),
    ['no majority · 2 of 4', 'no majority · 2 of 4'],
  );
});

test("a side's area is its convex hull, or separate spots if the hull would cover another side's node", () => {
  const square = [
    { x: 0, y: 0 },
    { x: 100, y: 0 },
    { x: 100, y: 100 },
    { x: 0, y: 100 },
  ];
  assert.equal(convexHull([...square, { x: 50, y: 50 }]).length, 4);
  assert.equal(distanceOutside(convexHull(square), { x: 50, y: 50 }), 0);
  assert.equal(distanceOutside(convexHull(square), { x: 130, y: 50 }), 30);
  assert.match(areaPath(square, [[{ x: 300, y: 300 }]], 20), /^M.*Z$/);
  assert.equal(areaPath(square, [[{ x: 50, y: 50 }]], 20).match(/M/g)?.length, 4);
  const [across, athwart] = [
    [square[0], square[2]],
    [square[1], square[3]],
  ];
  assert.equal(areaPath(across, [athwart], 20).match(/M/g)?.length, 2);
  assert.match(areaPath([square[0]], [], 20), /^M0 0h/);
});

const box = (/** @type {number} */ x, /** @type {number} */ y) => ({ x, y, width: 10, height: 10 });

test('of overlapping labels, the higher-priority one stays and the other moves or is hidden', () => {
  const shown = placeLabels(
    [
      { id: 'light', weight: 0, candidates: [box(0, 0), box(50, 0)] },
      { id: 'heavy', weight: 5, candidates: [box(5, 5)] },
      { id: 'hidden', weight: 0, candidates: [box(3, 3)] },
    ],
    [],
  );
  assert.deepEqual(
    [...shown],
    [
      ['heavy', 0],
      ['light', 1],
    ],
  );
});

test('a label keeps its previous position if free, avoids obstacles and stays within bounds', () => {
  const candidates = [box(0, 0), box(50, 0)];
  assert.equal(placeLabels([{ id: 1, weight: 0, candidates, previous: 1 }], []).get(1), 1);
  assert.equal(placeLabels([{ id: 1, weight: 0, candidates, previous: 1 }], [box(52, 2)]).get(1), 0);
  assert.equal(placeLabels([{ id: 1, weight: 0, candidates }], [], { x: 40, y: 0, width: 100, height: 100 }).get(1), 1);
  assert.ok(overlap(box(0, 0), box(9, 9)) && !overlap(box(0, 0), box(10, 0)));
  assert.ok(textWidth('RequestVote', 13) > textWidth('vote', 13));
});

test('places a card beside its target and inside the window', () => {
  const room = { width: 1000, height: 800 };
  const card = { width: 300, height: 160 };
  const of = (
    /** @type {number} */ x,
    /** @type {number} */ y,
    /** @type {number} */ width,
    /** @type {number} */ height,
  ) => ({ x, y, width, height });
  const targets = [
    of(10, 10, 100, 40),
    of(900, 10, 90, 40),
    of(0, 640, 1000, 160),
    of(0, 50, 600, 750),
    of(500, 60, 500, 740),
    of(400, 380, 20, 20),
  ];
  for (const target of targets) {
    const at = { ...cardPosition(target, card, room), ...card };
    assert.ok(at.x >= 12 && at.y >= 12 && at.x + at.width <= 988 && at.y + at.height <= 788, JSON.stringify(at));
    assert.ok(!overlap(at, target), JSON.stringify([target, at]));
  }
  const whole = { ...cardPosition(of(0, 0, 1000, 800), card, room), ...card };
  assert.ok(whole.y > 400 && whole.y + whole.height <= 788);
});

test('places the disk icon below its node, or outward if a link points straight down', () => {
  for (const [count, size, wanted] of /** @type {const} */ ([
    [3, { width: 900, height: 560 }, [1, 0, 0]],
    [3, { width: 380, height: 400 }, null],
    [4, { width: 900, height: 560 }, [1, -1, 0, 0]],
    [5, { width: 900, height: 560 }, [0, 0, 0, 0, 0]],
    [9, { width: 900, height: 560 }, null],
  ])) {
    const ids = Array.from({ length: count }, (_, i) => `node${i + 1}`);
    const layout = createLayoutCache()(/** @type {any} */ ({ nodes: ids, p: 0, roles: {}, view: { nodes: {} } }), {
      ...size,
      scale: 1,
    });
    const found = ids.map((id) => diskIconAngle(id, layout));
    if (wanted) {
      assert.deepEqual(
        found.map(Math.sign).map((each) => each || 0),
        wanted,
        `${count} nodes`,
      );
    }
    ids.forEach((id, i) => {
      const { x, y } = layout.ring.positions[id];
      if (found[i] === 0) return;
      assert.equal(Math.sign(found[i]), -layout.labels.of[id].out, 'outward');
      for (const other of ids.filter((each) => each !== id)) {
        const at = layout.ring.positions[other];
        assert.ok(Math.abs(Math.atan2(x - at.x, at.y - y) - found[i]) > 0.4, `${id} to ${other}`);
      }
    });
  }
});

test('messages on the same lane sidestep each other smoothly', () => {
  assert.deepEqual(lateralOffsets([{ at: 10, size: 8 }]), [0]);
  assert.deepEqual(
    lateralOffsets([
      { at: 0, size: 14 },
      { at: 40, size: 14 },
    ]),
    [0, 0],
  );
  let last = [0, 0];
  for (let at = 0; at <= 60; at += 0.25) {
    const still = { at: 30, size: 14 };
    const steps = lateralOffsets([{ at, size: 8 }, still]);
    assert.ok(Math.hypot(at - still.at, steps[0] - steps[1]) >= 11, `they are apart at ${at}`);
    assert.ok(Math.abs(steps[1] - last[1]) < 3, `no jump at ${at}`);
    last = steps;
  }
  for (const at of [0, 3, 7, 11, 15]) {
    const three = [5, 9, at].map((each) => ({ at: each, size: 14 }));
    const steps = lateralOffsets(three);
    for (const [i, j] of [
      [0, 1],
      [0, 2],
      [1, 2],
    ]) {
      assert.ok(Math.hypot(three[i].at - three[j].at, steps[i] - steps[j]) >= 14, 'three messages stay apart');
    }
  }
});
