/** *Random faults*: whenever the story rests, the page takes one of the bottom bar's actions. */

import { latestMoment } from '../../queries/run/moments.js';
import { randomBelow } from '../../lib/random.js';
import { offersRandomFaults } from '../../queries/screen/random_faults.js';
import { isUnfolding } from '../story/next_move.js';
import {
  healCommands,
  requestCount,
  restartCommands,
  sendCommands,
  splitCommand,
  splitSizes,
  writeCommands,
} from '../../commands/quick_commands.js';
import { leaderOf } from '../../queries/cluster/roles.js';

/** @import { Dispatch, Model } from '../../types.js' */

/** The time between two looks at the run, s. */
const TICK = 0.5;

/** The shortest time for which an action or a moment stays on screen, s. */
const MIN_REST = 2;

/** How long playback may stand still before that counts as the user's pause, s. Starting it takes a round trip. */
const PAUSE_GRACE = 1.5;

/** The connection states from which a page recovers by itself. */
const OUTAGES = ['connecting', 'reconnecting', 'busy'];

/** The number of writes after which a fault is repaired at the latest. */
const MAX_WRITES = 2;

/**
 * Lists the commands of each possible action. There is only one fault at a time.
 * @param {Model} model
 * @param {number} writes The number of writes since the last other action.
 */
function possibleActions(model, writes) {
  const leader = leaderOf(model);
  const sizes = splitSizes(model.nodes.length);
  const repair = [healCommands(model), restartCommands(model)].find((commands) => commands.length > 0);
  const faults = [leader && [{ crash: leader }], sizes && [splitCommand(model, sizes)]];
  const write = leader && writes < MAX_WRITES && writeCommands(model, requestCount(model));
  return [write, ...(repair ? [repair] : faults)].flatMap((each) => (each && each.length > 0 ? [each] : []));
}

/**
 * Plays the run and takes random actions, until the user acts or switches them off.
 * @param {() => Model} current
 * @param {Dispatch} dispatch
 * @param {AbortSignal} signal
 */
export async function runRandomFaults(current, dispatch, signal) {
  const start = current();
  /** The end of the run at the latest random action, and the number of its commands. */
  let sent = { after: start.last, count: 0 };
  let moment = latestMoment(start);
  let [rested, paused, writes] = [0, 0, 0];
  if (!start.live) dispatch({ type: 'play' });

  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, TICK * 1000));
    if (signal.aborted) return;
    if (document.hidden) continue;
    const model = current();
    if (OUTAGES.includes(model.connection)) {
      [rested, paused] = [0, 0];
      continue;
    }
    paused = model.playing ? 0 : paused + TICK;
    const commandCount = model.actions.filter((seq) => seq > sent.after).length;
    const hasUserActed = commandCount > sent.count || model.branch !== start.branch || paused >= PAUSE_GRACE;
    // Only the server's errors have a kind. A command can time out before the page notices an outage.
    const isRefused = model.error && model.refusal?.kind;
    if (hasUserActed || isRefused || !offersRandomFaults(model)) {
      dispatch({ type: 'randomFaults', on: false });
      return;
    }
    const latest = latestMoment(model);
    // A mere repeat has no reading time, and may recur forever.
    if (latest?.reading && latest.seq !== moment?.seq) [moment, rested] = [latest, 0];
    rested += TICK;
    const isRead = rested >= Math.max(MIN_REST, moment?.reading ?? 0) && !model.hold;
    if (!model.live || !isRead || model.awaitsAction || isUnfolding({}, model)) continue;

    const actions = possibleActions(model, writes);
    const commands = actions[randomBelow(actions.length)] ?? [];
    writes = commands.some(({ write }) => write) ? writes + 1 : 0;
    sent = { after: model.last, count: commands.length };
    rested = 0;
    sendCommands(dispatch, commands);
  }
}
