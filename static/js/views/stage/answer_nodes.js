/** Keeps the nodes that Why? is about in view, where its answer leaves the stage too little height for all of them. */

import { nextFrame } from '../../lib/frame_loop.js';
import { sourceEvent } from '../../queries/why/why_question.js';

/** @import { Model, Question } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */

/**
 * Lists the nodes that an answer is about, ending with those of the cause at the cursor.
 * @param {Model} model
 * @param {Question} question
 * @returns {string[]}
 */
function subjectsOf(model, question) {
  const events = [sourceEvent(model, question), model.event(model.seq)].flatMap((event) => event ?? []);
  const involved = events.flatMap(({ seq, node }) => {
    const moment = model.moments.find((each) => each.seq === seq || each.about === seq);
    return moment?.nodes ?? node ?? [];
  });
  return 'node' in question ? [...involved, question.node] : involved;
}

/**
 * Creates the view that scrolls the stage to the nodes of an answer.
 * @param {HTMLElement} stage
 * @returns {{update: (model: Model, layout: Layout) => void}}
 */
export function createAnswerNodes(stage) {
  const scroller = /** @type {HTMLElement} */ (stage.parentElement);
  const foot = /** @type {HTMLElement} */ (scroller.querySelector('.stage-foot'));
  /** The cards to show. If they do not all fit, the later ones win. @type {Array<{y: number, height: number}>} */
  let boxes = [];
  /** @type {unknown[]} */
  let shown = [];

  function scroll() {
    if (boxes.length === 0) return;
    const visibleHeight =
      scroller.clientHeight - (getComputedStyle(foot).position === 'sticky' ? foot.offsetHeight : 0);
    for (const { y, height } of boxes) {
      const top = stage.offsetTop + y;
      scroller.scrollTop = Math.min(top, Math.max(scroller.scrollTop, top + height - visibleHeight));
    }
  }
  new ResizeObserver(scroll).observe(scroller);

  return {
    update(model, layout) {
      const question = model.inspect && model.tab === 'panel-why' ? model.question : null;
      // Playback must not undo the user's own scrolling at each event.
      const inputs = [question, layout, model.playing || model.seq];
      if (inputs.every((each, index) => each === shown[index])) return;
      shown = inputs;
      const nodes = question ? [...model.nodes, ...subjectsOf(model, question)] : [];
      boxes = nodes.flatMap((id) => layout.boxes[id] ?? []);
      if (question) nextFrame(scroll); // A banner above the stage may appear in this frame.
    },
  };
}
