/** Text for canvases, drawn from cached images. */

/** @typedef {{picture: HTMLCanvasElement, width: number, height: number}} TextSprite */

/** @type {Map<string, TextSprite>} */
const spriteCache = new Map();

/** Maximum number of cached text sprites. Each theme and font size needs its own. */
const MAX_SPRITES = 200;

/**
 * Renders text to a cached image. Setting the font on a visible canvas forces a style recalculation, which takes longer
 * than the rest of the frame.
 * @param {string} text
 * @param {number} weight
 * @param {number} fontSize The font size, px.
 * @param {string} color
 * @returns {TextSprite}
 */
export function textSprite(text, weight, fontSize, color) {
  const pixelRatio = window.devicePixelRatio;
  const key = [text, weight, fontSize, color, pixelRatio].join('|');
  const cached = spriteCache.get(key);
  if (cached) return cached;
  const picture = document.createElement('canvas');
  const context = picture.getContext('2d');
  const font = `${weight} ${fontSize}px 'Inter Variable', 'Inter Latin', sans-serif`;
  if (context) context.font = font;
  const width = Math.ceil(context?.measureText(text).width ?? 0);
  const height = Math.ceil(fontSize * 1.5);
  Object.assign(picture, { width: Math.max(1, Math.ceil(width * pixelRatio)), height: Math.ceil(height * pixelRatio) });
  if (context) {
    context.scale(pixelRatio, pixelRatio);
    Object.assign(context, { font, fillStyle: color, textBaseline: 'middle' });
    context.fillText(text, 0, height / 2);
  }
  const sprite = { picture, width, height };
  if (spriteCache.size >= MAX_SPRITES) spriteCache.clear();
  spriteCache.set(key, sprite);
  return sprite;
}

/**
 * Draws a prerendered image centered at (x, y).
 * @param {import('../../../types.js').Canvas2D} context
 * @param {TextSprite} sprite
 * @param {number} x The image's center.
 * @param {number} y The image's center.
 */
export function drawSprite(context, { picture, width, height }, x, y) {
  context.drawImage(picture, x - width / 2, y - height / 2, width, height);
}
