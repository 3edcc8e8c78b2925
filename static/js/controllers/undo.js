/**
 * Undo and redo. Undo forks a new branch from just before the last action. The old branch remains, so redo only has to
 * switch back to it.
 */

import { createUndoGroups, lastScriptedEvent, owningPosition } from '../store/undo_groups.js';

/** @import { Store } from '../store/store.js' */
/** @import { Player } from '../store/player.js' */
/** @import { Room } from '../net/room.js' */
/** @import { WireEvent } from '../types.js' */
/** @import { BranchPosition } from '../store/undo_groups.js' */

/**
 * Creates the undo and redo operations for cluster commands.
 * @param {object} context
 * @param {Store} context.store
 * @param {Player} context.player
 * @param {Room} context.room
 * @param {(done: {branch: string, last: number}) => Promise<void>} context.arrival Resolves when the change is
 *   displayed.
 * @returns {{
 *   undo: () => Promise<boolean>,
 *   redo: () => Promise<boolean>,
 *   startOver: (seq: number) => Promise<void>,
 *   forget: () => void,
 *   clear: () => void,
 *   note: (branch: string, first: number, last: number) => void,
 *   begun: (last: number) => void,
 * }}
 *   `undo` and `redo` resolve to whether they did anything. `startOver` undoes everything after an event. `forget`
 *   clears the redo stack after another action. `note` records the events of one gesture. `begun` records the last event
 *   of the automatic start, which cannot be undone. `clear` forgets everything, when the page moves to another run.
 */
export function createUndo({ store, player, room, arrival }) {
  let groups = createUndoGroups();
  /** The redo stack: the position before each undo. @type {Array<BranchPosition & {fresh: boolean}>} */
  let redoStack = [];
  /** The last event of the command that the page sent automatically. */
  let lastAutomaticEvent = 0;
  /** Serializes undo and redo, because key presses can outpace the server. @type {Promise<any>} */
  let queue = Promise.resolve();

  /** @param {BranchPosition} position */
  async function fork(position) {
    const done = await room.ask('fork', { at: position });
    await arrival(done);
    player.seekSeq(done.last);
  }

  /**
   * @param {string} branch
   * @param {number} seq
   * @param {number} minSeq
   * @returns {Promise<number>} The last command event between `minSeq` and `seq`; `minSeq` or lower if there is none.
   */
  async function lastCommand(branch, seq, minSeq) {
    const journal = player.journal();
    let { first } = journal;
    let last = seq;
    while (last > minSeq && last >= first && journal.event(last)?.kind !== 'command') last -= 1;
    // Fetch the events that this page has evicted.
    while (last > minSeq && last < first) {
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
    const minSeq = Math.max(lastAutomaticEvent, lastScriptedEvent(branches, branch));
    const last = await lastCommand(branch, seq, minSeq);
    if (last <= minSeq) return false;
    const now = branches.find(({ id }) => id === branch);
    const position = {
      ...owningPosition(branches, { branch, seq }),
      fresh: now?.parent !== null && now?.at === seq && store.last(branch) === seq,
    };
    await fork(
      owningPosition(branches, { branch, seq: Math.max(minSeq, groups.begin(branches, { branch, seq: last }) - 1) }),
    );
    redoStack.push(position);
    return true;
  }

  async function redo() {
    const position = redoStack.pop();
    if (!position) return false;
    const { branch, seq, fresh } = position;
    if (fresh) {
      await fork({ branch, seq });
    } else {
      await room.switchTo(branch);
      player.seekSeq(seq);
    }
    return true;
  }

  /** @param {() => Promise<boolean>} move */
  const serialized = (move) => () => {
    const result = queue.then(move);
    queue = result.catch(() => {});
    return result;
  };

  return {
    undo: serialized(undo),
    redo: serialized(redo),
    async startOver(seq) {
      const position = { branch: store.active(), seq: player.seq(), fresh: false };
      await fork(owningPosition(store.branches(), { ...position, seq }));
      redoStack = [position];
    },
    forget() {
      redoStack = [];
    },
    clear() {
      groups = createUndoGroups();
      redoStack = [];
      lastAutomaticEvent = 0;
    },
    note: (branch, first, last) => groups.note(branch, first, last),
    begun(last) {
      lastAutomaticEvent = last;
    },
  };
}
