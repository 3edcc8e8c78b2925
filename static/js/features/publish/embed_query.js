/** Reads an embed's options from its query. A static site has one page for all embeds. */

import { flagOf, readPosition } from '../../lib/page_query.js';

const THEMES = ['auto', 'light', 'dark'];

/** @param {DOMStringMap} page @returns {Map<string, string>} The URLs of the lessons' translations, by lesson id. */
export const lessonsOf = (page) => new Map(JSON.parse(page.lessons ?? '[]'));

/**
 * Copies the options into the page's settings, as a server would have rendered them.
 * @param {DOMStringMap} page
 * @param {URLSearchParams} query
 * @returns {import('../../lib/page_query.js').BadValue[]}
 */
export function readEmbedQuery(page, query) {
  const bad = readPosition(page, query);
  page.kind = ['draft', 'published'].find((kind) => query.get(kind) === '1') ?? 'lesson';
  if (page.kind === 'lesson') {
    page.lesson = query.get('lesson') ?? '';
    page.texts = lessonsOf(page).get(page.lesson) ?? '';
  }
  const theme = query.get('theme') ?? 'auto';
  if (THEMES.includes(theme)) page.themeWish = theme;
  else bad.push({ name: 'theme', value: theme, use: 'choice', known: THEMES });
  const autoplay = query.get('autoplay') ?? '0';
  if (flagOf(autoplay)) page.plays = '1';
  else if (flagOf(autoplay) === null) bad.push({ name: 'autoplay', value: autoplay, use: 'flag' });
  return bad;
}
