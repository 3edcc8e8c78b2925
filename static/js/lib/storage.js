/**
 * Safe access to browser storage. If storage is blocked (as in some embedded pages) or full, nothing is saved and the
 * page still works.
 *
 * @module lib/storage
 */

/**
 * @typedef {() => Pick<Storage, 'getItem'|'setItem'|'removeItem'>} StorageArea A getter for a storage area, because
 *   even accessing `localStorage` may throw.
 */

/** Persistent storage shared by all tabs. @type {StorageArea} */
export const browserStorage = () => localStorage;

/** Per-tab storage that survives a reload. @type {StorageArea} */
export const tabStorage = () => sessionStorage;

/**
 * @param {string} key
 * @param {StorageArea} [shelf]
 * @returns {string|null} The stored string; null if there is none or storage is blocked.
 */
export function readStored(key, shelf = browserStorage) {
  try {
    return shelf().getItem(key);
  } catch {
    return null;
  }
}

/**
 * @param {string} key
 * @param {string|null} text The string to store; null removes the key.
 * @param {StorageArea} [shelf]
 * @returns {boolean} Whether the write succeeded.
 */
export function writeStored(key, text, shelf = browserStorage) {
  try {
    if (text === null) shelf().removeItem(key);
    else shelf().setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {string} key
 * @param {StorageArea} [shelf]
 * @returns {any} The parsed JSON value; null if it is missing or corrupt.
 */
export function readStoredValue(key, shelf = browserStorage) {
  try {
    return JSON.parse(readStored(key, shelf) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * @param {string} key
 * @param {any} value Any JSON-serializable value; null removes the key.
 * @param {StorageArea} [shelf]
 * @returns {boolean} Whether the write succeeded.
 */
export function writeStoredValue(key, value, shelf = browserStorage) {
  return writeStored(key, value === null ? null : JSON.stringify(value), shelf);
}
