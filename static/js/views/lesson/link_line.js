/** Routes the dotted line from a linked word in the lesson text to its object on the stage. */

/** @typedef {{left: number, top: number, right: number, bottom: number}} Rect */

/** How far the line may run inside the card that holds its object, px. This covers only the card's padding. */
const MAX_INSET = 28;

/** The shortest horizontal distance that is worth a line, px. */
const MIN_LENGTH = 16;

/** The number of points at which the curve is tested against the cards. */
const SAMPLES = 40;

/**
 * Returns the SVG path of an S-shaped curve from a point to the left edge of an object; null if it would cross a card.
 * @param {{x: number, y: number}} from
 * @param {Rect} object
 * @param {Rect[]} cards
 * @returns {string|null}
 */
export function linkLine(from, object, cards) {
  const end = { x: object.left, y: (object.top + object.bottom) / 2 };
  /** @param {number} x @param {number} y */
  const cardAt = (x, y) => cards.find((card) => x > card.left && x < card.right && y > card.top && y < card.bottom);
  // The curve levels out before it enters the object's own card.
  const level = cardAt(end.x, end.y)?.left ?? end.x;
  if (end.x - level > MAX_INSET || level - from.x < MIN_LENGTH) return null;
  const middle = (from.x + level) / 2;
  for (let i = 1; i < SAMPLES; i += 1) {
    const t = i / SAMPLES;
    const x = (1 - t) ** 3 * from.x + 3 * t * (1 - t) * middle + t ** 3 * level;
    if (cardAt(x, from.y + (end.y - from.y) * t * t * (3 - 2 * t))) return null;
  }
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${end.y} ${level} ${end.y}H${end.x}`;
}
