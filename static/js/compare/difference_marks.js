/**
 * Marks the nodes that differ between the two stages with an icon, and highlights the differing values.
 *
 * @module compare/difference_marks
 */

import { attr, svg } from '../lib/dom.js';

/** @typedef {import('../store/differences.js').Difference} Difference */

/** The distance between the node's edge and the icon, px. */
const ICON_OFFSET = 13;

/**
 * Marks the nodes whose state differs between two compared runs, and clears the marks of the others.
 * @param {Element} stage The stage whose nodes are marked.
 * @param {Difference[]} found The differences; an empty list removes all marks.
 */
export function markDifferences(stage, found) {
  for (const node of stage.querySelectorAll('.node[data-node]')) {
    const fields = found.filter((each) => each.node === node.getAttribute('data-node')).map(({ field }) => field);
    attr(node, 'data-differs', fields.length ? fields.join(' ') : null);
    let icon = node.querySelector('.node-differs');
    if (!fields.length) {
      icon?.remove();
      continue;
    }
    if (!icon) {
      icon = svg('g', { class: 'node-differs', 'aria-hidden': 'true' }, [
        svg('circle', { r: 9 }),
        svg('path', { d: 'M-4.500 -2h9M-4.500 2h9M2.500 -5l-5 10' }),
      ]);
      node.append(icon);
    }
    // Place the icon at the node's edge, opposite the term label.
    const pill = Number(node.querySelector('.node-pill')?.getAttribute('x') ?? 0);
    const radius = Number(node.querySelector('.node-disc')?.getAttribute('r') ?? 0);
    const side = pill < -radius / 2 ? 1 : -1;
    const offset = (radius + ICON_OFFSET) * Math.SQRT1_2;
    attr(icon, 'transform', `translate(${(side * offset).toFixed(1)} ${(-offset).toFixed(1)})`);
  }
}
