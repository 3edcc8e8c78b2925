/** Recognizes overlays: the pages that a slide tool writes for one slide, each of which adds to the one before. */

/**
 * @typedef {object} PageSample
 * @property {string} text
 * @property {string} [label] The page's label in the PDF. Beamer gives all overlays of a slide the same one.
 * @property {Uint8ClampedArray} pixels The thumbnail, as RGBA.
 */

/** The largest difference in a color channel that still counts as the same color. */
const TOLERANCE = 24;

/** Returns whether a text has all the lines of another. @param {string} earlier @param {string} later */
function keepsText(earlier, later) {
  const kept = later.replace(/\s/g, '');
  return earlier !== '' && earlier.split('\n').every((line) => kept.includes(line.replace(/\s/g, '')));
}

/** Returns the offset of a pixel that has the most frequent color. @param {Uint8ClampedArray} pixels */
function findBackground(pixels) {
  const colors = new Uint32Array(pixels.buffer);
  const counts = new Map();
  for (const color of colors) counts.set(color, (counts.get(color) ?? 0) + 1);
  const [commonest] = [...counts].reduce((best, each) => (each[1] > best[1] ? each : best));
  return 4 * colors.indexOf(commonest);
}

/**
 * Returns whether a picture differs from an earlier one only where that one is blank.
 * @param {Uint8ClampedArray} earlier
 * @param {Uint8ClampedArray} later
 */
function keepsPicture(earlier, later) {
  if (earlier.length !== later.length) return false;
  const background = findBackground(earlier);
  /** @param {number} offset @param {Uint8ClampedArray} other @param {number} otherOffset */
  const differs = (offset, other, otherOffset) =>
    [0, 1, 2].some((channel) => Math.abs(earlier[offset + channel] - other[otherOffset + channel]) > TOLERANCE);
  for (let offset = 0; offset < earlier.length; offset += 4) {
    if (differs(offset, later, offset) && differs(offset, earlier, background)) return false;
  }
  return true;
}

/**
 * Returns whether a page only adds to the one before it, so that a reader can skip that one. Text alone cannot tell:
 * two slides may have the same title, and different figures.
 * @param {PageSample} earlier
 * @param {PageSample} later
 */
export function continuesPage(earlier, later) {
  if (!keepsText(earlier.text, later.text)) return false;
  return (Boolean(earlier.label) && earlier.label === later.label) || keepsPicture(earlier.pixels, later.pixels);
}
