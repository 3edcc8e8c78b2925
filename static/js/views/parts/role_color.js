/**
 * Colors a node and its name by role. In protocols where each term belongs to one node, a node seeking votes gets its
 * own term's color.
 *
 * @module views/parts/role_color
 */

import { attr } from '../../lib/dom.js';
import { proposerColor, roleStyle } from '../../lib/protocol.js';

/**
 * Sets the data attributes that give an element the color of a node's role.
 * @param {Element} element
 * @param {string} role A role, or a status such as `crashed`.
 * @param {string} id
 * @param {import('../../types.js').Model} model
 */
export function applyRoleColor(element, role, id, { nodes, protocol }) {
  attr(element, 'data-role', roleStyle(role));
  attr(element, 'data-owner', proposerColor(role, nodes.indexOf(id) + 1, protocol) || null);
}
