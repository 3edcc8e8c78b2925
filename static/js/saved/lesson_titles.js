/** Names the user's lessons, and tells lessons with the same title apart. */

import { language, t } from '../lib/i18n.js';

/** @import { ListedLesson } from './lesson_index.js' */

/** The most characters of a line that tells two lessons apart. */
const MAX_LINE_LENGTH = 80;

/** @param {{title: string}} lesson */
export const titleOf = (lesson) => lesson.title || t('draft.title');

/** Returns a lesson's lines, except for its `id`, which a copy gets automatically. @param {string} text */
const linesOf = (text) => new Set(text.split('\n').filter((line) => line.trim() && !line.startsWith('id:')));

/**
 * Returns a detail for each of several lessons with one title: its age, and its first line that another one lacks. If a
 * text to compare is only on the server, the time of its last upload takes that line's place.
 * @param {ListedLesson[]} namesakes The last edited one first.
 * @returns {[ListedLesson, string][]}
 */
function describeNamesakes(namesakes) {
  const lineSets = namesakes.flatMap(({ text }) => (text === undefined ? [] : [linesOf(text)]));
  const timeFormat = new Intl.DateTimeFormat(language(), { dateStyle: 'medium', timeStyle: 'short' });
  return namesakes.map((lesson, index) => {
    const age = index === 0 ? t('mine.newest') : t('mine.older', { number: index });
    const line = [...linesOf(lesson.text ?? '')].find((each) => lineSets.some((lines) => !lines.has(each)));
    const difference = line?.trim().slice(0, MAX_LINE_LENGTH) ?? (lesson.time && timeFormat.format(lesson.time * 1000));
    return [lesson, [age, difference].filter(Boolean).join(' · ')];
  });
}

/**
 * Returns each lesson's title. Lessons that share a title also get a detail that tells them apart.
 * @param {ListedLesson[]} lessons The last edited one first.
 * @returns {{lesson: ListedLesson, title: string, detail: string}[]}
 */
export function labelLessons(lessons) {
  /** @type {Map<string, ListedLesson[]>} */
  const groups = new Map(lessons.map((lesson) => [titleOf(lesson), []]));
  for (const lesson of lessons) groups.get(titleOf(lesson))?.push(lesson);
  const details = new Map([...groups.values()].filter((group) => group.length > 1).flatMap(describeNamesakes));
  return lessons.map((lesson) => ({ lesson, title: titleOf(lesson), detail: details.get(lesson) ?? '' }));
}
