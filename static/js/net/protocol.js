/**
 * The names of all socket messages, and the limits of requests. The server has them in raftviz/server/wire/messages.py.
 *
 * @module net/protocol
 */

import { describe } from '../lib/error_text.js';

/** The version of the protocol that this page uses. */
export const PROTOCOL = 1;

/** From the page to the server; each one is answered. */
export const REQUEST = Object.freeze({
  open: 'open',
  do: 'do',
  play: 'play',
  pause: 'pause',
  fork: 'fork',
  branch: 'branch',
  resync: 'resync',
  earlier: 'earlier',
  rename: 'rename',
  save: 'save',
  record: 'record',
  notes: 'notes',
  variant: 'variant',
  why: 'why',
  drop: 'drop',
  copy: 'copy',
  teach: 'teach',
  show: 'show',
  allow: 'allow',
  ask: 'ask',
  reply: 'reply',
  close: 'close',
  results: 'results',
  invite: 'invite',
  dismiss: 'dismiss',
  delete: 'delete',
});

/** From the server to the page. */
export const PUSH = Object.freeze({
  frame: 'frame',
  branch: 'branch',
  playing: 'playing',
  notice: 'notice',
  gone: 'gone',
  class: 'class',
  place: 'place',
  role: 'role',
});

/**
 * How long to wait for an answer, ms. It includes the time in which the server runs a whole lesson for `open`, or a run
 * under other rules for `variant`. To carry out a `session` of hours anew takes minutes.
 */
export const PATIENCE = Object.freeze({ open: 30000, session: 900000, variant: 30000, other: 10000 });

/** The longest request worth sending, in bytes. The server accepts at most 512 KiB. */
export const LONGEST_REQUEST = 520_000;

/** @typedef {import('../types.js').WireError} WireError */

/** A request that the server refused, or that did not reach it. */
export class RequestError extends Error {
  /** @param {WireError} error */
  constructor(error) {
    super(describe(error));
    this.name = 'RequestError';
    this.code = error.code;
    this.where = error.where ?? null;
  }
}
