/** Finds the meaningful words of a search, or else the phrase, that the course never uses. */

import { CHINESE, TYPO_SHARE, isSpellChecked, stem, tokenize, withoutChinese } from './search_index.js';
import { CHINESE_STOP_WORDS, STOP_WORDS } from './stop_words.js';
import { findUnknownPhrase } from './unknown_phrase.js';

/** @import { SearchDocument } from './search_index.js' */

/** A shorter stem resembles some word of the course by chance, as "port" does "part". */
const MIN_DISTINCT_LENGTH = 6;

/** Lists a text's distinct words, other than Chinese. @param {string} text */
const distinctWordsOf = (text) => [...new Set(tokenize(withoutChinese(text)))];

/** Numbers, node names and single letters come from the student's own example. @param {string} word */
const isMeaningful = (word) => /^\p{L}{2,}$/u.test(word) && !STOP_WORDS.has(word);

/**
 * Finds the unknown words in a run of Chinese characters. There are no spaces to go by, so a character counts as known
 * if the course has it together with one of its neighbors. In 一致性哈希, that leaves 哈希.
 * @param {string} run
 * @param {string} course
 */
function unknownPartsOf(run, course) {
  /** @param {number} at */
  const startsPair = (at) => at >= 0 && at + 2 <= run.length && course.includes(run.slice(at, at + 2));
  const rest = run.replace(/./g, (character, at) => (startsPair(at - 1) || startsPair(at) ? ' ' : character));
  return rest.match(/\S{2,}/g) ?? [];
}

/**
 * Creates a function that returns a search's unknown words or phrase, and whether it has any known words that mean
 * something.
 * @param {typeof import('minisearch').default} MiniSearch
 * @param {SearchDocument[]} documents
 * @returns {(typed: string) => {unknown: string[], hasKnown: boolean}}
 */
export function createWordCheck(MiniSearch, documents) {
  const course = documents.map(({ names, topics, body }) => `${names}\n${topics}\n${body}`).join('\n');
  const sentences = course.split(/[\n.?!。？！]/);
  const words = distinctWordsOf(course);
  const stems = new Set(words.map(stem));
  const titleWords = distinctWordsOf(documents.map(({ names }) => names).join('\n')).filter(isMeaningful);
  const vocabulary = new MiniSearch({ fields: ['text', 'titles'] });
  vocabulary.add({ id: 0, text: words.join(' '), titles: titleWords.join(' ') });

  /** Returns whether a word is a typo. A short one must resemble a word of a title, and start like it. @param {string} word */
  function isTypo(word) {
    if (!isSpellChecked(stem(word))) return false;
    const isShort = stem(word).length < MIN_DISTINCT_LENGTH;
    const [match] = vocabulary.search(word, { fuzzy: TYPO_SHARE, fields: [isShort ? 'titles' : 'text'] });
    return Boolean(match?.terms.some((term) => !isShort || term[0] === word[0]));
  }

  return (typed) => {
    const all = distinctWordsOf(typed);
    /** @param {string} word */
    const isUnfinished = (word) => word === all.at(-1) && words.some((each) => each.startsWith(word));
    /** @param {string} word */
    const isSpelled = (word) => stems.has(stem(word)) || isUnfinished(word);
    /** @param {string} word */
    const isKnown = (word) => isSpelled(word) || isTypo(word);
    const runs = typed.replace(CHINESE_STOP_WORDS, ' ').match(CHINESE) ?? [];
    const english = all.filter(isMeaningful);
    const unknown = [
      ...english.filter((word) => !isKnown(word)),
      ...runs.flatMap((run) => unknownPartsOf(run, course)),
    ];
    const hasKnown = [...english, ...runs].some((each) => !unknown.includes(each));
    // A phrase with a typo is in no sentence, although its topic may be.
    const phrase = unknown.length === 0 && english.every(isSpelled) && findUnknownPhrase(typed, sentences);
    return { unknown: phrase ? [phrase] : unknown, hasKnown };
  };
}
