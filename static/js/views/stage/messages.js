/**
 * Draws in-flight messages. Requests are filled, replies are hollow, heartbeats are small, and a lost message turns
 * into a cross. Labels are hidden if they would overlap.
 *
 * Messages are separate elements above the SVG, so a frame only moves them and the browser does not repaint.
 *
 * @module views/stage/messages
 */

import { placeLabels, textWidth } from '../../geometry/labels.js';
import { laneBetween, pointOnLane } from '../../geometry/message_path.js';
import { isQuiet } from '../../geometry/message_weight.js';
import { attr, html, keyed, style, svg, text, toggle } from '../../lib/dom.js';
import { moveAlong, moveTo } from '../../lib/motion.js';
import { ownerOf, purposeOf } from '../../lib/protocol.js';
import { whyTopic } from '../../lib/why_topic.js';
import { hasTranslation, t } from '../../lib/i18n.js';
import { messagePositions } from './message_positions.js';

/** @typedef {import('../../types.js').Flight} Flight */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../geometry/labels.js').Box} Box */

/** @param {Flight} flight @returns {string} Localized text for the reason the message was lost. */
function lossReasonText({ why }) {
  const key = `lost.${why}`;
  return hasTranslation(key) ? t(key) : t('lost.other');
}

/**
 * Returns the priority of a message's label when there is no space for all labels. Votes and entries rank above
 * heartbeats.
 * @param {Flight} flight
 * @returns {number}
 */
function labelWeight(flight) {
  const { message } = flight;
  if (flight.fade > 0) return 5;
  if (isQuiet(message)) return 0;
  const purpose = purposeOf(message.type);
  if (purpose === 'asks' || purpose === 'sounds out') return message.reply ? 4 : 3;
  if (purpose !== 'tells' || !message.reply) return 3;
  return message.success || message.accepted ? 1 : 4;
}

/** @param {{x: number, y: number}} position */
const toTranslate = ({ x, y }) => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

/**
 * @param {Flight} flight
 * @param {string} detail
 * @returns {string} Tooltip text with the message's type, details, sender and receiver.
 */
function messageTitle({ label, message }, detail) {
  return t('message.says', { label, detail, from: message.from, to: message.to });
}

/**
 * A message's elements and layout state. The label and the cross are created lazily, because most messages need
 * neither.
 * @typedef {{
 *   group: HTMLElement,
 *   label: HTMLElement|null,
 *   detail: HTMLElement|null,
 *   lossMark: SVGElement|null,
 *   detailText: string,
 *   width: number,
 *   nameWidth: number,
 *   scale: number,
 *   labelIndex: number,
 *   x: number,
 *   y: number,
 *   angle: number,
 * }} Parts
 */

/**
 * @param {Parts} part
 * @param {Flight} flight
 * @returns {HTMLElement} The message's label element, created on first use.
 */
function labelOf(part, flight) {
  if (!part.label) {
    part.detail = html('span', { class: 'message-detail', text: part.detailText });
    part.label = html('span', { class: 'message-label' }, [
      html('span', { class: 'message-name', text: flight.label }),
      ' ',
      part.detail,
    ]);
    part.group.append(part.label);
  }
  return part.label;
}

/**
 * Adds the cross that marks a lost message to the message's element, unless it already has one.
 * @param {Parts} part
 */
function ensureCross(part) {
  if (part.lossMark) return;
  part.lossMark = svg('svg', { class: 'message-death', viewBox: '-8 -8 16 16', 'aria-hidden': 'true' }, [
    svg('path', { d: 'M-6 -6L6 6M6 -6L-6 6' }),
  ]);
  part.group.firstElementChild?.after(part.lossMark);
}

/**
 * Creates the view that draws and animates in-flight messages.
 * @param {HTMLElement} layer
 * @param {(id: string) => void} onSelect Called when a message was clicked.
 * @param {(id: number|null) => void} onHover Called when the pointer is over a message.
 * @param {import('./message_canvas.js').MessageCanvas|null} [messageCanvas] Draws the messages when there are very
 *   many.
 *   Exported images do not use it.
 * @returns {{
 *   update: (model: Model, layout: Layout, taken: Box[]) => void,
 *   at: (id: string) => {x: number, y: number}|null,
 * }}
 */
