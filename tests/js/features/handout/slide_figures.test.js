/** Tests how large a slide draws the cluster. */

import assert from 'node:assert/strict';
import { fitCluster, onSlide } from '../../../../static/js/features/handout/slide_figures.js';
import { NO_NEEDS, regionsOf } from '../../../../static/js/stage/card/regions.js';
import { createLayoutCache } from '../../../../static/js/stage/layout.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

const POINTS_PER_PX = 0.75;

test.slow('five nodes keep names of 12 points and text of 9 in a tight space', async () => {
  const model = (await openBareRoom({ sandbox: { nodes: 5, seed: 1 } })).model();
  for (const width of [560, 620, 680, 840, 970]) {
    for (let height = 380; height <= 600; height += 20) {
      const { scale, arrangement } = fitCluster([model], { width, height }, 'auto');
      const layout = createLayoutCache()(onSlide(model, arrangement), { width, height, scale });
      const { name } = regionsOf(layout.card, { ...NO_NEEDS, wanted: ['votedFor'] });
      const points = (px) => px * layout.scale * POINTS_PER_PX;
      assert.ok(points(name.size) >= 12 && points(11) >= 9, `${width}×${height}`);
    }
  }
});

test.slow('a chosen arrangement holds at one scale, with and without a partition', async () => {
  const space = { width: 670, height: 480 };
  for (const nodes of [3, 5, 9]) {
    const room = await openBareRoom({ sandbox: { nodes, seed: 1 } });
    const whole = room.model();
    await room.run({ isolate: 'node1' }, { isolate: 'node2' });
    const models = [whole, room.model()];
    for (const chosen of ['ring', 'rows']) {
      const { scale, arrangement } = fitCluster(models, space, chosen);
      assert.equal(fitCluster(models.toReversed(), space, chosen).scale, scale);
      const [a, b] = models.map((model) => createLayoutCache()(onSlide(model, arrangement), { ...space, scale }));
      assert.deepEqual([a.arrangement, b.arrangement, a.scale], [chosen, chosen, b.scale], `${nodes} nodes`);
    }
  }
});

test.slow("a deck's cards keep their width as the logs grow", async () => {
  const room = await openBareRoom({ lesson: 'leader-crash' });
  const widths = room.model().lesson.steps.map(({ index }) => {
    room.showStep(index);
    return createLayoutCache()(onSlide(room.model(), 'rows'), { width: 970, height: 480, scale: 1.4 }).card.width;
  });
  assert.equal(new Set(widths).size, 1);
});
