/**
 * Reports a class's status to a student who is working in a private copy of its room. A connection can join only one
 * room, so this needs a second connection. The class's room counts the student as away, and sends it no frames.
 */

import { PROTOCOL, PUSH, REQUEST } from './protocol.js';

/** @import { ClassState } from '../store/classroom.js' */
/** @typedef {'teaching'|'moved'|'challenge'|'polling'|'ended'} ClassStatus */

/** The delay before a refused connection is tried again, ms. */
const RETRY_DELAY = 10_000;

/** The errors that mean that a class is over. After a failure of the server's storage, it may still exist. */
const ENDED_KINDS = ['gone', 'gone.class'];

/** The end of a place's key while the class is in an experiment. */
const EXPERIMENT = ':experiment';

/** @param {{branch?: string}|null|undefined} position The teacher's. */
const isExperiment = (position) => (position?.branch ?? 'main') !== 'main';

/**
 * Returns a key that changes when a class moves to another step, lesson or detour.
 * @param {ClassState} state
 * @param {{branch?: string}|null} [position] The teacher's, if the key should also record an experiment.
 */
export const classPlace = ({ lesson, revision, detour, progress }, position) =>
  [lesson, revision, detour?.number, progress?.step, progress?.ended].join(':') +
  (isExperiment(position) ? EXPERIMENT : '');

/**
 * Joins a class's room and reports its status, until the class ends.
 * @param {import('./socket.js').Link} link
 * @param {string} room
 * @param {(status: ClassStatus) => void} report
 * @param {(callback: () => void, ms: number) => void} schedule
 * @param {string} [leftAt] The class's place when the student left it. The default is its place on joining.
 */
export function listenToClass(link, room, report, schedule, leftAt) {
  /** Whether a class update has arrived on this connection. If so, the response to `open` is stale. */
  let hasUpdate = false;

  /** @type {ClassState|null} */
  let latest = null;
  /** Whether the teacher has been in an experiment. Starting one does not call the students back, but ending it does. */
  let hasExperimented = Boolean(leftAt?.endsWith(EXPERIMENT));
  let hasReturned = false;
  let startedAt = hasExperimented ? leftAt?.slice(0, -EXPERIMENT.length) : leftAt;

  /** @param {ClassState} state */
  function onState(state) {
    latest = state;
    startedAt ??= classPlace(state);
    if (state.question?.open) report('polling');
    else if (state.challenge) report('challenge');
    else report(classPlace(state) === startedAt && !hasReturned ? 'teaching' : 'moved');
  }

  /** @param {{branch?: string}|null} position The teacher's. */
  function onPosition(position) {
    if (isExperiment(position)) hasExperimented = true;
    else if (hasExperimented && !hasReturned) {
      hasReturned = true;
      if (latest) onState(latest);
    }
  }

  function end() {
    link.stop();
    report('ended');
  }

  function retry() {
    link.stop();
    schedule(link.start, RETRY_DELAY);
  }

  link.onConnect(() => {
    hasUpdate = false;
    link.request(REQUEST.open, { protocol: PROTOCOL, room, listen: true }).then(
      (response) => {
        onPosition(response.place);
        if (!hasUpdate) onState(response.class);
      },
      (error) => {
        if (ENDED_KINDS.includes(error.kind)) end();
        else if (error.code !== 'offline') retry(); // The link reconnects by itself.
      },
    );
  });
  link.onRejected(retry);
  link.onDisconnect(() => {}); // Makes the link reconnect when the room moves to another server process.
  link.on(PUSH.class, (state) => {
    hasUpdate = true;
    onState(state);
  });
  link.on(PUSH.place, onPosition);
  link.on(PUSH.gone, end);
  link.start();
}
