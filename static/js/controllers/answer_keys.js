/**
 * Fetches the answer to a lesson's question once the user has answered it. The server leaves the answers out of a
 * lesson for the students in a class, and for everyone who lacks the teacher key if one is set.
 */

import { language } from '../lib/i18n.js';
import { isWithheld } from '../queries/lesson/choice_verdict.js';
import { revealedStep } from '../queries/screen/class_activity.js';

/** @typedef {{events: import('../types.js').WireEvent[], now: number}} Outcome */

/**
 * Creates the loader for withheld answers.
 * @param {Pick<import('./actions.js').Context, 'store'|'uiState'|'room'|'changed'>} context
 */
export function createAnswerKeys({ store, uiState, room, changed }) {
  /** Requests that are pending or have succeeded, by step. @type {Map<number, Promise<Outcome|undefined>>} */
  const requests = new Map();
  /** The steps that `update` has requested since the connection or the class question changed. */
  let attempted = { when: '', steps: new Set() };

  /** @param {number} step */
  const withheld = (step) => isWithheld(store.session()?.lesson?.steps[step]);

  /**
   * Loads a step's answer into the store.
   * @param {number} step
   * @param {number|undefined} choice The user's answer. It is optional once the teacher has revealed the correct one,
   *   and if this page has the correct one already.
   * @returns {Promise<Outcome|undefined>} The events that resolve the question, if it is a prediction.
   */
  function load(step, choice = uiState.answers[step] ?? (withheld(step) ? undefined : 0)) {
    const request =
      requests.get(step) ??
      room.ask('answer', { step, choice, language: language() }).then(({ question, outcome }) => {
        store.reveal(step, question);
        changed();
        return outcome;
      });
    requests.set(step, request);
    request.catch(() => requests.delete(step));
    return request;
  }

  return {
    withheld,
    load,
    /**
     * Returns whether a step's answer and outcome come over the socket. They do in a class, because a remote has
     * teacher access only in its room, and not for HTTP requests.
     * @param {number} step
     */
    handles(step) {
      const differsFromLibrary = store.session()?.draft || store.session()?.outdated;
      return Boolean(differsFromLibrary) || uiState.classroom.taught || withheld(step) || requests.has(step);
    },
    /**
     * Loads the withheld answers to the questions that the user answered on an earlier visit, or the teacher revealed.
     */
    update() {
      if (uiState.connection !== 'open') attempted.when = '';
      if (uiState.connection !== 'open' || !store.lesson()) return;
      const { question } = uiState.classroom;
      const when = `${question?.id} ${question?.open}`;
      if (when !== attempted.when) attempted = { when, steps: new Set() };
      const closed = question?.step !== undefined && !question.open ? [question.step] : [];
      const revealed = revealedStep(uiState.classroom);
      if (revealed !== null) closed.push(revealed);
      for (const step of [...Object.keys(uiState.answers).map(Number), ...closed]) {
        if (!withheld(step) || attempted.steps.has(step)) continue;
        attempted.steps.add(step);
        // Outside a class, the server gives the answer for any choice, as it does to a reader.
        const choice = uiState.classroom.taught ? undefined : (uiState.answers[step] ?? 0);
        load(step, choice).catch(() => {}); // The question stays unanswered on screen.
      }
    },
  };
}
