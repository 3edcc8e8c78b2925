/**
 * Draws large numbers of messages on one canvas, because animating an element for each would be too slow. The elements
 * remain as pointer targets but are updated only a few times per second.
 *
 * @module views/stage/message_canvas
 */

import { shapeOf, traceShape } from '../../geometry/message_shapes.js';
import { isQuiet } from '../../geometry/message_weight.js';
import { hide, html, style, toggle } from '../../lib/dom.js';
import { canvasColors, messageColor } from '../parts/canvas_colors.js';
import { messagePositions } from './message_positions.js';

/** @typedef {import('../../types.js').Flight} Flight */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../parts/canvas_colors.js').CanvasColors} CanvasColors */

/** The canvas is used above `from` messages, until their number drops to `until`. */
const CANVAS_THRESHOLD = Object.freeze({ from: 80, until: 60 });

/**
 * Frames between element updates during playback: by default, and while the pointer moves over the stage.
 */
const UPDATE_INTERVAL = Object.freeze({ normal: 40, pointed: 6 });

/** Size and opacity of a heartbeat, relative to other messages. */
const QUIET = Object.freeze({ size: 0.65, opacity: 0.75 });

/** @typedef {import('../../geometry/message_shapes.js').Shape|'cross'} Shape */

/**
 * Draws a message's marker, or a cross, at the canvas origin.
 * @param {import('../../types.js').Canvas2D} context A context whose origin is the shape's center.
 * @param {Shape} shape
 * @param {string} color
 * @param {string} fill
 */
function paintDot(context, shape, color, fill) {
  Object.assign(context, {
    strokeStyle: color,
    fillStyle: fill,
    lineWidth: 2.5,
    lineCap: 'round',
    lineJoin: 'round',
  });
  context.beginPath();
  if (shape === 'cross') {
    context.moveTo(-5, -5);
    context.lineTo(5, 5);
    context.moveTo(5, -5);
    context.lineTo(-5, 5);
  } else {
    traceShape(context, shape, 0, 0, 4.5);
    context.fill();
  }
  context.stroke();
}

/** @type {{colors: CanvasColors, pixelRatio: number, sprites: Map<string, ImageBitmap>}|null} */
let spriteCache = null;

/**
 * Returns a function that renders each message shape once and caches the bitmap.
 * @param {CanvasColors} colors
 * @param {number} scale
 * @returns {(color: keyof CanvasColors, shape: Shape, hollow?: boolean) => ImageBitmap}
 */
function createSpriteFactory(colors, scale) {
  const pixelRatio = window.devicePixelRatio * scale;
  if (spriteCache?.colors !== colors || spriteCache.pixelRatio !== pixelRatio)
    spriteCache = { colors, pixelRatio, sprites: new Map() };
  const { sprites } = spriteCache;
  return (color, shape, hollow = false) => {
    const key = `${color} ${shape} ${hollow}`;
    const cached = sprites.get(key);
    if (cached) return cached;
    const size = Math.ceil(16 * pixelRatio);
    const offscreen = new OffscreenCanvas(size, size);
    const context = offscreen.getContext('2d');
    context?.setTransform(pixelRatio, 0, 0, pixelRatio, 8 * pixelRatio, 8 * pixelRatio);
    if (context) paintDot(context, shape, colors[color], hollow ? colors.card : colors[color]);
    const sprite = offscreen.transferToImageBitmap();
    sprites.set(key, sprite);
    return sprite;
  };
}

/** @typedef {ReturnType<typeof createMessageCanvas>} MessageCanvas */

/**
 * Creates the canvas that draws in-flight messages when there are too many to animate as elements.
 * @param {HTMLElement} layer The layer with the elements of the messages.
 */
export function createMessageCanvas(layer) {
  const canvas = html('canvas', { class: 'message-crowd', 'aria-hidden': 'true' });
  const context = canvas.getContext('2d');
  layer.before(canvas);
  let crowded = false;
  let frame = 0;
  let moved = false;
  layer.parentElement?.addEventListener(
    'pointermove',
    () => {
      moved = true;
    },
    { passive: true },
  );

  /** @param {Layout} layout */
  function fit({ width, height }) {
    const pixelRatio = window.devicePixelRatio;
    const across = Math.round(width * pixelRatio);
    const down = Math.round(height * pixelRatio);
    if (canvas.width !== across || canvas.height !== down) Object.assign(canvas, { width: across, height: down });
    style(canvas, 'width', `${width}px`);
    style(canvas, 'height', `${height}px`);
    context?.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    context?.clearRect(0, 0, width, height);
  }

  /** @param {Model} model @param {Layout} layout */
  function paint({ flights, theme }, layout) {
    if (!context) return;
    fit(layout);
    const dot = createSpriteFactory(canvasColors(layer, theme), layout.scale);
    const half = 8 * layout.scale;
    const positions = messagePositions(flights, layout);
    const quiet = flights.filter(({ message, fade }) => fade === 0 && isQuiet(message));
    for (const { id, message } of quiet) {
      const position = positions.get(id);
      if (!position) continue;
      context.globalAlpha = QUIET.opacity;
      const r = half * QUIET.size;
      context.drawImage(dot('accent', 'dot', message.reply), position.x - r, position.y - r, 2 * r, 2 * r);
    }
    for (const { id, message, fade } of flights) {
      const position = positions.get(id);
      if (!position || (fade === 0 && isQuiet(message))) continue;
      context.globalAlpha = fade > 0 ? Math.max(0, 1 - fade ** 2) : 1;
      const sprite =
        fade > 0 ? dot('danger', 'cross') : dot(messageColor(message), shapeOf(message.type), message.reply);
      context.drawImage(sprite, position.x - half, position.y - half, 2 * half, 2 * half);
    }
    context.globalAlpha = 1;
  }

  return {
    /**
     * @param {Model} model
     * @param {Layout} layout
     * @returns {'alone'|'follow'|'wait'} `alone` if only the elements draw the messages. Otherwise the canvas does, and
     *   the elements are either updated in this frame (`follow`) or not (`wait`).
     */
    draw(model, layout) {
      crowded = model.flights.length > (crowded ? CANVAS_THRESHOLD.until : CANVAS_THRESHOLD.from);
      toggle(layer, 'crowded', crowded);
      hide(canvas, !crowded);
      if (!crowded) return 'alone';
      paint(model, layout);
      frame += 1;
      if (model.playing && frame % (moved ? UPDATE_INTERVAL.pointed : UPDATE_INTERVAL.normal) !== 0) return 'wait';
      moved = false;
      return 'follow';
    },
  };
}
