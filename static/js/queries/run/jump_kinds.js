/** Groups timeline marks into the kinds that the Jump menu offers. */

/** @import { JumpKind, MarkKind } from '../../types.js' */

/** The marks of each kind, in menu order. @type {Readonly<Record<JumpKind, readonly MarkKind[]>>} */
export const JUMP_MARKS = Object.freeze({
  role: ['leader', 'election'],
  vote: ['vote'],
  term: ['term', 'election'],
  ballot: ['election'],
  commit: ['commit'],
  client: ['write'],
  command: ['command', 'cut', 'heal', 'crash', 'restart', 'members', 'snapshot'],
  violation: ['violation'],
});

/** @type {readonly JumpKind[]} */
export const ALL_JUMP_KINDS = Object.freeze(/** @type {JumpKind[]} */ (Object.keys(JUMP_MARKS)));

/**
 * Returns the kinds that a protocol offers, in menu order. The server's description calls them `moments`.
 * @param {{moments: readonly JumpKind[]}} protocol
 */
export const jumpKindsOf = ({ moments }) => ALL_JUMP_KINDS.filter((kind) => moments.includes(kind));

/** @param {readonly JumpKind[]} kinds @returns {MarkKind[]} The kinds of timeline marks that belong to them. */
export const markKindsOf = (kinds) => kinds.flatMap((kind) => JUMP_MARKS[kind]);
