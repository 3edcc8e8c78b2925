/**
 * Marks the nodes that differ between the two stages with an icon, and highlights the differing values.
 *
 * @module compare/difference_marks
 */

import { attr, svg } from '../lib/dom.js';

/** @typedef {import('../store/differences.js').Difference} Difference */

/** The distance between the node's edge and the icon, px. */
const AWAY = 13;

/**
 * @param {Element} stage The stage whose nodes are marked.
 * @param {Difference[]} found The differences; an empty list removes all marks.
 */
export function markDifferences(stage, found) {
  for (const node of stage.querySelectorAll('.node[data-node]')) {
    const fields = found.filter((each) => each.node === node.getAttribute('data-node')).map(({ field }) => field);
    attr(node, 'data-differs', fields.length ? fields.join(' ') : null);
    let sign = node.querySelector('.node-differs');
    if (!fields.length) {
      sign?.remove();
      continue;
    }
    if (!sign) {
      sign = svg('g', { class: 'node-differs', 'aria-hidden': 'true' }, [
        svg('circle', { r: 9 }),
        svg('path', { d: 'M-4.500 -2h9M-4.500 2h9M2.500 -5l-5 10' }),
      ]);
      node.append(sign);
    }
    // Place the icon at the node's edge, opposite the term label.
    const pill = Number(node.querySelector('.node-pill')?.getAttribute('x') ?? 0);
    const radius = Number(node.querySelector('.node-disc')?.getAttribute('r') ?? 0);
    const side = pill < -radius / 2 ? 1 : -1;
    const away = (radius + AWAY) * Math.SQRT1_2;
    attr(sign, 'transform', `translate(${(side * away).toFixed(1)} ${(-away).toFixed(1)})`);
  }
}
