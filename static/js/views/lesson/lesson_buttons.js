/** The buttons at the bottom of the lesson pane. One button goes forward, and only its label changes. */

import { attr, createButton, hide, html, text, toggle } from '../../lib/dom.js';
import { firstStepIndex } from '../../lib/excerpt.js';
import { t } from '../../lib/i18n.js';
import { forwardLabel, nextButton } from '../../queries/lesson/next_button.js';
import { iconButton } from '../../ui/icons.js';

/** @import { Model } from '../../types.js' */

/** How long the button ignores clicks after a question appears, so that a double-click does not skip it, ms. */
const GUARD_TIME = 400;

/**
 * Makes the stage mark the next move's target while a mouse points at `button` or it has the keyboard's focus. A click
 * or a tap leaves the button focused and under the pointer, but does not ask for the mark of the move after that.
 * @param {HTMLElement} button
 * @param {import('../../types.js').Dispatch} dispatch
 */
export function markMoveFrom(button, dispatch) {
  let [isPointed, isFocused] = [false, false];
  /** @param {boolean} pointed @param {boolean} focused */
  function set(pointed, focused) {
    const was = isPointed || isFocused;
    [isPointed, isFocused] = [pointed, focused];
    if (was !== (pointed || focused)) dispatch({ type: 'markMove', on: !was });
  }
  button.addEventListener('pointermove', ({ pointerType }) => set(pointerType !== 'touch', isFocused));
  button.addEventListener('pointerleave', () => set(false, isFocused));
  button.addEventListener('pointerup', () => set(false, false));
  button.addEventListener('focus', () => set(isPointed, button.matches(':focus-visible')));
  button.addEventListener('blur', () => set(isPointed, false));
}

/**
 * Creates the lesson's navigation buttons.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {{root: HTMLElement, update: (model: Model, asking: boolean) => void}} `asking` is true while the step's
 *   question is unanswered.
 */
export function createLessonButtons(dispatch) {
  /** The guard's timer; 0 while the button responds. */
  let guard = 0;
  const back = createButton(t('lesson.back'), () => dispatch({ type: 'back' }));
  const replay = iconButton(t('transport.replay'), 'replay', () => dispatch({ type: 'replay' }), {
    class: 'lesson-replay',
  });
  const label = html('span', { class: 'move-label two-lines' });
  const next = createButton([label], () => guard || dispatch({ type: 'forward' }), { class: 'primary lesson-next' });
  markMoveFrom(next, dispatch);
  const root = html('div', { class: 'lesson-actions', hidden: true }, [back, replay, next]);

  /** The step whose question is unanswered; -1 if there is none. */
  let askingStep = -1;

  /** @param {boolean} on */
  function setGuard(on) {
    clearTimeout(guard);
    guard = on ? window.setTimeout(() => setGuard(false), GUARD_TIME) : 0;
    attr(next, 'aria-disabled', on ? 'true' : null);
  }

  return {
    root,
    update(model, asking) {
      const { lesson, ended, step } = model;
      if (askingStep !== (asking ? step : -1)) setGuard(asking);
      askingStep = asking ? step : -1;

      hide(root, !lesson && !model.branches.some((each) => each.lesson));
      attr(root, 'data-branched', !lesson);
      for (const each of [back, replay]) hide(each, !lesson);
      attr(back, 'disabled', step <= firstStepIndex && !ended);
      toggle(next, 'primary', !asking);
      toggle(next, 'lesson-skip', asking);
      const key = !lesson ? 'lesson.home' : asking ? 'lesson.skip' : nextButton(model);
      attr(next, 'disabled', key === 'lesson.last' && !model.classroom.projecting);
      text(label, forwardLabel(key, model.move));
      toggle(label, 'names-move', key === 'lesson.next' && Boolean(model.move));
      attr(next, 'data-name', key); // Clicks on a prerendered page are replayed by name, and each changes the move.
    },
  };
}
