import assert from 'node:assert/strict';
import { overlap } from '../../../../static/js/stage/geometry/labels.js';
import { placeMessages, routeUpTo } from '../../../../static/js/stage/geometry/message_placement.js';
import { routePoint } from '../../../../static/js/stage/geometry/routes.js';
import { test } from '../../suite.js';

const FORMS = [
  { width: 150, height: 32 },
  { width: 44, height: 32 },
  { width: 10, height: 10 },
];

/** Returns two cards that are `gap` px apart, and the route between them. @param {number} gap */
function scene(gap) {
  const obstacles = [0, 250 + gap].map((x) => ({ x, y: 100, width: 250, height: 170 }));
  const [start, control, end] = [0, 0.5, 1].map((share) => ({ x: 250 + gap * share, y: 185 }));
  return { stage: { width: 500 + gap, height: 370, scale: 1, obstacles }, route: { start, control, end } };
}

/** @param {ReturnType<typeof scene>['route']} route @param {number[]} progresses In descending priority. */
const travelers = (route, progresses) =>
  progresses.map((progress, id) => ({ id, route, progress, priority: -id, forms: FORMS }));

test('messages at rest cover neither the cards nor each other', () => {
  for (const progress of [0, 0.5, 1]) {
    const { stage, route } = scene(300);
    const placed = [...placeMessages(travelers(route, Array(5).fill(progress)), stage, []).values()];
    assert.equal(placed[0].form, FORMS[0]);
    placed.forEach(({ box }, i) => {
      const others = [...stage.obstacles, ...placed.slice(0, i).map((each) => each.box)];
      assert.ok(!others.some((other) => overlap(box, other)), `message ${i} at ${progress}`);
    });
  }
});

test('a message takes the largest form that fits between the cards', () => {
  const formIn = (/** @type {number} */ gap) => {
    const { stage, route } = scene(gap);
    return placeMessages(travelers(route, [0]), stage, []).get(0)?.form;
  };
  assert.deepEqual([300, 90, 40, 4].map(formIn), [FORMS[0], FORMS[1], FORMS[2], FORMS[2]]);
});

test('a message at rest stays off labels', () => {
  const { stage, route } = scene(400);
  const label = { x: 250, y: 100, width: 120, height: 170 };
  const box = placeMessages(travelers(route, [0]), stage, [label]).get(0)?.box;
  assert.ok(box && !overlap(box, label));
});

test('a shifted message moves forward steadily and arrives on time', () => {
  const { stage, route } = scene(600);
  const label = { x: 250, y: 100, width: 120, height: 170 };
  let placed = placeMessages(travelers(route, [0]), stage, [label]);
  assert.ok(Number(placed.get(0)?.at) > 0);
  for (let frame = 1; frame <= 20; frame += 1) {
    const before = Number(placed.get(0)?.box.x);
    placed = placeMessages(travelers(route, [frame / 20]), stage, [label], placed, true);
    const step = Number(placed.get(0)?.box.x) - before;
    assert.ok(step > 0 && step < 20, `frame ${frame}: ${step}`);
  }
  assert.equal(placed.get(0)?.at, 1);
});

test('a message that gave way in motion stays small', () => {
  const { stage, route } = scene(600);
  let placed = placeMessages(travelers(route, [0, 0.6]), stage, []);
  assert.equal(placed.get(1)?.form, FORMS[0]);
  placed = placeMessages(travelers(route, [0.65, 0.65]), stage, [], placed, true);
  placed = placeMessages(travelers(route, [0, 0.9]), stage, [], placed, true);
  assert.equal(placed.get(1)?.form, FORMS[2]);
});

test('a shortened route follows the original', () => {
  const route = { start: { x: 0, y: 0 }, control: { x: 100, y: 200 }, end: { x: 200, y: 0 } };
  assert.deepEqual(routePoint(routeUpTo(route, 0.5), 0.5), routePoint(route, 0.25));
});

test('a moving message has a place when it arrives, however its position rounds', () => {
  const { stage, route } = scene(300);
  const [first] = placeMessages(travelers(route, [0]), stage, []).values();
  for (let step = 1; step < 500; step += 1) {
    for (const at of [step / 500, step / 5000]) {
      const previous = new Map([[0, { ...first, at, progress: step / 701 }]]);
      assert.ok(placeMessages(travelers(route, [1]), stage, [], previous, true).get(0), `from ${at}`);
    }
  }
});
