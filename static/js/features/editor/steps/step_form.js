/** The fields and buttons of the selected step in the Steps view. */

import { attr, createButton, firstClickOnly, hide, html, text } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { setStepText } from './edits.js';
import { createField, createFixButton, labeled } from './fields.js';
import { stepFix } from './fixes.js';
import { grammarOf } from './grammar.js';
import { createQuestionForm } from './question_form.js';
import { createSentenceForm } from './sentence_form.js';
import { addSlideQuestion, isSlide, removeSlideQuestion } from './slide_edits.js';
import { createPictureForm } from './slide_form.js';

/** @import { Verb } from './grammar.js' */
/** @import { Outline, StepOutline } from './lesson_source.js' */

/**
 * @typedef {object} StepActions
 * @property {(event: number) => void} seek Shows an event of the step in the preview.
 * @property {(event: number) => void} addStop
 * @property {(verb: Verb) => void} addShorthand
 * @property {() => void} addQuestion
 * @property {() => void} addSlide
 * @property {(edit: import('./fields.js').Edit) => void} fix
 * @property {(direction: 'up'|'down') => void} move
 * @property {() => void} merge
 * @property {() => void} remove
 */

/** The keys that the form edits, or that every recorded step has. */
const UNLISTED_KEYS = ['title', 'say', 'ask', 'slide', 'do', 'expect'];

