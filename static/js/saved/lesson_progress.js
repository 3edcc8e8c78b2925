/**
 * Defines the user's progress and score in a lesson. A lesson is done at its completion screen, and the score counts
 * the correct first answers out of the questions answered. The others are counted separately, because they may have been
 * added since the visit.
 *
 * Browser storage holds a `Progress` record per lesson id under `raftviz:progress`.
 */

import { isWithheld } from '../queries/lesson/choice_verdict.js';
import { hasReaderSummary } from '../queries/lesson/lesson_ending.js';
import { t } from '../lib/i18n.js';
import { browserStorage, readStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';

/** @import { LessonInfo, Model } from '../types.js' */
/** @import { StorageArea } from '../lib/storage.js' */

/**
 * @typedef {object} Progress
 * @property {number} step The furthest step viewed, 1-based.
 * @property {number} of The number of steps in the lesson.
 * @property {number} right The number of correct first answers.
 * @property {number} asked The number of questions answered.
 * @property {boolean} done Whether the completion screen was reached.
 * @property {number[]} [seen] The viewed steps, 0-based and sorted. If absent, all steps up to the furthest count as
 *   viewed.
 * @property {Record<string, number>} [answers] The index of the first answer, by step index.
 * @property {number} at The time of the last visit, ms since the epoch.
 */

/**
 * @typedef {object} Score
 * @property {number} right The number of correct first answers.
 * @property {number} asked The number of questions answered.
 * @property {number} questions The number of questions in the lesson.
 */

/** @typedef {'right'|'wrong'|'skipped'|'withheld'} Verdict */

export const PROGRESS_KEY = 'raftviz:progress';

/**
 * @param {any} value
 * @returns {boolean} Whether the value is a valid `Progress` record.
 */
function isValidProgress(value) {
  const counts = [value?.step, value?.of, value?.right, value?.asked, value?.at];
  const { seen = [], answers = {}, done } = value ?? {};
  const more = [...(Array.isArray(seen) ? seen : [NaN]), ...Object.values(answers ?? { none: NaN })];
  return [...counts, ...more].every((each) => Number.isFinite(each) && each >= 0) && typeof done === 'boolean';
}

/**
 * Lists the 0-based steps that have been viewed. Earlier releases could also store the last step without showing it.
 * @param {Pick<Progress, 'seen'|'step'>} progress
 */
export const seenSteps = ({ seen, step }) =>
  seen?.filter((index) => index < step) ?? Array.from({ length: step }, (_, index) => index);

/** @param {any} stored @returns {Record<string, Progress>} */
const validProgress = (stored) =>
  Object.fromEntries(Object.entries(stored ?? {}).filter(([, value]) => isValidProgress(value)));

/**
 * @param {StorageArea} [storage]
 * @returns {Record<string, Progress>} The saved progress by lesson id, without invalid records.
 */
export const readProgress = (storage = browserStorage) => validProgress(readStoredValue(PROGRESS_KEY, storage));

/**
 * Limits a stored score to the lesson's current number of questions.
 * @param {Pick<Progress, 'right'|'asked'>} progress
 * @param {number} questions
 * @returns {Score}
 */
export const scoreOf = ({ right, asked }, questions) => ({
  right: Math.min(right, questions),
  asked: Math.min(asked, questions),
  questions,
});

/** Formats the number of unanswered questions; empty if there are none. @param {Score} score */
export const unansweredText = ({ asked, questions }) =>
  asked < questions ? t('lesson.score.unanswered', { count: questions - asked }) : '';

/** Formats a score; empty if there are no questions. @param {Score} score */
export const scoreText = (score) =>
  [score.asked > 0 && t('lesson.score.right', { right: score.right, of: score.asked }), unansweredText(score)]
    .filter(Boolean)
    .join(' · ');

/**
 * Grades each of a lesson's questions.
 * @param {LessonInfo} lesson
 * @param {Record<string, number>} answers The index of the chosen answer, by step index.
 * @returns {Array<{index: number, question: string, verdict: Verdict}>} An answer is `withheld` until the server has
 *   sent the correct one.
 */
export function gradeAnswers(lesson, answers) {
  return lesson.steps.flatMap((step, index) => {
    const asked = step.ask ?? step.predict;
    if (!asked) return [];
    const choice = asked.choices[answers[index]];
    const graded = isWithheld(step) ? 'withheld' : choice === asked.answer ? 'right' : 'wrong';
    return [{ index, question: asked.question, verdict: choice === undefined ? 'skipped' : graded }];
  });
}

/**
 * @param {LessonInfo} lesson
 * @param {Record<string, number>} answers
 * @param {Verdict[]} verdicts
 * @returns {Record<string, number>} The answers with one of these verdicts.
 */
const answersWith = (lesson, answers, verdicts) =>
  Object.fromEntries(
    gradeAnswers(lesson, answers)
      .filter(({ verdict }) => verdicts.includes(verdict))
      .map(({ index }) => [index, answers[index]]),
  );

/**
 * Returns the stored answers that still belong to the lesson's questions.
 * @param {Progress|undefined} progress
 * @param {LessonInfo} lesson
 */
const storedAnswers = (progress, lesson) =>
  progress?.of === lesson.steps.length
    ? answersWith(lesson, progress.answers ?? {}, ['right', 'wrong', 'withheld'])
    : {};

/**
 * Returns the answers to show when a lesson is reopened.
 * @param {LessonInfo} lesson
 * @param {boolean} urlHasStep Whether the URL specifies a step. If not, a completed lesson asks its questions again.
 * @param {StorageArea} [storage]
 */
export function answersToRestore(lesson, urlHasStep, storage = browserStorage) {
  const saved = readProgress(storage)[lesson.id];
  return saved?.done && !urlHasStep ? {} : storedAnswers(saved, lesson);
}

/**
 * Returns the answers that a review keeps. It leaves out the wrong ones, so that their questions are asked again.
 * @param {LessonInfo} lesson
 * @param {Record<string, number>} answers
 */
export const answersForReview = (lesson, answers) => answersWith(lesson, answers, ['right', 'withheld']);

/**
 * Adds what is on screen to a lesson's stored record. A question keeps its first answer.
 * @param {Pick<Model, 'step'|'ended'|'answers'|'session'|'review'>} model
 * @param {LessonInfo} lesson
 * @param {StorageArea} [storage]
 * @returns {Required<Progress>} The record, whose time is that of the previous visit.
 */
export function currentProgress(model, lesson, storage = browserStorage) {
  const before = model.session.draft ? undefined : readProgress(storage)[lesson.id]; // A draft may reuse a lesson's id.
  return addProgress(before, model, lesson);
}

/**
 * @param {Progress|undefined} before
 * @param {Pick<Model, 'step'|'ended'|'answers'|'review'>} model
 * @param {LessonInfo} lesson
 * @returns {Required<Progress>}
 */
function addProgress(before, { step, ended, answers: shown, review }, lesson) {
  const of = lesson.steps.length;
  const earlier = storedAnswers(before, lesson);
  const given = { ...shown, ...review?.firstAnswers };
  const answers = { ...answersWith(lesson, given, ['right', 'wrong']), ...earlier };
  /** @param {Record<string, number>} some @param {Verdict} verdict */
  const count = (some, verdict) => Object.keys(answersWith(lesson, some, [verdict])).length;
  // Only the stored score tells how many of the answers that cannot be graded now were correct.
  const withheld = count(earlier, 'withheld');
  const withheldRight = Math.max(0, Math.min(withheld, (before?.right ?? 0) - count(earlier, 'right')));
  const score = { right: count(answers, 'right') + withheldRight, asked: Object.keys(answers).length };
  // If the lesson was edited, its old answers are lost. Their score stands until as many questions are answered again.
  const { right, asked } = before && before.asked > score.asked ? before : score;
  const seen = [...new Set([...(before ? seenSteps(before) : []), step])].filter((index) => index < of);
  return {
    step: Math.max(...seen) + 1,
    of,
    right,
    asked,
    done: ended || (step === of - 1 && !hasReaderSummary(lesson)) || Boolean(before?.done),
    seen: seen.sort((one, other) => one - other),
    answers,
    at: before?.at ?? 0,
  };
}

/**
 * Creates a view that saves the user's lesson progress whenever it changes.
 * @param {() => number} now Returns the current time, ms since the epoch.
 * @param {StorageArea} [storage]
 * @param {boolean} [isLookup] Whether a search result opened the page. Nothing is saved until the user leaves its step.
 * @param {boolean} [hasStepInUrl] Whether any link to a step opened it. Nothing is saved until the user leaves that step
 *   or answers its question, so that a mere look does not change the lesson that the home page recommends.
 * @returns {import('../types.js').ViewPart}
 */
export function createProgress(now, storage = browserStorage, isLookup = false, hasStepInUrl = isLookup) {
  /** @type {unknown[]} */
  let saved = [];
  let wasPresenting = false;
  /** @type {{step: number, answer?: number}|undefined} */
  let opened;
  let isOnlyLooking = hasStepInUrl;
  return {
    update(model) {
      const { lesson, step, ended, answers, session } = model;
      const inputs = [lesson, step, ended, answers];
      const isPresenting = Boolean(model.classroom?.answers);
      // Presenting is not studying, and neither is the step at which it ends.
      if (isPresenting || wasPresenting) saved = inputs;
      wasPresenting = isPresenting;
      if (!lesson || step < 0 || session.draft || inputs.every((each, index) => each === saved[index])) return;
      opened ??= { step, answer: answers[step] };
      isOnlyLooking &&= step === opened.step && !ended && (isLookup || answers[step] === opened.answer);
      if (isOnlyLooking) return;
      saved = inputs;
      const [shown, at] = [{ step, ended, answers, review: model.review }, now()];
      /** @param {unknown} stored */
      const addShown = (stored) => {
        const all = validProgress(stored);
        return { ...all, [lesson.id]: { ...addProgress(all[lesson.id], shown, lesson), at } };
      };
      updateStoredValue(PROGRESS_KEY, addShown, storage);
    },
  };
}
