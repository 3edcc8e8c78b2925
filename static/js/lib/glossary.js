/** Loads the glossary and finds its terms in text. */

import { fetchResource } from './fetching.js';
import { language } from './i18n.js';
import { urlOf } from './urls.js';

/**
 * @typedef {object} Term A glossary entry. See raftviz/course/lessons/material/glossary.py.
 * @property {string} id
 * @property {string} name
 * @property {string[]} forms
 * @property {string} synonyms
 * @property {string[]} phrases
 * @property {string} definition
 * @property {string[]} protocols
 * @property {Partial<Record<'raft'|'paxos'|'zab', string>>} equivalents
 */

/** @typedef {{term: Term, start: number, end: number}} Match A use of a term in a text. */

/** @returns {Promise<Term[]>} The glossary in the page's language. Rejects if it is unavailable. */
export async function fetchGlossary() {
  const response = await fetchResource(urlOf(`/api/glossary/${language()}.json`));
  if (!response.ok) throw new Error(`The glossary request failed with status ${response.status}.`);
  return (await response.json()).terms;
}

/**
 * Creates a function that finds the terms in a text. The longest term wins, so "log compaction" is not "log".
 * @param {Term[]} terms
 * @param {string} protocol
 * @returns {(text: string) => Match[]}
 */
export function createTermFinder(terms, protocol) {
  const spellings = terms
    .filter(({ protocols }) => protocols.length === 0 || protocols.includes(protocol))
    .flatMap((term) => [term.name, ...term.forms].map((spelling) => ({ term, spelling })))
    .sort((a, b) => b.spelling.length - a.spelling.length);
  if (spellings.length === 0) return () => [];
  // Chinese has no word boundaries, so they apply only to ends that are Latin letters or digits.
  const patterns = spellings.map(({ spelling }) => {
    const body = spelling.replace(/[^\p{L}\p{N} -]/gu, '\\$&').replaceAll(' ', '\\s+');
    return `(${/^\w/.test(spelling) ? '\\b' : ''}${body}${/\w$/.test(spelling) ? 's?\\b' : ''})`;
  });
  const pattern = new RegExp(patterns.join('|'), 'gi');
  return (text) =>
    [...text.matchAll(pattern)].map((match) => ({
      term: spellings[match.slice(1).findIndex(Boolean)].term,
      start: match.index,
      end: match.index + match[0].length,
    }));
}
