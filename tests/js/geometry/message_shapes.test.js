import assert from 'node:assert/strict';
import { test } from 'node:test';

import { corners, shapePath, shapeOf } from '../../../static/js/geometry/message_shapes.js';
import { PROTOCOLS } from '../../../static/js/lib/protocols.js';

test('each message purpose has a distinct shape of similar area', () => {
  for (const { messages } of Object.values(PROTOCOLS)) {
    const own = Object.keys(messages).map(shapeOf);
    assert.equal(new Set(own).size, new Set(Object.values(messages)).size);
  }
  const shapes = Object.keys(PROTOCOLS.raft.messages).map(shapeOf);
  for (const shape of shapes) {
    if (shape === 'dot') continue;
    const points = corners(shape, 1);
    const area =
      Math.abs(
        points.reduce((sum, [x, y], i) => {
          const [nx, ny] = points[(i + 1) % points.length];
          return sum + x * ny - nx * y;
        }, 0),
      ) / 2;
    assert.ok(area > Math.PI * 0.75 && area < Math.PI * 1.25, `${shape}: ${area}`);
    assert.match(shapePath(shape, 5), /^M.+L.+Z$/);
  }
});
