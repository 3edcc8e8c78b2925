/** Pairs a run's client requests and replies into operations, by the rules of raftviz/checks/linearizability. */

/** @import { WireEvent } from '../../types.js' */

/**
 * @typedef {object} Operation
 * @property {string} client
 * @property {import('../../types.js').ClientView['request']} request
 * @property {WireEvent} invocation
 * @property {WireEvent|null} response Null if no definite response ever arrives.
 * @property {'pending'|'ok'|'mismatch'|'rejected'} outcome `mismatch`: a compare-and-set found another value.
 * @property {number} lane The row among its client's rows. An abandoned operation keeps its row forever.
 * @property {number|null} violation The first event that reports a violation involving the operation.
 */

/**
 * @typedef {object} Request A client's latest request.
 * @property {number} serial
 * @property {Operation} operation
 * @property {number} attempts The number of attempts that may still take effect.
 */

/**
 * Creates an empty client history.
 * @returns `observe` takes each event in order, and returns whether it changed `operations`.
 */
export function createHistory() {
  /** @type {Operation[]} */
  const operations = [];
  /** @type {Map<string, Request>} */
  const latest = new Map();
  /** The operation of each request and reply, by sequence number. @type {Map<number, Operation>} */
  const owners = new Map();

  /** @param {WireEvent} event @returns {Operation} */
  function invoke(event) {
    const { client, serial, request } = event.data;
    const sent = latest.get(client);
    const previous = sent?.operation;
    // Repeating a read or a rejected request starts a new operation. Any other retry continues the old one.
    const isOver = previous?.outcome === 'rejected' || (previous?.outcome === 'ok' && request.op === 'read');
    if (sent && sent.serial === serial && !isOver) {
      sent.attempts += 1;
      return sent.operation;
    }
    const lane = previous ? previous.lane + (previous.response ? 0 : 1) : 0;
    /** @type {Operation} */
    const operation = { client, request, invocation: event, response: null, outcome: 'pending', lane, violation: null };
    // A sync neither reads nor writes a key, but it does replace the client's request.
    if (request.op !== 'sync') operations.push(operation);
    latest.set(client, { serial, operation, attempts: 1 });
    return operation;
  }

  /** @param {WireEvent} event @returns {Operation|null} */
  function respond(event) {
    const { client, serial, outcome, why } = event.data;
    const sent = latest.get(client);
    if (!sent || sent.serial !== serial) return null;
    const { operation } = sent;
    if (operation.response || outcome === 'unknown') return operation;
    const result = outcome === 'ok' ? 'ok' : why === 'cas_mismatch' ? 'mismatch' : 'rejected';
    sent.attempts -= 1;
    if (result !== 'rejected' || sent.attempts === 0) Object.assign(operation, { response: event, outcome: result });
    return operation;
  }

  /** @param {WireEvent} event @returns {boolean} */
  function observe(event) {
    if (event.kind === 'invariant_violated') {
      for (const seq of event.data.facts) {
        const operation = owners.get(seq);
        if (operation) operation.violation ??= event.seq;
      }
      return true;
    }
    const operation =
      event.kind === 'client_request' ? invoke(event) : event.kind === 'client_reply' ? respond(event) : null;
    if (operation) owners.set(event.seq, operation);
    return operation !== null;
  }

  return { operations, observe };
}

/**
 * Returns the operations as they stood just after an event.
 * @param {Operation[]} operations
 * @param {number} seq
 * @returns {Operation[]}
 */
export function operationsAt(operations, seq) {
  return operations
    .filter(({ invocation }) => invocation.seq <= seq)
    .map((operation) => ({
      ...operation,
      ...(operation.response && operation.response.seq > seq ? { response: null, outcome: 'pending' } : {}),
      violation: operation.violation !== null && operation.violation <= seq ? operation.violation : null,
    }));
}

/** The most characters shown of a key or value. */
const MAX_TEXT = 10;

/** Shortens a key or a value for an operation's label. @param {string} text */
export function shorten(text) {
  const characters = [...text];
  return characters.length > MAX_TEXT ? `${characters.slice(0, MAX_TEXT - 1).join('')}…` : text;
}

/** Returns a label's width in the monospace font, counting wide characters twice. @param {string} label */
export const textWidth = (label) => label.length + (label.match(/[\u2e80-\uffef]/g)?.length ?? 0);
