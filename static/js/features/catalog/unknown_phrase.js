/** Finds the phrase that a question asks about, if the course never uses it. */

import { normalizeText } from './search.js';
import { stem } from './search_index.js';
import { CHINESE_STOP_WORDS, STOP_WORDS } from './stop_words.js';

/**
 * The ways to ask what a phrase means. Other questions join their words freely, as do "can a slow follower vote" and
 * "what is the best cluster size".
 */
const ENGLISH_QUESTIONS = [
  /^(?:what is|what'?s|what are|explain|define) (?:an? )?([a-z -]+)$/,
  /^(?:how|what) (?:does|do) (?:an? )?([a-z -]+) (?:works?|mean)$/,
];
const CHINESE_QUESTIONS = [
  /^(?:什么是|什么叫|解释一下|介绍一下)(\p{sc=Han}+)$/u,
  /^(\p{sc=Han}+?)(?:是什么|是什么意思|的原理|的原理是什么|是?(?:怎么|如何)工作的?)$/u,
];

/** A noun that can follow any term without changing the topic, as in "snapshot mechanism". */
const GENERIC_NOUN = / (?:algorithm|mechanism|process|protocol)$|(?:算法|机制|过程|协议)$/;

/** A longer phrase is a description, and not the name of a topic. */
const MAX_WORDS = 3;
const MAX_CHARACTERS = 6;

/** @param {string} question @param {RegExp[]} forms */
const subjectOf = (question, forms) => forms.map((form) => form.exec(question)?.[1]).find(Boolean);

/** @param {string[]} sentences @param {string} phrase */
function lacksEnglish(sentences, phrase) {
  const words = phrase.split(/[ -]+/).filter(Boolean);
  // After "of", even a stop word is a noun, as in "proof of work".
  const isOfPhrase = words[1] === 'of' && !STOP_WORDS.has(words[0]);
  if (words.length > MAX_WORDS || (!isOfPhrase && words.some((word) => STOP_WORDS.has(word)))) return false;
  // A word also matches those that it starts, because the last one may be unfinished.
  const patterns = words.filter((word) => word !== 'of').map((word) => new RegExp(`\\b(?:${word}|${stem(word)})`, 'i'));
  return patterns.slice(1).some((next, at) => !sentences.some((each) => patterns[at].test(each) && next.test(each)));
}

/** Chinese has no spaces, so any split may be the one between two words. @param {string[]} sentences @param {string} phrase */
function lacksChinese(sentences, phrase) {
  if (phrase.length > MAX_CHARACTERS || phrase.search(CHINESE_STOP_WORDS) >= 0) return false;
  const splits = Array.from(phrase, (_, at) => [phrase.slice(0, at), phrase.slice(at)]);
  return !splits.some((parts) => sentences.some((each) => parts.every((part) => each.includes(part))));
}

/**
 * Returns the phrase that a search asks about, if two of its adjacent words never share a sentence of the course.
 * An exact match would be too strict: the course never says "heartbeat timeout", but it does explain both together.
 * @param {string} typed
 * @param {string[]} sentences
 * @returns {string|null}
 */
export function findUnknownPhrase(typed, sentences) {
  const question = normalizeText(typed)
    .replace(/[?!.。"“”’]/g, '')
    .replace(/\s+/g, ' ')
    .trim();
  const english = subjectOf(question, ENGLISH_QUESTIONS);
  const phrase = english ?? subjectOf(question.replaceAll(' ', ''), CHINESE_QUESTIONS);
  const lacks = english ? lacksEnglish : lacksChinese;
  return phrase && lacks(sentences, phrase.replace(GENERIC_NOUN, '')) ? phrase : null;
}
