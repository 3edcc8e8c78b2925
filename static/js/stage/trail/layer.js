/** Draws a trail's exchanges on the stage: blue arrows without envelopes, with one label each. */

import { centerOf } from '../geometry/labels.js';
import { attr, svg } from '../../lib/dom.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { drawItem } from '../messages/envelopes.js';
import { crossPath } from '../messages/message_arrows.js';
import { describeExchange } from './labels.js';
import { sketchInRing } from './ring.js';
import { sketchInRows } from './rows.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Model } from '../../types.js' */
/** @import { Sketch, Space } from './sketch.js' */

/** @param {NonNullable<Sketch['label']>} label @param {number} scale */
function drawLabel({ form: { width, height, items }, box }, scale) {
  const { x, y } = centerOf(box);
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale}) translate(${-width / 2} ${-height / 2})`;
  const plate = svg('rect', { class: 'trail-plate', x: 3, y: 3, width: width - 6, height: height - 6, rx: 4 });
  return svg('g', { class: 'trail-label', transform }, [plate, ...items.map(drawItem)]);
}

/**
 * Draws the arrows of an exchange, or its label. Both carry what a link in a lesson's text looks for.
 * @param {Sketch['exchange']} exchange
 * @param {Model} model
 * @param {SVGElement[]} shapes
 */
function drawPart(exchange, model, shapes) {
  const { request, reply } = exchange;
  const { from, to, type, reply: isReply } = request.message;
  const attributes = {
    class: 'trail-exchange',
    'data-type': type,
    'data-from': isReply ? to : from,
    'data-to': isReply ? from : to,
    'data-ask': whyTopic('message', (reply ?? request).message.id),
  };
  return svg('g', attributes, [svg('title', { text: describeExchange(exchange, model) }), ...shapes]);
}

/** @param {Sketch} sketch @param {number} scale */
const drawArrows = ({ line, replyLine, heads, crosses }, scale) => [
  ...(line ? [svg('path', { class: 'trail-line', d: line })] : []),
  ...(replyLine ? [svg('path', { class: 'trail-line trail-reply', d: replyLine })] : []),
  ...(heads ? [svg('path', { class: 'trail-head', d: heads })] : []),
  ...crosses.map((end) => svg('path', { class: 'message-death', d: crossPath({ end }, 4.5 * scale) })),
];

/**
 * Makes the labels one stop for Tab, within which the arrow keys move, like the messages in flight.
 * @param {SVGElement} labels
 */
function listenToArrowKeys(labels) {
  labels.addEventListener('keydown', (event) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step) return;
    const all = /** @type {SVGElement[]} */ ([...labels.children]);
    all.at((all.indexOf(/** @type {SVGElement} */ (event.target)) + step) % all.length)?.focus();
    event.preventDefault();
    event.stopPropagation();
  });
}

/**
 * Creates the trail's layer.
 * @param {SVGGElement} arrows A layer of the picture, behind the walls and the cards.
 * @param {HTMLElement} air The layer of the messages in flight, which is just in front of the labels.
 * @param {boolean} isInteractive Whether a click on an exchange asks Why?.
 * @returns {(model: Model, space: Omit<Space, 'scale'>) => Box[]} A function that draws the model's trail, and returns
 *   the boxes of its labels.
 */
export function createTrailLayer(arrows, air, isInteractive) {
  const labels = svg('svg', { class: 'trail-labels', role: 'none' });
  attr(arrows, 'aria-hidden', 'true');
  air.before(labels);
  listenToArrowKeys(labels);
  /** @type {{inputs: unknown[], boxes: Box[]}} */
  let drawn = { inputs: [], boxes: [] };

  /** @param {Model} model @param {Space} space */
  function draw(model, space) {
    const { scale, layout } = space;
    const sketch = layout.arrangement === 'rows' ? sketchInRows : sketchInRing;
    const sketches = model.trail?.exchanges.length ? sketch(model.trail.exchanges, model, space) : [];
    const focused = [...labels.children].findIndex((each) => each === document.activeElement);
    arrows.replaceChildren(...sketches.map((each) => drawPart(each.exchange, model, drawArrows(each, scale))));
    labels.replaceChildren(
      ...sketches.flatMap(({ exchange, label }) => (label ? drawPart(exchange, model, [drawLabel(label, scale)]) : [])),
    );
    if (isInteractive) {
      for (const each of [...arrows.children, ...labels.children]) each.classList.add('ask');
      for (const each of labels.children) {
        attr(each, 'role', 'button');
        attr(each, 'tabindex', each === labels.firstChild ? 0 : -1);
      }
    }
    // Why? opens the drawer, which resizes the stage.
    /** @type {SVGElement|undefined} */ (labels.children[focused])?.focus();
    return sketches.flatMap(({ label }) => label?.box ?? []);
  }

  return (model, space) => {
    const { layout, wall } = space;
    const inputs = model.trail ? [model.trail, layout, wall] : [null];
    if (inputs.some((each, i) => each !== drawn.inputs[i])) {
      const scale = Math.max(layout.scale, layout.minFontSize / 11);
      drawn = { inputs, boxes: draw(model, { ...space, scale }) };
    }
    return drawn.boxes;
  };
}
