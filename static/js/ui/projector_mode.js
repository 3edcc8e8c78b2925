/** Switches projector mode, which enlarges text and lines. It is on while any feature asks for it. */

import { readStored, writeStored } from '../lib/storage.js';

const STORAGE_KEY = 'raftviz:projector';

/** @type {Set<string>} */
const reasons = new Set();

/**
 * Adds or removes one reason for projector mode.
 * @param {'setting'|'presenting'} reason
 * @param {boolean} on
 */
export function setProjectorMode(reason, on) {
  if (reasons.has(reason) === on) return;
  if (on) reasons.add(reason);
  else reasons.delete(reason);
  document.documentElement.toggleAttribute('data-projector', reasons.size > 0);
}

/** Returns whether the page is set up for a projector, so that an audience may be reading it. */
export const isProjectorMode = () => document.documentElement.hasAttribute('data-projector');

/** Switches the user's Large text setting, and saves it. */
export function toggleProjector() {
  const on = !isProjectorMode();
  setProjectorMode('setting', on);
  writeStored(STORAGE_KEY, on ? 'on' : 'off');
}

/** Applies the user's saved Large text setting. */
export const restoreProjectorMode = () => setProjectorMode('setting', readStored(STORAGE_KEY) === 'on');
