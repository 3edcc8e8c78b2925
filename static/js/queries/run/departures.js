/** Tells a departure from Figure 2 from a safety violation. */

/** The checks of how Raft achieves safety. A changed rule can fail them and still be safe. */
const MECHANISMS = [
  'Commit by quorum',
  'Committed entries stay',
  'commitIndex within the log',
  'Leader knows what it believes',
  'One vote a term',
  'Persisted before answered',
  'Role transitions',
  'Terms never fall',
];

/**
 * Returns whether a failed check shows only that changed rules differ from Raft's.
 * @param {import('../../types.js').WireEvent|null|undefined} violation
 * @param {Pick<import('../../types.js').Session, 'options'>|null} [session]
 */
export const isDeparture = (violation, session) =>
  Boolean(session?.options?.rules) && MECHANISMS.includes(violation?.data.property);
