/**
 * Positions each node's term, vote and commit index labels next to the node and away from the links. Labels that would
 * cover another node are hidden.
 *
 * @module geometry/node_labels
 */

import { t } from '../lib/i18n.js';
import { placeLabels, textWidth } from './labels.js';

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {import('./ring.js').Ring} Ring */
/** @typedef {import('./ring.js').NodePosition} NodePosition */

/**
 * @typedef {object} NodeLabels
 * @property {{x: number, y: number, width: number, height: number}} pill The term label; x and y give its center,
 *   relative to the node's center.
 * @property {{x: number, y: number, anchor: 'start'|'middle'|'end', rows: number}|null} lines Position of the first
 *   text line relative to the node's center, and the number of lines that fit; null if none fit.
 * @property {1|-1} out The outward direction: 1 is to the right.
 */

/**
 * @typedef {object} LabelLayout
 * @property {Record<string, NodeLabels>} of
 * @property {boolean} short Whether terms are written as "T1" instead of "term 1".
 * @property {Box[]} boxes The areas that the nodes and labels cover.
 * @property {Box[]} texts The areas that the labels cover.
 */

/** The distance from the edge of a node to its rings and arcs, px. */
const RIM = 9;

/** Space below a node for the disk icon, px. */
const DISK_ICON_SPACE = 8;

/** Number of text lines next to a node: its vote, its commit index, and a status note. */
const ROWS = 3;

/** The size of a client's box, px. */
const CLIENT = Object.freeze({ width: 88, height: 36 });

/**
 * @param {{x: number, y: number, width?: number}} middle The client's center, with an optional width override, px.
 * @param {number} scale The label scale factor.
 * @returns {Box} The client's bounding box.
 */
