import assert from 'node:assert/strict';
import test from 'node:test';

import { request } from '../room_page.js';
import { VERDICT_NAMES, openLesson } from './withheld_verdicts.js';

test('no lesson shows a verdict beside an open question, and the verdicts return with the answer', async () => {
  const returned = new Set();
  for (const lesson of await request('lessons')) {
    const { steps, uiState, model, verdictsAt } = await openLesson(lesson);
    for (const { index, ask, predict, shows, hides } of steps) {
      if (!(ask ?? predict) || shows?.includes('verdicts')) continue;
      const where = `${lesson}, step ${index + 1}`;
      assert.deepEqual(verdictsAt(index), [], where);
      uiState.answers[index] = 0;
      for (const name of verdictsAt(index)) returned.add(name);
      assert.equal(model().screen.hidden.includes('verdicts'), Boolean(hides?.includes('verdicts')), where);
    }
  }
  assert.deepEqual([...returned].sort(), [...VERDICT_NAMES].sort());
});
