/**
 * Greedy label placement. In priority order, each label takes its first free candidate position. A label with no free
 * position is hidden.
 */

/** @typedef {{x: number, y: number, width: number, height: number}} Box The top left corner and the size, px. */

/**
 * @typedef {object} Label
 * @property {string|number} id
 * @property {number} weight Priority. Higher weights are placed first, and list order breaks ties.
 * @property {Box[]} candidates Candidate positions, best first.
 * @property {number} [previous] Index of the position used in the previous frame. It is reused if still free, to avoid
 *   flicker.
 */

/**
 * @param {Box} a
 * @param {Box} b
 * @returns {boolean} Whether the two boxes overlap.
 */
export function overlap(a, b) {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/**
 * @param {Box} a
 * @param {Box} b
 * @returns {number} The area of the boxes' intersection, px².
 */
export function sharedArea(a, b) {
  const wide = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const high = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return wide > 0 && high > 0 ? wide * high : 0;
}

/**
 * @param {Label[]} labels
 * @param {Box[]} taken The areas that no label may cover.
 * @param {Box} [bounds] The area that all labels must stay within.
 * @returns {Map<string|number, number>} The index of the chosen position, by label id. Hidden labels are omitted.
 */
export function placeLabels(labels, taken, bounds) {
  const covered = [...taken];
  /** @type {Map<string|number, number>} */
  const shown = new Map();
  const order = labels.map((label, i) => ({ label, i }));
  order.sort((a, b) => b.label.weight - a.label.weight || a.i - b.i);
  for (const { label } of order) {
    const previous = label.previous ?? -1;
    const tries =
      previous >= 0 && previous < label.candidates.length
        ? [previous, ...label.candidates.keys()]
        : label.candidates.keys();
    for (const index of tries) {
      const box = label.candidates[index];
      if (bounds && !isInside(box, bounds)) continue;
      if (covered.some((each) => overlap(box, each))) continue;
      covered.push(box);
      shown.set(label.id, index);
      break;
    }
  }
  return shown;
}

/**
 * Returns whether a box lies entirely within the bounds.
 * @param {Box} box
 * @param {Box} bounds
 */
function isInside(box, bounds) {
  return (
    box.x >= bounds.x &&
    box.y >= bounds.y &&
    box.x + box.width <= bounds.x + bounds.width &&
    box.y + box.height <= bounds.y + bounds.height
  );
}

/** Full-width characters: Chinese, Japanese and Korean scripts and their punctuation. */
const FULL_WIDTH = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/g;

/**
 * @param {string} text
 * @param {number} size The font size, px.
 * @param {boolean} [mono] Whether the font is monospaced.
 * @returns {number} The estimated text width, px; accurate enough for collision checks.
 */
export function textWidth(text, size, mono = false) {
  const fullWidth = text.match(FULL_WIDTH)?.length ?? 0;
  return (fullWidth + (text.length - fullWidth) * (mono ? 0.61 : 0.56)) * size;
}

/** @param {Box} box @returns {{x: number, y: number}} The center of the box. */
export const centerOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/**
 * @param {{x: number, y: number}} point
 * @param {Box} box
 * @returns {number} The distance from the point to the box; negative inside it.
 */
export function distanceToBox(point, { x, y, width, height }) {
  const dx = Math.max(x - point.x, point.x - x - width);
  const dy = Math.max(y - point.y, point.y - y - height);
  return dx > 0 && dy > 0 ? Math.hypot(dx, dy) : Math.max(dx, dy);
}
