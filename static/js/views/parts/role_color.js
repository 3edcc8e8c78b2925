/**
 * Colours a node and its name by its role. Where terms belong to nodes, one that asks has the colour of its own term.
 *
 * @module views/parts/role_color
 */

import { attr } from '../../lib/dom.js';
import { askerColour, inkOf } from '../../lib/protocol.js';

/**
 * @param {Element} element
 * @param {string} role A role, or what else is known about the node.
 * @param {string} id
 * @param {import('../../types.js').Model} model
 */
export function colourRole(element, role, id, { nodes, protocol }) {
  attr(element, 'data-role', inkOf(role));
  attr(element, 'data-owner', askerColour(role, nodes.indexOf(id) + 1, protocol) || null);
}
