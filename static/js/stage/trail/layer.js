/** Draws a trail's exchanges in a ring: blue arrows without envelopes, with one label each. */

import { centerOf } from '../geometry/labels.js';
import { attr, svg } from '../../lib/dom.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { createLabelFocus } from '../label_focus.js';
import { drawItem } from '../messages/envelopes.js';
import { crossPath } from '../messages/message_arrows.js';
import { describeExchange } from './labels.js';
import { sketchInRing } from './ring.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Model } from '../../types.js' */
/** @import { Sketch, Space } from './ring.js' */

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
  const keepFocus = createLabelFocus(labels, '.ask');
  /** @type {{inputs: unknown[], boxes: Box[]}} */
  let drawn = { inputs: [], boxes: [] };

  /** @param {Model} model @param {Space} space */
  function draw(model, space) {
    const { scale, layout } = space;
    // Beside rows, the lanes draw the exchanges.
    const exchanges = layout.lanes ? [] : (model.trail?.exchanges ?? []);
    const sketches = exchanges.length > 0 ? sketchInRing(exchanges, model, space) : [];
    keepFocus(() => {
      arrows.replaceChildren(...sketches.map((each) => drawPart(each.exchange, model, drawArrows(each, scale))));
      labels.replaceChildren(
        ...sketches.flatMap(({ exchange, label }) =>
          label ? drawPart(exchange, model, [drawLabel(label, scale)]) : [],
        ),
      );
      if (!isInteractive) return;
      for (const each of [...arrows.children, ...labels.children]) each.classList.add('ask');
      for (const each of labels.children) attr(each, 'role', 'button');
    });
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
