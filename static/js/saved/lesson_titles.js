/** Reads the titles of the user's lessons, and tells lessons with the same title apart. */

import { t } from '../lib/i18n.js';
import { scanKeys } from './lesson_keys.js';

/** The longest title that the server accepts. */
export const MAX_TITLE_LENGTH = 120;

/** The most characters of a line that tells two lessons apart. */
const MAX_LINE_LENGTH = 80;

/** Matches the comments, anchor and tag between a key and its value. */
const BEFORE_VALUE = /^(?:\s+(?:#.*|[&!]\S+))*/;

const DOUBLE_QUOTED = /^\s*"((?:\\[^]|[^"\\])*)"/;
const SINGLE_QUOTED = /^\s*'((?:''|[^'])*)'/;
const BLOCK_HEADER = /^\s*[|>].*/;
const COMMENT = /\s#.*/g;
const ESCAPE = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00[01][\da-fA-F]{5}|\n\s*|.)/g;

/**
 * Decodes an escape sequence. One that stands for a break or a special space becomes a space.
 * @param {string} _match
 * @param {string} code What follows the backslash.
 */
function decodeEscape(_match, code) {
  if (code.startsWith('\n')) return '';
  if (code.length > 1) return String.fromCodePoint(parseInt(code.slice(1), 16) % 0x110000);
  return /\w/.test(code) ? ' ' : code;
}

/**
 * Reads the YAML scalar at the start of a text.
 * @param {string} text The text after a key's colon.
 * @param {ReturnType<typeof scanKeys>} lesson
 */
function readScalar(text, { indent, isFlow }) {
  const rest = text.replace(BEFORE_VALUE, '');
  const [double, single] = [DOUBLE_QUOTED, SINGLE_QUOTED].map((quoted) => quoted.exec(rest)?.[1]);
  if (double !== undefined) return double.replace(ESCAPE, decodeEscape);
  if (single !== undefined) return single.replaceAll("''", "'");
  const [value] = rest.split(isFlow ? /[,}]/ : new RegExp(`\\n(?:${indent})?\\S`), 1);
  return value.replace(BLOCK_HEADER.test(value) ? BLOCK_HEADER : COMMENT, '');
}

/**
 * Returns a lesson's title on one line, even if the rest of the lesson has errors.
 * @param {string} lesson
 */
export function titleOf(lesson) {
  const scanned = scanKeys(lesson.replace(/\r\n?/g, '\n'));
  const position = scanned.keys.get('title');
  const title = position === undefined ? '' : readScalar(scanned.body.slice(position), scanned);
  const characters = [...title.trim().replace(/\s*\n\s*/g, ' ')];
  return characters.slice(0, MAX_TITLE_LENGTH).join('') || t('draft.title');
}

/**
 * Returns the first line of a lesson that one of its namesakes lacks.
 * @param {string} lesson
 * @param {string[]} namesakes
 */
function distinctLine(lesson, namesakes) {
  const others = namesakes.map((each) => new Set(each.split('\n')));
  const line = lesson.split('\n').find((each) => each.trim() && others.some((lines) => !lines.has(each)));
  return line?.trim().slice(0, MAX_LINE_LENGTH);
}

/**
 * Returns each lesson's title. Lessons that share a title also get a detail that tells them apart.
 * @param {string[]} lessons The last edited one first.
 * @returns {{lesson: string, title: string, detail: string}[]}
 */
export function labelLessons(lessons) {
  const titles = lessons.map(titleOf);
  return lessons.map((lesson, index) => {
    const title = titles[index];
    const namesakes = lessons.filter((_, other) => titles[other] === title);
    if (namesakes.length === 1) return { lesson, title, detail: '' };
    const newer = titles.slice(0, index).filter((each) => each === title).length;
    const age = newer === 0 ? t('mine.newest') : t('mine.older', { number: newer });
    return { lesson, title, detail: [age, distinctLine(lesson, namesakes)].filter(Boolean).join(' · ') };
  });
}
