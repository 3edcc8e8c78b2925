/**
 * Chooses the color to put behind a transparent picture. A figure for dark slides has white text, which vanishes on
 * white although its colored shapes remain.
 *
 * Only strokes count: short horizontal runs of ink between transparent pixels, as in letters. A white box with a label
 * inside has none, and can be read on any color.
 */

/** The alpha, from 0 to 255, from which a pixel is ink. */
const MIN_ALPHA = 64;

/** The widest stroke, px. */
const MAX_STROKE = 24;

/** How many strokes may vanish. A chart's faint gridline counts as one, and a word as dozens. */
const MAX_LOST_STROKES = 16;

/**
 * The colors in order of preference, each with a test of whether ink of a brightness from 0 to 255 shows on it.
 * @type {Array<{color: string, shows: (brightness: number) => boolean}>}
 */
const BACKDROPS = [
  { color: 'white', shows: (brightness) => brightness < 200 },
  { color: 'black', shows: (brightness) => brightness > 70 },
];

/**
 * Counts the strokes that cannot be seen. Those that span the same columns count once.
 * @param {Pick<ImageData, 'data'|'width'|'height'>} pixels
 * @param {(brightness: number) => boolean} shows
 */
function countLostStrokes({ data, width, height }, shows) {
  const lost = new Set();
  for (let y = 0; y < height; y += 1) {
    let start = 0;
    let isSeen = false;
    for (let x = 0; x < width; x += 1) {
      const at = 4 * (y * width + x);
      if (data[at + 3] >= MIN_ALPHA) {
        isSeen ||= shows(0.3 * data[at] + 0.59 * data[at + 1] + 0.11 * data[at + 2]);
        continue;
      }
      const isStroke = start < x && x - start <= MAX_STROKE;
      if (isStroke && !isSeen) lost.add(`${start}-${x}`);
      start = x + 1;
      isSeen = false;
    }
  }
  return lost.size;
}

/**
 * Returns the color on which all of a picture's text can be read; undefined if it has both light and dark text.
 * @param {Pick<ImageData, 'data'|'width'|'height'>} pixels
 */
export const chooseBackdrop = (pixels) =>
  BACKDROPS.find(({ shows }) => countLostStrokes(pixels, shows) <= MAX_LOST_STROKES)?.color;
