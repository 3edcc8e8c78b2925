/** Finds the log entries that a range of events deleted or overwrote. */

import { entryAt, snapshotIndex } from '../../queries/cluster/log.js';
import { hasRole } from '../../queries/cluster/quorums.js';
import { isSameEntry } from '../card/violation.js';

/** @import { Entry, Model, NodeView, WireEvent } from '../../types.js' */
/** @typedef {{node: string, entry: Entry}} DeletedEntry */

/**
 * @param {WireEvent} event
 * @returns {Set<string>} The nodes that may have lost an entry in the event.
 */
function nodesAffectedBy({ kind, changes }) {
  const paths = kind === 'log_appended' ? [] : changes.map(([path]) => path);
  return new Set(paths.filter(([root, , field]) => root === 'nodes' && field === 'log').map(([, id]) => String(id)));
}

/**
 * @param {NodeView} node
 * @param {Entry} entry
 * @param {Model['protocol']} protocol
 * @returns {boolean} Whether the node still has the entry, or a snapshot has taken the place of its slot.
 */
const holds = (node, entry, protocol) =>
  entry.index <= snapshotIndex(node) || isSameEntry(entryAt(node, entry.index), entry, protocol);

/**
 * Lists the entries that left a node's log and are still gone at the cursor, also those lost in a crash or with a disk.
 * A slot that changed several times yields its earliest such entry, which is the one that the reader last saw.
 * @param {Pick<Model, 'view'|'protocol'|'first'|'event'|'viewAt'>} model
 * @param {number} from The first event.
 * @param {number} to The last event.
 * @returns {DeletedEntry[]} The entries, ordered by index.
 */
export function deletedIn({ view, protocol, first, event: eventAt, viewAt }, from, to) {
  /** @type {Map<string, DeletedEntry>} */
  const deleted = new Map();
  for (let seq = Math.max(from, first); seq <= to; seq += 1) {
    const event = eventAt(seq);
    for (const id of event ? nodesAffectedBy(event) : []) {
      // The log of a Paxos node that is not an acceptor is only its memory of what it proposed or learned.
      if (!view.nodes[id] || !hasRole(view.options, 'acceptor', id)) continue;
      const [before, after] = [seq - 1, seq].map((each) => viewAt(each).nodes[id]);
      for (const entry of before?.log ?? []) {
        const slot = `${id} ${entry.index}`;
        if (entry.gap || deleted.has(slot) || holds(after, entry, protocol)) continue;
        if (!holds(view.nodes[id], entry, protocol)) deleted.set(slot, { node: id, entry });
      }
    }
  }
  return [...deleted.values()].sort((a, b) => a.entry.index - b.entry.index);
}
