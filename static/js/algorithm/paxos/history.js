/** Recovers from earlier events what a proposer remembers, but its visible state omits. */

import { MAX_SEARCH, inputBehind } from '../steps.js';

/** @import { Entry, Report, WireEvent } from '../types.js' */
/** @import { Evidence } from './evidence.js' */

/** @type {(event: WireEvent) => boolean} */
export const startsBallot = ({ kind, node, data }) =>
  (kind === 'promised' || kind === 'ballot_seen') && data.by === node;

/**
 * Returns the node's events before the step, since it started or since the last one that `isFirst` accepts.
 * Returns null if they are not all loaded.
 * @param {Evidence} evidence
 * @param {(event: WireEvent) => boolean} [isFirst]
 * @returns {WireEvent[]|null}
 */
function earlierEvents({ run, id, before }, isFirst) {
  const events = [];
  for (let seq = before; seq > 0; seq -= 1) {
    const event = run.event(seq);
    if (!event || before - seq > MAX_SEARCH) return null;
    if (event.node !== id) continue;
    if (event.kind === 'restarted') break;
    events.push(event);
    if (isFirst?.(event)) break;
  }
  return events.reverse();
}

/** Returns the last ballot that the node started, 0 if there is none, or null if unknown. @param {Evidence} evidence */
export function ownBallot(evidence) {
  const events = earlierEvents(evidence, startsBallot);
  return events && Number(events.find(startsBallot)?.data.to ?? 0);
}

/** Returns the highest ballot that a node which is only a proposer is known to have seen. @param {Evidence} evidence */
export function highestSeen(evidence) {
  const seen = (earlierEvents(evidence) ?? []).filter(({ kind }) => kind === 'ballot_seen');
  return Math.max(0, ...seen.map(({ data }) => data.to));
}

/** Returns the request of the writer that has waited longest, if known. @param {Evidence} evidence */
export function firstWaitingWrite(evidence) {
  const events = earlierEvents(evidence) ?? [];
  const requests = events.filter(({ kind }) => kind === 'client_request');
  return requests.map(({ data }) => data.request).find(({ op }) => op !== 'read');
}

/** @type {(node: string, entries: Entry[]) => Omit<Report, 'isHighest'>} */
const toReport = (node, [entry = null]) => ({ node, ballot: entry?.term ?? 0, entry });

/**
 * Returns what each promise for the node's ballot reported, ending with the step's own, or null if unknown.
 * An acceptor's present state would be wrong: it may have accepted another value since it promised.
 * @param {Evidence} evidence
 * @returns {Report[]|null}
 */
export function ballotReports(evidence) {
  const { run, id, isAcceptor, find } = evidence;
  const events = earlierEvents(evidence, startsBallot);
  if (!events) return null;
  const reports = isAcceptor ? [toReport(id, run.viewAt(events[0].seq).nodes[id].log)] : [];
  for (const event of [...events, ...find('promise_counted')]) {
    const promise = event.kind === 'promise_counted' && inputBehind(run, event);
    if (promise) reports.push(toReport(promise.data.from, promise.data.entries));
  }
  const highest = Math.max(...reports.map(({ ballot }) => ballot));
  return reports.map((report) => ({ ...report, isHighest: highest > 0 && report.ballot === highest }));
}
