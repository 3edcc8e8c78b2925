/**
 * Finds the slides whose text does not fit a projector. It lays each one out off the screen, with the projector's own
 * styles (css/views/lesson/slide.css).
 */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { richText } from '../../ui/rich_text.js';

/** @import { LessonStep } from '../../types.js' */

/** @param {LessonStep} step */
function overflows({ title, html: markup, picture, ask }) {
  const text = html('div', { class: 'lesson-text' });
  richText(text, markup);
  const body = html('div', { class: 'lesson-body' }, [
    title ? html('h2', { class: 'lesson-title', text: title }) : null,
    text,
    picture ? html('div', { class: 'slide-figure' }, [html('span')]) : null,
  ]);
  const probe = document.body.appendChild(html('div', { id: 'slide-probe', 'data-question': Boolean(ask) }, [body]));
  const isTooLong = body.scrollHeight > body.clientHeight;
  probe.remove();
  return isTooLong;
}

/**
 * Returns a warning for each slide of a draft that has too much text.
 * @param {{session: {lesson: {steps: LessonStep[]}}, lines: number[]}|null|undefined} run The server's preview.
 * @returns {import('./code_editor.js').Problem[]}
 */
export function findLongSlides(run) {
  if (!run) return [];
  return run.session.lesson.steps
    .filter((step) => step.slide && overflows(step))
    .map(({ index }) => ({ line: run.lines[index], message: t('edit.slide.long'), severity: 'warning' }));
}
