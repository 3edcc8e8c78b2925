/**
 * How far a person is in each lesson, and which lesson to continue with. Pure functions.
 *
 * @module catalog/next_lesson
 */

import { seenSteps } from '../lib/lesson_progress.js';

/** @typedef {import('../lib/lesson_progress.js').Progress} Progress */

/**
 * @typedef {object} ListedLesson A lesson of the catalogue.
 * @property {string} id
 * @property {number} steps How many steps it has.
 * @property {string[]} next The lessons that follow it.
 */

/**
 * @typedef {object} Standing
 * @property {'new'|'begun'|'done'} state
 * @property {number} step The step to continue at, from 1.
 * @property {number} seen How many steps have been shown.
 * @property {number} share How much of the lesson is done, from 0 to 1.
 * @property {number} right
 * @property {number} asked
 */

/**
 * @param {Progress|undefined} progress
 * @param {number} steps How many steps the lesson has now. It may have had another number at the last visit.
 * @returns {Standing} A lesson of which only the first step was seen counts as new.
 */
export function progressIn(progress, steps) {
  if (!progress) return { state: 'new', step: 1, seen: 0, share: 0, right: 0, asked: 0 };
  const { right, asked, done } = progress;
  const furthest = Math.min(Math.max(1, Math.round(progress.step)), steps);
  const shown = new Set(seenSteps(progress).filter((each) => each < steps));
  const seen = shown.size;
  if (done) return { state: 'done', step: furthest, seen, share: 1, right, asked };
  if (furthest <= 1 && asked === 0) return { state: 'new', step: 1, seen, share: 0, right, asked };
  const gap = Array.from({ length: steps }, (_, index) => index).find((index) => !shown.has(index));
  const step = furthest === steps && gap !== undefined ? gap + 1 : furthest;
  return { state: 'begun', step, seen, share: seen / steps, right, asked };
}

/**
 * @param {ListedLesson[]} path The lessons in their order.
 * @param {Record<string, Progress>} all
 * @returns {{id: string, step: number, first: boolean}|null} The lesson that was begun last. If none is begun, the
 *   first unfinished lesson that the last finished one leads to, or else the first unfinished one. Null if all lessons
 *   are done.
 */
export function recommended(path, all) {
  /** @param {(state: Standing) => boolean} like */
  const latest = (like) =>
    path
      .filter(({ id, steps }) => Object.hasOwn(all, id) && like(progressIn(all[id], steps)))
      .reduce(
        (/** @type {ListedLesson|null} */ best, each) => (best && all[best.id].at >= all[each.id].at ? best : each),
        null,
      );

  const begun = latest(({ state }) => state === 'begun');
  if (begun) return { id: begun.id, step: progressIn(all[begun.id], begun.steps).step, first: false };
  const open = path.filter(({ id, steps }) => progressIn(all[id], steps).state !== 'done');
  if (open.length === 0) return null;
  const done = latest(({ state }) => state === 'done');
  const after = open.find(({ id }) => done?.next.includes(id)) ?? open[0];
  return { id: after.id, step: 1, first: done === null };
}

/**
 * @param {ListedLesson[]} path
 * @param {Record<string, Progress>} all
 * @returns {{done: number, begun: number}} How many of the lessons are done.
 */
export function countDone(path, all) {
  const states = path.map(({ id, steps }) => progressIn(all[id], steps).state);
  return {
    done: states.filter((each) => each === 'done').length,
    begun: states.filter((each) => each === 'begun').length,
  };
}
