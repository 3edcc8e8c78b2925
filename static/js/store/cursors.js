/** Saves the cursor position of each branch, and restores it when the user returns to the branch. */

/** @import { Journal } from './journal.js' */
/** @import { Player } from './player.js' */
/** @import { LessonPlayer } from './lesson_player.js' */
/** @import { Branch } from '../types.js' */

/**
 * @param {Branch[]} branches
 * @param {string} branch
 * @param {string} from A possible descendant of `branch`.
 * @returns {number|undefined} The event of `branch` at which `from` diverged; undefined if `from` is not a descendant.
 */
function forkPoint(branches, branch, from) {
  const other = branches.find(({ id }) => id === from);
  if (!other?.parent) return undefined;
  return other.parent === branch ? (other.at ?? undefined) : forkPoint(branches, branch, other.parent);
}

/**
 * Creates a tracker that saves each branch's cursor position and restores it when the user returns to the branch.
 * @param {Player} player
 * @param {LessonPlayer} lessonPlayer
 * @param {Pick<import('./store.js').Store, 'active'|'branches'|'lesson'>} store
 * @returns {{take: (journal: Journal) => void, isOnActive: () => boolean}} `take` displays the active branch's journal.
 *   `isOnActive` returns whether the cursor is on the active branch, possibly in an older journal.
 */
export function createCursors(player, lessonPlayer, store) {
  /** @type {WeakMap<Journal, {seq: number|undefined, step: number}>} */
  const positions = new WeakMap();
  let shown = '';
  /** The branches when `shown` opened. The room removes a branch that is left without an action. @type {Branch[]} */
  let known = [];
  return {
    isOnActive: () => shown === store.active(),
    take(journal) {
      lessonPlayer.rejoin();
      const old = player.journal();
      const from = shown;
      const branches = [...store.branches(), ...known];
      shown = store.active();
      known = store.branches();
      if (old === journal) return;
      const isAtPresent = !player.inPast() && !store.branches().find(({ id }) => id === from)?.lesson;
      positions.set(old, { seq: isAtPresent ? undefined : player.seq(), step: lessonPlayer.step() });
      player.use(journal);
      const position = positions.get(journal);
      // After a reload on a fork, the lesson's branch has no saved position, so use the fork point.
      const seq = position?.seq ?? (store.lesson() ? forkPoint(branches, shown, from) : undefined);
      if (seq !== undefined) player.seekSeq(seq);
      lessonPlayer.locate(position?.step ?? lessonPlayer.lastStep());
    },
  };
}
