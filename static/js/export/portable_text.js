/**
 * Makes SVG text render consistently across programs.
 *
 * Exported images do not embed fonts, which would make them five times larger and which many programs ignore. Instead,
 * each text element gets a fixed width, measured with the page's fonts, so that a fallback font causes no overlaps.
 * Halos are separate text elements, because few programs other than browsers can paint a stroke behind the fill.
 *
 * @module export/portable_text
 */

import { FACES, svgElement } from './svg_markup.js';

/** @typedef {import('./svg_markup.js').Part} Part */

/** The page's font families. */
const PAGE = Object.freeze({
  sans: `'Inter Variable', ${FACES.sans}`,
  mono: `'JetBrains Mono Variable', ${FACES.mono}`,
});

/** The font size used for measuring, px. It is large because small glyphs may be snapped to whole pixels. */
const LARGE = 100;

/** Cached widths, by font, weight and text. @type {Map<string, number>} */
const known = new Map();

/** @type {OffscreenCanvasRenderingContext2D|null} */
let context = null;

/**
 * @typedef {(said: string, size: number, weight: number, mono: boolean) => number} Measure Returns the width of a
 *   string, px.
 */

/** @type {Measure} */
function measure(said, size, weight, mono) {
  const font = `${weight} ${LARGE}px ${mono ? PAGE.mono : PAGE.sans}`;
  const key = `${mono} ${weight} ${said}`;
  let width = known.get(key);
  if (width === undefined) {
    context ??= new OffscreenCanvas(1, 1).getContext('2d');
    if (!context) throw new Error('no canvas');
    context.font = font;
    width = context.measureText(said).width;
    known.set(key, width);
  }
  return (width * size) / LARGE;
}

/**
 * @param {Part} tree
 * @param {Measure} [of]
 * @returns {Part} A copy of the tree in which every text element has a fixed width.
 */
export function withFixedWidths(tree, of = measure) {
  const { name, attributes, children } = tree;
  if (name !== 'text') {
    return { ...tree, children: children.map((each) => (typeof each === 'string' ? each : withFixedWidths(each, of))) };
  }
  const mono = attributes['font-family'] === FACES.mono;
  const wide = of(children.join(''), Number(attributes['font-size']), Number(attributes['font-weight'] ?? 400), mono);
  return svgElement(name, { ...attributes, textLength: wide, lengthAdjust: 'spacingAndGlyphs' }, children);
}

/**
 * @param {Part['attributes']} attributes The text's attributes, without a stroke.
 * @param {string} said
 * @param {string} colour
 * @param {number} wide How far the halo extends around each glyph, px.
 * @returns {{halo: Part, letters: Part}} The halo and the text, in drawing order.
 */
export function withHalo(attributes, said, colour, wide) {
  return {
    halo: svgElement(
      'text',
      { ...attributes, fill: colour, stroke: colour, 'stroke-width': 2 * wide, 'stroke-linejoin': 'round' },
      [said],
    ),
    letters: svgElement('text', attributes, [said]),
  };
}
