/**
 * Where to place a card that explains an element of the page.
 *
 * @module geometry/card_position
 */

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {{width: number, height: number}} Size px. */

/** The distance from the card to its element, px. */
const APART = 14;

/** The smallest distance from the card to the edges of the window, px. */
const EDGE = 12;

/**
 * @param {Box} target The element that the card explains.
 * @param {Size} card
 * @param {Size} room The window.
 * @returns {{x: number, y: number}} Below the element, above it, or to its right or left, if there is space. Otherwise
 *   over its lower end, so that most of it can still be seen.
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
