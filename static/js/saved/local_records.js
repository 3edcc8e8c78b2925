/** Reads this browser's lessons and lectures, which are called *records*, together with their stamps. */

import { readMyLectures, storeMyLectures } from './my_lectures.js';
import { readMyLessons, storeMyLessons } from './my_lessons.js';
import { digestOf, readStampBook, stampChange } from './record_stamps.js';

/** @import { ListName } from './record_server.js' */

/** @typedef {{id: string, title: string}} OwnRecord */

/** @type {Record<ListName, {read: () => OwnRecord[], store: (records: any[]) => boolean, isNewestFirst: boolean}>} */
export const LISTS = {
  lessons: { read: readMyLessons, store: storeMyLessons, isNewestFirst: true },
  lectures: { read: readMyLectures, store: storeMyLectures, isNewestFirst: false },
};

export const LIST_NAMES = /** @type {ListName[]} */ (Object.keys(LISTS));

/** Returns the records of both lists. */
export const readRecords = () => Object.values(LISTS).flatMap(({ read }) => read());

/** Reads this browser's records, the oldest first, and stamps the edited ones. The caller stores the stamps. */
export function readLocal() {
  const book = readStampBook();
  /** @type {Map<string, {list: ListName, record: OwnRecord}>} */
  const listed = new Map();
  for (const list of LIST_NAMES) {
    const { read, isNewestFirst } = LISTS[list];
    for (const record of isNewestFirst ? read().reverse() : read()) {
      listed.set(record.id, { list, record });
      const digest = digestOf(record);
      if (book.stamps[record.id]?.digest !== digest) stampChange(book, record.id, digest);
    }
  }
  return { book, listed };
}

/**
 * Returns a list with a record added, or in place of the one with its id.
 * @param {ListName} list
 * @param {OwnRecord[]} records
 * @param {OwnRecord} record
 */
export function withRecord(list, records, record) {
  if (LISTS[list].isNewestFirst) return [record, ...records.filter(({ id }) => id !== record.id)];
  const index = records.findIndex(({ id }) => id === record.id);
  return index < 0 ? [...records, record] : records.with(index, record);
}
