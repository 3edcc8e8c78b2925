/** Draws the votes of an election in a ring while Why? explains it. Beside rows, the lanes already show them. */

import { routePath, routePoint } from '../../stage/geometry/routes.js';
import { html, svg } from '../../lib/dom.js';
import { milliseconds } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { answerFor } from '../../queries/why/answers.js';
import { sourceEvent } from '../../queries/why/why_question.js';
import { headPath } from '../../stage/messages/message_arrows.js';

/** @import { Model, WireEvent } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */

/** With more votes than this, the labels would cover each other. */
const MAX_LABELS = 2;

/**
 * @param {HTMLElement} root The stage.
 * @returns {{update: (model: Model, layout: Layout) => void}}
 */
export function createAnswerArrows(root) {
  const layer = html('div', { class: 'answer-arrows', 'aria-hidden': 'true' });
  root.append(layer);
  /** @type {unknown[]} */
  let drawn = [];

  /** @param {Model} model @param {Layout} layout @param {WireEvent} won */
  function draw(model, layout, won) {
    const { votes } = answerFor(model, won);
    const cast = votes.filter(({ seq }) => seq <= model.seq);
    const routes = cast.map(({ node }) => layout.route(String(node), String(won.node)));
    const arrows = routes.flatMap((route) => [
      svg('path', { class: 'message-line', d: routePath(route) }),
      svg('path', { class: 'message-head', d: headPath(route, 8 * layout.scale) }),
    ]);
    const labels = (votes.length > MAX_LABELS ? [] : cast).map(({ time }, index) => {
      const label = html('span', { text: t(`why.arrow.${model.protocol.agreement}`, { time: milliseconds(time) }) });
      const { x, y } = routePoint(routes[index], 0.4);
      Object.assign(label.style, { left: `${x}px`, top: `${y}px` });
      return label;
    });
    layer.replaceChildren(svg('svg', {}, arrows), ...labels);
  }

  return {
    update(model, layout) {
      const question = model.inspect && model.tab === 'panel-why' && !model.playing ? model.question : null;
      const inputs = question ? [question, model.view, layout] : [];
      if (inputs.length === drawn.length && inputs.every((each, index) => each === drawn[index])) return;
      drawn = inputs;
      const won = question && sourceEvent(model, question);
      // After the election, the arrows would look like messages in flight.
      if (won && !layout.lanes && model.view.time <= won.time) draw(model, layout, won);
      else layer.replaceChildren();
    },
  };
}
