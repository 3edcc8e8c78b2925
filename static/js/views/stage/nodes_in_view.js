/** Keeps the nodes that Why? or a lesson's task is about in view, where the stage is too low for all of them. */

import { nextFrame } from '../../lib/frame_loop.js';
import { closingTask } from '../../queries/lesson/experiment.js';
import { latestMoment } from '../../queries/run/moments.js';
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
 * Lists the nodes to keep in view, ending with the most important one. A task's text has its nodes marked as links.
 * @param {Model} model
 * @param {Question|null} question The question whose answer is shown, if any.
 * @returns {string[]}
 */
function nodesToShow(model, question) {
  if (question) return [...model.nodes, ...subjectsOf(model, question)];
  if (closingTask(model) === null) return [];
  const links = [...document.querySelectorAll('#lesson .lesson-text [data-link]')];
  return [...(latestMoment(model)?.nodes ?? []), ...links.flatMap((link) => link.getAttribute('data-link') ?? [])];
}

/**
 * Creates the view that scrolls the stage to the nodes of an answer or a task.
 * @param {HTMLElement} stage
 * @returns {{update: (model: Model, layout: Layout) => void}}
 */
export function createNodesInView(stage) {
  // This view loads late, so a comparison may already have wrapped the stage.
  const scroller = /** @type {HTMLElement} */ (stage.closest('.stage-card'));
  const foot = /** @type {HTMLElement} */ (scroller.querySelector('.stage-foot'));
  /** Lists the cards to show. If they do not all fit, the later ones win. @type {() => Array<{y: number, height: number}>} */
  let listCards = () => [];
  /** @type {unknown[]} */
  let shown = [];

  function scroll() {
    const boxes = listCards();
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
      const task = closingTask(model);
      const moment = task === null ? null : latestMoment(model);
      // Playback must not undo the user's own scrolling at each event.
      const inputs = [question, layout, task, moment, question && (model.playing || model.seq)];
      if (inputs.every((each, index) => each === shown[index])) return;
      shown = inputs;
      listCards = () => nodesToShow(model, question).flatMap((id) => layout.boxes[id] ?? []);
      // A banner above the stage may appear in this frame, and the task's text is drawn after the stage.
      if (question || task !== null) nextFrame(scroll);
    },
  };
}
