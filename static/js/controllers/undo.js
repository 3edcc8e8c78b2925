/**
 * Undo and redo. Undo forks a new branch from just before the last action. The old branch remains, so redo only has to
 * switch back to it. Undoing an action in the past returns to the run that it left instead.
 */

import { isTimerSwitch, playStartsTimers } from '../queries/cluster/timers.js';
import { lastScriptedEvent, owningPosition } from '../store/undo_groups.js';
import { actionOf, loadUndoRecord, saveUndoRecord } from '../store/undo_record.js';

/** @import { Store } from '../store/store.js' */
/** @import { Player } from '../store/player.js' */
/** @import { Room } from '../net/room.js' */
/** @import { WireEvent } from '../types.js' */
/** @import { BranchPosition } from '../store/undo_groups.js' */
/** @import { Bookmark, UndoRecord } from '../store/undo_record.js' */

/** @param {WireEvent|undefined} event */
const isUndoable = (event) => event?.kind === 'command' && !isTimerSwitch(event.data.command ?? {});

/**
 * Creates the undo and redo operations for cluster commands.
 * @param {object} context
 * @param {Store} context.store
 * @param {Player} context.player
 * @param {Room} context.room
 * @param {{room: string|null}} context.uiState
 * @param {(done: {branch: string, last: number}) => Promise<void>} context.arrival Resolves when the change is
 *   displayed.
 * @returns {{
 *   undo: () => Promise<boolean>,
 *   redo: () => Promise<boolean>,
 *   startOver: (seq: number) => Promise<void>,
 *   record: () => UndoRecord,
 *   forget: () => void,
 *   clear: () => void,
 *   note: (branch: string, first: number, last: number) => void,
 *   begun: (last: number) => void,
 * }}
 *   `undo` and `redo` resolve to whether they did anything. `startOver` undoes everything after an event. `forget`
 *   clears the redo stack; call it before an action moves the cursor. `note` records the events of that action. `begun`
 *   records the last event of the automatic start, which cannot be undone. Call `clear` when the page leaves the run.
 */
