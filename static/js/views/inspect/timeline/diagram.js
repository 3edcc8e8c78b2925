/** Draws the space-time diagram on a canvas: the roles, lesson steps and messages in a time window. */

import { crossSize, isQuiet, quietDotSize, quietOpacity } from '../../../queries/cluster/message_weight.js';
import { samplingStep, firstAtLeast, toX } from './time_scale.js';
import { termColor } from '../../../queries/cluster/protocol.js';
import { drawCross, drawLines, rowY } from './diagram_lines.js';
import { nodesWithLines, revealLimit } from '../../../queries/lesson/reveal_limit.js';

export { rowY };

/** @import { Arrow, Canvas2D, Model } from '../../../types.js' */
/** @import { Window } from './time_scale.js' */
/** @import { Size } from './diagram_lines.js' */
/** @import { CanvasColors } from '../../../ui/canvas_colors.js' */
/** @typedef {{x0: number, y0: number, x1: number, y1: number}} ArrowPosition The position of an arrow, px. */

/** Maximum number of quiet arrows, and of other arrows, to draw. Beyond this, arrows are sampled. */
const MAX_ARROWS = 1400;

/** Opacity of the remaining path of an in-flight message. */
const PENDING_OPACITY = 0.35;

/** Opacity of heartbeats where they are sparse. */
const QUIET_OPACITY = 0.6;

/** Opacity of other arrows when there are so many that they would hide the lines. */
const CROWDED_OPACITY = 0.4;

/** Minimum opacity of a lost message's cross. */
const MIN_CROSS_OPACITY = 0.5;

/** Smaller dots are not drawn, px. */
const MIN_DOT_RADIUS = 0.8;

/** Maximum pointer distance for hitting an arrow, px. */
const HIT_RADIUS = 8;

/** Distance penalty for quiet arrows in hit testing, px. */
const QUIET_HIT_PENALTY = 2.5;

/** Minimum fraction of the diagram over which the density of quiet arrows is measured. */
const MIN_FILLED_FRACTION = 0.25;

/** Dash patterns for lost messages and for all others. */
const DASHES = [4, 3];
/** @type {number[]} */
const SOLID = [];

/**
 * @param {Arrow} arrow
 * @param {number} revealedSeq The last event that is shown.
 * @returns {boolean} Whether the message's delivery or loss has been revealed.
 */
export const hasEnded = ({ endSeq }, revealedSeq) => endSeq !== null && endSeq <= revealedSeq;

/**
 * Returns the time at which a message's arrow ends. An in-flight message points at its receiver even if it will be
 * lost, so that the diagram does not reveal the outcome.
 * @param {Arrow} arrow
 * @param {number} revealedSeq The last event that is shown.
 * @returns {number} The actual or expected end, presentation µs.
 */
export function arrowEndTime(arrow, revealedSeq) {
  const { message, p0, p1, reach } = arrow;
  if (p1 !== null && hasEnded(arrow, revealedSeq)) return p1;
  return p0 + (p1 !== null && reach > 0 ? (p1 - p0) / reach : Math.max(1, message.arrives - message.sent));
}

/**
 * @param {Arrow} arrow
 * @param {number} revealedSeq The last event that is shown.
 */
const isLost = (arrow, revealedSeq) => arrow.end === 'dropped' && hasEnded(arrow, revealedSeq);

/**
 * @param {Model} model
 * @param {Window} window
 * @param {number} revealedSeq Later events are not shown.
 * @returns {Generator<Arrow>} The arrows that overlap the time window, in order.
 */
function* visibleArrows(model, window, revealedSeq) {
  const { arrows } = model;
  for (let i = firstAtLeast(arrows, window.p0 - model.flight, (each) => each.p0); i < arrows.length; i += 1) {
    const arrow = arrows[i];
    if (arrow.p0 > window.p1 || arrow.sentSeq > revealedSeq) return;
    if (arrowEndTime(arrow, revealedSeq) >= window.p0) yield arrow;
  }
}

/**
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {number} revealedSeq Later events are not shown.
 * @returns {(arrow: Arrow) => ArrowPosition|null} A function that computes an arrow's endpoints.
 */
function arrowLocator(model, window, size, revealedSeq) {
  const nodes = nodesWithLines(model, revealedSeq);
  const rows = new Map(nodes.map((id, i) => [id, rowY(i, nodes.length, size)]));
  const gap = rowY(1, nodes.length, size) - rowY(0, nodes.length, size);
  return (arrow) => {
    const y0 = rows.get(arrow.message.from);
    const to = rows.get(arrow.message.to);
    if (y0 === undefined || to === undefined) return null;
    // A cross on or near a line would blame that node, so it goes in the last gap before the receiver.
    const fallsShort = isLost(arrow, revealedSeq) && arrow.reach < 1;
    const y1 = fallsShort ? to - (Math.sign(to - y0) * gap) / 2 : to;
    return {
      x0: toX(window, arrow.p0, size.width),
      y0,
      x1: toX(window, arrowEndTime(arrow, revealedSeq), size.width),
      y1,
    };
  };
}

