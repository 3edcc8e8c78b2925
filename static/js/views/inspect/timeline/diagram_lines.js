/**
 * Draws the node lines of the space-time diagram. As on a card, the hue is the term and the ink is the role: a
 * follower's line is thin, a candidate's is hatched, and a leader's has a solid outline.
 */

import { firstAtLeast, toX } from './time_scale.js';
import { roleStyle } from '../../../queries/cluster/protocol.js';
import { roleSpanColor } from '../../../ui/canvas_colors.js';
import { nodesWithLines } from '../../../queries/lesson/reveal_limit.js';

/** @import { Canvas2D, Model } from '../../../types.js' */
/** @import { Window } from './time_scale.js' */
/** @typedef {{width: number, height: number, scale: number, dense: number}} Size */
/** @typedef {{span: import('../../../types.js').RoleSpan, row: number, x0: number, x1: number, y: number}} Segment */

/**
 * How far lines extend past the last event during live playback, µs. The overlay after the cursor hides the excess
 * until the next event arrives.
 */
const LOOKAHEAD = 12_000;

/** The largest distance between two lines, px. */
const MAX_ROW_HEIGHT = 170;

/**
 * @param {number} index
 * @param {number} count
 * @param {Size} size
 * @returns {number} The position of a node's line, px from the top.
 */
export function rowY(index, count, size) {
  const roomy = size.height > (count * 30 + 60) * size.scale;
  const top = (roomy ? 50 : 32) * size.scale;
  const bottom = size.height - (roomy ? 20 : 10) * size.scale;
  if (count < 2) return (top + bottom) / 2;
  const step = Math.min((bottom - top) / (count - 1), MAX_ROW_HEIGHT * size.scale);
  return top + (bottom - top - step * (count - 1)) / 2 + step * index;
}

/**
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {number} revealedSeq Later events are not shown.
 * @returns {Generator<Segment>} The visible parts of the lines, one for each role and term.
 */
export function* lineSegments(model, window, size, revealedSeq) {
  const nodes = nodesWithLines(model, revealedSeq);
  const upTo = model.playing ? revealedSeq + 1 : revealedSeq;
  const until = revealedSeq < model.last ? model.pOf(upTo) : model.span[1] + (model.live ? LOOKAHEAD : 0);
  for (const [row, id] of nodes.entries()) {
    const y = Math.round(rowY(row, nodes.length, size));
    const spans = model.roles[id] ?? [];
    for (let at = Math.max(0, firstAtLeast(spans, window.p0, (each) => each.p) - 1); at < spans.length; at += 1) {
      const [span, next] = [spans[at], spans[at + 1]];
      if (span.p > window.p1 || span.seq > revealedSeq) break;
      const x0 = Math.max(0, toX(window, span.p, size.width));
      const x1 = Math.min(size.width, toX(window, next && next.seq <= revealedSeq ? next.p : until, size.width));
      if (x1 > x0) yield { span, row, x0, x1, y };
    }
  }
}

/**
 * Draws each node's line, with its term and role over time.
 * @param {Canvas2D} context
 * @param {Model} model
 * @param {Window} window
 * @param {Size} size
 * @param {import('../../../ui/canvas_colors.js').CanvasColors} colors
 * @param {number} revealedSeq
 */
export function drawLines(context, model, window, size, colors, revealedSeq) {
  const count = nodesWithLines(model, revealedSeq).length;
  const half = Math.round(Math.max(3, Math.min(6, size.height / size.scale / count / 6)) * size.scale);
  for (const { span, row, x0, x1, y } of lineSegments(model, window, size, revealedSeq)) {
    const role = roleStyle(span.role);
    if (span.crashed) {
      context.fillStyle = colors['ink-3'];
      for (let x = x0; x < x1; x += 8) context.fillRect(x, y - 0.5, Math.min(4, x1 - x), 1);
      context.lineWidth = 1.6 * size.scale;
      if (x0 > 0) drawCross(context, x0, y, half, colors.danger);
      continue;
    }
    const reach = role === 'follower' ? half / 2 : half;
    context.fillStyle = colors[roleSpanColor(span, row + 1, model.protocol)];
    context.fillRect(x0, y - reach, x1 - x0, 2 * reach);
    if (role === 'follower') continue;
    context.strokeStyle = colors[role === 'leader' ? 'ink' : 'ink-3'];
    context.lineWidth = (role === 'leader' ? 2 : 1) * size.scale;
    context.beginPath();
    context.rect(x0, y - half, x1 - x0, 2 * half);
    const spacing = role === 'precandidate' ? 2 * half : half;
    for (let x = x0; role !== 'leader' && x + half <= x1; x += spacing) {
      context.moveTo(x, y + half);
      context.lineTo(x + half, y - half);
    }
    context.stroke();
  }
}

/**
 * Draws an × centered at (x, y).
 * @param {Canvas2D} context
 * @param {number} x
 * @param {number} y
 * @param {number} r
 * @param {string} color
 */
export function drawCross(context, x, y, r, color) {
  const { lineWidth } = context;
  context.strokeStyle = color;
  context.lineWidth = lineWidth * 1.35;
  context.beginPath();
  context.moveTo(x - r, y - r);
  context.lineTo(x + r, y + r);
  context.moveTo(x + r, y - r);
  context.lineTo(x - r, y + r);
  context.stroke();
  context.lineWidth = lineWidth;
}
