/**
 * A figure's legend, which lists only the symbols that occur in the figure.
 *
 * @module export/legend
 */

import { shapePath } from '../geometry/message_shapes.js';
import { firstAtLeast } from '../geometry/time_scale.js';
import { MESSAGE_TYPES, ROLE_NAMES, hasOwnerColor, roleStyle, ownerOf, purposeOf } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { OWNER_COLORS } from '../views/parts/canvas_colors.js';
import { arrowEndTime, hasEnded } from '../views/parts/diagram.js';
import { svgElement, widthOf } from './svg_markup.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').Arrow} Arrow */
/** @typedef {import('../types.js').RoleSpan} RoleSpan */
/** @typedef {import('./svg_markup.js').Part} Part */
/** @typedef {import('./model_at.js').Span} Span */
/** @typedef {import('./colors.js').Colors} Colors */

/** The symbols other than roles and message types. */
const NODE_SYMBOLS = /** @type {const} */ (['timer', 'hand']);
const MESSAGE_SYMBOLS = /** @type {const} */ (['owner', 'reply', 'lost', 'open', 'cut', 'stretched']);

/** All symbols, in legend order. */
const SYMBOLS = [...ROLE_NAMES, 'crashed', ...NODE_SYMBOLS, ...MESSAGE_TYPES, ...MESSAGE_SYMBOLS];

/** @param {string} symbol @returns {string} The symbol's label in the legend. */
function symbolLabel(symbol) {
  const other = [...NODE_SYMBOLS, ...MESSAGE_SYMBOLS].find((each) => each === symbol);
  if (other) return t(`takeaway.sign.${other}`);
  const role = [...ROLE_NAMES, /** @type {const} */ ('crashed')].find((each) => each === symbol);
  return role ? t(`role.${role}`) : symbol;
}

/**
 * Returns the legend symbols, such as roles and message types, that occur in the cluster view.
 * @param {Model} model
 * @returns {Set<string>}
 */
export function symbolsOnStage({ view, nodes, flights }) {
  /** @type {Set<string>} */
  const found = new Set();
  for (const id of nodes) {
    const node = view.nodes[id];
    if (!node) continue;
    found.add(node.crashed ? 'crashed' : node.state);
    if (!node.crashed && hasOwnerColor(node.state)) found.add('owner');
    const timer = node.timers?.election;
    if (timer && !node.crashed && node.state !== 'leader') found.add(timer.due === null ? 'hand' : 'timer');
  }
  for (const { message, fade } of flights) {
    if (fade > 0) found.add('lost');
    else found.add(message.type);
    if (fade === 0 && ownerOf(message)) found.add('owner');
    if (message.reply && fade === 0) found.add('reply');
  }
  if (Object.values(view.links).some(({ cut }) => cut)) found.add('cut');
  return found;
}

/**
 * Returns the legend symbols, such as roles and message types, that occur in a time window of the space-time diagram.
 * @param {Pick<Model, 'arrows'|'roles'>} model
 * @param {Span} span
 * @param {number} seen The last event shown.
 * @returns {Set<string>}
 */
export function symbolsInDiagram({ arrows, roles }, span, seen) {
  /** @type {Set<string>} */
  const found = new Set();
  for (const spans of Object.values(roles)) {
    const first = Math.max(0, firstAtLeast(spans, span.p0, (/** @type {RoleSpan} */ each) => each.p) - 1);
    for (const { p, seq, role, crashed } of spans.slice(first)) {
      if (p > span.p1 || seq > seen) break;
      found.add(crashed ? 'crashed' : role);
      if (!crashed && hasOwnerColor(role)) found.add('owner');
    }
  }
  for (const arrow of arrows) {
    const { message, p0, sentSeq, end } = arrow;
    if (p0 > span.p1 || sentSeq > seen) break;
    if (arrowEndTime(arrow, seen) < span.p0) continue;
    found.add(message.type);
    if (ownerOf(message)) found.add('owner');
    if (message.reply) found.add('reply');
    if (!hasEnded(arrow, seen)) found.add('open');
    else if (end === 'dropped') found.add('lost');
  }
  return found;
}

/** The width of a symbol, px. */
const SYMBOL_WIDTH = 29;

/** The gap between two entries in a row, px. */
const GAP = 20;

/** The height of a row, px. */
const ROW_HEIGHT = 26;

/** The font size, px. */
const FONT_SIZE = 12.5;

/** A striped fill of several node colors, for symbols that take the color of a node. */
const OWNER_FILL = 'url(#owners)';

/** @param {Colors} colors @returns {Part} The gradient definition that `OWNER_FILL` refers to. */
const ownerGradient = (colors) =>
  svgElement('defs', {}, [
    svgElement(
      'linearGradient',
      { id: 'owners' },
      [0, 1, 2].flatMap((i) =>
        [i, i + 1].map((edge) =>
          svgElement('stop', { offset: `${Math.round((edge / 3) * 100)}%`, 'stop-color': colors[OWNER_COLORS[i]] }),
        ),
      ),
    ),
  ]);

/**
 * Draws a legend symbol, such as a role or a message type, as SVG shapes relative to its center.
 * @param {string} symbol
 * @param {Colors} palette
 * @returns {Part[]}
 */
