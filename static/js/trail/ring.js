/** Lays out a trail's exchanges in a ring, where each message keeps the lane that it flew in. */

import { placeMessages, routeUpTo } from '../geometry/message_placement.js';
import { distance } from '../geometry/message_path.js';
import { routePath } from '../geometry/routes.js';
import { stopFraction } from '../geometry/wall.js';
import { headPath } from '../views/stage/message_arrows.js';
import { labelForms } from './labels.js';
import { HEAD, drawnLegs, isAtWall } from './sketch.js';

/** @import { Form } from '../views/stage/envelopes.js' */
/** @import { Leg } from './exchanges.js' */
/** @import { Spoke } from './selection.js' */
/** @import { Sketch, Space } from './sketch.js' */

/** The last resort of a label. @type {Form} */
const NO_LABEL = Object.freeze({ width: 0, height: 0, items: [] });

/** How far along its lane a lost message stops without a wall: at a node that is down, or on the way. */
const STOP = Object.freeze({ crash: 0.9, other: 0.6 });

/** Where a label would like to be on its arrow, from the hub. Near the hub, the arrows converge. */
const LABEL_POSITION = 0.7;

/** @param {Leg} leg @param {Space} space @returns {import('../geometry/routes.js').Route} The path that a message took. */
function pathOf(leg, { layout, wall }) {
  const whole = layout.route(leg.message.from, leg.message.to);
  if (leg.fate !== 'lost') return whole;
  if (wall && isAtWall(leg, wall)) return routeUpTo(whole, stopFraction(whole, wall, layout.scale));
  return routeUpTo(whole, leg.why === 'crash' ? STOP.crash : STOP.other);
}

/** @param {Spoke} exchange @param {Space} space @returns {Sketch} */
function sketchArrows(exchange, space) {
  /** @type {Sketch} */
  const sketch = { exchange, line: '', heads: '', crosses: [], label: null };
  const head = HEAD * space.scale;
  for (const leg of drawnLegs(exchange)) {
    const route = pathOf(leg, space);
    if (leg.fate === 'lost') {
      sketch.line += routePath(route);
      sketch.crosses.push(route.end);
    } else {
      // A wide line would blunt the arrowhead's tip.
      sketch.line += routePath(routeUpTo(route, 1 - Math.min(0.3, (0.7 * head) / distance(route.start, route.end))));
      sketch.heads += headPath(route, head);
    }
  }
  return sketch;
}

/**
 * @param {Spoke[]} exchanges
 * @param {import('./labels.js').Vocabulary} vocabulary
 * @param {Space} space
 * @returns {Sketch[]}
 */
export function sketchInRing(exchanges, vocabulary, space) {
  const { layout, scale, obstacles } = space;
  const sketches = exchanges.map((each) => sketchArrows(each, space));
  const travelers = exchanges.map((exchange, id) => {
    const [first, second] = drawnLegs(exchange);
    const { from, to } = first.message;
    // A copy, because tracks are cached by route and these have other obstacles than the envelopes.
    const route = { ...(second ? layout.link(from, to) : pathOf(first, space)) };
    const progress = from === exchange.hub ? LABEL_POSITION : 1 - LABEL_POSITION;
    return { id, route, progress, priority: 0, forms: [...labelForms(exchange, vocabulary), NO_LABEL] };
  });
  const crosses = sketches
    .flatMap((each) => each.crosses)
    .map(({ x, y }) => ({ x: x - 6 * scale, y: y - 6 * scale, width: 12 * scale, height: 12 * scale }));
  const stage = { width: layout.width, height: layout.height, obstacles: layout.obstacles, scale };
  for (const [id, { form, box }] of placeMessages(travelers, stage, [...obstacles, ...crosses])) {
    if (form !== NO_LABEL) sketches[id].label = { form: /** @type {Form} */ (form), box };
  }
  return sketches;
}
