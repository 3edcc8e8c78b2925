/**
 * Docks resting messages beside rows. On arcs they would pile up, so each lies on its own level line: a request beside
 * its receiver, and a reply beside its sender. A trunk at the far side of the gutter leads to the other end, the hub.
 */

import { centerOf, overlap } from '../geometry/labels.js';
import { messageLabel } from '../../queries/cluster/messages.js';
import { DOT, envelope, formsOf, label, needsNouns } from '../messages/envelopes.js';
import { gutterOf } from './sketch.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Placement, Size } from '../geometry/message_placement.js' */
/** @import { Route } from '../geometry/routes.js' */
/** @import { Flight, Model } from '../../types.js' */

/** @typedef {{id: number, from: string, to: string, reply?: boolean, forms: Size[]}} Resting Largest form first. */
/** @typedef {{boxes: Record<string, Box>, center: {x: number}, scale: number}} Rows */
/**
 * @typedef {object} Lines
 * @property {Box} hubLine The space of its line beside the hub.
 * @property {Route & {path: string}} route `control` is the last corner of `path`.
 */
/** @typedef {Placement & Lines} Dock */

/** The room for arrowheads and the trail's trunks, and that for a trunk, in each kind of gutter, px. */
const SPACING = Object.freeze({ wide: { inset: 22, trunk: 5 }, narrow: { inset: 14, trunk: 3 } });

/** The heights of a hub's line, a trail's label and a one-line envelope, and how far they may exceed a row, px. */
const HEIGHT = Object.freeze({ line: 9, label: 17, envelope: 24, overhang: 12 });

/** More trunks would be hard to follow. */
const MAX_TRUNKS = 3;

/** @param {Resting} message */
const hasEnvelope = ({ forms }) => forms[0] !== DOT;

/** @param {Resting} message */
const peerOf = ({ from, to, reply }) => (reply ? from : to);

/** @param {Resting} message @returns {string} A key for its hub and its direction. */
const trunkOf = ({ from, to, reply }) => (reply ? `>${to}` : `${from}>`);

/** @param {number} edge @param {number} x The trunk. @param {number[]} levels @param {number} bend */
function routeVia(edge, x, [y0, y1], bend) {
  const turn = Math.sign(y1 - y0) * bend;
  const path = `M${edge} ${y0}H${x - bend}Q${x} ${y0} ${x} ${y0 + turn}V${y1 - turn}Q${x} ${y1} ${x - bend} ${y1}H${edge}`;
  return { start: { x: edge, y: y0 }, control: { x, y: y1 }, end: { x: edge, y: y1 }, path };
}

/**
 * Docks all the messages, or none if they do not fit.
 * @param {Resting[]} messages
 * @param {Rows} rows
 * @param {string[]} labeled The nodes beside which the trail wants a label, above the messages.
 * @param {Box[]} obstacles
 * @returns {Map<number, Dock>} By message id.
 */
