/** Remembers that a tab has opened the presenter window for a class, because a correction replaces the class's page. */

import { readStored, tabStorage, writeStored } from '../lib/storage.js';

const KEY = 'raftviz:notes-window';

/** @param {string|null} room */
export const hasNotesWindow = (room) => room !== null && readStored(KEY, tabStorage) === room;

/** @param {string|null} room Null once the window is closed. */
export const rememberNotesWindow = (room) => writeStored(KEY, room, tabStorage);
