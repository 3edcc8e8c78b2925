/**
 * Lays out the lanes: the sequence diagram beside rows. Each row continues as a lifeline, and each column holds a
 * broadcast with its replies. Requests fan out on the column's left, and replies converge on its right, so no arrow
 * crosses a label.
 */

import { centerOf } from '../geometry/labels.js';
import { lerp } from '../geometry/message_path.js';
import { STRIP_WIDTH } from '../geometry/routes.js';
import { CLAIM, followsStep } from './claims.js';
import { columnsOf } from './columns.js';
import { fitColumns, widthOf } from './fit.js';

/** @import { Model } from '../../types.js' */
/** @import { Box } from '../geometry/labels.js' */
/** @import { Point } from '../geometry/message_path.js' */
/** @import { Wall } from '../geometry/wall.js' */
/** @import { Layout } from '../layout.js' */
/** @import { Form } from '../messages/envelopes.js' */
/** @import { Call, Leg } from './calls.js' */
/** @import { MeasuredColumn } from './fit.js' */

/**
 * @typedef {object} LaneArrow
 * @property {Leg} leg
 * @property {Point} start Where it leaves its label. A reply first follows its lifeline.
 * @property {Point} bend Where it leaves the lifeline.
 * @property {Point} end On the receiver's lifeline, or at the cross of a lost message.
 * @property {number} rest Where its dot waits in a still picture, from 0 at `bend` to 1 at `end`.
 */
/** @typedef {{legs: Leg[], form: Form, box: Box}} LaneLabel The copies of a request share one label. */
/**
 * @typedef {object} LaneColumn Its shapes are in stage px, measured from the column's left edge.
 * @property {string} key
 * @property {number} x
 * @property {number} width
 * @property {boolean} isCurrent Whether it is in flight, or the text is about it.
 * @property {LaneArrow[]} arrows
 * @property {LaneLabel[]} labels
 * @property {LaneLabel[]} notes The reasons for losses, on the lifelines of the nodes that did not get a request.
 */
/** @typedef {{columns: LaneColumn[], scale: number, wallStart: number}} Sketch The wall goes on from `wallStart`. */
/**
 * @typedef {object} Space
 * @property {Layout} layout
 * @property {Wall|null} wall
 * @property {Box[]} marks The crosses and notes of faulty links.
 */
/** @typedef {Space & {scale: number}} ScaledSpace */

/** The space before the first column, and the least room that the marks of links leave, px before scaling. */
const ROOM = Object.freeze({ inset: 3, min: 42 });

/** Narrower lanes let the strip overlap their last column, px before scaling. */
const MIN_WIDTH_WITH_STRIP = 150;

/** The row heights from which a label may have two lines, and three, px before scaling. */
const LINE_STEPS = [32, 40];

/** The least distance of a resting dot from the nearest lifeline, and that of a lost message's cross, px before scaling. */
const OFFSET = Object.freeze({ dot: 16, cross: 7 });

/** @param {string} node @param {Space} space */
const lifelineOf = (node, { layout }) => centerOf(layout.boxes[node]).y;

/** @param {Leg} leg @param {Space} space */
const isBlocked = ({ message }, { wall }) => Boolean(wall?.blocked.has(`${message.from}>${message.to}`));

/** Returns the height at which a lost message stops: at a wall, or just short of its receiver. */
function stopOf(/** @type {Leg} */ leg, /** @type {ScaledSpace} */ space) {
  const [from, to] = [leg.message.from, leg.message.to].map((node) => lifelineOf(node, space));
  const walls = leg.loss === 'cut' && isBlocked(leg, space) ? (space.wall?.arms ?? []) : [];
  const between = walls.map(({ points }) => points[0].y).filter((y) => (y - from) * (y - to) < 0);
  if (between.length > 0) return from < to ? Math.min(...between) : Math.max(...between);
  return to - Math.sign(to - from) * OFFSET.cross * space.scale;
}

/**
 * Completes the arrow of a message.
 * @param {Leg} leg
 * @param {{start: Point, bend: Point, x: number}} course `x` is where it would reach its receiver's lifeline.
 * @param {number} turn Its place among the column's arrows, between 0 and 1.
 * @param {ScaledSpace} space
 * @returns {LaneArrow}
 */
function arrowOf(leg, { start, bend, x }, turn, space) {
  const goal = { x, y: lifelineOf(leg.message.to, space) };
  // Arrows that a wall stops nearly coincide, so their dots take turns.
  if (leg.loss)
    return { leg, start, bend, end: lerp(bend, goal, (stopOf(leg, space) - bend.y) / (goal.y - bend.y)), rest: turn };
  // Each dot waits beside its own peer's lifeline, where the arrows are furthest apart.
  const offset = Math.max(OFFSET.dot * space.scale, space.layout.obstacles[0].height / 3);
  const share = Math.min(0.7, offset / Math.abs(goal.y - bend.y));
  return { leg, start, bend, end: goal, rest: leg.message.reply ? share : 1 - share };
}

