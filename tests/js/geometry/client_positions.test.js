import assert from 'node:assert/strict';
import test from 'node:test';
import { placeClients, placeClientLabel } from '../../../static/js/geometry/client_positions.js';
import { overlap } from '../../../static/js/geometry/labels.js';
import { clientBox } from '../../../static/js/geometry/node_labels.js';
import { createLayoutCache } from '../../../static/js/views/stage/layout.js';

const names = (/** @type {number} */ count) => Array.from({ length: count }, (_, i) => `node${i + 1}`);

/** @param {number} nodes @param {number} width @param {number} height @param {number} [scale] */
const stageOf = (nodes, width, height, scale = 1) =>
  createLayoutCache()(/** @type {any} */ ({ nodes: names(nodes), p: 0, roles: {}, view: { nodes: {} } }), {
    width,
    height,
    scale,
  });

/** @param {Record<string, [sent: number, done: number|null]>} times */
const clientsOf = (times) =>
  /** @type {Record<string, import('../../../static/js/types.js').ClientView>} */ (
    Object.fromEntries(Object.entries(times).map(([id, [sent, done]]) => [id, /** @type {any} */ ({ id, sent, done })]))
  );

const FOUR = clientsOf({ ann: [1, 2], ben: [3, null], carol: [0, 9], dan: [5, 6] });

/** @type {Array<[what: string, nodes: number, width: number, height: number, shown: string]>} */
const STAGES = [
  ['a laptop', 3, 805, 500, 'ann ben carol dan'],
  ['a phone', 3, 390, 290, 'ann ben carol dan'],
  ['a phone with five nodes', 5, 390, 290, 'ann ben carol dan'],
  ['a wide and low stage', 3, 595, 200, 'ben carol dan'],
  ['a low phone', 3, 360, 180, 'ann ben carol dan'],
  ['half of a phone', 3, 195, 210, 'carol dan'],
];

for (const [what, nodes, width, height, shown] of STAGES) {
  test(`on ${what}, shows the most recently active clients without overlaps`, () => {
    const stage = stageOf(nodes, width, height);
    const list = placeClients(FOUR, stage);
    assert.equal(list.map(({ id }) => id).join(' '), shown);
    const boxes = list.map((each) => clientBox(each, 1));
    boxes.forEach((box, i) => {
      assert.ok(box.x >= 0 && box.x + box.width <= width && box.y >= 0 && box.y + box.height <= height, list[i].id);
      assert.ok(!boxes.slice(i + 1).some((other) => overlap(box, other)), `${list[i].id} covers another client`);
      const pills = stage.labels.texts.filter((label) => overlap(box, label));
      assert.deepEqual(pills, [], `${list[i].id} covers a label`);
      for (const { x, y } of Object.values(stage.ring.positions)) {
        const [dx, dy] = [Math.abs(box.x + box.width / 2 - x), Math.abs(box.y + box.height / 2 - y)];
        const apart = Math.hypot(Math.max(0, dx - box.width / 2), Math.max(0, dy - box.height / 2));
        assert.ok(apart > stage.radius, `${list[i].id} covers a node`);
      }
    });
  });
}

test("shortens or hides a client's text to avoid overlaps", () => {
  /** @type {Array<[width: number, height: number, text: Array<string|undefined>]>} */
  const cases = [
    [805, 500, ['unknown: x=1', 'unknown: x=1', 'unknown: x=1']],
    [390, 290, ['unknown: x=1', 'unknown: x=1', 'unknown']],
    [195, 190, [undefined, undefined]],
    [260, 150, ['unknown: x=1', undefined, 'unknown']],
  ];
  for (const [width, height, text] of cases) {
    const stage = stageOf(3, width, height);
    const list = placeClients(clientsOf({ ann: [1, 2], ben: [3, 4], carol: [5, 6] }), stage);
    /** @type {import('../../../static/js/geometry/labels.js').Box[]} */
    const labelBoxes = [];
    const found = list.map((each) => {
      const word = placeClientLabel(each, ['unknown: x=1', 'unknown'], list, labelBoxes, stage);
      if (word) labelBoxes.push(word.box);
      return word?.text;
    });
    assert.deepEqual(found, text, `${width}×${height}`);
  }
});

test('nodes do not overlap on the smallest stages', () => {
  for (const [nodes, width, height, scale] of [
    [3, 226, 130, 0.8],
    [3, 226, 100, 0.8],
    [3, 195, 140, 1],
    [5, 226, 130, 0.8],
    [3, 195, 400, 0.8],
  ]) {
    const { ring, radius } = stageOf(nodes, width, height, scale);
    const all = Object.values(ring.positions);
    for (const [i, a] of all.entries()) {
      assert.ok(a.x > radius && a.x < width - radius && a.y > radius && a.y < height - radius, `${width}×${height}`);
      for (const b of all.slice(i + 1)) {
        const apart = Math.hypot(a.x - b.x, a.y - b.y) - 2 * radius;
        assert.ok(apart >= 8, `${nodes} nodes in ${width}×${height}: ${apart}`);
      }
    }
  }
});
