import assert from 'node:assert/strict';
import test from 'node:test';

import { request } from '../room_page.js';
import { cardFaults } from './lesson_cards.js';

test('in every lesson, the cards show their fields, and a crashed card shows only its disk', async () => {
  const faults = [];
  for (const lesson of await request('lessons')) faults.push(...(await cardFaults(lesson)));
  assert.deepEqual(faults, []);
});
