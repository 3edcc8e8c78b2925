/** Renders the situation at the cursor as the words of "Now". */

/** @import { Model, WireEvent } from '../../types.js' */

/**
 * Returns the words of "Now"; '' if there are none. `explain` needs only `say`, and caches the result by the object.
 * @param {Pick<Model, 'situation'|'explain'>} model
 * @returns {string}
 */
export const situationText = ({ situation, explain }) =>
  (situation && explain(/** @type {WireEvent} */ (/** @type {unknown} */ (situation)))?.text) ?? '';
