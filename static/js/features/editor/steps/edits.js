/** The edits of the Steps view. Each takes a lesson's YAML source, and returns the new source. */

import { Pair, YAMLMap, isMap, isNode } from 'yaml';
import { t } from '../../../lib/i18n.js';
import { editLesson, itemsOf, textOf } from './lesson_source.js';
import {
  dataNode,
  keepComments,
  mapAt,
  removeKey,
  reuseNodes,
  setItems,
  setKey,
  setText,
  takeKey,
  textNode,
} from './yaml_nodes.js';

/** @import { Choice, Question } from './lesson_source.js' */

/**
 * @typedef {object} NewStop The server's division of a step.
 * @property {number} index The step's position among the finished ones.
 * @property {object[]} before The commands up to the stop.
 * @property {object[]} after The remaining commands.
 * @property {string[]} violations The safety properties that are violated by the stop.
 */

/** The lesson format's limit for one step. */
const MAX_COMMANDS = 100;

/** The keys whose texts are joined when two steps are merged. */
const PROSE_KEYS = ['say', 'notes', 'try'];

/** @param {string} source @param {string} title */
export const setLessonTitle = (source, title) =>
  editLesson(source, ({ root }) => {
    if (textOf(root.get('title')) !== title) setKey(root, 'title', textNode(title));
  });

/** @param {string} source @param {number} index @param {'title'|'say'} key @param {string} text */
export const setStepText = (source, index, key, text) =>
  editLesson(source, ({ steps }) => setText(steps[index], key, text));

/**
 * Moves the items of a list in `step` to the start of that list in `next`.
 * @param {YAMLMap} step
 * @param {YAMLMap} next
 * @param {string} key
 */
function moveItems(step, next, key) {
  const items = [...itemsOf(step, key), ...itemsOf(next, key)];
  if (!step.has(key) || items.length === 0) return;
  // Commands may repeat, but names need not.
  const isNew = (/** @type {unknown} */ item, /** @type {number} */ index) =>
    isMap(item) || items.findIndex((each) => String(each) === String(item)) === index;
  setItems(next, key, items.filter(isNew));
  // An emptied list stays, because it may have comments of its own.
  setItems(step, key, []);
}

/**
 * Moves the safety violations that `step` expects to `next`, in which they now happen.
 * @param {YAMLMap} step
 * @param {YAMLMap} next
 */
function moveViolations(step, next) {
  const expected = step.get('expect');
  if (!isMap(expected)) return;
  const holds = expected.getIn(['linearizable', 'holds']) ?? expected.get('linearizable');
  const violated = {
    violations: itemsOf(expected, 'violations').length > 0,
    linearizable: /^false$/i.test(`${holds}`),
  };
  for (const [key, isViolated] of Object.entries(violated)) {
    if (isViolated && !next.hasIn(['expect', key]))
      mapAt(next, 'expect').add(/** @type {Pair} */ (takeKey(expected, key)));
  }
}

/**
 * Moves the texts of `step` to `next`, and any other key that `next` lacks.
 * @param {YAMLMap} step
 * @param {YAMLMap} next
 */
function moveContent(step, next) {
  for (const key of step.items.map((pair) => String(pair.key))) {
    const texts = [step, next].map((each) => textOf(each.get(key))).filter(Boolean);
    if (PROSE_KEYS.includes(key)) setText(next, key, texts.join('\n'));
    else if (key === 'title') setText(next, key, texts.at(-1) ?? '');
    else if (key !== 'expect' && !next.has(key)) next.add(/** @type {Pair} */ (takeKey(step, key)));
  }
}

/**
 * Removes a step. Its commands move to the next one, so the run stays the same unless the step is the last.
 * @param {string} source
 * @param {number} index
 * @param {{merge?: boolean}} [options] With `merge`, its caption and other keys move too.
 * @throws {Error} With a user-facing message, if the next step would have too many commands.
 */
