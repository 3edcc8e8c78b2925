/**
 * Which lessons match a search, and how the search is written in the address. Pure functions.
 *
 * @module catalog/search
 */

/**
 * @typedef {object} Query What a person searches for.
 * @property {string} q The text that was typed.
 * @property {string} level The name of a level; empty for all levels.
 */

/** @typedef {{text: string, level: string}} Entry The text by which a lesson is found. */

/**
 * @param {string} text
 * @returns {string} The text without differences that a person need not type: capitals, accents and full-width forms.
 */
export function fold(text) {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
}

/**
 * @param {string} typed
 * @returns {string[]} The words of the text, folded.
 */
export function wordsOf(typed) {
  return fold(typed).split(/\s+/).filter(Boolean);
}

/**
 * @param {Entry} entry The text is folded already.
 * @param {Query} wish
 * @param {Suggestion} [meant] Suggestions for words that no lesson contains.
 * @returns {boolean} Whether the lesson contains all of the words and has the level.
 */
export function matches(entry, { q, level }, meant = {}) {
  return (
    (level === '' || entry.level === level) &&
    wordsOf(q).every((word) => (meant[word] ?? [word]).some((each) => entry.text.includes(each)))
  );
}

/** @typedef {Record<string, string[]>} Suggestion For each word that was typed, similar words that exist. */

/**
 * @param {Entry[]} entries
 * @param {Query} wish
 * @param {(typed: string) => string[]} near
 * @returns {Suggestion} Similar words for each word that no lesson contains.
 */
export function suggestionsFor(entries, { q }, near) {
  const strange = wordsOf(q).filter((word) => !entries.some(({ text }) => text.includes(word)));
  return Object.fromEntries(strange.map((word) => [word, near(word)]).filter(([, like]) => like.length > 0));
}

/**
 * @param {string} search The part of the address from `?` on.
 * @param {string[]} levels All levels that exist.
 * @returns {Query} An unknown level is ignored.
 */
export function queryIn(search, levels) {
  const params = new URLSearchParams(search);
  const level = params.get('level') ?? '';
  return { q: (params.get('q') ?? '').slice(0, 80), level: levels.includes(level) ? level : '' };
}

/**
 * @param {Query} wish
 * @param {string} search The current part of the address from `?` on.
 * @returns {string} The new part of the address; empty if nothing is left of it.
 */
export function addressOf(wish, search) {
  const params = new URLSearchParams(search);
  for (const [name, value] of [
    ['q', wish.q.trim()],
    ['level', wish.level],
  ]) {
    if (value) params.set(name, value);
    else params.delete(name);
  }
  const text = params.toString();
  return text && `?${text}`;
}