function drawSymbol(symbol, palette) {
  const colors = hasOwnerColor(symbol)
    ? { ...palette, candidate: OWNER_FILL, snapshot: OWNER_FILL, accent: OWNER_FILL }
    : palette;
  const circle = (/** @type {number} */ r, /** @type {Record<string, any>} */ more) =>
    svgElement('circle', { r, ...more });
  switch (MESSAGE_TYPES.includes(symbol) ? purposeOf(symbol) : roleStyle(symbol)) {
    case 'leader':
      return [
        circle(9, { fill: 'none', stroke: colors.leader, 'stroke-width': 1.8 }),
        circle(6, { fill: colors.leader }),
      ];
    case 'candidate':
      return [
        circle(8, {
          fill: colors.candidate,
          stroke: colors.card,
          'stroke-width': 1.4,
          'stroke-dasharray': '3.5 2.5',
        }),
      ];
    case 'precandidate':
      return [
        circle(7.5, {
          fill: colors.precandidate,
          stroke: colors.candidate,
          'stroke-width': 1.6,
          'stroke-dasharray': '2 3',
        }),
      ];
    case 'follower':
      return [circle(7.5, { fill: colors.follower })];
    case 'crashed':
      return [
        circle(7.5, { fill: colors['dead-soft'], stroke: colors.dead, 'stroke-width': 1.2 }),
        svgElement('path', { d: 'M-5 3L3 -5M-3 5.500L5.500 -3', stroke: colors.dead, 'stroke-width': 1 }),
      ];
    case 'timer':
    case 'hand':
      return [
        circle(7.5, { fill: 'none', stroke: colors.lane, 'stroke-width': 2.6 }),
        svgElement('path', {
          d: symbol === 'timer' ? 'M0 -7.5A7.5 7.5 0 1 1 -7.5 0' : 'M0 -7.5A7.5 7.5 0 1 1 -0.01 -7.5',
          fill: 'none',
          stroke: colors.follower,
          'stroke-width': 2.6,
          'stroke-opacity': symbol === 'hand' ? 0.42 : null,
        }),
      ];
    case 'asks':
      return [svgElement('path', { d: shapePath('up', 5.4), fill: colors.candidate })];
    case 'sounds out':
      return [svgElement('path', { d: shapePath('diamond', 5), fill: colors.question })];
    case 'hands over':
      return [svgElement('path', { d: shapePath('down', 5.4), fill: colors.leader })];
    case 'repairs':
      return [svgElement('rect', { x: -5.5, y: -5.5, width: 11, height: 11, rx: 1.5, fill: colors.snapshot })];
    case 'owner':
      return [-7, 0, 7].map((x, i) => svgElement('circle', { cx: x, r: 3.4, fill: colors[OWNER_COLORS[i]] }));
    case 'reply':
      return [circle(4.8, { fill: colors.card, stroke: colors.accent, 'stroke-width': 2.4 })];
    case 'lost':
      return [
        svgElement('path', {
          d: 'M-5 -5L5 5M5 -5L-5 5',
          stroke: colors.danger,
          'stroke-width': 2.2,
          'stroke-linecap': 'round',
        }),
      ];
    case 'open':
      return [
        svgElement('path', { d: 'M-12 0H0', stroke: colors.accent, 'stroke-width': 1.6 }),
        svgElement('path', { d: 'M0 0H12', stroke: colors.accent, 'stroke-width': 1.6, 'stroke-opacity': 0.35 }),
      ];
    case 'stretched':
      return [
        svgElement('path', {
          d: 'M-11 3H11M-11 3V-4M-7 3V-4M4 3V-4M11 3V-4',
          fill: 'none',
          stroke: colors['ink-3'],
          'stroke-width': 1.2,
        }),
      ];
    case 'cut':
      return [
        svgElement('path', { d: 'M-12 0H12', stroke: colors.danger, 'stroke-width': 1.6, 'stroke-dasharray': '4 3' }),
        svgElement('path', {
          d: 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5',
          stroke: colors.danger,
          'stroke-width': 1.8,
          'stroke-linecap': 'round',
        }),
      ];
    default:
      return [circle(6, { fill: colors.accent })];
  }
}

/**
 * @param {Set<string>} occurring
 * @param {number} width The available width, px.
 * @param {Colors} colors
 * @returns {{part: Part, height: number}} The legend, wrapped to the available width. Its height is 0 if there are no
 *   symbols.
 */
export function legend(occurring, width, colors) {
  /** @type {Part[]} */
  const children = [];
  let x = 0;
  let y = ROW_HEIGHT / 2;
  for (const symbol of SYMBOLS.filter((each) => occurring.has(each))) {
    const label = symbolLabel(symbol);
    const entryWidth = SYMBOL_WIDTH + widthOf(label, FONT_SIZE);
    if (x > 0 && x + entryWidth > width) [x, y] = [0, y + ROW_HEIGHT];
    children.push(
      svgElement('g', { transform: `translate(${x + 11} ${y})` }, drawSymbol(symbol, colors)),
      svgElement('text', { x: x + SYMBOL_WIDTH, y: y + 4.3, 'font-size': FONT_SIZE, fill: colors['ink-2'] }, [label]),
    );
    x += entryWidth + GAP;
  }
  const height = children.length > 0 ? y + ROW_HEIGHT / 2 : 0;
  if ([...occurring].some(hasOwnerColor)) children.unshift(ownerGradient(colors));
  return { part: svgElement('g', {}, children), height };
}
