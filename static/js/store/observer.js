/**
 * Restricts the model to one node's view of the cluster. Other nodes appear as of their last messages. In-flight
 * messages, links and the other nodes' role histories are hidden.
 */

import { entryAt, lastIndex } from '../queries/cluster/log.js';
import { createKnowledge } from './knowledge.js';

/** @import { Arrow, Entry, Model, NodeView } from '../types.js' */
/** @import { Heard, Knowledge } from './knowledge.js' */

/**
 * What a node has heard from a peer, and when, in µs. Unknown values are null.
 * @typedef {{
 *   at: number,
 *   seq: number,
 *   role: import('../types.js').Role|null,
 *   term: number|null,
 *   commitIndex: number|null,
 *   last: number,
 * }} HeardState
 */

/**
 * Returns the last index up to which a node knows that a peer's log matches its own. It comes from the peer's own
 * report, or from the last entry with the same index and term, which implies that all earlier entries match (Log
 * Matching, Raft §5.3).
 * @param {NodeView} own
 * @param {Heard} heard
 * @returns {number}
 */
export function knownMatchIndex(own, heard) {
  let upTo = Math.min(heard.match, lastIndex(own));
  for (const [index, term] of Object.entries(heard.terms)) {
    if (Number(index) > upTo && entryAt(own, Number(index))?.term === term) upTo = Number(index);
  }
  return upTo;
}

/**
 * Reconstructs a peer's log from what one node has heard from it. For some entries only the term, or only their
 * existence, is known.
 * @param {NodeView} own
 * @param {Heard} heard
 * @param {Model['protocol']} protocol
 * @returns {Entry[]}
 */
function logOf(own, heard, { matching }) {
  const same = matching ? knownMatchIndex(own, heard) : heard.match;
  return Array.from({ length: heard.last }, (_, i) => {
    const index = i + 1;
    const term = heard.terms[index] ?? 0;
    const mine = entryAt(own, index);
    // In every protocol, entries with the same index and term are identical.
    const known = [index <= same ? mine : null, heard.entries[index], mine].find(
      (each, rank) => each && (rank === 0 || each.term === term),
    );
    return known ?? { index, term, unknown: true };
  });
}

/**
 * @param {NodeView} own
 * @param {Heard|undefined} heard
 * @param {Model['protocol']} protocol
 * @returns {NodeView} The peer's state as far as the observer knows it.
 */
function observedNode(own, heard, protocol) {
  const log = heard && !own.crashed ? logOf(own, heard, protocol) : [];
  const listening = /** @type {import('../types.js').Role} */ (
    Object.keys(protocol.roles).find((role) => protocol.roles[role].kind === 'listening')
  );
  const role = heard?.role === 'listening' ? listening : (heard?.role ?? null);
  return {
    state: role ?? listening,
    term: heard?.term ?? 0,
    ...(own.votedFor === undefined ? {} : { votedFor: null }),
    log,
    snapshot: null,
    commitIndex: heard?.commitIndex ?? 0,
    lastApplied: 0,
    stateMachine: {},
    leader: null,
    votesGranted: [],
    votesRefused: [],
    nextIndex: {},
    matchIndex: {},
    transferTo: null,
    crashed: false,
    paused: false,
    timers: {},
    members: own.members,
    oldMembers: own.oldMembers,
    heard: heard
      ? {
          at: heard.at,
          seq: heard.seq,
          role,
          term: heard.term,
          commitIndex: heard.commitIndex,
          last: heard.last,
        }
      : null,
  };
}

/**
 * @returns {(model: Model) => Model} A function that restricts a model to its observer's view, or returns it unchanged
 *   if no observer is selected.
 */
export function createObserverModel() {
  const knownAt = createKnowledge();
  /**
   * @type {(
   *   | {nodes: Model['view']['nodes'], known: Knowledge, observer: string, result: Model['view']['nodes']}
   *   | null
   * )}
   */
  let nodeCache = null;
  /** @type {{from: readonly Arrow[], count: number, last: number, observer: string, result: Arrow[]}|null} */
  let arrowCache = null;

  /** @param {Model} model @param {string} observer */
  function nodesFor({ events, first, seq, view: { nodes }, protocol }, observer) {
    const known = knownAt(events, first, observer, seq, protocol);
    if (nodeCache?.nodes === nodes && nodeCache.known === known && nodeCache.observer === observer)
      return nodeCache.result;
    const own = nodes[observer];
    const same = nodeCache?.observer === observer && nodeCache.nodes[observer] === own ? nodeCache : null;
    const result = Object.fromEntries(
      Object.keys(nodes).map((id) => {
        if (id === observer) return [id, own];
        return [
          id,
          same && same.result[id] && same.known[id] === known[id]
            ? same.result[id]
            : observedNode(own, known[id], protocol),
        ];
      }),
    );
    nodeCache = { nodes, known, observer, result };
    return result;
  }

  /**
   * @param {Model} model
   * @param {string} observer
   * @returns {Arrow[]} The messages that the observer sent or received.
   */
  function arrowsFor({ arrows, last }, observer) {
    if (
      arrowCache?.from === arrows &&
      arrowCache.count === arrows.length &&
      arrowCache.last === last &&
      arrowCache.observer === observer
    ) {
      return arrowCache.result;
    }
    const result = arrows.flatMap((arrow) => {
      if (arrow.message.from === observer) return [{ ...arrow, p1: null, end: null, why: null, reach: 1 }];
      return arrow.message.to === observer && arrow.end === 'delivered' ? [arrow] : [];
    });
    arrowCache = { from: arrows, count: arrows.length, last, observer, result };
    return result;
  }

  return (model) => {
    const { observer, view } = model;
    if (observer === null || !view.nodes[observer]) return model;
    const hidden = (/** @type {string} */ id) => model.roles[id].slice(0, 1).map((span) => ({ ...span, p: Infinity }));
    return {
      ...model,
      view: {
        ...view,
        nodes: nodesFor(model, observer),
        messages: {},
        links: {},
        clients: Object.fromEntries(Object.entries(view.clients).filter(([, client]) => client.to === observer)),
      },
      flights: [],
      arrows: arrowsFor(model, observer),
      roles: Object.fromEntries(
        Object.keys(model.roles).map((id) => [id, id === observer ? model.roles[id] : hidden(id)]),
      ),
    };
  };
}
