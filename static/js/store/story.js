/** Collects a branch's moments and the user's actions from its events. */

import { isAction } from '../queries/run/steps.js';

/** @import { StoryMoment, WireEvent } from '../types.js' */

/**
 * Creates the story of a journal.
 * @param {readonly StoryMoment[]} [earlier] The moments before the journal's first event that are still shown.
 */
export function createStory(earlier = []) {
  const moments = [...earlier];
  /** @type {number[]} */
  const actions = [];

  /**
   * Returns what a journal that starts after event `seq` needs of the moments until then: the latest, the latest that
   * is not a verdict, and the losses since the last action. A server's snapshot has the same.
   * @param {number} seq
   * @returns {StoryMoment[]}
   */
  function recap(seq) {
    const action = actions.findLast((each) => each <= seq) ?? 0;
    const told = moments
      .filter((moment) => moment.seq <= seq)
      .map(({ loss, ...moment }) => (loss && moment.seq >= action ? { ...moment, loss } : moment));
    const latest = [told.at(-1), told.findLast(({ verdict }) => !verdict)];
    return told.filter((moment) => 'loss' in moment || latest.includes(moment));
  }

  return {
    moments,
    actions,
    recap,
    /** @param {WireEvent} event */
    add(event) {
      if (isAction(event)) actions.push(event.seq);
      if (event.moment) moments.push({ seq: event.seq, time: event.time, ...event.moment });
    },
    /** Reduces the story up to event `seq` to its recap. @param {number} seq */
    evict(seq) {
      moments.splice(0, moments.findLastIndex((moment) => moment.seq <= seq) + 1, ...recap(seq));
      actions.splice(0, actions.findLastIndex((each) => each <= seq) + 1);
    },
  };
}
