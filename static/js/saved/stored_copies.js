/** Removes the user's lessons and lectures from a browser that is signing out, as far as the server has them. */

import { fetchConfirmed } from './confirmed_copies.js';
import { readRecords } from './local_records.js';
import { newRecordId } from './my_lessons.js';
import { readStampBook, storeStampBook } from './record_stamps.js';
import { syncRecords } from './record_sync.js';
import { removeRecords } from './removed_copies.js';

/**
 * Uploads what is pending, and removes each record whose current text the server sends back from durable storage. The
 * server's copies stay. Call it just before signing out.
 * @returns {Promise<number>} How many lessons and lectures stayed in this browser. It never rejects.
 */
export async function removeStoredCopies() {
  const { status } = await syncRecords();
  if (status !== 'on' && status !== 'failed') return readRecords().length;
  const isConfirmed = await fetchConfirmed(readRecords().map(({ id }) => id));
  const records = readRecords();
  const ids = new Set([...Object.keys(readStampBook().stamps), ...records.map(({ id }) => id)]);
  for (const record of records) {
    if (!isConfirmed(record)) ids.delete(record.id);
  }
  removeRecords(ids);
  const book = readStampBook();
  storeStampBook({ ...book, browser: newRecordId(), signOutCount: book.signOutCount + 1 });
  return readRecords().length;
}
