/** Draws all the messages of a stage: those in flight, the lanes beside rows, and the trail of a ring. */

import { createLanes } from './lanes/lanes.js';
import { createMessages } from './messages/messages.js';
import { createWallStops } from './wall.js';

/** @import { Model } from '../types.js' */
/** @import { Box } from './geometry/labels.js' */
/** @import { Trail } from './trail/trail.js' */

/**
 * @typedef {object} Surroundings What the rest of the stage has drawn.
 * @property {import('./layout.js').Layout} layout
 * @property {import('./sides.js').Partition} partition
 * @property {Box[]} obstacles What no label may cover.
 * @property {Box[]} marks The crosses and notes of faulty links.
 * @property {import('./messages/entry_transfers.js').CellAt} cellAt
 */

const noop = () => {};

/**
 * Creates the parts that draw messages.
 * @param {SVGGElement} trailLayer
 * @param {HTMLElement} air The layer of the messages in flight.
 * @param {import('./composition.js').Interaction} [interaction]
 */
export function createTraffic(trailLayer, air, interaction) {
  const { onMessage = noop, onPoint = noop } = interaction ?? {};
  const messages = createMessages(air, onMessage, onPoint, interaction?.createCanvas?.(air));
  const drawLanes = createLanes(air, interaction?.onMessage);
  const stops = createWallStops();
  /** Created by the first trail, whose code loads late. @type {ReturnType<Trail['createLayer']>|undefined} */
  let drawTrail;

  /**
   * @param {Model} model
   * @param {Surroundings} surroundings
   * @returns {import('./lanes/lanes.js').Lanes|null} What the lanes show; null beside a ring.
   */
  function draw(model, { layout, partition, obstacles, marks, cellAt }) {
    const { wall } = partition;
    const lanes = drawLanes(model, { layout, wall, marks });
    const taken = [...obstacles, ...(lanes?.boxes ?? [])];
    const drawMessages = () =>
      messages.update(stops(model, wall, layout), layout, taken, cellAt, partition.boxes, lanes);
    function placeEnvelopes() {
      drawMessages();
      return messages.envelopes();
    }
    drawTrail ??= model.trail?.createLayer(trailLayer, air, Boolean(interaction));
    if (drawTrail) taken.push(...drawTrail(model, { layout, wall, obstacles: taken, placeEnvelopes }));
    drawMessages();
    return lanes;
  }

  return { draw, at: messages.at };
}
