/** Button icons on a 16×16 grid, drawn in the current text color. */

import { createButton, svg } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** Each icon is a list of paths. A path that begins with "!" is filled. @type {Record<string, string[]>} */
const PATHS = {
  play: ['!M4.5 2.8v10.4a.6.6 0 0 0 .9.5l8.2-5.2a.6.6 0 0 0 0-1L5.4 2.3a.6.6 0 0 0-.9.5Z'],
  pause: ['!M4 2.5h2.6v11H4zM9.4 2.5H12v11H9.4z'],
  start: ['M3.5 3v10', '!M13 3.4v9.2a.5.5 0 0 1-.8.4L6 8.4a.5.5 0 0 1 0-.8L12.2 3a.5.5 0 0 1 .8.4Z'],
  end: ['M12.500 3v10', '!M3 3.400v9.200a.5.5 0 0 0 .8.4L10 8.400a.5.5 0 0 0 0-.8L3.800 3a.5.5 0 0 0-.8.4Z'],
  back: ['!M10.500 3.400v9.200a.5.5 0 0 1-.8.4L4 8.400a.5.5 0 0 1 0-.8L9.700 3a.5.5 0 0 1 .8.4Z'],
  expand: ['M4.500 6.500L8 10l3.500-3.500'],
  undo: ['M5.5 3L2.5 6l3 3', 'M2.5 6h7.250a3.500 3.500 0 0 1 0 7H7'],
  close: ['M4 4l8 8M12 4l-8 8'],
  zoomIn: ['M8 3.500v9M3.500 8h9'],
  zoomOut: ['M3.500 8h9'],
  fit: ['M2.500 5.500v-3h3M13.500 5.500v-3h-3M2.500 10.500v3h3M13.500 10.500v3h-3'],
  compare: ['M2 3h5v10H2zM9 3h5v10H9z'],
  swap: ['M3 5.500h9M9.500 3l2.500 2.500L9.500 8', 'M13 10.500H4M6.500 8L4 10.500 6.500 13'],
  down: ['M4.500 6.500L8 10l3.500-3.500'],
  left: ['M10 3.500L5.500 8l4.500 4.500'],
  right: ['M6 3.500L10.500 8L6 12.500'],
  more: ['M3 7.600v.8M8 7.600v.8M13 7.600v.8'],
  replay: ['M3.200 6.200A5.200 5.200 0 1 1 2.800 8.500', 'M2.800 2.800v3.500h3.500'],
  history: ['M2.700 6.200A5.600 5.600 0 1 1 2.400 8.500', 'M2.300 2.800v3.500h3.500', 'M8 5.200V8l2 1.400'],
  drawer: ['M2.500 3h11v10h-11zM9.500 3v10'],
  pencil: ['M3 13l.7-3L11 2.7 13.3 5 6 12.3z'],
  check: ['M3 8.500l3.500 3.500L13 4.500'],
};

/**
 * @param {string} name One of PATHS.
 * @returns {SVGSVGElement} The icon as an SVG element. It is hidden from screen readers because the button has its own
 *   name.
 */
export function icon(name) {
  const paths = (PATHS[name] ?? []).map((each) =>
    each.startsWith('!') ? svg('path', { d: each.slice(1), class: 'solid' }) : svg('path', { d: each }),
  );
  return svg('svg', { viewBox: '0 0 16 16', class: 'glyph', 'aria-hidden': 'true' }, paths);
}

/**
 * Creates a button that shows only an icon.
 * @param {string} name The accessible name, which is also the default tooltip.
 * @param {string} iconName
 * @param {() => unknown} onclick
 * @param {Record<string, any>} [attributes]
 */
export const iconButton = (name, iconName, onclick, attributes) =>
  createButton([icon(iconName)], onclick, { class: 'icon', 'aria-label': name, title: name, ...attributes });

/** Creates the cross that closes a panel or banner. @param {() => unknown} onclick @param {string} [name] */
export const closeButton = (onclick, name = t('keys.close')) =>
  iconButton(name, 'close', onclick, { class: 'icon quiet' });
