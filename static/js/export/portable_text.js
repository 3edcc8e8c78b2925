/**
 * Makes text look the same in every program. Pictures contain no fonts, because these would make them five times as
 * large, and many programs ignore them. So each text has a fixed width, measured with the fonts of the page, and
 * nothing overlaps with another font. The halo of a text is a separate text below it, because few programs other than
 * browsers can draw an outline behind letters.
 *
 * @module export/portable_text
 */

import { FACES, svgElement } from './svg_markup.js';

/** @typedef {import('./svg_markup.js').Part} Part */

/** The names of the fonts on the page. */
const PAGE = Object.freeze({
  sans: `'Inter Variable', ${FACES.sans}`,
  mono: `'JetBrains Mono Variable', ${FACES.mono}`,
});

/** The font size for measuring, px. It is large because small letters may be moved to whole pixels. */
const LARGE = 100;

/** The measured widths, by font, weight and text. @type {Map<string, number>} */
const known = new Map();

/** @type {OffscreenCanvasRenderingContext2D|null} */
let context = null;

/**
 * @typedef {(said: string, size: number, weight: number, mono: boolean) => number} Measure Returns the width of a text,
 *   px.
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
 * @returns {Part} The same element, with the width of each text fixed.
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
 * @param {Part['attributes']} attributes The attributes of the text, without an outline.
 * @param {string} said
 * @param {string} colour
 * @param {number} wide How far the halo extends around a letter, px.
 * @returns {{halo: Part, letters: Part}} In drawing order.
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
