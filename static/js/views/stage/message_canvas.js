/**
 * Draws large numbers of messages on one canvas, because animating an element for each would be too slow. The elements
 * remain as pointer targets but are updated only a few times per second.
 *
 * @module views/stage/message_canvas
 */

import { shapeOf, traceShape } from '../../geometry/message_shapes.js';
import { isQuiet } from '../../geometry/message_weight.js';
import { hide, html, style, toggle } from '../../lib/dom.js';
import { canvasColours, colourOfMessage } from '../parts/canvas_colors.js';
import { messagePlaces } from './message_positions.js';

/** @typedef {import('../../types.js').Flight} Flight */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../parts/canvas_colors.js').CanvasColours} CanvasColours */

/** The canvas is used above `from` messages, until their number drops to `until`. */
const CROWD = Object.freeze({ from: 80, until: 60 });

/**
 * Frames between element updates during playback: by default, and while the pointer moves over the stage.
 */
const EVERY = Object.freeze({ usual: 40, pointed: 6 });

/** Size and opacity of a heartbeat, relative to other messages. */
const QUIET = Object.freeze({ size: 0.65, opacity: 0.75 });

/** @typedef {import('../../geometry/message_shapes.js').Shape|'cross'} Shape */

/**
 * @param {import('../../types.js').Canvas2D} context A context whose origin is the shape's center.
 * @param {Shape} shape
 * @param {string} colour
 * @param {string} inside
 */
function paintDot(context, shape, colour, inside) {
  Object.assign(context, {
    strokeStyle: colour,
    fillStyle: inside,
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

/** @type {{colours: CanvasColours, fine: number, made: Map<string, ImageBitmap>}|null} */
let kept = null;

/**
 * Returns a function that renders each message shape once and caches the bitmap.
 * @param {CanvasColours} colours
 * @param {number} scale
 * @returns {(colour: keyof CanvasColours, shape: Shape, hollow?: boolean) => ImageBitmap}
 */
function dots(colours, scale) {
  const fine = window.devicePixelRatio * scale;
  if (kept?.colours !== colours || kept.fine !== fine) kept = { colours, fine, made: new Map() };
  const { made } = kept;
  return (colour, shape, hollow = false) => {
    const key = `${colour} ${shape} ${hollow}`;
    const known = made.get(key);
    if (known) return known;
    const size = Math.ceil(16 * fine);
    const paper = new OffscreenCanvas(size, size);
    const context = paper.getContext('2d');
    context?.setTransform(fine, 0, 0, fine, 8 * fine, 8 * fine);
    if (context) paintDot(context, shape, colours[colour], hollow ? colours.card : colours[colour]);
    const sprite = paper.transferToImageBitmap();
    made.set(key, sprite);
    return sprite;
  };
}

/** @typedef {ReturnType<typeof createMessageCanvas>} MessageCanvas */

/** @param {HTMLElement} layer The layer with the elements of the messages. */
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
    const fine = window.devicePixelRatio;
    const across = Math.round(width * fine);
    const down = Math.round(height * fine);
    if (canvas.width !== across || canvas.height !== down) Object.assign(canvas, { width: across, height: down });
    style(canvas, 'width', `${width}px`);
    style(canvas, 'height', `${height}px`);
    context?.setTransform(fine, 0, 0, fine, 0, 0);
    context?.clearRect(0, 0, width, height);
  }

  /** @param {Model} model @param {Layout} layout */
  function paint({ flights, theme }, layout) {
    if (!context) return;
    fit(layout);
    const dot = dots(canvasColours(layer, theme), layout.scale);
    const half = 8 * layout.scale;
    const places = messagePlaces(flights, layout);
    const quiet = flights.filter(({ message, fade }) => fade === 0 && isQuiet(message));
    for (const { id, message } of quiet) {
      const place = places.get(id);
      if (!place) continue;
      context.globalAlpha = QUIET.opacity;
      const r = half * QUIET.size;
      context.drawImage(dot('accent', 'dot', message.reply), place.x - r, place.y - r, 2 * r, 2 * r);
    }
    for (const { id, message, fade } of flights) {
      const place = places.get(id);
      if (!place || (fade === 0 && isQuiet(message))) continue;
      context.globalAlpha = fade > 0 ? Math.max(0, 1 - fade ** 2) : 1;
      const sprite =
        fade > 0 ? dot('danger', 'cross') : dot(colourOfMessage(message), shapeOf(message.type), message.reply);
      context.drawImage(sprite, place.x - half, place.y - half, 2 * half, 2 * half);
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
      crowded = model.flights.length > (crowded ? CROWD.until : CROWD.from);
      toggle(layer, 'crowded', crowded);
      hide(canvas, !crowded);
      if (!crowded) return 'alone';
      paint(model, layout);
      frame += 1;
      if (model.playing && frame % (moved ? EVERY.pointed : EVERY.usual) !== 0) return 'wait';
      moved = false;
      return 'follow';
    },
  };
}
