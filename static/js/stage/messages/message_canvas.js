/**
 * Draws large numbers of messages on one canvas, because animating an element for each would be too slow. The elements
 * remain as pointer targets but are updated only a few times per second.
 */

import { routePoint } from '../geometry/routes.js';
import { isQuiet } from '../../queries/cluster/message_weight.js';
import { hide, html, style, toggle } from '../../lib/dom.js';
import { termColor } from '../../queries/cluster/protocol.js';
import { isInMotion } from '../../queries/run/between_events.js';
import { TERM_COLORS, canvasColors } from '../../ui/canvas_colors.js';
import { prefersReducedMotion } from '../../ui/when_visible.js';

/** @import { Flight, Model } from '../../types.js' */
/** @import { Layout } from '../layout.js' */
/** @import { CanvasColors } from '../../ui/canvas_colors.js' */

/** @typedef {(message: Flight['message']) => import('../geometry/message_placement.js').Route} RouteOf */

/** The canvas is used above `from` messages, until their number drops to `until`. */
const CANVAS_THRESHOLD = Object.freeze({ from: 80, until: 60 });

/**
 * Frames between element updates during playback: by default, and while the pointer moves over the stage.
 */
const UPDATE_INTERVAL = Object.freeze({ normal: 40, pointed: 6 });

/** @typedef {'card'|(typeof TERM_COLORS)[number]} Fill */
/** @typedef {'request'|'reply'|'envelope'|'cross'} Shape */

/**
 * Draws a message's marker at the canvas origin.
 * @param {import('../../types.js').Canvas2D} context
 * @param {Shape} shape
 * @param {CanvasColors} colors
 * @param {Fill} fill The color of an envelope.
 */
function paintMarker(context, shape, colors, fill) {
  context.strokeStyle = colors[shape === 'cross' ? 'danger' : 'ink-3'];
  context.fillStyle = colors[shape === 'request' ? 'ink-3' : fill];
  context.lineWidth = shape === 'cross' ? 2 : 1.25;
  context.lineCap = 'round';
  const path = new Path2D({ cross: 'M-4 -4l8 8m0 -8l-8 8', envelope: 'M-6 -4.5h12v9h-12Z' }[String(shape)]);
  if (shape === 'request' || shape === 'reply') path.arc(0, 0, 3, 0, 2 * Math.PI);
  context.fill(path);
  context.stroke(path);
}

/** @type {{colors: CanvasColors, pixelRatio: number, sprites: Map<string, ImageBitmap>}|null} */
let spriteCache = null;

/**
 * Returns a function that renders each message shape once and caches the bitmap.
 * @param {CanvasColors} colors
 * @param {number} scale
 * @returns {(shape: Shape, fill?: Fill) => ImageBitmap}
 */
function createSpriteFactory(colors, scale) {
  const pixelRatio = window.devicePixelRatio * scale;
  if (spriteCache?.colors !== colors || spriteCache.pixelRatio !== pixelRatio)
    spriteCache = { colors, pixelRatio, sprites: new Map() };
  const { sprites } = spriteCache;
  return (shape, fill = 'card') => {
    const key = `${shape} ${fill}`;
    const cached = sprites.get(key);
    if (cached) return cached;
    const size = Math.ceil(16 * pixelRatio);
    const offscreen = new OffscreenCanvas(size, size);
    const context = offscreen.getContext('2d');
    context?.setTransform(pixelRatio, 0, 0, pixelRatio, 8 * pixelRatio, 8 * pixelRatio);
    if (context) paintMarker(context, shape, colors, fill);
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

  /** @param {Flight[]} flights @param {Model} model @param {Layout} layout @param {RouteOf} routeOf */
  function paint(flights, model, layout, routeOf) {
    const { theme, protocol } = model;
    if (!context) return;
    fit(layout);
    const sprite = createSpriteFactory(canvasColors(layer, theme), layout.scale);
    const half = 8 * layout.scale;
    const still = isInMotion(model) && prefersReducedMotion();
    // Heartbeats come first, so that they stay below the other messages.
    for (const quiet of [true, false]) {
      for (const { message, fade, fraction, dies } of flights) {
        if (isQuiet(message, protocol) !== quiet) continue;
        const { x, y } = routePoint(
          routeOf(message),
          fade > 0 ? (dies ?? fraction) : still ? (dies ?? 1) / 2 : fraction,
        );
        const marker = quiet
          ? sprite(message.reply ? 'reply' : 'request')
          : sprite('envelope', message.reply ? 'card' : TERM_COLORS[termColor(message.term, protocol)]);
        context.globalAlpha = Math.max(0, 1 - fade ** 2);
        context.drawImage(fade > 0 ? sprite('cross') : marker, x - half, y - half, 2 * half, 2 * half);
      }
    }
  }

  return {
    /**
     * @param {Flight[]} flights
     * @param {Model} model
     * @param {Layout} layout
     * @param {RouteOf} routeOf
     * @returns {'alone'|'follow'|'wait'} `alone` if only the elements draw the messages. Otherwise the canvas does, and
     *   the elements are either updated in this frame (`follow`) or not (`wait`).
     */
    draw(flights, model, layout, routeOf) {
      crowded = flights.length > (crowded ? CANVAS_THRESHOLD.until : CANVAS_THRESHOLD.from);
      toggle(layer, 'crowded', crowded);
      hide(canvas, !crowded);
      if (!crowded) return 'alone';
      paint(flights, model, layout, routeOf);
      frame += 1;
      if (isInMotion(model) && frame % (moved ? UPDATE_INTERVAL.pointed : UPDATE_INTERVAL.normal) !== 0) return 'wait';
      moved = false;
      return 'follow';
    },
  };
}
