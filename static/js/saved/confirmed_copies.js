/** Asks which of this browser's records are *confirmed*: the server's durable storage holds their exact text. */

import { readLatestDraft } from './latest_draft.js';
import { findHead } from './lesson_index.js';
import { readMyLessons, storeMyLessons } from './my_lessons.js';
import { fetchVersions } from './record_server.js';
import { DELETED, digestOf } from './record_stamps.js';

/** How many characters of lessons are dropped at a time. Browsers allow about five million per site. */
const DROPPED_LENGTH = 500_000;

/**
 * Has the server send records back. It never rejects.
 * @param {string[]} ids
 * @returns {Promise<(record: object) => boolean>} A test for the records that are exactly as confirmed.
 */
export async function fetchConfirmed(ids) {
  const confirmed = new Set();
  try {
    for await (const { versions, isDurable } of fetchVersions(ids)) {
      for (const { id, digest, content } of isDurable ? versions : []) {
        if (digest !== DELETED) confirmed.add(JSON.stringify({ id, ...content }));
      }
    }
  } catch {
    // The remaining records count as not confirmed.
  }
  return (record) => confirmed.has(JSON.stringify(record));
}

/** Drops the oldest copies of lessons that the server confirms now, and returns whether there were any. */
async function dropOldCopies() {
  const open = readLatestDraft().id;
  const ids = [];
  let length = 0;
  for (const lesson of readMyLessons().reverse()) {
    if (length >= DROPPED_LENGTH) break;
    if (lesson.id === open || findHead(lesson.id)?.digest !== digestOf(lesson)) continue;
    ids.push(lesson.id);
    length += lesson.text.length;
  }
  const isConfirmed = await fetchConfirmed(ids);
  const lessons = readMyLessons();
  return lessons.some(isConfirmed) && storeMyLessons(lessons.filter((lesson) => !isConfirmed(lesson)));
}

/**
 * Repeats a write to a full storage, dropping copies of confirmed lessons in between. Those stay listed from the index.
 * @param {() => boolean|Promise<boolean>} write It must read storage again each time.
 * @returns {Promise<boolean>} Whether the write succeeded.
 */
export async function dropCopiesUntil(write) {
  while (!(await write())) {
    if (!(await dropOldCopies())) return false;
  }
  return true;
}
