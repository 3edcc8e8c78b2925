/** Tests for slideshow timing. */

import assert from 'node:assert/strict';
import { minutesAndSeconds, timeLeft } from '../../../static/js/controllers/slideshow_time.js';
import { test } from '../suite.js';

test('formats a duration as minutes and seconds', () => {
  assert.deepEqual([-5, 0, 999, 59_999, 60_000, 3_725_000].map(minutesAndSeconds), [
    '0:00',
    '0:00',
    '0:00',
    '0:59',
    '1:00',
    '62:05',
  ]);
});

test('the remaining time is the rest of the current step plus all later steps', () => {
  const planned = [20, null, 40, 30];
  assert.equal(timeLeft(planned, 0, 5_000), 85_000);
  assert.equal(timeLeft(planned, 0, 25_000), 70_000, 'an overrun does not shorten other steps');
  assert.equal(timeLeft(planned, 1, 9_000), 70_000);
  assert.equal(timeLeft(planned, 3, 30_000), 0);
});
