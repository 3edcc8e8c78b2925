/**
 * The buttons at the bottom of the challenge pane. Their meaning changes with the state, but they stay the same
 * elements, so that the keyboard focus is kept.
 */

import { attr, createButton, firstClickOnly, hide, html, toggle } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { openPage } from '../../queries/screen/teaching.js';
import { urlOf } from '../../lib/urls.js';
import { icon } from '../../ui/icons.js';
import { canStep } from './progress.js';

/** @typedef {{label: string, run: () => unknown, icon?: string, primary?: boolean, disabled?: boolean}} Choice */

/**
 * Chooses the three buttons, from left to right.
 * @param {import('./progress.js').Challenge} challenge
 * @param {import('./pane.js').PaneState} state
 * @param {import('./attempt.js').Attempt} attempt
 * @param {import('./pane.js').PageMode} page
 * @returns {Array<Choice|null>}
 */
export function choicesFor({ kind, id, next }, state, attempt, { isReplay, isFramed, isListed }) {
  const { model, progress, status, feedback, earlyAnswer, isPaused } = state;
  const reset = { label: t('challenge.reset'), run: attempt.reset };
  const replay = { label: t('transport.replay'), run: attempt.replay };
  const first = isReplay || model.role !== 'presenter' ? replay : reset;
  const go = (/** @type {string} */ path) => () => openPage(urlOf(path), model);

  if (progress.solved) {
    if (isFramed) return [first, null, null];
    const onward =
      isReplay && isListed
        ? { label: t('challenge.try'), run: go(`/challenge/${encodeURIComponent(id)}`) }
        : next
          ? { label: t('challenge.next'), run: go(`/challenge/${encodeURIComponent(next.id)}`) }
          : { label: t('challenge.all'), run: go('/#challenges') };
    return [first, null, { ...onward, primary: isListed }];
  }
  if (kind === 'node' && first === reset) {
    if (feedback?.right) return [null, null, { label: t('challenge.continue'), run: attempt.proceed, primary: true }];
    const answer = (/** @type {boolean} */ value) => ({
      label: t(value ? 'challenge.yes' : 'challenge.no'),
      run: () => attempt.decide(value),
      primary: earlyAnswer === value,
      disabled: !status?.decision || feedback?.answer === value || earlyAnswer === !value,
    });
    return [null, answer(true), answer(false)];
  }
  if (progress.deadEnd && first === reset) {
    const { seq } = progress.deadEnd;
    return [first, null, { label: t('keys.undo'), icon: 'undo', run: () => attempt.leaveDeadEnd(seq), primary: true }];
  }
  if (!isPaused) {
    const canWait = model.session.timers === 'auto' && !isReplay;
    const wait = { label: t('challenge.wait'), run: attempt.resume, disabled: model.playing };
    const pause = { label: t('transport.pause.name'), icon: 'pause', run: attempt.pause };
    return [first, canWait ? wait : null, pause];
  }
  const isSettled = model.seq >= model.last && !canStep(model.view);
  return [
    first,
    { label: t('challenge.step'), run: attempt.step, disabled: isSettled },
    { label: t('challenge.resume'), icon: 'play', run: attempt.resume, primary: true },
  ];
}

/**
 * Creates the row of buttons.
 * @param {() => void} changed Requests a redraw.
 * @returns {{root: HTMLElement, update: (choices: Array<Choice|null>) => void}}
 */
export function createButtons(changed) {
  /** @type {Array<Choice|null>} */
  let current = [];
  const buttons = [0, 1, 2].map((index) => {
    const run = () => {
      if (!current[index]?.disabled) current[index]?.run();
      changed();
    };
    // The second click of a double-click would hit whatever the button has become.
    const once = firstClickOnly(run);
    return createButton('', (event) => (current[index]?.label === t('challenge.step') ? run() : once(event)));
  });
  return {
    root: html('div', { class: 'lesson-actions challenge-actions' }, buttons),
    update(choices) {
      const focused = buttons.findIndex((button) => button === document.activeElement);
      buttons.forEach((button, index) => {
        const choice = choices[index];
        hide(button, !choice);
        if (!choice) return;
        if (choice.label !== current[index]?.label) {
          button.replaceChildren(...(choice.icon ? [icon(choice.icon)] : []), choice.label);
        }
        toggle(button, 'primary', Boolean(choice.primary));
        attr(button, 'aria-disabled', choice.disabled && 'true');
      });
      current = choices;
      if (buttons[focused]?.hidden) buttons.findLast(({ hidden }) => !hidden)?.focus();
    },
  };
}
