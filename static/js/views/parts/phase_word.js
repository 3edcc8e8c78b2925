/**
 * How far a node has come that has the votes to lead, or follows one that has them, but does not do so yet.
 *
 * @module views/parts/phase_word
 */

import { t } from '../../lib/i18n.js';

/** The phases between an election and its end. In all others the role says enough. */
const BETWEEN = /** @type {const} */ (['discovery', 'synchronization']);

/**
 * @param {import('../../types.js').NodeView} node
 * @param {boolean} [short] For small spaces.
 * @returns {string} For example "phase 1, discovery", or in short "phase 1"; empty if the role says enough.
 */
export function phaseWord({ phase, crashed }, short = false) {
  const now = crashed ? undefined : BETWEEN.find((each) => each === phase);
  if (!now) return '';
  return short ? t(`phase.${now}.short`) : t(`phase.${now}`);
}
