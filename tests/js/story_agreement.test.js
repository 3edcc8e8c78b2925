// The server's story repeats the page's rules for steps.

import assert from 'node:assert/strict';

import { findStep } from '../../static/js/queries/run/steps.js';
import { request } from './room_page.js';
import { test } from './suite.js';

test.slow('the page and the story agree on steps', async () => {
  for (const [name, { events, starts }] of Object.entries(await request('stories'))) {
    const event = (seq) => events[seq - 1];

    // Only the story gives each move of a duel its own step.
    const isDuelMove = (seq) => event(event(seq).cause)?.data.command?.duel !== undefined;
    const bounds = [...starts, events.length + 1];
    for (let step = findStep({ event }, 1, 1); step; step = findStep({ event }, step.end + 1, 1)) {
      const { start, end } = step;
      const isSplit = bounds.some((seq) => seq > start && seq <= end && !isDuelMove(seq));
      assert.ok(bounds.includes(start) && bounds.includes(end + 1) && !isSplit, `${name}: the step at ${start}`);
    }
  }
});
