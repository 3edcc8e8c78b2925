/**
 * Where a node's term, vote and commit index are written: next to the node and away from the links. They are hidden if
 * they would cover another node.
 *
 * @module geometry/node_labels
 */

import { t } from '../lib/i18n.js';
import { placeLabels, textWidth } from './labels.js';

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {import('./ring.js').Ring} Ring */
/** @typedef {import('./ring.js').Place} Place */

/**
 * @typedef {object} NodeLabels
 * @property {{x: number, y: number, width: number, height: number}} pill The label with the term; x and y are its
 *   middle, relative to the node's centre.
 * @property {{x: number, y: number, anchor: 'start'|'middle'|'end', rows: number}|null} lines The first line of text,
 *   relative to the node's centre, and how many lines fit; null if there is no space for them.
 * @property {1|-1} out The outward direction: 1 is to the right.
 */

/**
 * @typedef {object} LabelPlaces
 * @property {Record<string, NodeLabels>} of
 * @property {boolean} short Whether terms are written as "T1" instead of "term 1".
 * @property {Box[]} boxes The areas that the nodes and labels cover.
 * @property {Box[]} texts The areas that the labels cover.
 */

/** The distance from the edge of a node to its rings and arcs, px. */
const RIM = 9;

/** The space below a node for the disk sign, px. */
const SIGN = 8;

/** The number of lines next to a node: its vote, its commit index, and anything unusual. */
const ROWS = 3;

/** The size of a client's box, px. */
const CLIENT = Object.freeze({ width: 88, height: 36 });

/**
 * @param {{x: number, y: number, width?: number}} middle The position of the client, and its width if it has less
 *   space than others, px.
 * @param {number} scale The size of its label relative to the normal one.
 * @returns {Box} The area that it covers.
 */
export function clientBox({ x, y, width: own }, scale) {
  const width = own ?? CLIENT.width * scale;
  const height = CLIENT.height * scale;
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The space above a client for the answer that it got, px. */
const ANSWER = 32;

/** The height of a line, px. */
const LINE = 17;

/**
 * @param {Pick<Place, 'x'|'side'>} place
 * @param {number} center The middle of the ring.
 * @returns {1|-1}
 */
function outward({ x, side }, center) {
  return side === 'left' || (side === 'below' && x < center - 1) ? -1 : 1;
}

/**
 * @param {Place} place
 * @param {number} edge The distance from the centre to the outside of the ring, px.
 * @param {number} width
 * @param {number} height
 * @param {number} center The middle of the ring.
 * @returns {Box[]} The possible places for the term, the best first.
 */
function pillPlaces({ x, y, side }, edge, width, height, center) {
  const out = outward({ x, side }, center);
  const box = (/** @type {number} */ dx, /** @type {number} */ dy) => ({
    x: x + dx - width / 2,
    y: y + dy - height / 2,
    width,
    height,
  });
  const beside = edge * 0.72 + width / 2;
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
    box(out * beside, -edge * 0.9),
    box(out * beside, edge * 0.78),
    box(0, -edge - height * 0.4),
    box(-out * beside, -edge * 0.9),
    box(-out * beside, edge * 0.78),
    box(0, edge + height * 0.4),
  ];
}

/**
 * @param {Place} place
 * @param {number} edge
 * @param {number} width
 * @param {number} line The height of a line.
 * @param {number} center The middle of the ring.
 * @returns {Array<Box & {anchor: 'start'|'middle'|'end'}>} For one line, with space for more lines below it.
 */
function linePlaces({ x, y, side }, edge, width, line, center) {
  const height = line;
  const left = { x: x - edge - width - 7, y: y - line, width, height, anchor: /** @type {const} */ ('end') };
  const right = { x: x + edge + 7, y: y - line, width, height, anchor: /** @type {const} */ ('start') };
  const below = {
    x: x - width / 2,
    y: y + edge + (SIGN * line) / LINE,
    width,
    height,
    anchor: /** @type {const} */ ('middle'),
  };
  if (side === 'below') return [below, right, left];
  const lower = (/** @type {typeof left | typeof right} */ box) => ({ ...box, y: y + edge * 0.2 });
  const [out, inward] = side === 'left' ? [left, right] : [right, left];
  // Keeps the lines away from the links: below a node in the middle, and on the inner side of the others.
  return [out, lower(out), ...(Math.abs(x - center) < edge ? [inward, below] : [below, inward])];
}