/** @param {Leg[]} legs @param {Form} form @param {number} x @param {number} y @param {number} scale @returns {LaneLabel} */
function labelAt(legs, form, x, y, scale) {
  const [width, height] = [form.width * scale, form.height * scale];
  return { legs, form, box: { x, y: y - height / 2, width, height } };
}

/**
 * Places a column's labels and arrows.
 * @param {MeasuredColumn} column
 * @param {number} x
 * @param {ScaledSpace} space
 * @returns {LaneColumn}
 */
function sketchColumn({ key, calls, claim, label, answers, run, width }, x, space) {
  const { scale } = space;
  /** @type {LaneColumn} */
  const sketch = { key, x, width: width * scale, isCurrent: claim > CLAIM.none, arrows: [], labels: [], notes: [] };
  const requests = calls.flatMap(({ request }) => request ?? []);
  const hubLabel = label && labelAt(requests, label, 0, lifelineOf(requests[0].message.from, space), scale);
  if (hubLabel) sketch.labels.push(hubLabel);
  const arrival = hubLabel ? run * scale : 0;
  const answerX = hubLabel ? arrival + 2 * scale : 0;

  calls.forEach(({ request, reply }, i) => {
    const turn = (i + 1) / (calls.length + 1);
    const y = lifelineOf(request ? request.message.to : reply.message.from, space);
    const form = answers[i];
    if (request && hubLabel) {
      const { box } = hubLabel;
      const start = { x: 3 * scale, y: y < box.y ? box.y : box.y + box.height };
      sketch.arrows.push(arrowOf(request, { start, bend: start, x: arrival }, turn, space));
      if (form && !reply) sketch.notes.push(labelAt([request], form, answerX + 2 * scale, y, scale));
    }
    if (reply && form) {
      const answer = labelAt([reply], form, answerX, y, scale);
      const [start, bend] = [answerX + answer.box.width, sketch.width - run * scale].map((each) => ({ x: each, y }));
      sketch.labels.push(answer);
      sketch.arrows.push(arrowOf(reply, { start, bend, x: sketch.width }, turn, space));
    }
  });
  return sketch;
}

/**
 * Returns the left and right edges of the room for columns, which lies between the marks of links and the strip.
 * @param {Space} space
 * @param {number} scale
 */
function roomOf({ layout, marks }, scale) {
  const lanes = /** @type {Box} */ (layout.lanes);
  const edge = lanes.x + lanes.width;
  const beside = marks.filter(({ y, height }) => y + height > lanes.y && y < lanes.y + lanes.height);
  const clear = Math.max(lanes.x, ...beside.map(({ x, width }) => x + width)) + ROOM.inset * scale;
  const left = Math.max(lanes.x + 2 * scale, Math.min(clear, edge - ROOM.min * scale));
  const hasStrip = edge - left >= MIN_WIDTH_WITH_STRIP * scale;
  return { left, right: edge - (hasStrip ? STRIP_WIDTH + 2 : 1) * scale };
}

/**
 * Lays out the lanes. It does not touch the page.
 * @param {Call[]} calls
 * @param {Model} model
 * @param {Space} space Its layout must be in rows.
 * @returns {Sketch}
 */
export function sketchLanes(calls, model, space) {
  const { layout } = space;
  const textScale = Math.max(layout.scale, layout.minFontSize / 11);
  const { left, right } = roomOf(space, textScale);
  const rowHeight = layout.obstacles[0].height / textScale;
  const fitted = fitColumns(columnsOf(calls), {
    room: (right - left) / textScale,
    protocol: model.protocol,
    screen: model.screen,
    maxLines: 1 + LINE_STEPS.filter((step) => rowHeight >= step).length,
    // In a sandbox, columns come and go all the time, and would jump if their widths changed too.
    isSteady: !followsStep(model),
  });
  // A column that is too wide even with abbreviations shrinks instead of leaving the stage.
  const scale = fitted.length > 0 ? Math.min(textScale, (right - left) / widthOf(fitted)) : textScale;

  let x = left;
  const columns = fitted.map((column) => {
    const sketch = sketchColumn(column, x, { ...space, scale });
    x += (column.width + column.gap) * scale;
    return sketch;
  });
  // A message that was sent before a partition may still cross it.
  const crossing = columns.findLast(({ arrows }) => arrows.some(({ leg }) => !leg.loss && isBlocked(leg, space)));
  return { columns, scale, wallStart: crossing ? crossing.x + crossing.width : Number(layout.lanes?.x) };
}
