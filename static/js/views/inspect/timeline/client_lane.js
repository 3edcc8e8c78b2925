/**
 * The client lane under the space-time diagram. It shows requests, retries, redirects, responses and unknown outcomes,
 * each connected to its node's line.
 */

import { firstAtLeast, toX } from './time_scale.js';
import { CLIENT_ICONS } from '../../../ui/client_icons.js';
import { t } from '../../../lib/i18n.js';
import { drawSprite, textSprite } from './text_sprite.js';

/** @import { ClientIcon } from '../../../ui/client_icons.js' */
/** @import { Canvas2D, Model, WireEvent } from '../../../types.js' */

/** Height that the lane adds to the diagram, px at normal font size. */
const HEIGHT = 20;

/** A request that failed or went unanswered is a fault. @type {Partial<Record<ClientIcon, 'danger'>>} */
const ICON_COLORS = { failed: 'danger', unknown: 'danger', timeout: 'danger' };

/** Minimum spacing between icons, px. A later icon is shifted right to keep it. */
const ICON_SPACING = 11;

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
     * @param {import('./time_scale.js').Window} window
     * @param {{width: number, height: number, scale: number}} size The size of the diagram above the lane.
     * @param {import('../../../ui/canvas_colors.js').CanvasColors} colors
     * @param {number} revealedSeq The last event to draw.
     * @param {(id: string) => number|null} rowOf The position of a node's line, px from the top.
     */
    draw(context, model, window, size, colors, revealedSeq, rowOf) {
      const list = all(model);
      const laneHeight = Math.round(HEIGHT * size.scale);
      context.clearRect(0, size.height, size.width, laneHeight + 1);
      if (list.length === 0) return;
      const y = size.height + laneHeight / 2;
      context.strokeStyle = colors.line;
      context.lineWidth = 1;
      context.beginPath();
      context.moveTo(0, y);
      context.lineTo(size.width, y);
      context.stroke();
      const name = textSprite(t('client.name'), 500, 11 * size.scale, colors['ink-3']);
      drawSprite(context, name, 2 + name.width / 2, y);
      let edge = name.width + 6;
      for (let i = firstAtLeast(list, window.p0, (each) => each.p); i < list.length; i += 1) {
        const { p, seq, icon, node } = list[i];
        if (p > window.p1 || seq > revealedSeq) break;
        const exactX = toX(window, p, size.width);
        const x = Math.max(exactX, edge + ICON_SPACING * size.scale * 0.5);
        const row = node && (!model.observer || node === model.observer) ? rowOf(node) : null;
        if (model.observer && node !== model.observer) continue;
        const color = colors[ICON_COLORS[icon] ?? 'ink-2'];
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
        drawSprite(context, textSprite(CLIENT_ICONS[icon], 700, 13 * size.scale, color), x, y);
        edge = x + ICON_SPACING * size.scale * 0.5;
      }
    },
  };
}
