/** Animates entries as they lift off the sender's log into an envelope, and as they land in the receiver's log. */

import { html, keyed } from '../../lib/dom.js';
import { moveAlong } from '../../ui/motion.js';
import { drawItem, picture } from './envelopes.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Flight, Model } from '../../types.js' */
/** @import { PlacedItem } from './envelopes.js' */
/** @typedef {(id: string, index: number) => Box|null} CellAt */
/** @typedef {{key: string, item: PlacedItem, scale: number, from: string, to: string, at: number}} Transfer */

/** The share of a flight that its entries take to lift off, and again to land. The envelope waits meanwhile. */
export const TRANSFER_SHARE = 0.22;

/** The number of events after a delivery that are searched for a change to the receiver's log. */
const LOOKAHEAD = 12;

/**
 * Returns whether the receiver writes to its log when the message arrives. Rejected and duplicate entries do not land.
 * @param {Flight} flight
 * @param {Pick<Model, 'event'>} model
 */
export function isStored({ endSeq, dies, message }, model) {
  if (endSeq === null || dies !== null) return false;
  for (let seq = endSeq + 1; seq <= endSeq + LOOKAHEAD; seq += 1) {
    const event = model.event(seq);
    if (!event || event.kind === 'message_delivered') break;
    if (event.changes.some(([path]) => path[0] === 'nodes' && path[1] === message.to && path[2] === 'log')) return true;
  }
  return false;
}

/** @param {number} x @param {number} y @param {number} zoom */
const transform = (x, y, zoom) => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) scale(${zoom.toFixed(2)})`;

/**
 * Returns the entries of a message that are currently between a log and the envelope.
 * @param {Flight} flight
 * @param {{form: import('./envelopes.js').Form, box: Box}} placement
 * @param {Model} model
 * @param {CellAt} cellAt
 * @returns {Transfer[]}
 */
export function transfersOf(flight, { form, box }, model, cellAt) {
  const { id, message, fade, dies } = flight;
  const progress = flight.fraction / (dies || 1);
  const isLifting = progress < TRANSFER_SHARE;
  if (fade > 0 || !(isLifting || (progress > 1 - TRANSFER_SHARE && isStored(flight, model)))) return [];
  const share = (isLifting ? progress : 1 - progress) / TRANSFER_SHARE;
  const scale = box.width / form.width;
  return form.items.flatMap((item) => {
    const cell = item.index === undefined ? null : cellAt(isLifting ? message.from : message.to, item.index);
    if (!cell) return [];
    const fit = Math.min(cell.width / item.width, cell.height / item.height) / scale;
    return {
      key: `${id} ${item.text} ${item.index} ${scale}`,
      item,
      scale,
      from: transform(cell.x + cell.width / 2, cell.y + cell.height / 2, Math.max(0.5, Math.min(1.4, fit))),
      to: transform(box.x + (item.x + item.width / 2) * scale, box.y + (item.y + item.height / 2) * scale, 1),
      at: share * share * (3 - 2 * share),
    };
  });
}

/**
 * Creates the layer of entries in transfer.
 * @param {HTMLElement} layer The layer of the messages.
 * @returns {(transfers: Transfer[]) => void}
 */
export function createEntryTransfers(layer) {
  const root = html('div', { class: 'message-transfers', 'aria-hidden': 'true' });
  layer.after(root);
  return keyed(
    root,
    (/** @type {Transfer} */ { key }) => key,
    ({ item, scale }) => html('div', {}, [picture(item, scale, [drawItem({ ...item, x: 0, y: 0 })])]),
    (element, { from, to, at }) => moveAlong(element, from, to, at),
  );
}