/**
 * @param {Ring} ring
 * @param {number} width The width of the stage, px.
 * @param {number} height
 * @param {number} [scale] The size of the labels relative to the normal one.
 * @returns {LabelPlaces}
 */
export function labelPlaces(ring, width, height, scale = 1) {
  const places = Object.values(ring.places);
  const edge = ring.radius + RIM * scale;
  const discs = places.map(({ x, y }) => ({ x: x - edge, y: y - edge, width: edge * 2, height: edge * 2 }));
  const within = { x: 2, y: 2, width: width - 4, height: height - 4 };
  const high = 24 * scale;

  // On a small stage the answers of the clients in the upper corners are below them. Terms rather leave that free.
  const answers = ring.corners
    .filter(({ y, width: slender }) => y < ring.center.y && !slender)
    .map((each) => clientBox(each, scale))
    .map((box) => ({ ...box, height: box.height + ANSWER * scale }));

  /**
   * @param {boolean} short
   * @param {number} [answer] The space above the client that stays free.
   * @param {boolean} [lastFirst] Whether the last node chooses first.
   */
  const pills = (short, answer = 0, lastFirst = false) => {
    const wide =
      textWidth(short ? t('fact.term.short', { term: 88 }) : t('fact.term', { term: 8 }), 12.5 * scale, true) +
      18 * scale;
    const labels = places.map((place, i) => ({
      id: place.id,
      weight: -i,
      places: pillPlaces(place, edge, wide, high, ring.center.x),
    }));
    // The term may overlap its own node, but never another one.
    const shown = new Map();
    /** @type {Box[]} */
    const taken = [];
    const client = clientBox(ring.client, scale);
    const above = answer * scale;
    const standing =
      ring.slim && !ring.narrow ? [{ ...client, y: client.y - above, height: client.height + above }] : [];
    const order = [...labels.entries()];
    for (const [i, label] of lastFirst ? order.reverse() : order) {
      const firm = [...standing, ...discs.filter((_, at) => at !== i), ...taken];
      const outward = { ...label, places: label.places.slice(0, 2) };
      const at =
        placeLabels([outward], [...firm, ...answers], within).get(label.id) ??
        placeLabels([label], firm, within).get(label.id);
      if (at === undefined) continue;
      shown.set(label.id, at);
      taken.push(label.places[at]);
    }
    return { labels, shown, taken };
  };

  let short = ring.bare;
  let found = pills(short, ANSWER);
  if (found.shown.size < places.length) found = pills(short);
  if (found.shown.size < places.length) {
    short = true;
    found = pills(short);
  }
  if (found.shown.size < places.length) {
    const turned = pills(short, 0, true);
    if (turned.shown.size > found.shown.size) found = turned;
  }
  const lineWidth = textWidth('votedFor 8', 12 * scale, true);
  // Three lines next to each node; two if there is no space for three.
  const wanted = (ring.bare ? [] : places).map((place) => ({
    id: place.id,
    weight: 0,
    places: linePlaces(place, edge, lineWidth, LINE * scale, ring.center.x).flatMap((box) =>
      [ROWS, ROWS - 1].map((rows) => ({ ...box, height: rows * LINE * scale, rows })),
    ),
  }));
  const shown = placeLabels(wanted, [...discs, ...found.taken], within);
  const boxes = [...discs, ...found.taken];
  /** @type {Record<string, NodeLabels>} */
  const of = {};
  places.forEach((place, i) => {
    const pill = found.labels[i].places[found.shown.get(place.id) ?? 0];
    const at = shown.get(place.id);
    const line = at === undefined ? null : wanted[i].places[at];
    if (line) boxes.push(line);
    const x =
      line &&
      (line.anchor === 'end' ? line.x + line.width : line.anchor === 'start' ? line.x : line.x + line.width / 2);
    of[place.id] = {
      pill: {
        x: pill.x + pill.width / 2 - place.x,
        y: pill.y + pill.height / 2 - place.y,
        width: pill.width,
        height: pill.height,
      },
      lines:
        line && x !== null
          ? { x: x - place.x, y: line.y - place.y + 13 * scale, anchor: line.anchor, rows: line.rows }
          : null,
      out: outward(place, ring.center.x),
    };
  });
  return { of, short, boxes, texts: boxes.slice(places.length) };
}
