import assert from 'node:assert/strict';
import { overlap } from '../../../../static/js/stage/geometry/labels.js';
import { popoverPosition } from '../../../../static/js/views/stage/popover_position.js';
import { test } from '../../suite.js';

const bounds = { x: 0, y: 0, width: 1000, height: 600 };

test('a popover stays in bounds and never covers its target', () => {
  for (const width of [240, 900]) {
    for (let x = 0; x + width <= bounds.width; x += 50) {
      for (let y = 0; y <= 500; y += 50) {
        const target = { x, y, width, height: 100 };
        const at = popoverPosition(target, { width: 340, height: 480 }, bounds, []);
        assert.ok(!overlap(at, target), JSON.stringify(target));
        assert.ok(at.x >= 0 && at.y >= 0 && at.x + at.width <= 1000 && at.y + at.height <= 600);
      }
    }
  }
});

test('a popover takes the side that covers the least', () => {
  const target = { x: 400, y: 250, width: 200, height: 100 };
  const size = { width: 160, height: 180 };
  assert.equal(popoverPosition(target, size, bounds, []).side, 'left');
  assert.equal(popoverPosition(target, size, bounds, [{ ...target, x: 150 }]).side, 'right');
});
