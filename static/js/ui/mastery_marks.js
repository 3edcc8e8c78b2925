/** Shows the mastery of a kind of practice question. Its styles are in mastery.css. */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { STREAK_TO_MASTER } from '../saved/mastery.js';

/** @import { Mastery } from '../saved/mastery.js' */

/** Creates a dot for each answer that mastery needs, with the streak in words. @param {Mastery} mastery */
export function streakDots({ streak }, label = t('practice.streak', { count: streak })) {
  const dots = Array.from({ length: STREAK_TO_MASTER }, (_, dot) => html('span', { 'data-filled': dot < streak }));
  return html('span', { class: 'mastery mastery-streak' }, [html('span', { class: 'mastery-dots' }, dots), label]);
}

/** Creates the mark of a mastered kind. */
export const masteredMark = () =>
  html('span', { class: 'mastery mastery-done' }, [html('span', { class: 'mark-correct' }), t('practice.mastered')]);

/** Creates the status on a kind's card. @param {Mastery} mastery */
export function masteryStatus(mastery) {
  if (mastery.mastered) return masteredMark();
  return mastery.counted.length > 0 ? streakDots(mastery) : streakDots(mastery, t('practice.new'));
}