export function createMessages(layer, onSelect, onHover, messageCanvas = null) {
  /** @type {Map<number, Parts>} */
  const parts = new Map();
  const laneHighlight = html('div', { class: 'message-lane' });
  layer.before(laneHighlight);
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {ReturnType<typeof messagePositions>} */
  let positions = new Map();
  /** @type {Model|null} */
  let lastModel = null;
  /** Whether the canvas draws the messages. */
  let crowded = false;
  /** Cache key of the other labels' positions in the previous frame. */
  let obstaclesKey = '';

  /** @param {Flight} flight */
  const detailOf = (flight) => (lastModel?.screen.hidden.includes('nextIndex') ? flight.plain : flight.detail);

  const draw = keyed(
    layer,
    (/** @type {Flight} */ flight) => flight.id,
    (flight) => {
      const { message } = flight;
      const group = html(
        'div',
        {
          class: 'message',
          'data-message': flight.id,
          'data-ask': whyTopic('message', flight.id),
          'data-type': message.type,
          'data-purpose': purposeOf(message.type),
          'data-owner': ownerOf(message) || null,
          'data-reply': message.reply ? 'true' : null,
          'data-weight': isQuiet(message) ? 'light' : null,
          title: messageTitle(flight, detailOf(flight)),
          onclick: () => onSelect(String(flight.id)),
          onpointerenter: () => onHover(flight.id),
          onpointerleave: () => onHover(null),
        },
        [html('span', { class: 'message-dot' })],
      );
      parts.set(flight.id, {
        group,
        label: null,
        detail: null,
        lossMark: null,
        detailText: detailOf(flight),
        width: 0,
        nameWidth: 0,
        scale: 0,
        labelIndex: -1,
        x: 0,
        y: 0,
        angle: 0,
      });
      return group;
    },
    (group, flight) => {
      const part = parts.get(flight.id);
      if (!part || !lastLayout) return;
      const position = positions.get(flight.id);
      if (!position) return;
      const { lane: on, fraction, offset: aside } = position;
      part.x = position.x;
      part.y = position.y;
      part.angle = on.angle;
      if (crowded) moveTo(group, toTranslate(pointOnLane(on, fraction)));
      else moveAlong(group, toTranslate(pointOnLane(on, 0)), toTranslate(pointOnLane(on, 1)), fraction);
      // Round to whole pixels, which change less often. Style changes cost more than the smoother motion is worth.
      const offset = [aside.x, aside.y].map(Math.round);
      style(group, 'translate', offset.some(Boolean) ? offset.map((each) => `${each}px`).join(' ') : null);
      const isLost = flight.fade > 0;
      toggle(group, 'dead', isLost);
      style(group, 'opacity', isLost ? Math.max(0, 1 - flight.fade ** 2).toFixed(2) : null);
      const detailText = isLost ? lossReasonText(flight) : detailOf(flight);
      if (isLost) ensureCross(part);
      const changed = detailText !== part.detailText;
      if (changed) {
        part.detailText = detailText;
        if (part.detail) text(part.detail, detailText);
        attr(group, 'title', messageTitle(flight, detailText));
      }
      if (part.scale === lastLayout.scale && !isLost && !changed) return;
      part.scale = lastLayout.scale;
      part.nameWidth = textWidth(flight.label, 13.5 * lastLayout.scale) + 4;
      part.width = Math.max(part.nameWidth, textWidth(detailText, 12 * lastLayout.scale, true) + 4);
    },
  );

  /**
   * @param {Part} part
   * @param {number} scale
   * @param {boolean} brief Whether the label has only the type of the message.
   * @returns {LabelBox[]} Candidate label boxes next to the message, starting on the lane's outer side.
   */
  function labelCandidates(part, scale, brief) {
    const width = brief ? part.nameWidth : part.width;
    const height = (brief ? 17 : 33) * scale;
    const gap = 12 * scale;
    const boxAt = (/** @type {number} */ dx, /** @type {number} */ dy) => ({
      x: part.x + dx,
      y: part.y + dy,
      width,
      height,
      dx,
      dy,
      brief,
    });
    const right = boxAt(gap, -height / 2);
    const left = boxAt(-gap - width, -height / 2);
    const above = boxAt(-width / 2, -gap - height);
    const below = boxAt(-width / 2, gap);
    const steep = Math.abs(Math.sin(part.angle)) > 0.8;
    const outwardLeft = Math.sin(part.angle) > 0;
    const outwardBelow = Math.cos(part.angle) > 0;
    if (steep) return outwardLeft ? [left, right, above, below] : [right, left, above, below];
    return outwardBelow ? [below, above, right, left] : [above, below, right, left];
  }

  /** @typedef {Parts} Part */
  /** @typedef {Box & {dx: number, dy: number, brief: boolean}} LabelBox `dx` and `dy` are offsets from the message. */

  /**
   * @param {Flight[]} flights
   * @param {(flight: Flight) => boolean} wantsLabel Whether a message has a label if there is space.
   * @param {Layout} layout
   * @param {Box[]} taken
   */
  function placeMessageLabels(flights, wantsLabel, layout, taken) {
    const dot = 9 * layout.scale;
    // A small stage falls back to one-line labels, which fit more easily.
    const small = layout.ring.corners.length > 0 ? [false, true] : [false];
    const all = [...taken];
    const wanted = [];
    for (const flight of flights) {
      const part = parts.get(flight.id);
      if (!part) continue;
      all.push({ x: part.x - dot, y: part.y - dot, width: dot * 2, height: dot * 2 });
      if (!wantsLabel(flight)) {
        if (part.label) toggle(part.label, 'folded', true);
        continue;
      }
      wanted.push({
        id: flight.id,
        flight,
        weight: labelWeight(flight),
        candidates: small.flatMap((brief) => labelCandidates(part, layout.scale, brief)),
        previous: part.labelIndex,
      });
    }
    const within = { x: 2, y: 2, width: layout.width - 4, height: layout.height - 4 };
    const shownAt = placeLabels(wanted, all, within);
    for (const { id, flight, candidates } of wanted) {
      const part = parts.get(id);
      if (!part) continue;
      const index = shownAt.get(id);
      if (index === undefined) {
        if (part.label) toggle(part.label, 'folded', true);
        continue;
      }
      const label = labelOf(part, flight);
      toggle(label, 'folded', false);
      part.labelIndex = index;
      const box = candidates[index];
      toggle(label, 'brief', box.brief);
      const align = box.dx > 0 ? 'start' : box.dx + box.width < 0 ? 'end' : 'center';
      style(label, 'transform', toTranslate({ x: box.dx, y: box.dy }));
      style(label, 'width', `${Math.ceil(box.width)}px`);
      style(label, 'align-items', align);
    }
  }

  /**
   * Highlights the lane of the hovered message if that message is not in flight.
   * @param {Model} model
   * @param {Layout} layout
   */
  function highlightLane({ pointed, arrow }, layout) {
    const message = pointed === null || parts.has(pointed) ? undefined : arrow(pointed)?.message;
    const [from, to] = message ? [layout.ring.positions[message.from], layout.ring.positions[message.to]] : [];
    toggle(laneHighlight, 'on', Boolean(from && to));
    if (!from || !to) return;
    const on = laneBetween(from, to, layout.gap, layout.lane);
    style(laneHighlight, 'width', `${Math.hypot(on.x2 - on.x1, on.y2 - on.y1).toFixed(1)}px`);
    style(
      laneHighlight,
      'transform',
      `translate(${on.x1.toFixed(1)}px, ${on.y1.toFixed(1)}px) rotate(${on.angle.toFixed(4)}rad)`,
    );
  }

  return {
    update(model, layout, taken) {
      const others = taken.map(({ x, y, width }) => `${Math.round(x)} ${Math.round(y)} ${Math.round(width)}`).join();
      const same =
        lastModel &&
        layout === lastLayout &&
        model.flights === lastModel.flights &&
        model.screen === lastModel.screen &&
        model.selection === lastModel.selection &&
        model.pointed === lastModel.pointed &&
        others === obstaclesKey;
      obstaclesKey = others;
      if (same) return;
      const mode = messageCanvas?.draw(model, layout) ?? 'alone';
      if (mode === 'wait') return;
      lastLayout = layout;
      lastModel = model;
      crowded = mode === 'follow';
      positions = messagePositions(model.flights, layout);
      draw(model.flights);
      if (parts.size > model.flights.length) {
        const alive = new Set(model.flights.map((each) => each.id));
        for (const id of parts.keys()) {
          if (!alive.has(id)) parts.delete(id);
        }
      }
      const selectedId = model.selection?.kind === 'message' ? model.selection.id : null;
      // During playback with automatic timers, heartbeats pass too quickly to read.
      const hideHeartbeatLabels = model.playing && model.session.timers === 'auto';
      const isHighlighted = (/** @type {Flight} */ { id }) => String(id) === selectedId || id === model.pointed;
      const wantsLabel = (/** @type {Flight} */ flight) =>
        !hideHeartbeatLabels || flight.fade > 0 || !isQuiet(flight.message) || isHighlighted(flight);
      placeMessageLabels(
        mode === 'alone' ? model.flights : model.flights.filter(isHighlighted),
        wantsLabel,
        layout,
        taken,
      );
      for (const [id, part] of parts) {
        toggle(part.group, 'selected', String(id) === selectedId);
        toggle(part.group, 'pointed', id === model.pointed);
      }
      highlightLane(model, layout);
    },
    at(id) {
      const part = parts.get(Number(id));
      return part ? { x: part.x, y: part.y } : null;
    },
  };
}
