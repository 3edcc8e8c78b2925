/** Tests where a lesson's resting picture puts its messages and labels. */

import assert from 'node:assert/strict';
import { createTrailCache } from '../../../../static/js/stage/trail/trail.js';
import { composeStage } from '../../../../static/js/stage/composition.js';
import { all, openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

/** Returns the model at the end of a lesson's step, counted from 1, with its trail. */
async function atStep(lesson, number) {
  const room = await openBareRoom({ lesson });
  room.showStep(number - 1);
  return { ...room.model(), trail: createTrailCache()(room.model()) };
}

function draw(model, arrangement, height = 480) {
  const root = document.createElement('div');
  const stage = composeStage(root, () => '');
  const { layout } = stage.draw({ ...model, screen: { ...model.screen, arrangement } }, { width: 904, height });
  return { root, layout, messages: stage.messages };
}

test.slow('during a question, each request rests level with its receiver', async () => {
  const model = await atStep('election', 4);
  const { layout, messages } = draw(model, 'rows');
  assert.ok(model.isQuestionOpen && model.flights.length > 0);
  for (const { id, message } of model.flights) {
    const { y, height } = layout.boxes[message.to];
    assert.ok(Math.abs(messages.at(id).y - y - height / 2) < 2, message.to);
  }
});

test.slow('unrelated messages appear only where the user can act on them', async () => {
  const model = await atStep('log-repair', 5);
  const count = (trying) => all('.message', draw({ ...model, trying }, 'rows').root).length;
  assert.ok(model.flights.length > 0);
  assert.deepEqual([count(false), count(true)], [0, model.flights.length]);
});

test.slow("in a low ring, node2's vote is never labeled on node3's side", async () => {
  const model = await atStep('partition', 18);
  for (const height of [350, 376, 480]) {
    const { root, layout } = draw(model, 'ring', height);
    for (const label of all('[data-to=node2] .trail-label', root)) {
      const [x] = label.getAttribute('transform').match(/[\d.]+/);
      assert.ok(Number(x) < layout.center.x, `${height} px`);
    }
  }
});

test.slow('the requests that a wall stopped on one trunk share a cross', async () => {
  const { root } = draw(await atStep('two-sides', 2), 'rows');
  const crosses = all('.trail-exchange .message-death', root).map((each) => each.getAttribute('d'));
  assert.deepEqual([crosses.length, new Set(crosses).size], [3, 1]);
});

test.slow("messages keep their arcs instead of covering a link's delay", async () => {
  const model = await atStep('course-quiz', 11);
  const arrows = (trail) => all('.message-arrows', draw({ ...model, trail }, 'rows').root)[0].innerHTML;
  assert.equal(arrows(model.trail), arrows(null));
});