export const removeStep = (source, index, { merge = false } = {}) =>
  editLesson(source, ({ steps, unfinished }) => {
    const [step] = steps.splice(index, 1);
    const next = steps.slice(index).find((each) => !unfinished.has(each));
    if (next) {
      moveItems(step, next, 'do');
      moveItems(step, next, 'shows');
      if (itemsOf(next, 'do').length > MAX_COMMANDS) throw new Error(t('edit.steps.long', { most: MAX_COMMANDS }));
      moveViolations(step, next);
      if (merge) moveContent(step, next);
    }
    keepComments([step], steps[index] ?? steps[index - 1]);
    if (index === 0) steps[0].spaceBefore = false;
  });

/**
 * Divides a step in two. The later one keeps the text, but no expectation about what happens during the step.
 * @param {string} source
 * @param {NewStop} stop
 */
export const addStop = (source, { index, before, after, violations }) =>
  editLesson(source, ({ steps, unfinished }) => {
    const step = steps.filter((each) => !unfinished.has(each))[index];
    const added = Object.assign(new YAMLMap(), { spaceBefore: step.spaceBefore });
    const written = [...itemsOf(step, 'do')];
    setItems(added, 'do', reuseNodes(before.map(dataNode), written));
    setItems(step, 'do', reuseNodes(after.map(dataNode), written));
    keepComments(written, added);
    if (violations.length > 0) setKey(added, 'expect', dataNode({ violations }));

    const expected = step.get('expect');
    if (isMap(expected)) {
      for (const key of ['event', 'reply']) removeKey(expected, key);
      if (expected.items.length === 0) removeKey(step, 'expect');
    }
    steps.splice(steps.indexOf(step), 0, added);
  });

/** Inserts an empty, unfinished question after a step. @param {string} source @param {number} index */
export const addQuestion = (source, index) =>
  editLesson(source, ({ steps, unfinished }) => {
    const step = Object.assign(new YAMLMap(), { spaceBefore: steps.at(-1)?.spaceBefore });
    mapAt(step, 'ask');
    steps.splice(index + 1, 0, step);
    unfinished.add(step);
  });

/** @param {Question} question @returns {Choice[]} The choices that are not blank. */
const filledChoices = ({ choices }) => choices.filter(({ text }) => text.trim());

/**
 * @param {Question} question
 * @returns {'question'|'choices'|'distinct'|'answer'|null} What it needs first, if anything.
 */
export function missingPart(question) {
  const choices = filledChoices(question);
  if (!question.question.trim()) return 'question';
  if (choices.length < 2) return 'choices';
  if (new Set(choices.map(({ text }) => text)).size < choices.length) return 'distinct';
  return choices.some(({ isRight }) => isRight) ? null : 'answer';
}

/** Files the explanations of wrong choices under their current texts. @param {YAMLMap} ask @param {Choice[]} choices */
function setExplanations(ask, choices) {
  const explained = new Map(
    choices.filter((each) => each.wrong && !each.isRight).map((each) => [each.text, each.wrong]),
  );
  if (explained.size === 0) return removeKey(ask, 'wrong');
  const wrong = mapAt(ask, 'wrong');
  const written = wrong.items.flatMap(({ key, value }) => [key, value]).filter(isNode);
  const order = wrong.items.map(({ key }) => String(key));
  const entries = [...explained].sort(([a], [b]) => order.indexOf(a) - order.indexOf(b));
  wrong.items = entries.map((texts) => {
    const [key, value] = reuseNodes(texts.map(textNode), written);
    return new Pair(key, value);
  });
  keepComments(written, wrong);
}

/**
 * Sets a step's question. Until it is complete, a step without commands is unfinished.
 * @param {string} source
 * @param {number} index
 * @param {Question} question
 */
export const setQuestion = (source, index, question) =>
  editLesson(source, ({ steps, unfinished }) => {
    const step = steps[index];
    const ask = mapAt(step, 'ask');
    const choices = filledChoices(question);
    const written = [...itemsOf(ask, 'choices')];
    setText(ask, 'question', question.question);
    setItems(
      ask,
      'choices',
      reuseNodes(
        choices.map(({ text }) => textNode(text)),
        written,
      ),
    );
    keepComments(written, ask);
    setText(ask, 'answer', choices.find(({ isRight }) => isRight)?.text ?? '');
    setText(ask, 'why', question.why);
    setExplanations(ask, choices);
    if (missingPart(question) && !step.has('do')) unfinished.add(step);
    else unfinished.delete(step);
  });
