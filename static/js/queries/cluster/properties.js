/** The checked safety properties: those listed by the server, plus linearizability, which is checked on request. */

import { protocolNamed } from './protocol.js';

/** @import { Property, Session } from '../../types.js' */

/**
 * The five properties of Raft's Figure 3, used if the server lists none. Their descriptions are in the catalog.
 * @type {Property[]}
 */
const FIGURE_3 = [
  { name: 'Election Safety', text: '', source: '§5.2' },
  { name: 'Leader Append-Only', text: '', source: '§5.3' },
  { name: 'Log Matching', text: '', source: '§5.3' },
  { name: 'Leader Completeness', text: '', source: '§5.4' },
  { name: 'State Machine Safety', text: '', source: '§5.4.3' },
];

/** The property that is checked only on request, because it needs the full client history. */
export const ON_REQUEST = 'Linearizability';

/** @type {Property} */
const LINEARIZABILITY = { name: ON_REQUEST, text: '', source: '§6.3' };

/**
 * @param {Session} session
 * @returns {Property[]} The properties that are always checked.
 */
export function checkedProperties({ properties }) {
  return (properties ?? FIGURE_3).filter(({ name }) => name !== ON_REQUEST);
}

/**
 * Returns linearizability, the safety property that is checked only when the user asks.
 * @param {Session} session
 * @returns {Property}
 */
export function propertyOnRequest({ properties, cluster }) {
  const shared = protocolNamed(cluster?.protocol).citedPrefix ? { ...LINEARIZABILITY, source: '' } : LINEARIZABILITY;
  return properties?.find(({ name }) => name === ON_REQUEST) ?? shared;
}
