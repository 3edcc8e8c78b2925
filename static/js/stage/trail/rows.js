/** Lays out a trail's exchanges beside rows. Arcs would tangle, so each hub has one trunk, with a label at each peer. */

import { overlap } from '../geometry/labels.js';
import { routePoint } from '../geometry/routes.js';
import { stopFraction } from '../geometry/wall.js';
import { t } from '../../lib/i18n.js';
import { headPath } from '../messages/message_arrows.js';
import { RANK } from './exchanges.js';
import { labelForms } from './labels.js';
import { HEAD, drawnLegs, gutterOf, isAtWall } from './sketch.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Form } from '../messages/envelopes.js' */
/** @import { Spoke } from './selection.js' */
/** @import { Sketch, Space } from './sketch.js' */

/** The distances from the rows to the first trunk, on to the second, and on to the labels, px before scaling. */
const SPACING = Object.freeze({ wide: { first: 18, next: 8, label: 7 }, narrow: { first: 12, next: 5, label: 3 } });

/** The radius of a trunk's bend, px before scaling. */
const BEND = 5;

/** The vertical distance between the branches of two trunks at one row, px before scaling. */
const BRANCH_GAP = 14;

/** How much of a label's padding may lie outside its place, px before scaling. */
const PADDING = 4;

/**
 * @param {Spoke} exchange
 * @param {number} x The position of its trunk.
 * @param {(id: string) => number} levelOf Returns the height at which the trunk meets a row.
 * @param {Space} space
 * @returns {Sketch}
 */
function sketchBranches(exchange, x, levelOf, { layout, wall, scale }) {
  /** @type {Sketch} */
  const sketch = { exchange, line: '', heads: '', crosses: [], label: null };
  const edge = layout.obstacles[0].x + layout.obstacles[0].width;
  const [bend, tip, dot] = [BEND * scale, edge + 0.7 * HEAD * scale, 3 * scale];
  // On a shared trunk, heads at both ends would hide who asked. The label tells the reply.
  const [leg, reply] = drawnLegs(exchange);
  const { from, to } = leg.message;
  const [y0, y1] = [levelOf(from), levelOf(to)];
  const turn = Math.sign(y1 - y0) * bend;
  sketch.line = `M${edge} ${y0}H${x - bend}Q${x} ${y0} ${x} ${y0 + turn}`;
  sketch.heads = `M${edge} ${y0}a${dot} ${dot} 0 0 0 ${2 * dot} 0a${dot} ${dot} 0 0 0 ${-2 * dot} 0`;
  if (wall && isAtWall(leg, wall)) {
    // Each route meets the wall at its own height. With the longest for all, their crosses coincide.
    const route = layout.route(from, layout.order[y1 > y0 ? layout.order.length - 1 : 0]);
    const { y } = routePoint(route, stopFraction(route, wall, layout.scale));
    sketch.line += `V${y}`;
    sketch.crosses.push({ x, y });
  } else if (leg.fate === 'lost' && to === exchange.hub) {
    // A cross at the hub would seem to concern all its exchanges.
    sketch.crosses.push({ x, y: y0 + 2 * turn });
  } else {
    sketch.line += `V${y1 - turn}Q${x} ${y1} ${x - bend} ${y1}H${tip}`;
    const [start, end] = [
      { x, y: y1 },
      { x: edge + 1, y: y1 },
    ];
    if (leg.fate === 'lost') sketch.crosses.push({ x: tip, y: y1 });
    else sketch.heads += headPath({ start, control: start, end }, HEAD * scale);
  }
  if (reply?.fate === 'lost') sketch.crosses.push({ x: tip, y: levelOf(exchange.peer) - 2.4 * turn });
  return sketch;
}

/**
 * Returns the largest form that fits at the left of a place, with its box; null if none does.
 * @param {Form[]} forms
 * @param {Box} place
 * @param {Space} space
 * @returns {Sketch['label']}
 */
function fitLabel(forms, place, { obstacles, scale }) {
  const slack = 2 * PADDING * scale;
  for (const form of forms) {
    const [width, height] = [form.width * scale - slack, form.height * scale - slack];
    const box = { x: place.x, y: place.y + (place.height - height) / 2, width, height };
    if (
      width <= place.width &&
      height <= place.height &&
      !obstacles.some((each) => overlap(each, { ...box, width: width + slack }))
    )
      return { form, box };
  }
  return null;
}

/**
 * @param {Spoke[]} exchanges
 * @param {import('../../types.js').Model} model
 * @param {Space} space
 * @returns {Sketch[]}
 */
export function sketchInRows(exchanges, model, space) {
  const { layout, wall, scale } = space;
  const hubs = [...new Set(exchanges.map(({ hub }) => hub))];
  const { edge, isNarrow } = gutterOf({ ...layout, scale });
  const spacing = isNarrow ? SPACING.narrow : SPACING.wide;
  const trunkOf = (/** @type {number} */ index) => edge + (spacing.first + spacing.next * index) * scale;
  const left = trunkOf(hubs.length - 1) + spacing.label * scale;
  // The requests that a wall stopped share one label, next to their sender. Beside a sender whose other requests
  // arrived, that label would mislead.
  const isStopped = (/** @type {Spoke} */ { request }) => isAtWall(request, wall);
  const rowOf = (/** @type {Spoke} */ each) => (isStopped(each) ? each.request.message.from : each.peer);
  const labeled = exchanges.filter((each) => {
    const sent = exchanges.filter(({ request }) => request.message.from === each.request.message.from);
    return !isStopped(each) || (each === sent[0] && sent.every(isStopped));
  });
  /** Names the other end of an exchange, if a label's position does not tell it. @param {Spoke} exchange */
  function otherEndOf(exchange) {
    const { from, to } = exchange.request.message;
    if (!isStopped(exchange) && hubs.length === 1) return '';
    if (!isStopped(exchange)) return from === exchange.hub ? t('trail.from', { from }) : t('trail.to', { to });
    const count = exchanges.filter(({ request }) => request.message.from === from).length;
    return count > 1 ? t('trail.to.several', { count }) : t('trail.to', { to });
  }
  const { docked, onRoutes } = space.placeEnvelopes();
  const right = docked.length > 0 ? Math.max(...docked.map(({ x, width }) => x + width)) : layout.width - 2 * scale;
  // A message on an arc gives way only to labels that the text mentions. A moment mentions all its exchanges.
  const isMentioned = !model.lesson || exchanges.some(({ rank }) => rank === RANK.linked);
  const remaining = { ...space, obstacles: [...space.obstacles, ...docked, ...(isMentioned ? [] : onRoutes)] };
  return exchanges.map((exchange) => {
    const index = hubs.indexOf(exchange.hub);
    const offset = (index - (hubs.length - 1) / 2) * BRANCH_GAP * scale;
    const levelOf = (/** @type {string} */ id) => layout.boxes[id].y + layout.boxes[id].height / 2 + offset;
    const sketch = sketchBranches(exchange, trunkOf(index), levelOf, space);
    const id = rowOf(exchange);
    const mates = labeled.filter((other) => rowOf(other) === id);
    if (!mates.includes(exchange)) return sketch;
    const row = layout.boxes[id];
    const beside = docked.filter(({ y, height }) => y + height / 2 > row.y && y < row.y + row.height);
    const height = Math.min(row.height, ...beside.map(({ y }) => y - row.y)) / mates.length;
    const place = {
      x: left,
      y: row.y + height * mates.indexOf(exchange),
      width: right - left,
      height,
    };
    return { ...sketch, label: fitLabel(labelForms(exchange, model, otherEndOf(exchange)), place, remaining) };
  });
}
