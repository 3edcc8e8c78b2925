/**
 * Removes confirmed lessons and lectures from this browser when a sign-in ends, with every draft that has their text.
 *
 * No tab can reach another's session storage. So a removal is noted in the stamps, and each tab then clears its own.
 */

import { removePresentedDrafts } from './draft.js';
import { removeDrafts } from './latest_draft.js';
import { LISTS, readRecords } from './local_records.js';
import { findMyLesson } from './my_lessons.js';
import { digestOf, readStampBook, storeStampBook } from './record_stamps.js';
import { findEndedMarks, removeMarks } from './sign_in_marks.js';

/** @import { Draft } from './latest_draft.js' */

/** Returns whether the end of a sign-in has removed a lesson from this browser. @param {string|null} id */
export const isRemoved = (id) => id !== null && Boolean(readStampBook().stamps[id]?.isRemoved) && !findMyLesson(id);

/** Returns whether a draft belongs to a removed lesson, or is an unlisted copy of one. @param {Draft} draft */
export function isRemovedDraft({ id, text }) {
  if (id !== null) return isRemoved(id);
  const digest = digestOf({ text });
  return Object.values(readStampBook().stamps).some(({ removedText }) => removedText === digest);
}

/** Removes the drafts of removed lessons from the browser's storage and from this tab's. */
function removeTheirDrafts() {
  removeDrafts(isRemovedDraft);
  removePresentedDrafts(isRemovedDraft);
}

/**
 * Removes records from their lists, and their drafts.
 * @param {Set<string>} ids They may include records that are no longer listed, of which a tab can still have a draft.
 */
export function removeRecords(ids) {
  const book = readStampBook();
  const records = new Map(readRecords().map((record) => [record.id, record]));
  for (const id of ids) {
    const [stamp, record] = [book.stamps[id], records.get(id)];
    if (!stamp) continue;
    stamp.isRemoved = true;
    if (record && 'text' in record) stamp.removedText = digestOf({ text: record.text });
  }
  // The lists go first, because a full storage has no room for longer stamps.
  for (const { read, store } of Object.values(LISTS)) {
    if (read().some(({ id }) => ids.has(id))) store(read().filter(({ id }) => !ids.has(id)));
  }
  storeStampBook(book);
  removeMarks(ids);
  removeTheirDrafts();
}

/**
 * Removes what an ended short sign-in has brought into this browser, and this tab's drafts of removed lessons. It asks
 * no server. A record that was not confirmed may be the only copy, so it stays, and keeps its mark until it is.
 */
export function removeLeftovers() {
  const ended = new Set(findEndedMarks());
  if (ended.size > 0) {
    const { stamps } = readStampBook();
    for (const record of readRecords()) {
      if (stamps[record.id]?.confirmed !== digestOf(record)) ended.delete(record.id);
    }
  }
  if (ended.size > 0) removeRecords(ended);
  else removeTheirDrafts();
}
