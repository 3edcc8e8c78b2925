/** Finds the write that a partition or a crash cost, for the sentence that ends the sandbox's experiment. */

import { entryLabel } from '../../queries/words/format.js';
import { entryAt } from '../../queries/cluster/log.js';
import { momentsAt } from '../../queries/run/moments.js';

/** @import { Entry, Mark, Model, WireEvent } from '../../types.js' */

/**
 * @typedef {object} LostWrite
 * @property {number} request The event in which the client sent it.
 * @property {string} node The leader that accepted it.
 * @property {string} entry
 * @property {string} replacement The committed entry that has its index now.
 */

/** The most events that a leader emits between receiving a request and appending its entry. */
const MAX_APPEND_DISTANCE = 5;

/** @param {Model} model @param {WireEvent} request @returns {Entry|null} The entry that the request added to a log. */
function entryFor({ event }, request) {
  for (let seq = request.seq + 1; seq <= request.seq + MAX_APPEND_DISTANCE; seq += 1) {
    const each = event(seq);
    if (each?.cause === request.seq && each.data.why === 'client' && each.data.entry) return each.data.entry;
  }
  return null;
}

/**
 * Returns whether a request was sent only once, is no longer pending, and never got the reply "ok". A retry could
 * commit the same write at another index.
 * @param {Model} model
 * @param {WireEvent} request
 */
function isAbandoned({ event, seq, view }, request) {
  const { client, serial } = request.data;
  const command = event(request.cause ?? 0)?.data.command;
  const isPending = view.clients[client].serial === serial && view.clients[client].outcome === 'waiting';
  if (!command || 'retry' in command || isPending) return false;
  for (let at = request.seq + 1; at <= seq; at += 1) {
    const { kind, data } = /** @type {WireEvent} */ (event(at));
    const isSame = data.client === client && data.serial === serial;
    if (isSame && (kind === 'client_request' || data.outcome === 'ok')) return false;
  }
  return true;
}

/**
 * Returns the first of `writes` whose loss the story has told, once another entry is committed at its index.
 * @param {Model} model
 * @param {Mark[]} writes The timeline marks of clients' writes.
 * @returns {LostWrite|null} Null also after a safety violation, when a committed write may have been lost.
 */
export function findLostWrite(model, writes) {
  if (model.violation) return null;
  const loss = momentsAt(model).findLast((moment) => moment.loss && moment.seq >= model.first);
  if (!loss) return null;
  for (const { from } of writes) {
    const request = model.event(from);
    const appended = request && entryFor(model, request);
    if (!appended || from > loss.seq) continue;
    const { index } = appended;
    const entry = entryLabel(appended);
    // A moment names its entries only in words. They are the ones that had left the logs by then.
    const copies = Object.values(model.viewAt(loss.seq).nodes).map((node) => entryAt(node, index));
    if (copies.some((copy) => copy && entryLabel(copy) === entry)) continue;
    const committed = Object.values(model.view.nodes)
      .map((node) => node.commitIndex >= index && entryAt(node, index))
      .find(Boolean);
    if (committed && entryLabel(committed) !== entry && isAbandoned(model, request)) {
      return { request: from, node: String(request.node), entry, replacement: entryLabel(committed) };
    }
  }
  return null;
}
