import assert from 'node:assert/strict';

import { createStatus } from '../../../../static/js/views/banners/status.js';
import { openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

/** Replaces the header's controls with buttons that have these boxes. */
function layOutHeader(...boxes) {
  const header = document.getElementById('header');
  header.getBoundingClientRect = () => ({ bottom: 50 });
  header.replaceChildren(
    ...boxes.map(({ left, right, top = 10 }) =>
      Object.assign(document.createElement('button'), {
        getBoundingClientRect: () => ({ left, right, top, width: right - left }),
      }),
    ),
  );
}

test("a banner uses the header's widest gap, or the whole width once that is too narrow", async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const root = document.body.appendChild(document.createElement('div'));
  const status = createStatus(root, () => {});
  const [hidden, inMenu] = [
    { left: 500, right: 500 },
    { left: 600, right: 700, top: 60 },
  ];
  layOutHeader({ left: 0, right: 100 }, { left: 120, right: 200 }, hidden, inMenu, { left: 900, right: 1000 });
  status.update({ ...room.model(), notice: 'a notice' });
  assert.deepEqual([root.style.left, root.style.width], ['200px', '700px']);

  layOutHeader({ left: 0, right: 100 }, { left: 300, right: 390 });
  window.dispatchEvent(new window.Event('resize'));
  assert.deepEqual([root.style.left, root.style.width], ['', '']);
  status.update(room.model());
});