/**
 * @param {Canvas2D} context
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {CanvasColors} colors
 * @param {number} revealedSeq Later events are not drawn.
 * @param {number|null} [knownUntil] For exported images, which have no overlay after the cursor: the time up to which
 *   message outcomes are known, presentation µs. Past it, arrows are faint and open-ended.
 * @returns {number} The number of arrows.
 */
export function drawDiagram(context, model, window, size, colors, revealedSeq, knownUntil = null) {
  context.setTransform(size.dense, 0, 0, size.dense, 0, 0);
  context.clearRect(0, 0, size.width, size.height);
  drawSteps(context, model, window, size, colors, revealedSeq);
  /** @type {Arrow[]} */
  const quiet = [];
  /** @type {Arrow[]} */
  const others = [];
  let lost = 0;
  for (const arrow of visibleArrows(model, window, revealedSeq)) {
    const isEnded = hasEnded(arrow, revealedSeq);
    const dropped = isEnded && arrow.end === 'dropped';
    if (dropped) lost += 1;
    (isQuiet(arrow.message, model.protocol) && !dropped && (isEnded || knownUntil === null) ? quiet : others).push(
      arrow,
    );
  }
  const filled =
    quiet.length > 0
      ? toX(window, arrowEndTime(quiet[quiet.length - 1], revealedSeq) - quiet[0].p0 + window.p0, size.width)
      : 0;
  const opacity = quietOpacity(quiet.length, Math.max(filled, size.width * MIN_FILLED_FRACTION));
  const locate = arrowLocator(model, window, size, revealedSeq);
  /** @param {Arrow[]} arrows */
  const placed = (arrows) => {
    const every = samplingStep(arrows.length, MAX_ARROWS);
    const shown = every > 1 ? arrows.filter((_, i) => i % every === 0) : arrows;
    return shown.flatMap((arrow) => {
      const at = locate(arrow);
      return at ? { ...at, arrow } : [];
    });
  };
  drawQuiet(context, placed(quiet), colors, opacity, size);
  context.globalAlpha = 1;
  drawLines(context, model, window, size, colors, revealedSeq);
  const appearance = {
    quiet: opacity,
    crosses: crossSize(lost, size.width) * size.scale,
    heads: others.length <= MAX_ARROWS,
    protocol: model.protocol,
  };
  drawArrows(context, placed(others), window, size, colors, revealedSeq, knownUntil, appearance);
  return quiet.length + others.length;
}

/**
 * Draws a vertical line in the space-time diagram at the start of each revealed lesson step after the first.
 * @param {Canvas2D} context
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {CanvasColors} colors
 * @param {number} revealedSeq
 */
function drawSteps(context, model, window, size, colors, revealedSeq) {
  context.strokeStyle = colors.line;
  context.lineWidth = 1;
  context.beginPath();
  for (const step of model.lesson?.steps ?? []) {
    if (step.end < step.start || step.start > revealedSeq || step.index === 0) continue;
    const x = Math.round(toX(window, model.pOf(step.start), size.width)) - 0.5;
    context.moveTo(x, 24 * size.scale);
    context.lineTo(x, size.height);
  }
  context.stroke();
}

/**
 * Draws heartbeats and their replies as a single path, so that dense regions form an even, faint area instead of a dark
 * mesh.
 * @param {Canvas2D} context
 * @param {Array<ArrowPosition & {arrow: Arrow}>} positions
 * @param {CanvasColors} colors
 * @param {number} opacity
 * @param {Size} size
 */
function drawQuiet(context, positions, colors, opacity, size) {
  context.globalAlpha = opacity * QUIET_OPACITY;
  context.strokeStyle = context.fillStyle = colors['ink-3'];
  context.lineWidth = size.scale;
  context.beginPath();
  for (const { x0, y0, x1, y1 } of positions) {
    context.moveTo(x0, y0);
    context.lineTo(x1, y1);
  }
  context.stroke();
  const radius = 2 * quietDotSize(opacity) * size.scale;
  if (radius < MIN_DOT_RADIUS) return;
  for (const reply of [false, true]) {
    context.beginPath();
    for (const { x1, y1, arrow } of positions) {
      if (arrow.message.reply !== reply) continue;
      context.moveTo(x1 + radius, y1);
      context.arc(x1, y1, radius, 0, Math.PI * 2);
    }
    if (reply) context.stroke();
    else context.fill();
  }
}

/**
 * Draws the message arrows in the space-time diagram: requests in the color of their term, and replies in gray.
 * @param {Canvas2D} context
 * @param {Array<ArrowPosition & {arrow: Arrow}>} positions
 * @param {Window} window
 * @param {Size} size
 * @param {CanvasColors} colors
 * @param {number} revealedSeq
 * @param {number|null} knownUntil
 * @param {{quiet: number, crosses: number, heads: boolean, protocol: Model['protocol']}} appearance The opacity of
 *   quiet arrows, the scale of crosses, and whether there is space for arrowheads.
 */
