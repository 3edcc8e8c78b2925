/** Queries on the user's actions and the faults that they left, for the suggestion's questions. */

import { entryLabel } from '../../queries/words/format.js';

/** @import { Mark, Model } from '../../types.js' */

/** @param {Model} model @param {string[]} kinds @returns {Mark|undefined} The last such mark up to the cursor. */
export const latestMark = ({ marks, seq }, kinds) =>
  marks.findLast((mark) => mark.seq <= seq && kinds.includes(mark.kind));

/** Returns the mark of what the user did last. @param {Model} model */
export const latestAction = (model) => latestMark(model, ['write', 'cut', 'heal', 'crash', 'restart']);

/** @param {Model} model @returns {Mark[]} The mark of the write, if any, that the latest crash directly followed. */
export function writeBeforeCrash(model) {
  const mark = latestAction({ ...model, seq: (latestMark(model, ['crash'])?.seq ?? 0) - 1 });
  return mark?.kind === 'write' ? [mark] : [];
}

/**
 * Finds an entry that a crashed node sent, and that can still reach a running node.
 * @param {Model} model
 * @returns {{node: string, entry: string}|undefined}
 */
export function entryInFlight({ view: { messages, nodes } }) {
  const message = Object.values(messages).findLast(
    ({ from, to, reply, entries, lost }) =>
      nodes[from]?.crashed && !nodes[to]?.crashed && !reply && !lost && entries?.length,
  );
  return message && { node: message.from, entry: entryLabel(message.entries.at(-1)) };
}
