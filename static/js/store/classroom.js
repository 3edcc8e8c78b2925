/**
 * Classroom state: the data from the server and the user's own choices.
 *
 * @module store/classroom
 */

/** @typedef {import('../types.js').Selection} Selection */
/** @typedef {import('../types.js').Question} Question */

/**
 * A question for the class. Students receive `counts` and `right` only after it is closed.
 * @typedef {object} ClassQuestion
 * @property {number} id
 * @property {boolean} open
 * @property {string} text
 * @property {string[]} choices
 * @property {'ask'|'predict'|'nodes'} [kind] The question's source: a lesson question, a lesson prediction, or a choice
 *   among the nodes. Absent if the teacher typed the choices.
 * @property {number} [step] The lesson step that the question belongs to.
 * @property {number[]} [counts] The number of votes for each choice.
 * @property {number} [right]
 */

/**
 * The teacher's position. A null `seq` means the current end of the branch.
 * @typedef {object} TeacherPosition
 * @property {string} [by] The id of the page that sent the position.
 * @property {string} branch
 * @property {number|null} seq
 * @property {number} [step] The lesson step.
 * @property {boolean} [ended] Whether the lesson summary is shown.
 * @property {boolean} [goes] Whether the step is playing.
 * @property {number} rate
 * @property {number|null} outcome The step whose outcome is shown.
 * @property {Selection|null} selection
 * @property {Question|null} why
 * @property {string|null} tab
 * @property {boolean} [inspect] Whether the teacher opened the Inspect drawer.
 * @property {import('./lesson_screen.js').Override|null} [override]
 * @property {string|null} compare
 * @property {number} [dismissed] The id of the last question that the teacher dismissed.
 */

/**
 * @typedef {object} ClassState The class state that the server sends.
 * @property {boolean} taught Whether the room has a join code.
 * @property {boolean} away Whether the teacher is away.
 * @property {string[]} acts The commands that students may send.
 * @property {ClassQuestion|null} question
 * @property {string|null} [code] The join code. Like the next three fields, it is sent only to the teacher.
 * @property {number} [people] The number of viewers.
 * @property {number} [helpers] The number of co-presenter links issued.
 * @property {boolean} [answered] Whether any question, including earlier ones, has a vote.
 */

/**
 * @typedef {ClassState & {
 *   teacherPosition: TeacherPosition|null,
 *   following: boolean,
 *   helper: boolean,
 *   votes: Record<number, number>,
 *   pendingVote: {question: number, choice: number}|null,
 *   dismissed: number,
 *   from: string|null,
 *   over: boolean,
 * }} Classroom
 *   The page's classroom state. `following` is true while the page follows the teacher. `votes` holds the user's
 *   acknowledged answers by question id, and `pendingVote` one that the server has not acknowledged yet. `dismissed` is
 *   the last dismissed question, and `from` is the class room that this room was copied from. `over` is true once the
 *   teacher has ended the class.
 */

/** @returns {Classroom} */
export const emptyClassroom = () => ({
  taught: false,
  away: false,
  acts: [],
  question: null,
  teacherPosition: null,
  following: false,
  helper: false,
  votes: {},
  pendingVote: null,
  dismissed: 0,
  from: null,
  over: false,
});

/**
 * @param {Classroom} classroom
 * @param {'presenter'|'viewer'} role
 * @returns {boolean} Whether the page shows the classroom UI.
 */
export const hasClass = (classroom, role) => role === 'viewer' || classroom.taught || classroom.from !== null;

/**
 * @param {Classroom} classroom
 * @param {'presenter'|'viewer'} role
 * @param {string} command A command name.
 * @returns {boolean} Whether the user may send the command.
 */
export const maySendCommand = ({ acts, away }, role, command) =>
  role === 'presenter' || (!away && acts.includes(command));