export function clientBox({ x, y, width: own }, scale) {
  const width = own ?? CLIENT.width * scale;
  const height = CLIENT.height * scale;
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Space reserved next to a client for its response label, px. */
const RESPONSE_SPACE = 32;

/** The height of a line, px. */
const LINE_HEIGHT = 17;

/**
 * Returns the horizontal direction from a node away from the ring's center: -1 for left, 1 for right.
 * @param {Pick<NodePosition, 'x'|'side'>} position
 * @param {number} center The x coordinate of the ring's center.
 * @returns {1|-1}
 */
function outwardDirection({ x, side }, center) {
  return side === 'left' || (side === 'below' && x < center - 1) ? -1 : 1;
}

/**
 * @param {NodePosition} position
 * @param {number} edge Distance from the node's center to the outside of its rings, px.
 * @param {number} width
 * @param {number} height
 * @param {number} center The x coordinate of the ring's center.
 * @returns {Box[]} Candidate boxes for the term label, best first.
 */
function pillCandidates({ x, y, side }, edge, width, height, center) {
  const out = outwardDirection({ x, side }, center);
  const box = (/** @type {number} */ dx, /** @type {number} */ dy) => ({
    x: x + dx - width / 2,
    y: y + dy - height / 2,
    width,
    height,
  });
  const sideOffset = edge * 0.72 + width / 2;
  if (side === 'below') {
    const over = edge * 0.78;
    return [
      box(-out * over, -edge * 0.82),
      box(out * over, -edge * 0.82),
      box(0, -edge - height * 0.3),
      box(-out * over, edge * 0.82),
      box(out * over, edge * 0.82),
    ];
  }
  return [
    box(out * sideOffset, -edge * 0.9),
    box(out * sideOffset, edge * 0.78),
    box(0, -edge - height * 0.4),
    box(-out * sideOffset, -edge * 0.9),
    box(-out * sideOffset, edge * 0.78),
    box(0, edge + height * 0.4),
  ];
}

/**
 * Returns candidate boxes for the first line of text next to a node, best first. Further lines go below it.
 * @param {NodePosition} position
 * @param {number} edge
 * @param {number} width
 * @param {number} line The height of a line.
 * @param {number} center The x coordinate of the ring's center.
 * @returns {Array<Box & {anchor: 'start'|'middle'|'end'}>}
 */
function lineCandidates({ x, y, side }, edge, width, line, center) {
  const height = line;
  const left = { x: x - edge - width - 7, y: y - line, width, height, anchor: /** @type {const} */ ('end') };
  const right = { x: x + edge + 7, y: y - line, width, height, anchor: /** @type {const} */ ('start') };
  const below = {
    x: x - width / 2,
    y: y + edge + (DISK_ICON_SPACE * line) / LINE_HEIGHT,
    width,
    height,
    anchor: /** @type {const} */ ('middle'),
  };
  if (side === 'below') return [below, right, left];
  const lower = (/** @type {typeof left | typeof right} */ box) => ({ ...box, y: y + edge * 0.2 });
  const [out, inward] = side === 'left' ? [left, right] : [right, left];
  // Avoid the links: nodes near the center prefer the inner side, the others prefer the space below.
  return [out, lower(out), ...(Math.abs(x - center) < edge ? [inward, below] : [below, inward])];
}

/**
 * Positions every node's term, vote and commit index labels.
 * @param {Ring} ring
 * @param {number} width The width of the stage, px.
 * @param {number} height
 * @param {number} [scale] The label scale factor.
 * @returns {LabelLayout}
 */
export function layoutNodeLabels(ring, width, height, scale = 1) {
  const positions = Object.values(ring.positions);
  const edge = ring.radius + RIM * scale;
  const discs = positions.map(({ x, y }) => ({ x: x - edge, y: y - edge, width: edge * 2, height: edge * 2 }));
  const bounds = { x: 2, y: 2, width: width - 4, height: height - 4 };
  const pillHeight = 24 * scale;

  // On a small stage, clients in the top corners show responses below them. Term labels avoid that space if possible.
  const responseBoxes = ring.corners
    .filter(({ y, width: slender }) => y < ring.center.y && !slender)
    .map((each) => clientBox(each, scale))
    .map((box) => ({ ...box, height: box.height + RESPONSE_SPACE * scale }));

  /**
   * @param {boolean} short
   * @param {number} [responseSpace] Space to reserve above the client.
   * @param {boolean} [lastFirst] Whether to place the labels in reverse order.
   */
  const pills = (short, responseSpace = 0, lastFirst = false) => {
    const pillWidth =
      textWidth(short ? t('fact.term.short', { term: 88 }) : t('fact.term', { term: 8 }), 12.5 * scale, true) +
      18 * scale;
    const labels = positions.map((position, i) => ({
      id: position.id,
      weight: -i,
      candidates: pillCandidates(position, edge, pillWidth, pillHeight, ring.center.x),
    }));
    // The term may overlap its own node, but never another one.
    const shown = new Map();
    /** @type {Box[]} */
    const taken = [];
    const client = clientBox(ring.client, scale);
    const above = responseSpace * scale;
    const clientBoxes =
      ring.slim && !ring.narrow ? [{ ...client, y: client.y - above, height: client.height + above }] : [];
    const order = [...labels.entries()];
    for (const [i, label] of lastFirst ? order.reverse() : order) {
      const obstacles = [...clientBoxes, ...discs.filter((_, at) => at !== i), ...taken];
      const outward = { ...label, candidates: label.candidates.slice(0, 2) };
      const at =
        placeLabels([outward], [...obstacles, ...responseBoxes], bounds).get(label.id) ??
        placeLabels([label], obstacles, bounds).get(label.id);
      if (at === undefined) continue;
      shown.set(label.id, at);
      taken.push(label.candidates[at]);
    }
    return { labels, shown, taken };
  };

  let short = ring.bare;
  let found = pills(short, RESPONSE_SPACE);
  if (found.shown.size < positions.length) found = pills(short);
  if (found.shown.size < positions.length) {
    short = true;
    found = pills(short);
  }
  if (found.shown.size < positions.length) {
    const reversed = pills(short, 0, true);
    if (reversed.shown.size > found.shown.size) found = reversed;
  }
  const lineWidth = textWidth('votedFor 8', 12 * scale, true);
  // Three lines next to each node; two if there is no space for three.
  const wanted = (ring.bare ? [] : positions).map((position) => ({
    id: position.id,
    weight: 0,
    candidates: lineCandidates(position, edge, lineWidth, LINE_HEIGHT * scale, ring.center.x).flatMap((box) =>
      [ROWS, ROWS - 1].map((rows) => ({ ...box, height: rows * LINE_HEIGHT * scale, rows })),
    ),
  }));
  const shown = placeLabels(wanted, [...discs, ...found.taken], bounds);
  const boxes = [...discs, ...found.taken];
  /** @type {Record<string, NodeLabels>} */
  const of = {};
  positions.forEach((position, i) => {
    const pill = found.labels[i].candidates[found.shown.get(position.id) ?? 0];
    const at = shown.get(position.id);
    const line = at === undefined ? null : wanted[i].candidates[at];
    if (line) boxes.push(line);
    const x =
      line &&
      (line.anchor === 'end' ? line.x + line.width : line.anchor === 'start' ? line.x : line.x + line.width / 2);
    of[position.id] = {
      pill: {
        x: pill.x + pill.width / 2 - position.x,
        y: pill.y + pill.height / 2 - position.y,
        width: pill.width,
        height: pill.height,
      },
      lines:
        line && x !== null
          ? { x: x - position.x, y: line.y - position.y + 13 * scale, anchor: line.anchor, rows: line.rows }
          : null,
      out: outwardDirection(position, ring.center.x),
    };
  });
  return { of, short, boxes, texts: boxes.slice(positions.length) };
}
