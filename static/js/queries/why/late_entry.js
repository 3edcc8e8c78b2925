/** Finds what became of an entry whose message the user dropped or delayed. */

import { causesOf } from '../run/causes.js';
import { entryLabel, milliseconds } from '../words/format.js';
import { isCopy } from './run_facts.js';

/** @import { Model, WireEvent } from '../../types.js' */
/** @import { Summary } from './answers.js' */

const HINDERED = ['message_dropped', 'message_delayed'];
const STORED = ['log_appended', 'accepted', 'learned'];

/**
 * Summarizes when the first entry that a command held back reached its recipient, up to the event `last`.
 * @param {Model} model
 * @param {WireEvent} command
 * @param {number} last
 * @returns {Summary|null} Null if the command held back no entry, or if the recipient has not stored it since.
 */
export function summarizeLateEntry(model, command, last) {
  const later = model.events.filter(({ seq }) => command.seq < seq && seq <= last);
  const message = later.find(
    ({ kind, cause, data }) => HINDERED.includes(kind) && cause === command.seq && !data.reply && data.entries?.length,
  )?.data;
  if (!message) return null;
  const [entry] = message.entries;
  const stored = later.find(
    ({ kind, node, data }) => STORED.includes(kind) && node === message.to && isCopy(model, entry, data.entry),
  );
  if (!stored) return null;
  const sent = causesOf(model, stored).find(({ kind }) => kind === 'message_sent');
  const isResent = sent && sent.seq > command.seq && sent.node === message.from;
  const params = { node: message.to, peer: message.from, entry: entryLabel(entry), time: milliseconds(stored.time) };
  return [isResent ? 'why.late.resent' : 'why.late', params];
}
