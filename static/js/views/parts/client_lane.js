/**
 * The client lane under the space-time diagram. It shows requests, retries, redirects, responses and unknown outcomes,
 * each connected to its node's line.
 *
 * @module views/parts/client_lane
 */

import { firstAtLeast, toX } from '../../geometry/time_scale.js';
import { CLIENT_ICONS } from '../../lib/client_icons.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../lib/client_icons.js').ClientIcon} ClientIcon */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').Canvas2D} Canvas2D */
/** @typedef {import('../../types.js').WireEvent} WireEvent */

/** Height that the lane adds to the diagram, px at normal font size. */
const HEIGHT = 9;

/** Minimum spacing between icons, px. A later icon is shifted right to keep it. */
const ICON_SPACING = 8;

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
function textSprite(text, weight, fontSize, color) {
  const pixelRatio = window.devicePixelRatio;
  const key = [text, weight, fontSize, color, pixelRatio].join('|');
  const cached = spriteCache.get(key);
  if (cached) return cached;
  const picture = document.createElement('canvas');
  const context = picture.getContext('2d');
  const font = `${weight} ${fontSize}px sans-serif`;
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
 * @param {Canvas2D} context
 * @param {TextSprite} sprite
 * @param {number} x The image's center.
 * @param {number} y The image's center.
 */
function drawSprite(context, { picture, width, height }, x, y) {
  context.drawImage(picture, x - width / 2, y - height / 2, width, height);
}

/**
 * @param {WireEvent} event
 * @returns {ClientIcon|null} The icon for a client request, response or timeout; null for other events.
 */
export function clientEventIcon({ kind, data }) {
  if (kind === 'client_request') return data.attempt > 1 ? 'retry' : 'request';
  if (kind === 'client_timed_out') return 'timeout';
  if (kind !== 'client_reply' && kind !== 'client_gave_up') return null;
  if (data.outcome === 'ok' || data.outcome === 'unknown') return data.outcome;
  return data.hint ? 'redirect' : 'failed';
}

/**
 * @typedef {object} ClientEvent
 * @property {number} p Presentation time.
 * @property {number} seq
 * @property {ClientIcon} icon
 * @property {string|null} node
 */

/** @typedef {ReturnType<typeof createClientLane>} ClientLane */

/**
 * Creates the lane under the space-time diagram that shows client requests and responses.
 * @returns The client lane for one diagram. It scans each event only once.
 */
export function createClientLane() {
  /** @type {readonly WireEvent[]|null} */
  let lastEvents = null;
  let scanned = 0;
  /** @type {ClientEvent[]} */
  let clientEvents = [];

  /** @param {Model} model @returns {ClientEvent[]} All client events, sorted by presentation time. */
  function all(model) {
    if (lastEvents !== model.events || scanned > model.last) {
      lastEvents = model.events;
      scanned = model.first - 1;
      clientEvents = [];
    }
    for (; scanned < model.last; scanned += 1) {
      const event = model.event(scanned + 1);
      const icon = event ? clientEventIcon(event) : null;
      if (event && icon) {
        clientEvents.push({ p: model.pOf(event.seq), seq: event.seq, icon, node: event.node ?? event.data.to ?? null });
      }
    }
    return clientEvents;
  }

  return {
    all,
    /**
     * @param {Model} model
     * @param {number} scale
     * @returns {number} The lane's height, px; 0 if there are no client events.
     */
    room: (model, scale) => (all(model).length > 0 ? Math.round(HEIGHT * scale) : 0),
    /**
     * @param {Canvas2D} context
     * @param {Model} model
     * @param {import('../../geometry/time_scale.js').Window} window
     * @param {{width: number, height: number, scale: number}} size The size of the diagram above the lane.
     * @param {import('./canvas_colors.js').CanvasColors} colors
     * @param {number} revealedSeq The last event to draw.
     * @param {(id: string) => number|null} rowOf The position of a node's line, px from the top.
     */
    draw(context, model, window, size, colors, revealedSeq, rowOf) {
      const list = all(model);
      const laneHeight = Math.round(HEIGHT * size.scale);
      context.clearRect(0, size.height, size.width, laneHeight + 1);
      if (list.length === 0) return;
      const y = size.height + 2 * size.scale;
      context.strokeStyle = colors.line;
      context.lineWidth = 1;
      context.beginPath();
      context.moveTo(0, y);
      context.lineTo(size.width, y);
      context.stroke();
      const name = textSprite(t('client.name'), 500, 10 * size.scale, colors['ink-3']);
      drawSprite(context, name, 2 + name.width / 2, y);
      let edge = name.width + 6;
      for (let i = firstAtLeast(list, window.p0, (each) => each.p); i < list.length; i += 1) {
        const { p, seq, icon, node } = list[i];
        if (p > window.p1 || seq > revealedSeq) break;
        const exactX = toX(window, p, size.width);
        const x = Math.max(exactX, edge + ICON_SPACING * size.scale * 0.5);
        const row = node && (!model.observer || node === model.observer) ? rowOf(node) : null;
        if (model.observer && node !== model.observer) continue;
        const color =
          icon === 'failed'
            ? colors.danger
            : icon === 'unknown' || icon === 'timeout'
              ? colors.candidate
              : icon === 'ok'
                ? colors.leader
                : colors.accent;
        if (row !== null) {
          context.strokeStyle = color;
          context.globalAlpha = 0.55;
          context.setLineDash([1.5, 2.5]);
          context.beginPath();
          context.moveTo(exactX, row);
          context.lineTo(x, y - 5 * size.scale);
          context.stroke();
          context.setLineDash([]);
          context.globalAlpha = 1;
        }
        drawSprite(context, textSprite(CLIENT_ICONS[icon], 700, 11 * size.scale, color), x, y);
        edge = x + ICON_SPACING * size.scale * 0.5;
      }
    },
  };
}
