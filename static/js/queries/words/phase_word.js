/** Labels for the phases a node goes through between an election and normal operation. */

import { t } from '../../lib/i18n.js';

/** Phases between an election and normal operation. In other phases, the role alone is enough. */
const TRANSITION_PHASES = /** @type {const} */ (['discovery', 'synchronization']);

/**
 * @param {import('../../types.js').NodeView} node
 * @param {boolean} [short] Whether to use the short form.
 * @returns {string} The label for the node's phase, such as "phase 1, discovery" or "phase 1"; empty outside the
 *   transition phases.
 */
export function phaseLabel({ phase, crashed }, short = false) {
  const current = crashed ? undefined : TRANSITION_PHASES.find((each) => each === phase);
  if (!current) return '';
  return short ? t(`phase.${current}.short`) : t(`phase.${current}`);
}
