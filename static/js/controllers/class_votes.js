/**
 * Delivers a student's votes. A vote is pending until the server acknowledges it, and is resent after a reconnect or a
 * reload. Resending is safe because the server keeps one vote per student and question.
 *
 * @module controllers/class_votes
 */

import { readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';

/** @typedef {import('../store/classroom.js').Classroom} Classroom */
/** @typedef {Pick<Classroom, 'votes'|'pendingVote'>} Votes */

/** Error codes that leave a vote pending: it may or may not have been recorded, or may succeed later. */
const RETRY_CODES = new Set(['offline', 'unsent', 'timeout', 'busy', 'limit']);

/** The delay before a pending vote is resent, ms. */
const RETRY_DELAY = 2000;

/**
 * Creates the sender for this page's votes.
 * @param {{
 *   room: Pick<import('../net/room.js').Room, 'ask'>,
 *   uiState: import('../store/model.js').UiState,
 *   update: (part: Partial<Classroom>) => void,
 *   showError: (error: unknown) => void,
 *   schedule: (call: () => void, ms: number) => void,
 * }} context
 */
export function createVoteSender({ room, uiState, update, showError, schedule }) {
  let sending = false;

  /** @param {Partial<Votes>} part */
  function save(part) {
    update(part);
    writeStoredValue(`raftviz:votes:${uiState.room}`, uiState.classroom.votes, tabStorage);
    writeStoredValue(`raftviz:pending-vote:${uiState.room}`, uiState.classroom.pendingVote, tabStorage);
  }

  /** Sends the pending vote. Only one request is in flight, so the last click wins. */
  async function send() {
    const vote = uiState.classroom.pendingVote;
    if (sending || !vote) return;
    sending = true;
    let { votes } = uiState.classroom;
    try {
      await room.ask('reply', vote);
      votes = { ...votes, [vote.question]: vote.choice };
    } catch (error) {
      if (RETRY_CODES.has(/** @type {{code: string}} */ (error).code)) {
        schedule(() => void send(), RETRY_DELAY);
        return;
      }
      showError(error);
    } finally {
      sending = false;
    }
    const { pendingVote } = uiState.classroom;
    save({ votes, pendingVote: pendingVote === vote ? null : pendingVote });
    await send();
  }

  return {
    /** @param {number} question @param {number} choice */
    vote(question, choice) {
      save({ pendingVote: { question, choice } });
      void send();
    },
    resend: () => void send(),
    /** @param {string} id A room's id. @returns {Votes} This tab's votes in the room. */
    stored: (id) => ({
      votes: readStoredValue(`raftviz:votes:${id}`, tabStorage) ?? {},
      pendingVote: readStoredValue(`raftviz:pending-vote:${id}`, tabStorage) ?? null,
    }),
  };
}
