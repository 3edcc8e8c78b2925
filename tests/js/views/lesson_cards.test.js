import assert from 'node:assert/strict';
import test from 'node:test';

import { svg } from '../../../static/js/lib/dom.js';
import { createClients } from '../../../static/js/views/stage/clients.js';
import { computeLayout } from '../../../static/js/views/stage/layout.js';
import { useHappyDom } from '../happy_dom.js';
import { cardFaults, modelsOf } from './lesson_cards.js';

test('the cards show their fields at each step, and a crashed card shows only its disk', async () => {
  assert.deepEqual(await cardFaults('leader-crash'), []);
});

test('a client shows an unknown outcome only after the question is answered, also in a compared run', async () => {
  const models = [];
  for await (const model of modelsOf('leader-crash')) models.push(model);
  const asking = models.find(({ step }) => step === 3);
  useHappyDom();
  const layer = svg('g');
  const clients = createClients(svg('g'), layer, () => {});
  const layout = computeLayout(asking.nodes, { width: 900, height: 500 });
  for (const model of [asking, { ...asking, lesson: null, step: -1, besideStep: asking.lesson.steps[3] }]) {
    const counts = [{}, { 3: 0 }].map((answers) => {
      clients.update({ ...model, answers }, layout);
      return layer.querySelectorAll('[data-outcome=unknown]').length;
    });
    assert.deepEqual(counts, [0, 2]);
  }
});
