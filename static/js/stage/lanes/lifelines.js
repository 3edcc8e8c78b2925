/** Draws the background of the lanes: a lifeline for each row, and the dashed continuation of each wall. */

import { svg } from '../../lib/dom.js';
import { centerOf } from '../geometry/labels.js';

/** @import { Wall } from '../geometry/wall.js' */
/** @import { Layout } from '../layout.js' */

/**
 * @param {SVGGElement} layer
 * @returns {(layout: Layout, wall: Wall|null, wallStart?: number) => void} A function that draws the lifelines, or
 *   clears them beside a ring. The walls go on from `wallStart`, or else from the cards.
 */
export function createLifelines(layer) {
  /** @type {{layout?: Layout, wall?: Wall|null, wallStart?: number}} */
  let drawn = {};
  return (layout, wall, wallStart = layout.lanes?.x) => {
    if (drawn.layout === layout && drawn.wall === wall && drawn.wallStart === wallStart) return;
    drawn = { layout, wall, wallStart };
    const { lanes } = layout;
    if (!lanes) return layer.replaceChildren();
    const right = (lanes.x + lanes.width).toFixed(1);
    /** @param {string} name @param {number} x @param {number} y */
    const across = (name, x, y) => svg('path', { class: name, d: `M${x.toFixed(1)} ${y.toFixed(1)}H${right}` });
    layer.replaceChildren(
      ...layout.obstacles.map((card) => across('lifeline', lanes.x, centerOf(card).y)),
      ...(wall?.arms ?? []).map(({ points }) => across('lane-wall', wallStart ?? lanes.x, points[0].y)),
    );
  };
}
