/** A cache key for the displayed run. */

/**
 * @param {Pick<import('../../types.js').Model, 'branch'|'first'|'aside'>} model
 * @returns {string} A key that changes when the page switches branches, loads earlier events, or shows a prediction's
 *   outcome instead of the lesson.
 */
export const displayedRunKey = ({ branch, first, aside }) => `${branch} ${first} ${aside ? aside.end : ''}`;
