import assert from 'node:assert/strict';

import { flush } from './fake_dom.js';

/** The limit of a wait, ms. Only a failing test reaches it. */
const TIMEOUT = 30_000;

/** Lets pending work run until a condition holds. */
export async function until(condition) {
  for (const end = Date.now() + TIMEOUT; !condition(); await flush()) {
    assert.ok(Date.now() < end, `timed out: ${condition}`);
  }
}
