/** Draws an arrow for each route that is in use, and a cross where a message is dropped. */

import { routePath } from '../geometry/routes.js';
import { attr, keyed, style, svg, toggle } from '../../lib/dom.js';

/** @import { Route } from '../geometry/message_placement.js' */

/**
 * @typedef {object} RouteArrow
 * @property {string} key
 * @property {Route} route
 * @property {boolean} blocked Whether the arrow ends in a cross.
 * @property {boolean} quiet Whether it is faint, as when it carries only heartbeats.
 * @property {boolean} highlighted
 * @property {number} opacity
 */

/** @param {{x: number, y: number}} point */
const coordinates = ({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** @param {Route} route @param {number} size px. @returns {string} The path data of the arrowhead. */
export function headPath({ control, end }, size) {
  const angle = Math.atan2(end.y - control.y, end.x - control.x);
  const corner = (/** @type {number} */ turn) =>
    coordinates({ x: end.x - size * Math.cos(angle + turn), y: end.y - size * Math.sin(angle + turn) });
  return `M${coordinates(end)}L${corner(0.45)}L${corner(-0.45)}Z`;
}

/** @param {Pick<Route, 'end'>} route @param {number} r @returns {string} The path data of a cross at its end. */
export const crossPath = ({ end }, r) =>
  `M${coordinates({ x: end.x - r, y: end.y - r })}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

/**
 * Creates the arrow layer. It is a separate SVG behind the cards, so a change of traffic does not repaint them.
 * @param {HTMLElement} layer The layer of the messages.
 * @returns {(arrows: Iterable<RouteArrow>, scale: number) => void}
 */
export function createMessageArrows(layer) {
  const root = svg('svg', { class: 'message-arrows', 'aria-hidden': 'true' });
  layer.parentElement?.prepend(root);
  /** @type {WeakMap<Element, Route>} */
  const drawn = new WeakMap();
  let size = 1;
  const draw = keyed(
    root,
    (/** @type {RouteArrow} */ { key }) => key,
    ({ blocked }) =>
      svg('g', { class: 'message-arrow' }, [
        svg('path', { class: 'message-line' }),
        svg('path', { class: blocked ? 'message-death' : 'message-head' }),
      ]),
    (group, { route, blocked, quiet, highlighted, opacity }) => {
      toggle(group, 'quiet', quiet);
      toggle(group, 'highlighted', highlighted);
      style(group, 'opacity', opacity < 1 ? opacity.toFixed(1) : null);
      if (drawn.get(group) === route) return;
      drawn.set(group, route);
      attr(group.children[0], 'd', routePath(route));
      attr(group.children[1], 'd', blocked ? crossPath(route, 5 * size) : headPath(route, 8 * size));
    },
  );
  return (arrows, scale) => {
    size = scale;
    draw(arrows);
  };
}
