/**
 * Converts a stage to standalone SVG. Computed colors and sizes are inlined, so the result needs no style sheet.
 * Messages, which are HTML on the screen, become SVG shapes.
 *
 * @module export/stage_copy
 */

import { shapeOf, shapePath } from '../geometry/message_shapes.js';
import { withHalo } from './portable_text.js';
import { FONT_FAMILIES, svgColor, svgElement } from './svg_markup.js';

/** @typedef {import('./svg_markup.js').Part} Part */
/** @typedef {import('./offscreen_stage.js').Stage} Stage */

const SHAPES = new Set(['circle', 'rect', 'path', 'line', 'text', 'polygon', 'polyline', 'ellipse']);

/** The geometry attributes to copy. */
const GEOMETRY_ATTRIBUTES = [
  'd',
  'x',
  'y',
  'x1',
  'y1',
  'x2',
  'y2',
  'cx',
  'cy',
  'r',
  'rx',
  'ry',
  'width',
  'height',
  'points',
  'text-anchor',
];

/** The minimum text halo, px. It is needed because labels in a static image cannot move apart. */
const HALO = 3.2;

/** @param {string} value A list of CSS lengths, for example "7px, 5px". */
const unitless = (value) =>
  value
    .split(/[ ,]+/)
    .map(parseFloat)
    .filter((each) => !Number.isNaN(each));

/** @param {CSSStyleDeclaration} css @returns {Record<string, string|number|null>} The SVG font attributes. */
function fontAttributes(css) {
  return {
    'font-family': /mono/i.test(css.fontFamily) ? FONT_FAMILIES.mono : null,
    'font-size': parseFloat(css.fontSize),
    'font-weight': css.fontWeight === '400' ? null : css.fontWeight,
  };
}

/**
 * @param {CSSStyleDeclaration} css
 * @param {boolean} filled Whether the element can have a fill.
 * @returns {Record<string, string|number|null>|null} The SVG fill and stroke attributes; null if the element is
 *   invisible.
 */
