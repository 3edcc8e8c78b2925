/** Rasterizes figures. An SVG image cannot load external resources, so the fonts are embedded first. */

import { isEmbedded } from '../../lib/fetching.js';

/** @import { Figure } from './figure.js' */

const FONTS = /** @type {const} */ ([
  ['Inter', '100 900'],
  ['JetBrains Mono', '100 800'],
]);

/** @param {Blob} blob @returns {Promise<string>} The blob as a data URL. */
function toDataUrl(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/** @param {string} svg @returns {Promise<HTMLImageElement>} The decoded image. */
async function loadSvgImage(svg) {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  const image = new Image();
  try {
    image.src = url;
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** @type {Promise<string>|null} */
let fontStylePromise = null;

/** @returns {Promise<string>} A style element that embeds the page's fonts; empty if they are not available. */
export function fontStyle() {
  // A page opened from disk cannot fetch neighboring files.
  if (isEmbedded('recording')) return Promise.resolve('');
  fontStylePromise ??= Promise.all(
    FONTS.map(async ([name, weights]) => {
      const { fontUrl } = await import('./font_urls.js');
      const response = await fetch(fontUrl(name));
      if (!response.ok) throw new Error(response.url);
      const source = `url(${await toDataUrl(await response.blob())}) format('woff2')`;
      return `@font-face{font-family:'${name}';font-weight:${weights};src:${source}}`;
    }),
  )
    .then(async (rules) => {
      const style = `<style>${rules.join('')}</style>`;
      // Safari draws the first image before its fonts are ready, so load a dummy image first.
      const samples = FONTS.map(([name]) => `<text y="9" font-family="${name}">a</text>`);
      await loadSvgImage(
        `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">${style}${samples.join('')}</svg>`,
      );
      return style;
    })
    .catch(() => '');
  return fontStylePromise;
}

/**
 * @param {Figure} figure
 * @returns {Promise<HTMLImageElement>} The decoded image of the figure, with fonts embedded.
 */
async function loadFigureImage({ svg }) {
  return loadSvgImage(svg.replace('<title', `${await fontStyle()}<title`));
}

/**
 * Rasterizes an SVG figure onto a canvas at the given scale, and returns the canvas.
 * @param {Figure} figure
 * @param {number} scale Output pixels per CSS pixel.
 * @param {HTMLCanvasElement} [canvas] A canvas to reuse.
 * @returns {Promise<HTMLCanvasElement>}
 */
export async function paintFigure(figure, scale, canvas = document.createElement('canvas')) {
  const image = await loadFigureImage(figure);
  const width = Math.round(figure.width * scale);
  const height = Math.round(figure.height * scale);
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (!context) throw new Error('no canvas');
  context.drawImage(image, 0, 0, width, height);
  return canvas;
}

/**
 * Rasterizes an SVG figure to a PNG file at the given scale.
 * @param {Figure} figure
 * @param {number} scale Output pixels per CSS pixel.
 * @returns {Promise<Blob>}
 */
export async function pngOf(figure, scale) {
  const canvas = await paintFigure(figure, scale);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no picture'))), 'image/png'),
  );
}
