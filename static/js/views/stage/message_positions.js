/**
 * Computes the positions of in-flight messages on the stage.
 *
 * @module views/stage/message_positions
 */

import { laneBetween, pointOnLane, lateralOffsets } from '../../geometry/message_path.js';
import { isQuiet } from '../../geometry/message_weight.js';

/** @typedef {import('../../types.js').Flight} Flight */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../geometry/message_path.js').Lane} Lane */

/** Message sizes, px. Heartbeats are smaller than other messages. */
const SIZE = Object.freeze({ normal: 14, quiet: 9 });

/**
 * @typedef {object} MessagePosition
 * @property {Lane} lane
 * @property {number} fraction Progress along the lane, from 0 to 1.
 * @property {{x: number, y: number}} offset Sideways offset from the lane, px.
 * @property {number} x
 * @property {number} y
 */

/** Cached lanes of the most recent layout, by sender and receiver. */
let laneCache = { layout: /** @type {Layout|null} */ (null), lanes: /** @type {Map<string, Lane|null>} */ (new Map()) };

/**
 * @param {Layout} layout
 * @param {string} from
 * @param {string} to
 * @returns {Lane|null} The lane between two nodes; null if either is not on the stage.
 */
function laneOf(layout, from, to) {
  if (laneCache.layout !== layout) laneCache = { layout, lanes: new Map() };
  const key = `${from}>${to}`;
  let lane = laneCache.lanes.get(key);
  if (lane === undefined) {
    const { [from]: start, [to]: end } = layout.ring.positions;
    lane = start && end ? laneBetween(start, end, layout.gap, layout.lane) : null;
    laneCache.lanes.set(key, lane);
  }
  return lane;
}

const ZERO_OFFSET = Object.freeze({ x: 0, y: 0 });

/**
 * @param {readonly Flight[]} flights
 * @param {Layout} layout
 * @returns {Map<number, MessagePosition>} The position of each in-flight message, by message id.
 */
export function messagePositions(flights, layout) {
  /** @type {Map<number, MessagePosition>} */
  const positions = new Map();
  /** @type {Map<Lane, Flight[]>} */
  const byLane = new Map();
  for (const flight of flights) {
    const { id, message, fade, dies } = flight;
    const on = laneOf(layout, message.from, message.to);
    if (!on) continue;
    const fraction = fade > 0 && dies !== null ? dies : flight.fraction;
    positions.set(id, { lane: on, fraction, offset: ZERO_OFFSET, ...pointOnLane(on, fraction) });
    const others = byLane.get(on);
    if (others) others.push(flight);
    else byLane.set(on, [flight]);
  }
  for (const [on, group] of byLane) {
    if (group.length < 2) continue;
    const length = Math.hypot(on.x2 - on.x1, on.y2 - on.y1);
    group.sort((a, b) => a.id - b.id);
    const offsets = lateralOffsets(
      group.map(({ id, message }) => ({
        at: Number(positions.get(id)?.fraction) * length,
        size: (isQuiet(message) ? SIZE.quiet : SIZE.normal) * layout.scale,
      })),
    );
    group.forEach(({ id }, i) => {
      const position = positions.get(id);
      if (!position || offsets[i] === 0) return;
      position.offset = { x: -Math.sin(on.angle) * offsets[i], y: Math.cos(on.angle) * offsets[i] };
      position.x += position.offset.x;
      position.y += position.offset.y;
    });
  }
  return positions;
}