function paintAttributes(css, filled) {
  const fill = !filled
    ? { paint: 'none', opacity: 1 }
    : css.fill.startsWith('url')
      ? { paint: css.fill.replace(/url\(["']?[^#]*#([\w-]+)["']?\).*/, 'url(#$1)'), opacity: 1 }
      : svgColor(css.fill);
  const stroke = svgColor(css.stroke);
  const width = parseFloat(css.strokeWidth);
  const drawsStroke = stroke.paint !== 'none' && width > 0;
  if (fill.paint === 'none' && !drawsStroke) return null;
  const inside = fill.opacity * Number(css.fillOpacity);
  const outline = stroke.opacity * Number(css.strokeOpacity);
  const dashes = css.strokeDasharray === 'none' ? [] : unitless(css.strokeDasharray);
  return {
    fill: filled ? fill.paint : null,
    'fill-opacity': fill.paint !== 'none' && inside < 1 ? inside : null,
    ...(drawsStroke && {
      stroke: stroke.paint,
      'stroke-width': width,
      'stroke-opacity': outline < 1 ? outline : null,
      'stroke-dasharray': dashes.length > 0 ? dashes.join(' ') : null,
      'stroke-linecap': css.strokeLinecap === 'butt' ? null : css.strokeLinecap,
      'stroke-linejoin': css.strokeLinejoin === 'miter' ? null : css.strokeLinejoin,
    }),
  };
}

/**
 * @param {Element} element
 * @param {CSSStyleDeclaration} css
 * @returns {string|null} The element's SVG transform. A CSS transform is applied around the element's center.
 */
function transformOf(element, css) {
  const own = element.getAttribute('transform');
  if (own !== null || css.transform === 'none') return own;
  const { x, y, width, height } = /** @type {SVGGraphicsElement} */ (element).getBBox();
  const cx = x + width / 2;
  const cy = y + height / 2;
  const numbers = unitless(css.transform.replace(/^matrix\(|\)$/g, '')).map((each) => Math.round(each * 1e4) / 1e4);
  return `translate(${cx} ${cy}) matrix(${numbers.join(' ')}) translate(${-cx} ${-cy})`;
}

/**
 * Returns the arc for a timer. On screen a timer is a partly stroked circle, which few programs other than browsers
 * support.
 * @param {number} r
 * @param {number} fraction The fraction of a full circle, from 0 to 1.
 * @returns {string} The path data, clockwise from the top.
 */
export function arcPath(r, fraction) {
  const angle = Math.min(fraction, 0.9999) * Math.PI * 2;
  const x = r * Math.sin(angle);
  const y = -r * Math.cos(angle);
  return `M0 ${-r}A${r} ${r} 0 ${fraction > 0.5 ? 1 : 0} 1 ${Math.round(x * 100) / 100} ${Math.round(y * 100) / 100}`;
}

/**
 * Copies a displayed SVG shape for export, with its computed style inlined as attributes.
 * @param {Element} element
 * @param {Record<string, any>} paint
 * @param {CSSStyleDeclaration} css
 * @returns {Part}
 */
function shape(element, paint, css) {
  const name = element.localName;
  const opacity = Number(css.opacity) < 1 ? Number(css.opacity) : null;
  const transform = transformOf(element, css);
  if (element.hasAttribute('pathLength')) {
    const [dash] = unitless(element.getAttribute('stroke-dasharray') ?? '100');
    return svgElement('path', {
      d: arcPath(Number(element.getAttribute('r')), dash / 100),
      ...paint,
      'stroke-dasharray': null,
      opacity,
    });
  }
  /** @type {Record<string, string|number|null>} */
  const geometry = {};
  for (const each of GEOMETRY_ATTRIBUTES) geometry[each] = element.getAttribute(each);
  if (name === 'rect' && css.rx !== 'auto') geometry.rx = parseFloat(css.rx) || null;
  if (name !== 'text') return svgElement(name, { ...geometry, ...paint, transform, opacity });
  const text = element.textContent ?? '';
  const { stroke, 'stroke-width': wide, 'stroke-linejoin': _, ...plain } = paint;
  const look = {
    ...geometry,
    'text-anchor': css.textAnchor === 'start' ? null : css.textAnchor,
    ...fontAttributes(css),
  };
  if (!stroke || !css.paintOrder.startsWith('stroke')) {
    return svgElement('text', { ...look, ...paint, transform, opacity }, [text]);
  }
  const { halo, foreground: over } = withHalo({ ...look, ...plain }, text, stroke, Math.max(HALO, wide / 2));
  return svgElement('g', { transform, opacity }, [halo, over]);
}

/**
 * @param {Element} element
 * @returns {Part|null} A copy of the element's visible content; null if there is none.
 */
function copyElement(element) {
  const name = element.localName;
  if (name === 'defs' || name === 'title') return null;
  const css = getComputedStyle(element);
  if (css.display === 'none' || css.opacity === '0') return null;
  if (SHAPES.has(name)) {
    if (css.visibility !== 'visible' || (name === 'text' && !element.textContent?.trim())) return null;
    const ink = paintAttributes(css, name !== 'line');
    return ink && shape(element, ink, css);
  }
  const children = [...element.children].map(copyElement).filter((each) => each !== null);
  if (children.length === 0) return null;
  return svgElement(
    'g',
    { transform: transformOf(element, css), opacity: Number(css.opacity) < 1 ? Number(css.opacity) : null },
    children,
  );
}

/** @param {Element} element @returns {[number, number]} The element's x and y translation, px. */
function translationOf(element) {
  const { transform, translate } = getComputedStyle(element);
  const { e, f } = new DOMMatrix(transform);
  const [x = 0, y = 0] = unitless(translate);
  return [Math.round((e + x) * 10) / 10, Math.round((f + y) * 10) / 10];
}

/**
 * Copies a displayed message's marker as SVG shapes for export, relative to its center.
 * @param {Element} element
 * @param {string} card
 * @returns {Part[]}
 */
function copyMessageShape(element, card) {
  const css = getComputedStyle(element);
  const half = parseFloat(css.width) / 2;
  const edge = parseFloat(css.borderTopWidth) || 0;
  const fill = svgColor(css.backgroundColor);
  const ink =
    edge > 0
      ? { fill: fill.paint, stroke: svgColor(css.borderTopColor).paint, 'stroke-width': edge }
      : { fill: fill.paint };
  const r = half - edge / 2;
  const shape = shapeOf(element.closest('.message')?.getAttribute('data-type') ?? '');
  if (shape === 'up' || shape === 'down') {
    const color = svgColor(css.color).paint;
    const hollow = element.closest('[data-reply]') !== null;
    return [
      svgElement('path', {
        d: shapePath(shape, half * 0.92),
        fill: hollow ? card : color,
        stroke: hollow ? color : card,
        'stroke-width': hollow ? half * 0.42 : 1.5,
        'stroke-linejoin': 'round',
      }),
    ];
  }
  if (css.borderTopLeftRadius === '50%') {
    return [svgElement('circle', { r: half + 1.5, fill: card }), svgElement('circle', { r, ...ink })];
  }
  const transform = css.transform === 'none' ? null : 'rotate(45) scale(0.9)';
  const square = (/** @type {number} */ s, /** @type {Record<string, any>} */ more) =>
    svgElement('rect', { x: -s, y: -s, width: 2 * s, height: 2 * s, rx: 2, transform, ...more });
  return [square(half + 1.5, { fill: card }), square(r, ink)];
}

/**
 * Copies one line of a message's label as SVG text with a halo; null if it is empty or hidden.
 * @param {Element} element
 * @param {DOMRect} box The bounds of the message layer.
 * @param {string} align
 * @param {string} card
 * @returns {ReturnType<typeof withHalo>|null}
 */
function copyMessageLabel(element, box, align, card) {
  const css = getComputedStyle(element);
  if (!element.textContent || css.display === 'none') return null;
  const at = element.getBoundingClientRect();
  const anchor = align === 'end' ? 'end' : align === 'center' ? 'middle' : 'start';
  const x = at.left - box.left + { start: 0, middle: at.width / 2, end: at.width }[anchor];
  const y = at.top - box.top + at.height / 2 + parseFloat(css.fontSize) * 0.35;
  return withHalo(
    {
      x,
      y,
      'text-anchor': anchor === 'start' ? null : anchor,
      ...fontAttributes(css),
      fill: svgColor(css.color).paint,
    },
    element.textContent,
    card,
    HALO + 1,
  );
}

/**
 * Copies the displayed messages as SVG elements for export.
 * @param {HTMLElement} layer
 * @param {string} card
 * @returns {Part[]} All label halos, then the shapes, then the labels, so that no halo covers a shape.
 */
function copyMessages(layer, card) {
  const box = layer.getBoundingClientRect();
  /** @type {Part[]} */
  const halos = [];
  /** @type {Part[]} */
  const marks = [];
  /** @type {Part[]} */
  const names = [];
  const below = [...layer.querySelectorAll('.message[data-weight="light"]')];
  for (const element of [...below, ...layer.querySelectorAll('.message:not([data-weight="light"])')]) {
    const { opacity } = /** @type {HTMLElement} */ (element).style;
    const [x, y] = translationOf(element);
    const death = element.querySelector('.message-death');
    const dot = element.querySelector('.message-dot');
    const label = /** @type {HTMLElement|null} */ (element.querySelector('.message-label'));
    const dead = death && getComputedStyle(death).visibility === 'visible';
    const folded = !label || getComputedStyle(label).visibility !== 'visible';
    const faded = { opacity: opacity === '' ? null : opacity };
    const dim = dot && getComputedStyle(dot).opacity;
    marks.push(
      svgElement('g', { opacity: faded.opacity ?? (dim === '1' ? null : dim), transform: `translate(${x} ${y})` }, [
        ...(dot ? copyMessageShape(dot, card) : []),
        dead
          ? svgElement('path', {
              d: 'M-6.800 -6.800L6.800 6.800M6.800 -6.800L-6.800 6.800',
              fill: 'none',
              stroke: svgColor(getComputedStyle(death).stroke).paint,
              'stroke-width': 3.4,
              'stroke-linecap': 'round',
            })
          : null,
      ]),
    );
    if (folded) continue;
    const lines = [...label.children]
      .map((each) => copyMessageLabel(each, box, label.style.alignItems, card))
      .filter((each) => each !== null);
    halos.push(
      svgElement(
        'g',
        faded,
        lines.map((each) => each.halo),
      ),
    );
    names.push(
      svgElement(
        'g',
        faded,
        lines.map((each) => each.foreground),
      ),
    );
  }
  return [...halos, ...marks, ...names];
}

/**
 * @param {Stage} stage A stage that has been drawn.
 * @returns {Part[]} The stage's visible elements, from back to front.
 */
export function copyStage({ root, dials, picture, air }) {
  const card = svgColor(getComputedStyle(root).backgroundColor).paint;
  const line = picture.querySelector('.hatch-line');
  const hatched = [...picture.querySelectorAll('.node-hatch')].some(
    (each) => getComputedStyle(each).visibility === 'visible',
  );
  const hatch =
    hatched && line
      ? [
          svgElement('defs', {}, [
            svgElement(
              'pattern',
              { id: 'hatch', width: 7, height: 7, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
              [
                svgElement('line', {
                  x1: 0,
                  y1: 0,
                  x2: 0,
                  y2: 7,
                  stroke: svgColor(getComputedStyle(line).stroke).paint,
                  'stroke-width': 2,
                }),
              ],
            ),
          ]),
        ]
      : [];
  return [...hatch, ...[dials, picture].map(copyElement).filter((each) => each !== null), ...copyMessages(air, card)];
}
