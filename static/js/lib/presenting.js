/** Tells whether a page has an audience. */

/** @typedef {{taught: boolean, projecting: boolean}} Audience */

/** Returns whether the page is on a projector or part of a class. @param {{classroom?: Audience}} reader */
export const isPresenting = ({ classroom }) => Boolean(classroom?.taught || classroom?.projecting);

/**
 * Returns whether a page is a teacher's lesson or sandbox, as opposed to a student's page, a remote, a challenge or a
 * room that failed to open.
 * @param {Pick<import('../types.js').Model, 'role'|'session'|'classroom'|'connection'>} model
 */
export function isPresentable({ role, session, classroom, connection }) {
  const isStudent = role !== 'presenter' || (classroom.from !== null && !classroom.taught);
  const isOpen = session.nodes.length > 0 && connection !== 'gone' && connection !== 'error';
  return isOpen && !isStudent && !session.challenge && !classroom.remote && !classroom.ended;
}
