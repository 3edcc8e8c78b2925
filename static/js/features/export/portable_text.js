/**
 * Makes SVG text render consistently across programs.
 *
 * Exported images do not embed fonts, which would make them five times larger and which many programs ignore. Instead,
 * each text element gets a fixed width, measured with the page's fonts, so that a fallback font causes no overlaps.
 * Halos are separate text elements, because few programs other than browsers can paint a stroke behind the fill.
 */

import { FONT_FAMILIES, svgElement } from './svg_markup.js';

/** @import { Part } from './svg_markup.js' */

/** The page's font families. */
const PAGE_FONTS = Object.freeze({
  sans: `'Inter Variable', 'Inter Latin', ${FONT_FAMILIES.sans}`,
  mono: `'JetBrains Mono Variable', 'JetBrains Mono Latin', ${FONT_FAMILIES.mono}`,
});

/** The font size used for measuring, px. It is large because small glyphs may be snapped to whole pixels. */
const MEASURE_SIZE = 100;

/** Cached widths, by font, weight and text. @type {Map<string, number>} */
const widthCache = new Map();

/** @type {OffscreenCanvasRenderingContext2D|null} */
let context = null;

/**
 * @typedef {(text: string, size: number, weight: number, mono: boolean) => number} Measure Returns the width of a
 *   string, px.
 */

/**
 * Returns the width of a text in the page's fonts, in px. Measurements are cached.
 * @type {Measure}
 */
function measure(text, size, weight, mono) {
  const font = `${weight} ${MEASURE_SIZE}px ${mono ? PAGE_FONTS.mono : PAGE_FONTS.sans}`;
  const key = `${mono} ${weight} ${text}`;
  let width = widthCache.get(key);
  if (width === undefined) {
    context ??= new OffscreenCanvas(1, 1).getContext('2d');
    if (!context) throw new Error('no canvas');
    context.font = font;
    width = context.measureText(text).width;
    widthCache.set(key, width);
  }
  return (width * size) / MEASURE_SIZE;
}

/**
 * Returns a copy of an SVG tree in which every text element is fixed to its measured width.
 * @param {Part} tree
 * @param {Measure} [measureText]
 * @returns {Part}
 */
export function withFixedWidths(tree, measureText = measure) {
  const { name, attributes, children } = tree;
  if (name !== 'text') {
    return {
      ...tree,
      children: children.map((each) => (typeof each === 'string' ? each : withFixedWidths(each, measureText))),
    };
  }
  const mono = attributes['font-family'] === FONT_FAMILIES.mono;
  const width = measureText(
    children.join(''),
    Number(attributes['font-size']),
    Number(attributes['font-weight'] ?? 400),
    mono,
  );
  return svgElement(name, { ...attributes, textLength: width, lengthAdjust: 'spacingAndGlyphs' }, children);
}

/**
 * @param {Part['attributes']} attributes The text's attributes, without a stroke.
 * @param {string} text
 * @param {string} color
 * @param {number} radius How far the halo extends around each glyph, px.
 * @returns {{halo: Part, foreground: Part}} The halo and the text, in drawing order.
 */
export function withHalo(attributes, text, color, radius) {
  return {
    halo: svgElement(
      'text',
      { ...attributes, fill: color, stroke: color, 'stroke-width': 2 * radius, 'stroke-linejoin': 'round' },
      [text],
    ),
    foreground: svgElement('text', attributes, [text]),
  };
}
