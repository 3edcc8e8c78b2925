/** Tests the first picture of a page that is hidden. */

import assert from 'node:assert/strict';
import { runInNewContext } from 'node:vm';
import { createPicture, stillOf } from '../../../../static/js/features/opening/picture.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test('drawing a stage without a size ends', async () => {
  const room = await openBareRoom({ lesson: 'partition' });
  room.showStep(0);
  const root = document.createElement('div');
  const draw = createPicture(root, stillOf(room.model()));
  const size = { width: 0, height: 0, scale: 1, minFontSize: 9 };
  // The test runner cannot interrupt an endless loop, but a VM context can.
  runInNewContext('draw(size)', { draw, size }, { timeout: 30_000 });
  assert.equal(root.querySelectorAll('[data-node]').length, 3);
});
