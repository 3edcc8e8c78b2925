import assert from 'node:assert/strict';
import test from 'node:test';

import { createStaticStage } from '../../../static/js/export/offscreen_stage.js';
import { useHappyDom } from '../happy_dom.js';
import { cardFaults, modelsOf } from './lesson_cards.js';

test('the cards show their fields at each step, and a crashed card shows only its disk', async () => {
  assert.deepEqual(await cardFaults('leader-crash'), []);
});

test('a ZAB node counts votes only during the election, and shows the vote that the step links to', async () => {
  const models = [];
  for await (const model of modelsOf('four-phases')) models.push(model);
  const [voting, elected] = [1, 2].map((index) => {
    useHappyDom();
    const root = document.createElement('div');
    createStaticStage(root).draw(
      models.find(({ step }) => step === index),
      { width: 900, height: 500 },
    );
    return (selector) => [...root.querySelectorAll(`[data-node="node1"] ${selector}`)].map((each) => each.textContent);
  });
  assert.equal(voting('.card-votes').length, 1);
  assert.deepEqual(elected('.card-votes'), []);
  assert.deepEqual(elected('.card-vote .card-value'), ['node1']);
});
