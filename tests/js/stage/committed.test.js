import assert from 'node:assert/strict';

import { unknownCommit } from '../../../static/js/queries/cluster/unknown_commit.js';
import { placeCommitted } from '../../../static/js/stage/committed.js';
import { overlap } from '../../../static/js/stage/geometry/labels.js';
import { computeLayout } from '../../../static/js/stage/layout.js';
import { describeCluster } from '../../../static/js/stage/summary.js';
import { stateBefore } from '../../../static/js/store/journal.js';
import { t } from '../../../static/js/lib/i18n.js';
import { openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';
import { names } from './geometry/stages.js';

const write = (key) => ({ write: { key, value: 1, to: 'leader' } });

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test.slow(`${protocol}: the mark shows a commit while no running node knows of it`, async () => {
    const room = await openRoom({ sandbox: { nodes: 3, seed: 1, protocol } }, { views: ['stage'] });
    await room.run({ advance: 1000 }, write('x'), { advance: 200 });
    assert.deepEqual(texts('.committed'), []);
    const { nodes, seq } = room.model();
    await room.run(...nodes.map((crash) => ({ crash })));
    assert.deepEqual(texts('.committed .chosen-value'), ['x=1']);
    const model = room.model();
    assert.ok(describeCluster(model).includes(t('committed.unknown')));
    assert.equal(unknownCommit({ ...model, screen: { hidden: ['verdicts'] } }), null);
    assert.equal(unknownCommit({ ...model, observer: 'node1' }), null);
    const { committed, ...view } = model.view;
    assert.ok(unknownCommit({ ...model, view: stateBefore({ view, seq: model.seq, committed }) }));
    await room.run({ wipe: 'node1' });
    assert.deepEqual(texts('.committed'), []);
    await room.seekSeq(model.seq);
    assert.equal(texts('.committed').length, 1);
    await room.seekSeq(seq);
    assert.deepEqual(texts('.committed'), []);
  });
}

test('the mark stays on the stage, and covers no card, no lane, and no client of a phone', () => {
  const sizes = [
    { width: 320, height: 340 },
    { width: 390, height: 400 },
    { width: 970, height: 520 },
    { width: 1024, height: 600, scale: 1.5, isProjected: true },
  ];
  for (const size of sizes) {
    for (const count of [3, 5]) {
      const layout = computeLayout(names(count), size, { isSandbox: true });
      const taken = [...layout.obstacles, layout.clientArea];
      const box = placeCommitted(layout, taken);
      assert.ok(box.x >= 0 && box.x + box.width <= size.width, `${count} nodes at ${size.width} px`);
      const kept = layout.lanes ? [...taken, layout.lanes] : taken;
      assert.ok(!kept.some((each) => overlap(box, each)), `${count} nodes at ${size.width} px`);
    }
  }
});
