/**
 * The client lane under the space-time diagram. It shows requests, retries, redirects, responses and unknown outcomes,
 * each connected to its node's line.
 *
 * @module views/parts/client_lane
 */

import { firstAtLeast, toX } from '../../geometry/time_scale.js';
import { CLIENT_SIGNS } from '../../lib/client_icons.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../lib/client_icons.js').ClientSign} ClientSign */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').Canvas2D} Canvas2D */
/** @typedef {import('../../types.js').WireEvent} WireEvent */

/** Height that the lane adds to the diagram, px at normal font size. */
const HEIGHT = 9;

/** Minimum spacing between icons, px. A later icon is shifted right to keep it. */
const APART = 8;

/** @typedef {{picture: HTMLCanvasElement, width: number, height: number}} Stamp */

/** @type {Map<string, Stamp>} */
const stamps = new Map();

/** Maximum number of cached text sprites. Each theme and font size needs its own. */
const STAMPS_MOST = 200;

/**
 * Renders text to a cached image. Setting the font on a visible canvas forces a style recalculation, which takes longer
 * than the rest of the frame.
 * @param {string} text
 * @param {number} weight
 * @param {number} high The font size, px.
 * @param {string} colour
 * @returns {Stamp}
 */
function stamp(text, weight, high, colour) {
  const fine = window.devicePixelRatio;
  const key = [text, weight, high, colour, fine].join('|');
  const known = stamps.get(key);
  if (known) return known;
  const picture = document.createElement('canvas');
  const context = picture.getContext('2d');
  const font = `${weight} ${high}px sans-serif`;
  if (context) context.font = font;
  const width = Math.ceil(context?.measureText(text).width ?? 0);
  const height = Math.ceil(high * 1.5);
  Object.assign(picture, { width: Math.max(1, Math.ceil(width * fine)), height: Math.ceil(height * fine) });
  if (context) {
    context.scale(fine, fine);
    Object.assign(context, { font, fillStyle: colour, textBaseline: 'middle' });
    context.fillText(text, 0, height / 2);
  }
  const made = { picture, width, height };
  if (stamps.size >= STAMPS_MOST) stamps.clear();
  stamps.set(key, made);
  return made;
}

/**
 * @param {Canvas2D} context
 * @param {Stamp} stamp
 * @param {number} x The image's center.
 * @param {number} y The image's center.
 */
function press(context, { picture, width, height }, x, y) {
  context.drawImage(picture, x - width / 2, y - height / 2, width, height);
}

/**
 * @param {WireEvent} event
 * @returns {ClientSign|null} The icon for a client request, response or timeout; null for other events.
 */
export function clientSign({ kind, data }) {
  if (kind === 'client_request') return data.attempt > 1 ? 'retry' : 'request';
  if (kind === 'client_timed_out') return 'timeout';
  if (kind !== 'client_reply' && kind !== 'client_gave_up') return null;
  if (data.outcome === 'ok' || data.outcome === 'unknown') return data.outcome;
  return data.hint ? 'redirect' : 'failed';
}

/**
 * @typedef {object} Meeting
 * @property {number} p Presentation time.
 * @property {number} seq
 * @property {ClientSign} sign
 * @property {string|null} node
 */

/** @typedef {ReturnType<typeof createClientLane>} ClientLane */

/** @returns The client lane for one diagram. It scans each event only once. */
export function createClientLane() {
  /** @type {readonly WireEvent[]|null} */
  let held = null;
  let scanned = 0;
  /** @type {Meeting[]} */
  let meetings = [];

  /** @param {Model} model @returns {Meeting[]} All client events, sorted by presentation time. */
  function all(model) {
    if (held !== model.events || scanned > model.last) {
      held = model.events;
      scanned = model.first - 1;
      meetings = [];
    }
    for (; scanned < model.last; scanned += 1) {
      const event = model.event(scanned + 1);
      const sign = event ? clientSign(event) : null;
      if (event && sign) {
        meetings.push({ p: model.pOf(event.seq), seq: event.seq, sign, node: event.node ?? event.data.to ?? null });
      }
    }
    return meetings;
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
     * @param {import('./canvas_colors.js').CanvasColours} colours
     * @param {number} seen The last event to draw.
     * @param {(id: string) => number|null} rowOf The position of a node's line, px from the top.
     */
    draw(context, model, window, size, colours, seen, rowOf) {
      const list = all(model);
      const high = Math.round(HEIGHT * size.scale);
      context.clearRect(0, size.height, size.width, high + 1);
      if (list.length === 0) return;
      const y = size.height + 2 * size.scale;
      context.strokeStyle = colours.line;
      context.lineWidth = 1;
      context.beginPath();
      context.moveTo(0, y);
      context.lineTo(size.width, y);
      context.stroke();
      const name = stamp(t('client.name'), 500, 10 * size.scale, colours['ink-3']);
      press(context, name, 2 + name.width / 2, y);
      let edge = name.width + 6;
      for (let i = firstAtLeast(list, window.p0, (each) => each.p); i < list.length; i += 1) {
        const { p, seq, sign, node } = list[i];
        if (p > window.p1 || seq > seen) break;
        const real = toX(window, p, size.width);
        const x = Math.max(real, edge + APART * size.scale * 0.5);
        const row = node && (!model.observer || node === model.observer) ? rowOf(node) : null;
        if (model.observer && node !== model.observer) continue;
        const colour =
          sign === 'failed'
            ? colours.danger
            : sign === 'unknown' || sign === 'timeout'
              ? colours.candidate
              : sign === 'ok'
                ? colours.leader
                : colours.accent;
        if (row !== null) {
          context.strokeStyle = colour;
          context.globalAlpha = 0.55;
          context.setLineDash([1.5, 2.5]);
          context.beginPath();
          context.moveTo(real, row);
          context.lineTo(x, y - 5 * size.scale);
          context.stroke();
          context.setLineDash([]);
          context.globalAlpha = 1;
        }
        press(context, stamp(CLIENT_SIGNS[sign], 700, 11 * size.scale, colour), x, y);
        edge = x + APART * size.scale * 0.5;
      }
    },
  };
}
