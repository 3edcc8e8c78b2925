/**
 * Undo and redo. To undo something, the room creates a branch from the moment before it. The old branch stays, so redo
 * only has to return to it.
 *
 * @module controllers/undo
 */

import { createUndoGroups, lastGivenEvent, ownPlace } from '../store/undo_groups.js';

/** @typedef {import('../store/store.js').Store} Store */
/** @typedef {import('../store/player.js').Player} Player */
/** @typedef {import('../net/room.js').Room} Room */
/** @typedef {import('../types.js').WireEvent} WireEvent */
/** @typedef {import('../store/undo_groups.js').Place} Place */

/**
 * @param {object} context
 * @param {Store} context.store
 * @param {Player} context.player
 * @param {Room} context.room
 * @param {(done: {branch: string, last: number}) => Promise<void>} context.arrival Resolves when the change is on the
 *   screen.
 * @returns {{
 *   undo: () => Promise<boolean>,
 *   redo: () => Promise<boolean>,
 *   forget: () => void,
 *   note: (branch: string, first: number, last: number) => void,
 *   begun: (last: number) => void,
 * }}
 *   `undo` and `redo` return whether there was anything to do. `forget` is called after other actions, which make redo
 *   impossible. `note` says which events came from one gesture; `begun`, up to which event no person did anything.
 */
export function createUndo({ store, player, room, arrival }) {
  const groups = createUndoGroups();
  /** The position before each undo. @type {Array<Place & {fresh: boolean}>} */
  let ahead = [];
  /** The last command that the page gave by itself. */
  let own = 0;
  /** Each undo waits for the one before it, because keys can be faster than the room. @type {Promise<any>} */
  let before = Promise.resolve();

  /** @param {Place} place */
  async function fork(place) {
    const done = await room.ask('fork', { at: place });
    await arrival(done);
    player.seekSeq(done.last);
  }

  /**
   * @param {string} branch
   * @param {number} seq
   * @param {number} least
   * @returns {Promise<number>} The last command from event `least` to `seq`; `least` or less if there is none.
   */
  async function lastCommand(branch, seq, least) {
    const journal = player.journal();
    let { first } = journal;
    let last = seq;
    while (last > least && last >= first && journal.event(last)?.kind !== 'command') last -= 1;
    // The room still has the events that this page no longer has.
    while (last > least && last < first) {
      const { events } = await room.ask('earlier', { branch, before: first });
      first = events[0].seq;
      last = events.findLast((/** @type {WireEvent} */ { kind }) => kind === 'command')?.seq ?? first - 1;
    }
    return last;
  }

  async function undo() {
    const branches = store.branches();
    const branch = store.active();
    const seq = player.seq();
    const least = Math.max(own, lastGivenEvent(branches, branch));
    const last = await lastCommand(branch, seq, least);
    if (last <= least) return false;
    const now = branches.find(({ id }) => id === branch);
    const place = {
      ...ownPlace(branches, { branch, seq }),
      fresh: now?.parent !== null && now?.at === seq && store.last(branch) === seq,
    };
    await fork(ownPlace(branches, { branch, seq: Math.max(least, groups.begin(branches, { branch, seq: last }) - 1) }));
    ahead.push(place);
    return true;
  }

  async function redo() {
    const place = ahead.pop();
    if (!place) return false;
    const { branch, seq, fresh } = place;
    if (fresh) {
      await fork({ branch, seq });
    } else {
      await room.switchTo(branch);
      player.seekSeq(seq);
    }
    return true;
  }

  /** @param {() => Promise<boolean>} move */
  const inTurn = (move) => () => {
    const mine = before.then(move);
    before = mine.catch(() => {});
    return mine;
  };

  return {
    undo: inTurn(undo),
    redo: inTurn(redo),
    forget() {
      ahead = [];
    },
    note: groups.note,
    begun(last) {
      own = last;
    },
  };
}
