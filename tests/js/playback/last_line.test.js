import assert from 'node:assert/strict';

import { latestMoment, momentText } from '../../../static/js/queries/run/moments.js';
import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';
import { FRAME, createNetwork } from './network.js';
import { openPage } from './page.js';

test.slow('only stepping replaces the latest moment', async (context) => {
  useHappyDom();
  const network = await createNetwork();
  context.after(network.close);
  const page = openPage(network, 'student', { sandbox: { nodes: 3, seed: 1 } });

  /** Dispatches the actions in turn, and returns whether Last then shows the latest moment. */
  async function showsMoment(...actions) {
    for (const action of actions) {
      if (action) page.dispatch(action);
      for (let left = 1000; left > 0; left -= FRAME) {
        await network.advance();
        page.draw();
      }
    }
    const model = page.model();
    return page.root.querySelector('.caption-last').title === momentText(model, latestMoment(model).say);
  }

  const [forward, back] = [1, -1].map((direction) => ({ type: 'wholeStep', direction }));
  assert.ok(await showsMoment(null, { type: 'rate', value: 1 }, { type: 'pause' }));
  for (const [steps, ...others] of [
    [[forward], { type: 'play' }, { type: 'pause' }],
    [[forward, forward, back], { type: 'toEnd' }],
    [[{ type: 'stepBack' }], { type: 'seekSeq', seq: page.model().seq }],
  ]) {
    assert.ok(!(await showsMoment(...steps)), steps.at(-1).type);
    assert.ok(await showsMoment(...others), others[0].type);
  }
});
