/** The part of Why? that shows which lines of pseudocode a node ran, with a pager for several steps. */

import { attr, createButton, hide, html, text } from '../../../lib/dom.js';
import { milliseconds } from '../../../queries/words/format.js';
import { t } from '../../../lib/i18n.js';
import { changeRuleAction, openRuleAction } from '../../../queries/screen/rule_editing.js';
import { iconButton } from '../../../ui/icons.js';
import { decidingRows, outcomeRow } from './deciding.js';
import { localized, renderLines } from './lines.js';
import { isMoving, mayMark, narratedMoment, stepsAtCursor, stepsOfAnswer } from './selection.js';

/** @import { Algorithm, NodeStep } from '../../../algorithm/types.js' */
/** @import { Dispatch, Model, WireEvent } from '../../../types.js' */
/** @import { StepChoice } from './selection.js' */

/** The most sentences about events that no line accounts for. */
const MAX_SENTENCES = 3;

/** @param {Model} model @param {WireEvent[]} events */
function describeEvents(model, events) {
  const sentences = events.flatMap((event) => model.explain(event)?.text || []);
  return [...sentences.slice(0, MAX_SENTENCES), ...(sentences.length > MAX_SENTENCES ? ['…'] : [])].join(' ');
}

/** @param {NodeStep} step @param {Model} model */
function titleOf({ input: { node, kind, data }, handler }, { protocol }) {
  if (!handler) return t('algorithm.outside', { node: String(node), protocol: t(`protocol.${protocol.name}`) });
  const params = { node: String(node), input: localized(handler.title), from: data.from };
  return t(kind === 'message_delivered' ? 'algorithm.title.from' : 'algorithm.title', params);
}

/** Returns the values on which the steps at the cursor depend. @param {Model} model */
const cursorInputs = (model) =>
  isMoving(model) ? [narratedMoment(model)] : [model.seq, model.step, model.steppedFrom, model.stopEvent, model.aside];

/**
 * Creates the handler's view, which is hidden while it has nothing to show.
 * @param {Algorithm} algorithm
 * @param {Dispatch} dispatch
 * @returns {{root: HTMLElement, decidingLine: () => string, draw: (model: Model, events: WireEvent[]|null) => void}}
 *   `draw` takes the events of an answer, or null to follow the cursor. `decidingLine` returns the line that decided the
 *   answer as "handler.line", or ''. Paging to other steps does not change it.
 */
export function createHandlerView(algorithm, dispatch) {
  const [title, time, position] = [html('strong'), html('span', { class: 'hint' }), html('span', { role: 'status' })];
  const earlier = iconButton(t('algorithm.earlier'), 'left', () => turn(-1), { class: 'icon plain' });
  const later = iconButton(t('algorithm.later'), 'right', () => turn(1), { class: 'icon plain' });
  const pager = html('span', { class: 'code-pager' }, [earlier, position, later]);
  const head = html('div', { class: 'code-head' }, [html('p', {}, [title, ' ', time]), pager]);
  const body = html('div', { tabindex: -1 });
  const root = html('div', { class: 'code-handler', hidden: true }, [head, body]);
  /** @type {StepChoice} */
  let choice = { steps: [], index: 0 };
  /** @type {Model} */
  let shown;
  /** @type {unknown[]} */
  let lastInputs = [];
  /** The events of the answer for which the handler is folded. @type {WireEvent[]|null} */
  let foldedFor = null;
  let decidingLine = '';

  const citedLines = () => algorithm.citedLines(shown.lesson?.steps[shown.step]?.sources ?? []);

  /** @param {string} rule */
  const changeRule = (rule) => dispatch(openRuleAction(shown, rule));

  function unfold() {
    foldedFor = null;
    body.focus({ preventScroll: true }); // The pressed button is about to be removed.
    drawStep();
  }

  /** Returns the lines that the narration of a step's events cites. @param {NodeStep} step @param {WireEvent[]} events */
  function linesBehind(step, events) {
    const own = events.filter((event) => step.events.includes(event));
    return algorithm.citedLines(own.flatMap((event) => shown.explain(event)?.sources ?? []));
  }

  /** @param {NodeStep} step */
  function renderStep(step) {
    if (!step.handler) return [html('p', { text: describeEvents(shown, [step.input, ...step.events]) })];
    const { rows, also } = algorithm.trace(shown, step);
    const others = describeEvents(shown, also);
    const cited = citedLines();
    const visible = foldedFor ? decidingRows(rows, linesBehind(step, foldedFor)) : rows;
    const label = t('algorithm.expand', { count: rows.length });
    const footnote = t('algorithm.aside', { protocol: t(`protocol.${shown.protocol.name}`) });
    return [
      renderLines(visible, shown.protocol, {
        cited,
        outcome: outcomeRow(rows, cited),
        changeRule: changeRuleAction(shown) && changeRule,
      }),
      visible.some(({ line }) => line.aside) ? html('p', { class: 'hint', text: footnote }) : '',
      visible.length < rows.length ? createButton(label, unfold, { class: 'quiet code-expand' }) : '',
      others && html('p', { class: 'hint', text: t('algorithm.also', { text: others }) }),
    ];
  }

  /** Finds the deciding line among those that an answer shows. @param {NodeStep|undefined} step @param {WireEvent[]} events */
  function findDecidingLine(step, events) {
    if (!step?.handler) return '';
    const row = outcomeRow(algorithm.trace(shown, step).rows, linesBehind(step, events));
    return row ? `${step.handler.id}.${row.line.id}` : '';
  }

  function drawStep() {
    const { steps, index } = choice;
    text(title, titleOf(steps[index], shown));
    text(time, milliseconds(steps[index].input.time));
    text(position, t('algorithm.position', { number: index + 1, total: steps.length }));
    // A disabled button would lose the keyboard's focus.
    attr(earlier, 'aria-disabled', String(index === 0));
    attr(later, 'aria-disabled', String(index === steps.length - 1));
    body.replaceChildren(...renderStep(steps[index]));
  }

  /** Draws the unmarked handler that a lesson's step cites, if any. */
  function drawCited() {
    const cited = citedLines();
    const handler = algorithm.PAGE.handlers.find(({ lines }) => lines.some((line) => cited.includes(line)));
    if (!handler) return;
    text(title, localized(handler.title));
    text(time, t('algorithm.cited'));
    const rows = handler.lines.flatMap((line) => (line.option ? [] : { line }));
    body.append(renderLines(rows, shown.protocol, { cited }));
  }

  /** @param {1|-1} direction */
  function turn(direction) {
    if (!choice.steps[choice.index + direction]) return;
    choice.index += direction;
    drawStep();
  }

  return {
    root,
    decidingLine: () => decidingLine,
    draw(model, events) {
      shown = model;
      const isAllowed = mayMark(model);
      const run = [model.events, model.first, model.explain];
      const inputs = [isAllowed, model.showsAlgorithm, ...run, ...(events ?? cursorInputs(model))];
      if (inputs.length === lastInputs.length && inputs.every((each, i) => each === lastInputs[i])) return;
      lastInputs = inputs;
      foldedFor = events;
      if (!isAllowed || events?.length === 0) choice = { steps: [], index: 0 };
      else choice = events ? stepsOfAnswer(algorithm, model, events) : stepsAtCursor(algorithm, model);
      decidingLine = events ? findDecidingLine(choice.steps[choice.index], events) : '';
      body.replaceChildren();
      if (choice.steps.length > 0) drawStep();
      else if (isAllowed && !events && !isMoving(model)) drawCited();
      hide(pager, choice.steps.length < 2);
      hide(root, !body.hasChildNodes());
    },
  };
}
