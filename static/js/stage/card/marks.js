/**
 * Marks are plain descriptions of SVG elements. Cards are built from them without touching the DOM, and `paint` applies
 * them.
 */

import { textWidth } from '../geometry/labels.js';

/** @import { Box } from '../geometry/labels.js' */
/**
 * @typedef {object} Mark
 * @property {'g'|'rect'|'path'|'text'|'tspan'|'title'} tag
 * @property {string} key Identifies the element among its siblings.
 * @property {Record<string, any>} attributes
 * @property {string} [text]
 * @property {Marks} [children]
 * @property {number} [slide] An x position. The element slides when it changes.
 */
/** @typedef {Array<Mark|null|false>} Marks */
/** @typedef {{size?: number, mono?: boolean, anchor?: 'middle'|'end', max?: number}} TextOptions `max` is a width. */

/** The smallest font size, px. */
export const MIN_FONT_SIZE = 11;

/** @param {number} value */
export const round = (value) => Math.round(value * 10) / 10;

/**
 * Estimates the width of semibold text without forcing a layout.
 * @param {string} text
 * @param {number} size
 * @param {boolean} [mono]
 * @returns {number} px.
 */
export function measure(text, size, mono = false) {
  if (mono) return textWidth(text, size, true);
  const count = (/** @type {RegExp} */ pattern) => text.match(pattern)?.length ?? 0;
  const extra = 0.05 * count(/[ -~]/g) - 0.28 * count(/[ ,.:fijlrtI]/g) + 0.32 * count(/[mwMW…→]/g);
  return textWidth(text, size) + size * (extra + 0.08 * count(/[A-Z]/g));
}

/**
 * @param {string} text
 * @param {number} max The available width, px.
 * @param {number} size
 * @param {boolean} [mono]
 * @returns {string} The text, cut with an ellipsis if it is too wide; empty if not even one character fits.
 */
export function truncate(text, max, size, mono = false) {
  if (measure(text, size, mono) <= max) return text;
  const kept = [...text.slice(0, Math.max(0, Math.ceil(max / (0.3 * size))))];
  while (kept.length > 0 && measure(`${kept.join('')}…`, size, mono) > max) kept.pop();
  return kept.length > 0 ? `${kept.join('')}…` : '';
}

/**
 * @param {string[]} texts Alternatives, best first.
 * @param {number} max
 * @param {number} size
 * @param {boolean} [mono]
 * @returns {string} The first text that fits; empty if none does.
 */
export const firstFit = (texts, max, size, mono = false) =>
  texts.find((each) => measure(each, size, mono) <= max) ?? '';

/**
 * Writes a field in the first of its forms that fits a line, or else in the last.
 * @param {string[][]} forms Pairs of a name and a value.
 * @param {import('./regions.js').Line} line
 * @param {number} size
 * @returns {Mark & {width: number}} `width` is what the form needs, even if it had to be cut.
 */
export function fitField(forms, { x, y, width: max }, size) {
  const [name, value] = forms.find((form) => measure(form.join(' '), size) <= max) ?? forms[forms.length - 1];
  const width = measure(`${name} ${value}`, size);
  return { ...field(name, value, x, y, { size, max: width > max ? max : Infinity }), width };
}

/** @param {string} key @param {Record<string, any>} attributes @param {Marks} children @returns {Mark} */
export const group = (key, attributes, children) => ({ tag: 'g', key, attributes, children });

/** @param {string} name The class, which is also the key. @param {string} d @returns {Mark} */
export const path = (name, d) => ({ tag: 'path', key: name, attributes: { class: name, d } });

/** @param {string} text @returns {Mark} A tooltip. */
export const title = (text) => ({ tag: 'title', key: 'title', attributes: {}, text });

/** @param {string} name The class, which is also the key. @param {Box} box @param {number} radius @returns {Mark} */
export function rect(name, { x, y, width, height }, radius) {
  const size = { width: round(Math.max(0, width)), height: round(Math.max(0, height)) };
  const rx = round(Math.min(radius, size.width / 2));
  return { tag: 'rect', key: name, attributes: { class: name, x: round(x), y: round(y), ...size, rx } };
}

/** @param {Box} box @param {number} by @returns {Box} The box, grown on all sides. */
export const grow = ({ x, y, width, height }, by) => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/**
 * @param {string} name The class, which is also the key.
 * @param {string} text
 * @param {number} x
 * @param {number} y The baseline.
 * @param {TextOptions} [options]
 * @returns {Mark}
 */
export function label(name, text, x, y, { size = 12, mono = false, anchor, max = Infinity } = {}) {
  const attributes = { x: round(x), y: round(y), 'font-size': size, 'text-anchor': anchor };
  return {
    tag: 'text',
    key: name,
    attributes: { class: mono ? `${name} card-mono` : name, ...attributes },
    text: truncate(text, max, size, mono),
  };
}

/**
 * Centers a line of text in a box.
 * @param {string} name
 * @param {string} text
 * @param {Box} box
 * @param {TextOptions} [options]
 * @returns {Mark}
 */
export function centered(name, text, { x, y, width, height }, { size = MIN_FONT_SIZE, mono } = {}) {
  return label(name, text, x + width / 2, y + height / 2 + size * 0.36, { size, mono, anchor: 'middle', max: width });
}

/**
 * Writes a field's name followed by its value in bold. The name is left out if both do not fit.
 * @param {string} name
 * @param {string} value
 * @param {number} x
 * @param {number} y
 * @param {TextOptions} [options]
 * @returns {Mark & {width: number}}
 */
export function field(name, value, x, y, { max = Infinity, ...options } = {}) {
  const { size = 12, mono } = options;
  const cut = truncate(value, max - measure(`${name} `, size, mono), size, mono);
  const [start, end] =
    cut || !value ? [name && truncate(`${name} `, max, size, mono), cut] : ['', truncate(value, max, size, mono)];
  return {
    ...label('card-label', '', x, y, options),
    key: 'field', // An element that held a label's text cannot be reused for these children.
    text: undefined,
    width: measure(start + end, size, mono),
    children: [
      { tag: 'tspan', key: 'name', attributes: {}, text: start },
      { tag: 'tspan', key: 'value', attributes: { class: 'card-value' }, text: end },
    ],
  };
}
