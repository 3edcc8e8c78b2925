/** Finds the stretches of a run in which nothing visible changes, such as a wait under manual timers. */

import { isLeading } from '../queries/cluster/protocol.js';
import { LINGER } from './queries.js';

/** @import { NodeView, WireEvent } from '../types.js' */

/** The node fields whose changes show in every lesson. */
const VISIBLE_FIELDS = ['state', 'crashed', 'paused'];

/** @param {WireEvent|null|undefined} event */
const changesPicture = (event) =>
  event?.changes.some(([[part, , field]]) => part === 'links' || VISIBLE_FIELDS.includes(String(field)));

/** @param {NodeView} node */
const hasRunningBar = ({ timers, crashed, paused, state }) =>
  Boolean(timers?.election?.due) && !crashed && !paused && !isLeading(state);

/**
 * Lists the stretches of a span in which no message moves or fades, and no timer bar runs.
 * @param {import('./journal.js').Journal} journal
 * @param {{p0: number, p1: number}} span
 * @returns {Array<{p0: number, p1: number}>}
 */
export function stillStretches(journal, { p0, p1 }) {
  const stretches = [];
  /** @type {{p0: number, p1: number}|null} */
  let current = null;
  let fadesUntil = p0;
  for (let seq = journal.seqAt(p0), from = p0; from < p1; seq += 1) {
    const event = journal.event(seq);
    const to = seq < journal.last() ? Math.min(p1, journal.pOf(seq + 1)) : p1;
    if (changesPicture(event)) current = null;
    if (event?.kind === 'message_dropped' && from > p0) fadesUntil = from + LINGER;
    if (to <= from) continue;

    const { messages, nodes } = journal.viewAt(seq);
    const hasTimer = journal.timeAt(to) > journal.timeAt(from) && Object.values(nodes).some(hasRunningBar);
    if (hasTimer || Object.keys(messages).length > 0 || to <= fadesUntil) current = null;
    else if (current) current.p1 = to;
    else stretches.push((current = { p0: Math.max(from, fadesUntil), p1: to }));
    from = to;
  }
  return stretches;
}