/** Returns the list of a step's keys that only the YAML view edits, or null. @param {StepOutline} step @param {string[]} sentenceKeys */
function otherKeysNote({ keys }, sentenceKeys) {
  const names = keys.filter((key) => ![...UNLISTED_KEYS, ...sentenceKeys].includes(key)).join(', ');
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
 * Creates a button that changes the list of steps. The second click of a double click would hit another step's button.
 * @param {string} label
 * @param {() => void} action
 * @param {Record<string, any>} [attributes]
 */
const createAction = (label, action, attributes) => createButton(label, firstClickOnly(action), attributes);

/** Creates the buttons that insert a step. @param {string} protocol @param {StepActions} actions */
function createAddBar(protocol, { addShorthand, addQuestion, addSlide }) {
  // A wipe is a crash with a switch turned on.
  const verbs = grammarOf(protocol).shorthands.flatMap(([verb]) => (verb === 'wipe' ? [] : verb));
  return html('div', { class: 'steps-add wrap-row', role: 'group', 'aria-label': t('edit.steps.add.group') }, [
    html('span', { text: t('edit.steps.add'), 'aria-hidden': 'true' }),
    ...verbs.map((verb) => createAction(t(`edit.steps.add.${verb}`), () => addShorthand(verb), { class: 'soft' })),
    createAction(t('edit.add.question'), addQuestion, { class: 'soft' }),
    createAction(t('edit.slide'), addSlide, { class: 'soft' }),
  ]);
}

/**
 * Creates the buttons that move, merge and remove a step.
 * @param {StepOutline[]} steps
 * @param {number} index
 * @param {StepActions} actions
 */
function createStepButtons(steps, index, { move, merge, remove }) {
  const step = steps[index];
  const next = steps.slice(index + 1).find((each) => !each.isUnfinished);
  // Merging would ask a question about a later state, give a step two actions, or give a slide one.
  const isMergeable = (/** @type {StepOutline} */ each) => !each.verb && !isSlide(each.data.slide);
  const canMerge = next && [step, next].every(isMergeable) && !step.ask && !step.keys.includes('predict');
  const canRemove = steps.some((each) => each !== step && !each.isUnfinished);
  return {
    up: index > 0 ? createAction(t('edit.steps.up'), () => move('up')) : null,
    down: index < steps.length - 1 ? createAction(t('edit.steps.down'), () => move('down')) : null,
    merge: canMerge ? createAction(t('edit.steps.merge'), merge) : null,
    remove: canRemove ? createAction(t('edit.steps.remove'), remove) : null,
  };
}

/**
 * Creates the button that puts a question on a slide, or removes it.
 * @param {StepOutline} slide
 * @param {number} index
 * @param {StepActions} actions
 */
function createQuestionSwitch({ ask }, index, { fix }) {
  const edit = ask ? removeSlideQuestion : addSlideQuestion;
  const label = t(ask ? 'edit.slide.ask.remove' : 'edit.slide.ask');
  const button = createAction(label, () => fix((source) => edit(source, index)));
  return html('div', { class: 'steps-buttons wrap-row' }, [button]);
}

/**
 * Creates the form of a step. Its fields are never redrawn, so typing and composition are not disturbed.
 * @param {import('./fields.js').Writer} writer
 * @param {() => Outline} outline Returns the current lesson.
 * @param {number} index
 * @param {StepActions} actions
 * @param {boolean} isNew Whether the step was just inserted.
 */
export function createStepForm(writer, outline, index, actions, isNew) {
  const { steps, cluster } = outline();
  const step = steps[index];
  const has = (/** @type {string} */ key) => step.keys.includes(key);
  const picture = isSlide(step.data.slide) ? createPictureForm(writer, outline, index) : null;

  /** @param {'title'|'say'} key @param {number} [rows] */
  const textField = (key, rows) =>
    createField(writer, {
      label: t(key === 'say' && picture ? 'edit.slide.text' : `edit.steps.${key}`),
      value: step[key],
      rows,
      placeholder: step.verb ? '' : undefined,
      hasPlaceholders: true,
      isMarkdown: key === 'say',
      editsPlaceholder: key === 'say' && Boolean(step.verb),
      edit: (source, value) => setStepText(source, index, key, value),
    });

  const sentence = createSentenceForm(writer, outline, index, isNew);
  const isOnlyQuestion = step.ask && !step.verb && !picture && !['title', 'say', 'do'].some(has);
  const fields = isOnlyQuestion ? [] : [textField('title'), textField('say', has('do') ? 4 : 3)];
  const question = step.ask && createQuestionForm(writer, index, step.ask, !/^false$/i.test(step.data.ask?.shuffle));
  const picker = createStopPicker(actions);
  hide(picker.root, !has('do'));
  const refusal = html('p', { class: 'steps-refusal', role: 'alert' });
  const fixButton = createFixButton(actions.fix);
  const buttons = createStepButtons(steps, index, actions);
  /** The row's list of problems goes here, next to what causes them. */
  const problemSlot = html('div', { class: 'steps-problems' }, [fixButton.root]);

  const name = t('embed.step', { number: index + 1, of: steps.length });
  const root = html('div', { class: 'steps-form', role: 'group', 'aria-label': name }, [
    sentence?.root ?? null,
    problemSlot,
    ...fields.map(({ root, input }) => (step.verb ? labeled(String(input.getAttribute('aria-label')), root) : root)),
    picture?.root ?? null,
    question?.root ?? null,
    picture && createQuestionSwitch(step, index, actions),
    picker.root,
    refusal,
    html('div', { class: 'steps-buttons wrap-row' }, Object.values(buttons)),
    otherKeysNote(step, sentence?.keys ?? []),
    createAddBar(cluster.protocol, actions),
  ]);

  return {
    root,
    problemSlot,
    setPoints: picker.setPoints,
    picture,
    update() {
      sentence?.update();
      picture?.update();
    },
    withdrawFix: () => fixButton.offer(null),
    /** Focuses the first control, or the button that has just moved the step. @param {'up'|'down'} [moved] */
    focus(moved) {
      const button = moved && (buttons[moved] ?? buttons.up ?? buttons.down);
      const field =
        picture && question && step.isUnfinished ? question.firstField : (fields[0] ?? question?.firstField);
      const target = button ?? sentence?.firstControl() ?? field.input;
      target.focus({ preventScroll: true });
      if (isNew && target instanceof window.HTMLInputElement) target.select();
    },
    /** Says why an action changed nothing. @param {string} reason */
    refuse: (reason) => text(refusal, reason),
    /** @param {import('./rows.js').RowCheck} check */
    showCheck({ problems, automatic }) {
      const errors = problems.filter(({ severity }) => severity === 'error').map(({ message }) => message);
      for (const field of fields) field.showErrors(errors);
      hide(problemSlot, problems.length === 0);
      fixButton.offer(stepFix(outline(), index, problems));
      if (step.verb) {
        attr(fields[0].input, 'placeholder', automatic?.title);
        attr(fields[1].input, 'placeholder', automatic?.caption);
      } else if (automatic?.title && fields[0] && !outline().steps[index].title) {
        attr(fields[0].input, 'placeholder', t('edit.steps.title.default', { title: automatic.title }));
      }
    },
  };
}