export function createUndo({ store, player, room, uiState, arrival }) {
  let loaded = loadUndoRecord(null);
  /**
   * The position before each undo, and whether that undo forked.
   * @type {Array<Bookmark & {room: string|null, forked: boolean}>}
   */
  let redoStack = [];
  /** The point in the past at which the user has just acted. @type {Bookmark|undefined} */
  let departure;
  /** Serializes undo and redo, because key presses can outpace the server. @type {Promise<any>} */
  let queue = Promise.resolve();

  /** Returns the current room's record. */
  function record() {
    if (loaded.room !== uiState.room) loaded = loadUndoRecord(uiState.room);
    return loaded;
  }

  /** @param {Partial<UndoRecord>} changes */
  const save = (changes) => saveUndoRecord(Object.assign(record(), changes));

  /** Records that branches are abandoned, and that the active one is not. @param {string[]} ids */
  function markUndone(ids) {
    save({ undone: [...new Set([...record().undone, ...ids])].filter((id) => id !== store.active()) });
  }

  /** @param {string} branch */
  const exists = (branch) => store.branches().some(({ id }) => id === branch);

  /** @param {number} seq An event of the active branch. */
  const positionOf = (seq) => owningPosition(store.branches(), { branch: store.active(), seq });

  /** @returns {Bookmark} */
  const bookmark = () => ({
    branch: store.active(),
    seq: player.inPast() ? player.seq() : null,
    end: positionOf(store.journal().last()),
  });

  /** Returns the mode that a switch has given the timers by an event, if any. @param {number} seq */
  const timersAt = (seq) => store.journal().viewAt(seq).options?.timers;

  /** @param {BranchPosition} at */
  const fork = async (at) => arrival(await room.ask('fork', { at }));

  /** @param {Bookmark} place */
  const canOpen = ({ branch, end }) => exists(branch) || exists(end.branch);

  /** Activates a bookmark's branch. @param {Bookmark} place */
  const open = ({ branch, end }) => (exists(branch) ? room.switchTo(branch) : fork(end));

  /**
   * Repeats a switch that Undo or Redo has dropped. It applies at the end, so an original run keeps its later moments.
   * @param {string} timers
   */
  async function restoreTimers(timers) {
    const view = store.journal().head();
    const isLeftToPlay = timers === 'auto' && playStartsTimers({ session: store.session(), view });
    if (isLeftToPlay || view.options?.timers === timers) return;
    await arrival(await room.ask('do', { command: { option: { timers } } }));
  }

  /**
   * Takes back everything after an event, except for the mode of the timers.
   * @param {number} seq
   * @param {Bookmark} [original] The place to return to, instead of forking.
   */
  async function rewind(seq, original) {
    const timers = timersAt(store.journal().last());
    departure = undefined;
    await (original ? open(original) : fork(positionOf(seq)));
    if (timers && timers !== timersAt(original?.seq ?? seq)) await restoreTimers(timers);
    player.seekSeq(original?.seq ?? store.journal().last());
  }

  /**
   * @param {string} branch
   * @param {number} seq
   * @param {number} minSeq
   * @returns {Promise<number>} The last undoable command between `minSeq` and `seq`; `minSeq` or lower if there is none.
   */
  async function lastCommand(branch, seq, minSeq) {
    const journal = player.journal();
    let { first } = journal;
    let last = seq;
    while (last > minSeq && last >= first && !isUndoable(journal.event(last))) last -= 1;
    // Fetch the events that this page has evicted.
    while (last > minSeq && last < first) {
      const { events } = await room.ask('earlier', { branch, before: first });
      first = events[0].seq;
      last = events.findLast(isUndoable)?.seq ?? first - 1;
    }
    return last;
  }

  async function undo() {
    const { start, actions } = record();
    const branches = store.branches();
    const before = bookmark();
    const { branch } = before;
    const minSeq = lastScriptedEvent(branches, branch);
    // In the present, the cursor may not have reached the newest action yet.
    const seq = await lastCommand(branch, before.seq ?? before.end.seq, minSeq);
    const isAutomatic = seq <= start && positionOf(seq).branch === branches[0].id;
    if (seq <= minSeq || isAutomatic || store.active() !== branch) return false;
    const { first = seq, from } = actionOf(actions, branches, { branch, seq }) ?? {};
    const original = from && canOpen(from) ? from : undefined;
    await rewind(Math.max(minSeq, first - 1), original);
    markUndone([branch]);
    redoStack.push({ ...before, room: uiState.room, forked: !original });
    return true;
  }

  async function redo() {
    const place = redoStack.pop();
    if (!place || place.room !== uiState.room || !canOpen(place)) return false;
    const left = store.active();
    const timers = timersAt(store.journal().last());
    await open(place);
    if (timers) await restoreTimers(timers);
    player.seekSeq(place.seq ?? store.journal().last());
    markUndone(place.forked ? [left] : []);
    return true;
  }

  /** @param {() => Promise<boolean>} move */
  const serialized = (move) => () => {
    const result = queue.then(move);
    queue = result.catch(() => {});
    return result;
  };

  return {
    record,
    undo: serialized(undo),
    redo: serialized(redo),
    async startOver(seq) {
      const before = bookmark();
      await rewind(seq);
      redoStack = [{ ...before, room: uiState.room, forked: true }];
    },
    forget() {
      redoStack = [];
      if (player.inPast() && !store.lesson()) departure = bookmark();
    },
    clear() {
      loaded = loadUndoRecord(null);
      redoStack = [];
      departure = undefined;
    },
    note(branch, first, last) {
      const { actions, undone } = record();
      const forkedAt = store.branches().find(({ id }) => id === branch)?.at;
      const isNewFork = branch !== departure?.branch && !actions.some((each) => each.branch === branch);
      // The room forks no earlier than its first event.
      const from = isNewFork && forkedAt === Math.max(1, departure?.seq ?? 0) ? departure : undefined;
      departure = undefined;
      save({ actions: [...actions, { branch, first, last, from }], undone: undone.filter((id) => id !== branch) });
    },
    begun: (start) => save({ start }),
  };
}
