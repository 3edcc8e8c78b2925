/**
 * Undo and redo. Undo forks a new branch from just before the last action. The old branch remains, so redo only has to
 * switch back to it.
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
 * @param {(done: {branch: string, last: number}) => Promise<void>} context.arrival Resolves when the change is
 *   displayed.
 * @returns {{
 *   undo: () => Promise<boolean>,
 *   redo: () => Promise<boolean>,
 *   forget: () => void,
 *   note: (branch: string, first: number, last: number) => void,
 *   begun: (last: number) => void,
 * }}
 *   `undo` and `redo` resolve to whether they did anything. `forget` clears the redo stack after another action. `note`
 *   records the events of one gesture. `begun` records the last event of the automatic start, which cannot be undone.
 */
export function createUndo({ store, player, room, arrival }) {
  const groups = createUndoGroups();
  /** The redo stack: the position before each undo. @type {Array<Place & {fresh: boolean}>} */
  let ahead = [];
  /** The last event of the command that the page sent automatically. */
  let own = 0;
  /** Serializes undo and redo, because key presses can outpace the server. @type {Promise<any>} */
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
   * @returns {Promise<number>} The last command event between `least` and `seq`; `least` or lower if there is none.
   */
  async function lastCommand(branch, seq, least) {
    const journal = player.journal();
    let { first } = journal;
    let last = seq;
    while (last > least && last >= first && journal.event(last)?.kind !== 'command') last -= 1;
    // Fetch the events that this page has evicted.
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
