/**
 * Positions a help card next to the page element it describes.
 *
 * @module geometry/card_position
 */

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {{width: number, height: number}} Size px. */

/** Gap between the card and its target element, px. */
const APART = 14;

/** Minimum distance from the card to the viewport edges, px. */
const EDGE = 12;

/**
 * @param {Box} target The element that the card explains.
 * @param {Size} card
 * @param {Size} room The viewport size.
 * @returns {{x: number, y: number}} The card's position: below, above, right or left of the target, whichever fits
 *   first. If none fits, the card covers the bottom of the target, leaving most of it visible.
 */
export function cardPlace(target, card, room) {
  const within = (/** @type {number} */ at, /** @type {number} */ size, /** @type {number} */ all) =>
    Math.max(EDGE, Math.min(all - size - EDGE, at));
  const x = within(target.x + target.width / 2 - card.width / 2, card.width, room.width);
  const y = within(target.y + target.height / 2 - card.height / 2, card.height, room.height);
  const below = target.y + target.height + APART;
  const above = target.y - card.height - APART;
  const right = target.x + target.width + APART;
  const left = target.x - card.width - APART;
  if (below + card.height + EDGE <= room.height) return { x, y: below };
  if (above >= EDGE) return { x, y: above };
  if (right + card.width + EDGE <= room.width) return { x: right, y };
  if (left >= EDGE) return { x: left, y };
  return { x, y: within(target.y + target.height - card.height - APART, card.height, room.height) };
}
