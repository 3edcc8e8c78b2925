/** Loads the trail's code once the page works, because no page starts with a trail. */

import { fetchWhenIdle } from '../lib/idle.js';

/** @import { Model } from '../types.js' */

/**
 * Returns a function that adds its trail to a new model, once the code has arrived.
 * @param {() => void} changed Requests a redraw.
 * @returns {(model: Model) => Model}
 */
export function createTrailSlot(changed) {
  /** @type {((model: Model) => Model['trail'])|null} */
  let trailOf = null;
  const load = fetchWhenIdle(async () => {
    trailOf = (await import('../stage/trail/trail.js')).createTrailCache();
    changed();
  });
  return (model) => {
    if (trailOf) model.trail = trailOf(model);
    // A page that is playing may never be idle. After a failure, the next model retries.
    else if (model.hold || (model.step > 0 && !model.playing)) load().catch(() => {});
    return model;
  };
}