export function dockMessages(messages, rows, labeled, obstacles) {
  const trunks = [...new Set(messages.map(trunkOf))];
  if (trunks.length > MAX_TRUNKS) return new Map();
  const { boxes, scale } = rows;
  const { edge, gutter, isNarrow } = gutterOf(rows);
  const spacing = isNarrow ? SPACING.narrow : SPACING.wide;
  const maxWidth = gutter - spacing.inset - spacing.trunk * trunks.length;
  /** The places of the messages by id, and of the hubs' lines by trunk. @type {Record<string, {form: Size, box: Box}>} */
  const places = {};

  /** Stacks what lies beside a row, and returns whether it fits. @param {[string, Box]} entry */
  function stack([node, row]) {
    const own = messages.filter((each) => peerOf(each) === node);
    const lines = trunks.filter((key) => key === `>${node}` || key === `${node}>`);
    const envelopes = own.filter(hasEnvelope);
    const dots = own.length - envelopes.length;
    const room = row.height / scale + 2 - lines.length * HEIGHT.line - dots * (DOT.height + 1);
    const spare = room + HEIGHT.overhang - envelopes.length * HEIGHT.envelope;
    const reserved = labeled.includes(node) && spare >= HEIGHT.label ? HEIGHT.label : 0;
    const overhang = isNarrow ? HEIGHT.overhang / 2 : 0;
    const maxHeight = Math.max(HEIGHT.envelope, (room + overhang - reserved) / envelopes.length);
    const fits = (/** @type {Size} */ { width, height }) => width <= maxWidth && height < maxHeight;
    // An arc leaves an envelope the whole width of the gutter.
    if (isNarrow && envelopes.some(({ forms }) => (forms.find(fits) ?? DOT) === DOT)) return false;
    const items = [
      ...own.map(({ id, forms }) => ({ key: id, form: forms.find(fits) ?? forms[forms.length - 1] })),
      ...lines.map((key) => ({ key, form: { width: maxWidth, height: HEIGHT.line - 1 } })),
    ];
    const free = row.height - items.reduce((sum, { form }) => sum + form.height + 1, 0) * scale;
    // The middle of a hub's row belongs to the trail.
    const isLow = reserved > 0 || (own.length === 0 && labeled.length > 0);
    let y = row.y + (isLow ? Math.max(reserved * scale, free) : free / 2);
    for (const { key, form } of items) {
      const box = { x: edge + spacing.inset * scale, y, width: form.width * scale, height: form.height * scale };
      const taken = [...obstacles, ...Object.values(places).map((each) => each.box)];
      if (taken.some((each) => overlap(each, box))) return false;
      places[key] = { form, box };
      y += box.height + scale;
    }
    return spare >= 0;
  }

  if (!Object.entries(boxes).every(stack)) return new Map();
  return new Map(
    messages.map((message) => {
      const { form, box } = places[message.id];
      const hubLine = places[trunkOf(message)].box;
      const levels = (message.reply ? [box, hubLine] : [hubLine, box]).map(({ y, height }) => y + height / 2);
      const x = edge + (gutter - spacing.trunk * (trunks.indexOf(trunkOf(message)) + 0.5)) * scale;
      const placement = { form, box, track: [box, box].map(centerOf), side: 0, at: 0, progress: 0, reduced: false };
      return [message.id, { ...placement, hubLine, route: routeVia(edge, x, levels, spacing.trunk * scale) }];
    }),
  );
}

/**
 * Returns the forms of a docked envelope, best first.
 * @param {Flight} flight
 * @param {Model} model
 * @param {boolean} isNarrow Whether the gutter is narrow. A lesson's request then prefers its arc to losing its name.
 */
function dockedForms(flight, model, isNarrow) {
  const { message } = flight;
  const { named, brief, withNoun } = formsOf(flight, model, '');
  if (named.length === 0) return needsNouns(model) ? withNoun : brief;
  if (message.reply) return [...named, ...withNoun];
  const contents = message.entries?.length ? brief.slice(0, 1) : [];
  const word = label('word', messageLabel(message, model.protocol));
  return [...named, ...contents, envelope([word]), ...(model.lesson && isNarrow ? [] : brief)];
}

/**
 * Docks the messages among which the user chooses. They take the trail's space, and if necessary, replies become dots.
 * @param {Resting[]} messages
 * @param {Rows} rows
 * @param {Box[]} obstacles
 * @returns {Map<number, Dock>}
 */
function dockForChoosing(messages, rows, obstacles) {
  // On its arc, a reply already starts level with its sender.
  if (messages.filter(hasEnvelope).every(({ reply }) => reply)) return new Map();
  const docks = dockMessages(messages, rows, [], obstacles);
  if (docks.size > 0) return docks;
  const reduced = messages.map((each) => (each.reply ? { ...each, forms: [DOT] } : each));
  return dockMessages(reduced, rows, [], obstacles);
}

/**
 * Docks the messages of a lesson's step, and those of a paused run in a narrow gutter, where arcs cannot be told apart.
 * One that a wall will stop keeps its arc, which ends there.
 * @param {Flight[]} flights
 * @param {Model} model
 * @param {import('../layout.js').Layout} layout
 * @param {Box[]} obstacles
 * @param {(flight: Flight) => boolean} isDot
 * @returns {Map<number, Dock>}
 */
export function dockFlights(flights, model, layout, obstacles, isDot) {
  const { lesson, trail } = model;
  if (!trail || layout.arrangement !== 'rows') return new Map();
  const { isNarrow } = gutterOf(layout);
  if (!lesson && (!isNarrow || model.playing || model.past)) return new Map();
  const resting = flights.flatMap((flight) => {
    const { id, from, to, reply, lost } = flight.message;
    if (flight.fade > 0 || lost === 'cut' || from === to || trail.receded.includes(id)) return [];
    return { id, from, to, reply, forms: isDot(flight) ? [DOT] : [...dockedForms(flight, model, isNarrow), DOT] };
  });
  if (!lesson) return dockForChoosing(resting, layout, obstacles);
  const labeled = trail.exchanges.map(({ peer }) => peer);
  return dockMessages(resting, layout, labeled, obstacles);
}
