/**
 * Finds similar words when a search has typing errors. It is loaded when a person begins to search.
 *
 * @module catalog/spelling
 */

import { fold } from './search.js';

/** Shorter words resemble too many others. From the larger length on, two errors are accepted. */
const LEAST = 4;
const LONG = 6;

/**
 * @param {typeof import('minisearch').default} MiniSearch
 * @param {string[]} texts The texts to search, folded.
 * @returns {(typed: string) => string[]} The words of the texts that resemble the one that was typed, the most similar
 *   first.
 */
export function createSpelling(MiniSearch, texts) {
  const index = new MiniSearch({
    fields: ['text'],
    tokenize: (text) =>
      fold(text)
        .split(/[^\p{L}\p{N}]+/u)
        .filter(Boolean),
  });
  index.addAll(texts.map((text, id) => ({ id, text })));
  return (typed) => {
    const word = fold(typed);
    if (word.length < LEAST || /\p{Script=Han}/u.test(word)) return [];
    for (const errors of word.length < LONG ? [1] : [1, 2]) {
      const found = new Set(index.search(word, { fuzzy: errors }).flatMap(({ terms }) => terms));
      if (found.size > 0) return [...found];
    }
    return [];
  };
}
