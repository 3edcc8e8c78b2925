/** The fields and buttons of the selected step in the Steps view. */

import { attr, createButton, firstClickOnly, hide, html, text } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { setStepText } from './edits.js';
import { createField } from './fields.js';
import { createQuestionForm } from './question_form.js';

/** @import { StepOutline } from './lesson_source.js' */

/**
 * @typedef {object} StepActions
 * @property {(event: number) => void} seek Shows an event of the step in the preview.
 * @property {(event: number) => void} addStop
 * @property {() => void} addQuestion
 * @property {() => void} merge
 * @property {() => void} remove
 */

/** The keys that the form edits, or that every recorded step has. */
const UNLISTED_KEYS = ['title', 'say', 'ask', 'do', 'expect'];

/** Returns the list of a step's keys that only the YAML view edits, or null. @param {StepOutline} step */
function otherKeysNote({ keys }) {
  const names = keys.filter((key) => !UNLISTED_KEYS.includes(key)).join(', ');
  return names ? html('p', { class: 'hint', text: t('edit.steps.also', { names }) }) : null;
}

/**
 * Creates the slider that moves through a step, with the button that adds a stop there.
 * @param {StepActions} actions
 */
function createStopPicker({ seek, addStop }) {
  /** The events at which the slider rests. The last one ends the step. @type {number[]} */
  let points = [];
  const slider = html('input', { type: 'range', min: 0, max: 1, value: 1, disabled: true });
  const chosen = () => points[Number(slider.value)];
  const button = createButton(t('edit.steps.stop'), () => addStop(chosen()), { class: 'primary' });

  function describe() {
    const number = Number(slider.value) + 1;
    button.disabled = number >= points.length;
    attr(slider, 'aria-valuetext', points.length > 0 && t('edit.steps.point', { number, of: points.length }));
  }

  slider.addEventListener('input', () => {
    seek(chosen());
    describe();
  });
  describe();

  return {
    root: html('div', { class: 'steps-stop wrap-row' }, [html('label', {}, [t('edit.steps.within'), slider]), button]),
    /**
     * @param {number[]} events The points; none while the preview is stale.
     * @param {number} [shown] The previewed event.
     */
    setPoints(events, shown = Infinity) {
      points = events;
      slider.disabled = points.length < 2;
      slider.max = String(Math.max(1, points.length - 1));
      const position = points.findIndex((point) => point >= shown);
      slider.value = position < 0 || slider.disabled ? slider.max : String(position);
      describe();
    },
  };
}

/**
 * Creates the form of a step. It is never redrawn, so typing and composition are not disturbed.
 * @param {import('./fields.js').Writer} writer
 * @param {StepOutline[]} steps
 * @param {number} index
 * @param {StepActions} actions
 */
export function createStepForm(writer, steps, index, actions) {
  const step = steps[index];
  const has = (/** @type {string} */ key) => step.keys.includes(key);

  /** @param {'title'|'say'} key @param {number} [rows] */
  const textField = (key, rows) =>
    createField(writer, {
      label: t(`edit.steps.${key}`),
      value: step[key],
      rows,
      hasPlaceholders: true,
      edit: (source, value) => setStepText(source, index, key, value),
    });

  const isOnlyQuestion = step.ask && !['title', 'say', 'do'].some(has);
  const fields = isOnlyQuestion ? [] : [textField('title'), textField('say', 4)];
  const question = step.ask && createQuestionForm(writer, index, step.ask);
  const picker = createStopPicker(actions);
  hide(picker.root, !has('do'));
  const refusal = html('p', { class: 'steps-refusal', role: 'alert' });

  // Merging would ask a question about a later state.
  const canMerge = !step.ask && !has('predict') && steps.slice(index + 1).some((each) => !each.isUnfinished);
  const canRemove = steps.some((each) => each !== step && !each.isUnfinished);
  // The second click of a double click would hit the same button of the next step.
  const button = (/** @type {string} */ label, /** @type {() => void} */ action) =>
    createButton(label, firstClickOnly(action));
  const buttons = html('div', { class: 'wrap-row' }, [
    button(t('edit.add.question'), actions.addQuestion),
    canMerge ? button(t('edit.steps.merge'), actions.merge) : null,
    canRemove ? button(t('edit.steps.remove'), actions.remove) : null,
  ]);

  const name = t('embed.step', { number: index + 1, of: steps.length });
  const root = html('div', { class: 'steps-form', role: 'group', 'aria-label': name }, [
    ...fields.map((field) => field.root),
    question?.root ?? null,
    picker.root,
    refusal,
    buttons,
    otherKeysNote(step),
  ]);

  return {
    root,
    setPoints: picker.setPoints,
    focus: () => (fields[0] ?? question?.firstField).input.focus({ preventScroll: true }),
    /** Says why an action changed nothing. @param {string} reason */
    refuse: (reason) => text(refusal, reason),
    /** @param {string[]} errors */
    showErrors: (errors) => fields.forEach((field) => field.showErrors(errors)),
  };
}
