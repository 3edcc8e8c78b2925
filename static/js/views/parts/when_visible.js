/**
 * Skips updates for hidden views and refreshes them when they reappear. Also has helpers for reduced motion and font
 * scaling.
 *
 * @module views/parts/when_visible
 */

import { style } from '../../lib/dom.js';

/** @typedef {import('../../types.js').Model} Model */

/** The DOM event fired when a panel becomes visible again. */
export const SHOWN = 'raftviz:shown';

/**
 * @param {HTMLElement} root The panel. It is not updated while it has the attribute `hidden`.
 * @param {(model: Model) => void} draw Must diff against its own last render, not the previous frame.
 * @returns {import('../../types.js').ViewPart}
 */
export function whenVisible(root, draw) {
  /** @type {Model|null} */
  let latest = null;
  root.addEventListener(SHOWN, () => {
    if (latest && !root.hidden) draw(latest);
  });
  return {
    update(model) {
      latest = model;
      if (!root.hidden) draw(model);
    },
  };
}

/** @type {MediaQueryList|null} */
let still = null;

/** @returns {boolean} Whether the user prefers reduced motion. */
export function prefersLessMotion() {
  still ??= matchMedia('(prefers-reduced-motion: reduce)');
  return still.matches;
}

/**
 * Font scale in projector mode, on regular and small screens. Matches css/tokens.css.
 */
const PROJECTOR = Object.freeze({ usual: 1.5, small: 1.25 });

/** @type {MediaQueryList|null} */
let small = null;

/** @returns {number} The font scale of projector mode; 1 if it is off. */
function projected() {
  if (!document.documentElement.hasAttribute('data-projector')) return 1;
  small ??= matchMedia('(width <= 1400px), (height <= 800px)');
  return small.matches ? PROJECTOR.small : PROJECTOR.usual;
}

/** The user's font scale. It is measured only once, because measuring forces a layout. @type {number|null} */
let own = null;

/** @returns {number} The page's font size relative to the 16 px default. */
export function typeScale() {
  const factor = projected();
  own ??= (parseFloat(getComputedStyle(document.documentElement).fontSize) || 16) / 16 / factor;
  return own * factor;
}

/** Minimum size at which each of two side-by-side stages keeps the normal font size, px. */
const AMPLE = Object.freeze({ width: 530, height: 330 });

/** Minimum font scale. */
const LEAST = 0.8;

/** Width-to-height ratio above which a stage counts as wide. */
const WIDE = 1.4;

/** Minimum font sizes at normal scale, px: on the stage, and inside a small node. */
const TYPE = Object.freeze({ least: 12, node: 9 });

/** Minimum text size in projector mode as a fraction of the window height, so that it is legible from the back row. */
const LAST_ROW = 0.025;

/**
 * Computes a stage's size and font scale, and exposes the scale to CSS as `--k`. When two stages share the space, text
 * shrinks as needed to fit roles and labels.
 * @param {HTMLElement} stage
 * @param {number} width px.
 * @param {number} height px.
 * @returns {{width: number, height: number, scale: number, least: number}} `scale` is the font scale factor, and
 *   `least` the minimum font size in px.
 */
export function stageSize(stage, width, height) {
  const page = document.documentElement;
  const far = page.hasAttribute('data-projector');
  const usual = far ? Math.max(typeScale(), (innerHeight * LAST_ROW) / TYPE.least) : typeScale();
  const fits = Math.min(height / AMPLE.height, width > height * WIDE ? width / AMPLE.width : Infinity);
  const shares = page.hasAttribute('data-compare') && !far;
  const scale = shares ? Math.max(Math.min(usual, LEAST), Math.min(usual, fits)) : usual;
  style(stage, '--k', scale);
  const whole = { width: Math.round(width), height: Math.round(height) };
  return { ...whole, scale, least: scale * (far ? TYPE.least : TYPE.node) };
}