function drawArrows(context, positions, window, size, colors, revealedSeq, knownUntil, appearance) {
  const { quiet, crosses, heads, protocol } = appearance;
  const roomy = positions.length < 500;
  const headLength = (roomy ? 7 : 5) * size.scale;
  context.lineWidth = (roomy ? 1.25 : 1) * size.scale;
  for (const { arrow, ...at } of positions) {
    const { message } = arrow;
    const opacity = isQuiet(message, protocol) ? quiet : roomy ? 1 : CROWDED_OPACITY;
    const lost = isLost(arrow, revealedSeq);
    const inFlight = knownUntil !== null && !hasEnded(arrow, revealedSeq);
    const progress = inFlight
      ? Math.max(0, Math.min(1, (toX(window, knownUntil, size.width) - at.x0) / (at.x1 - at.x0 || 1)))
      : 1;
    const x = at.x0 + (at.x1 - at.x0) * progress;
    const y = at.y0 + (at.y1 - at.y0) * progress;
    const color = message.reply
      ? colors['ink-3']
      : (colors.edges?.[termColor(message.term, protocol)] ?? colors['ink-2']);
    context.globalAlpha = opacity;
    context.strokeStyle = color;
    if (lost) context.setLineDash(DASHES);
    context.beginPath();
    context.moveTo(at.x0, at.y0);
    context.lineTo(x, y);
    context.stroke();
    if (lost) context.setLineDash(SOLID);
    if (inFlight) {
      context.globalAlpha *= PENDING_OPACITY;
      context.beginPath();
      context.moveTo(x, y);
      context.lineTo(at.x1, at.y1);
      context.stroke();
    } else if (lost) {
      context.globalAlpha = Math.max(opacity, MIN_CROSS_OPACITY);
      drawCross(context, at.x1, at.y1, (opacity < MIN_CROSS_OPACITY ? 2.5 : 4) * crosses, colors.danger);
    } else if (heads) {
      drawArrowhead(context, at, headLength, color);
    }
  }
  context.globalAlpha = 1;
}

/**
 * Draws the head at the end of an arrow.
 * @param {Canvas2D} context
 * @param {ArrowPosition} position
 * @param {number} length px
 * @param {string} color
 */
function drawArrowhead(context, { x0, y0, x1, y1 }, length, color) {
  const angle = Math.atan2(y0 - y1, x0 - x1);
  context.fillStyle = color;
  context.beginPath();
  context.moveTo(x1, y1);
  for (const side of [angle - 0.42, angle + 0.42]) {
    context.lineTo(x1 + length * Math.cos(side), y1 + length * Math.sin(side));
  }
  context.closePath();
  context.fill();
}

/**
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {number} id The id of a message.
 * @returns {ArrowPosition & {arrow: Arrow}|null} The endpoints of the message's arrow; null if it is not drawn.
 */
export function arrowPosition(model, window, size, id) {
  const revealedSeq = revealLimit(model);
  const arrow = model.arrow(id);
  if (!arrow || arrow.sentSeq > revealedSeq || arrow.p0 > window.p1 || arrowEndTime(arrow, revealedSeq) < window.p0)
    return null;
  const at = arrowLocator(model, window, size, revealedSeq)(arrow);
  return at && { ...at, arrow };
}

/**
 * @param {Model} model
 * @param {Window} window
 * @returns {Arrow[]} The message arrows in the time window, in the order sent.
 */
export const arrowsIn = (model, window) => [...visibleArrows(model, window, revealLimit(model))];

/**
 * @param {Model} model
 * @param {Window} window
 * @param {number|null} id The currently highlighted message.
 * @param {1|-1} direction
 * @returns {Arrow|null} The next or previous arrow in the time window, or the one nearest the cursor if none is
 *   highlighted.
 */
export function nextArrow(model, window, id, direction) {
  const list = arrowsIn(model, window);
  const at = list.findIndex((each) => each.id === id);
  if (at >= 0) return list[at + direction] ?? null;
  return (
    list[
      Math.min(
        firstAtLeast(list, model.p, (each) => arrowEndTime(each, revealLimit(model))),
        list.length - 1,
      )
    ] ?? null
  );
}

/**
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {number} x px
 * @param {number} y px
 * @returns {Arrow|null} The arrow at the pointer.
 */
export function nearestArrow(model, window, size, x, y) {
  const revealedSeq = revealLimit(model);
  const locate = arrowLocator(model, window, size, revealedSeq);
  /** @type {Arrow|null} */
  let best = null;
  let minDistance = HIT_RADIUS * size.scale;
  for (const arrow of visibleArrows(model, window, revealedSeq)) {
    const at = locate(arrow);
    if (!at || x < Math.min(at.x0, at.x1) - minDistance || x > Math.max(at.x0, at.x1) + minDistance) continue;
    const dx = at.x1 - at.x0;
    const dy = at.y1 - at.y0;
    const along = Math.max(0, Math.min(1, ((x - at.x0) * dx + (y - at.y0) * dy) / (dx * dx + dy * dy || 1)));
    const penalty = isQuiet(arrow.message, model.protocol) ? QUIET_HIT_PENALTY * size.scale : 0;
    const distance = Math.hypot(x - at.x0 - dx * along, y - at.y0 - dy * along) + penalty;
    if (distance < minDistance) {
      minDistance = distance;
      best = arrow;
    }
  }
  return best;
}
