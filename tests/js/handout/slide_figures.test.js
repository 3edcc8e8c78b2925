/** Tests how large a slide draws the cluster. */

import assert from 'node:assert/strict';
import { fitCluster, withArrangement } from '../../../static/js/handout/slide_figures.js';
import { NO_NEEDS, regionsOf } from '../../../static/js/views/stage/card/regions.js';
import { createLayoutCache } from '../../../static/js/views/stage/layout.js';
import { openRoom } from '../room_page.js';
import { test } from '../suite.js';

const POINTS_PER_PX = 0.75;

test.slow('five nodes keep names of 12 points and text of 9 in a tight space', async () => {
  const model = (await openRoom({ sandbox: { nodes: 5, seed: 1 } })).model();
  for (const width of [560, 620, 680, 840, 970]) {
    for (let height = 380; height <= 600; height += 20) {
      const { scale, arrangement } = fitCluster(model, { width, height });
      const layout = createLayoutCache()(withArrangement(model, arrangement), { width, height, scale });
      const { name } = regionsOf(layout.card, { ...NO_NEEDS, wanted: ['votedFor'] });
      const points = (px) => px * layout.scale * POINTS_PER_PX;
      assert.ok(points(name.size) >= 12 && points(11) >= 9, `${width}×${height}`);
    }
  }
});
