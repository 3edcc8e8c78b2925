/** Chooses the text beside the picture, so that the two never disagree while the picture is paused. */

import { t } from '../../lib/i18n.js';

/** @import { LessonStep, Model } from '../../types.js' */

/**
 * Returns the current lesson step as it may be shown. A step's title, text and question describe its end, so they are
 * withheld while the picture is stopped before that end. The text is also withheld once a prediction's outcome has
 * taken the picture past it.
 * @param {Pick<Model, 'lesson'|'step'|'partway'|'aside'>} model
 * @returns {LessonStep|undefined} undefined outside a lesson's own run.
 */
export function shownStep({ lesson, step, partway, aside }) {
  const own = lesson?.steps[Math.max(0, step)];
  if (!own || !partway) return own && aside ? { ...own, html: '' } : own;
  const { index, start, end, failures } = own;
  const [title, html] = [t('lesson.partway'), `<p>${t('lesson.partway.hint')}</p>`];
  return { index, start, end, failures, title, html, sources: [], lines: [] };
}
