/** The free prediction form: the user guesses the next state change and sees whether the last guess was correct. */

import { createMark } from '../../queries/lesson/choice_verdict.js';
import { html, text } from '../../lib/dom.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { t } from '../../lib/i18n.js';
import { closeButton } from '../../ui/icons.js';

/** @import { Model } from '../../types.js' */
/** @import { Field, Guess } from '../../store/prediction.js' */

/** @param {Model} model @param {Field} field @returns {string} */
const guessFieldLabel = ({ protocol }, field) => t(`guess.field.${field === 'term' ? protocol.term : field}`);

/** The choice for "nothing changes". */
const NO_CHANGE = '-';

/**
 * Creates an empty, labeled drop-down list that calls `change` when the selection changes.
 * @param {string} name
 * @param {() => void} change
 * @returns {{select: HTMLSelectElement, label: HTMLElement}}
 */
function labeledSelect(name, change) {
  const select = html('select', {});
  select.addEventListener('change', change);
  return { select, label: html('label', {}, [html('span', { text: name }), select]) };
}

/**
 * Replaces a drop-down list's options if they changed, keeping the selection if it is still offered.
 * @param {HTMLSelectElement} select
 * @param {Array<[value: string, shown: string]>} choices The new options. The current selection is kept if it is among
 *   them.
 */
function setOptions(select, choices) {
  const previous = select.value;
  const key = JSON.stringify(choices);
  if (select.dataset.choices === key) return;
  select.dataset.choices = key;
  select.replaceChildren(...choices.map(([value, shown]) => html('option', { value, text: shown })));
  if (choices.some(([value]) => value === previous)) select.value = previous;
}

/**
 * Creates the form in which the user predicts the next state change.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createPrediction(dispatch) {
  /** @type {Model|null} */
  let latest = null;
  const node = labeledSelect(t('guess.node'), () => onChange());
  const field = labeledSelect(t('guess.field'), () => onChange());
  const value = labeledSelect(t('guess.value'), () => onChange());
  const submit = html('button', { class: 'primary', type: 'submit', text: t('guess.go') });
  const form = html('form', { class: 'guess-form wrap-row' }, [node.label, field.label, value.label, submit]);
  const verdict = html('p', { class: 'guess-verdict row', role: 'status' });
  const chips = html('ul', { class: 'guess-chips wrap-row', 'aria-label': t('guess.changed') });
  const score = html('p', { class: 'lesson-facts' });
  const close = () => dispatch({ type: 'predict' });
  const root = html('section', { class: 'question guess', 'aria-label': t('guess.title') }, [
    html('p', { class: 'guess-head row' }, [html('strong', { text: t('guess.question') }), closeButton(close)]),
    form,
    verdict,
    chips,
    score,
  ]);
  root.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  });
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    dispatch({ type: 'guess', guess: currentGuess() });
  });

  /** @returns {Guess|null} */
  function currentGuess() {
    if (node.select.value === NO_CHANGE) return null;
    return { node: node.select.value, field: /** @type {Field} */ (field.select.value), value: value.select.value };
  }

  function onChange() {
    redraw();
    dispatch({ type: 'draftGuess', guess: currentGuess() });
  }

  function redraw() {
    if (!latest?.guess) return;
    const model = latest;
    const { guess, nodes } = latest;
    setOptions(node.select, [
      ...nodes.map((id) => /** @type {[string, string]} */ ([id, id])),
      [NO_CHANGE, t('guess.nothing')],
    ]);
    const nothing = node.select.value === NO_CHANGE;
    field.label.hidden = nothing;
    value.label.hidden = nothing;
    if (!nothing) {
      setOptions(
        field.select,
        guess.fields.map((each) => [each, guessFieldLabel(model, each)]),
      );
      const values = guess.plausibleValues(node.select.value, /** @type {Field} */ (field.select.value));
      setOptions(
        value.select,
        values.map((each) => [each, each]),
      );
    }
    const {
      turn,
      score: { right, partly, wrong },
    } = guess;
    const gradedTurn = turn?.mark && latest.seq >= turn.to ? turn : null;
    verdict.hidden = !gradedTurn;
    chips.hidden = !gradedTurn;
    if (gradedTurn?.mark) {
      verdict.replaceChildren(createMark(gradedTurn.mark) ?? '', t(`guess.${gradedTurn.mark}`));
      verdict.dataset.mark = gradedTurn.mark;
      chips.replaceChildren(
        ...(gradedTurn.changes.length > 0
          ? gradedTurn.changes.map((each) =>
              html('li', {}, [
                html('button', {
                  class: 'ask',
                  type: 'button',
                  'data-ask': whyTopic('field', each.node, each.field),
                  title: t('guess.why'),
                  text: t('guess.change', {
                    node: each.node,
                    field: guessFieldLabel(model, each.field),
                    from: each.from,
                    to: each.to,
                  }),
                }),
              ]),
            )
          : [html('li', { text: t('guess.none') })]),
      );
    }
    score.hidden = right + partly + wrong === 0;
    text(score, t('guess.score', { right, partly, wrong }));
  }

  return {
    root,
    update(model) {
      const same = latest && latest.guess === model.guess && latest.view === model.view && latest.nodes === model.nodes;
      latest = model;
      if (!same) redraw();
    },
  };
}
