/** The parts of the completion screen that lead on: the chapter's lessons, the next one, a challenge and practice. */

import { readResults } from '../../saved/challenge_progress.js';
import { html } from '../../lib/dom.js';
import { hasTranslation, t } from '../../lib/i18n.js';
import { readProgress } from '../../saved/lesson_progress.js';
import { createMastery } from '../../saved/mastery.js';
import { urlOf } from '../../lib/urls.js';
import { icon } from '../../ui/icons.js';
import { masteryStatus } from '../../ui/mastery_marks.js';

/** @import { CourseItem, CoursePosition, LessonInfo, LessonLink } from '../../store/lesson_texts.js' */

/** @param {string} id */
const lessonUrl = (id) => urlOf(`/lesson/${encodeURIComponent(id)}`);

/**
 * Creates the strip of a chapter's lessons, with a mark on those that are done.
 * @param {LessonInfo} lesson
 * @param {CoursePosition} course
 */
export function createChapterStrip(lesson, { chapter, lessons, next }) {
  const stored = readProgress();
  const isDone = (/** @type {string} */ id) => id === lesson.id || Boolean(stored[id]?.done);
  const done = lessons.filter(({ id }) => isDone(id)).length;
  const items = lessons.map(({ id, title, number }) =>
    html('li', { 'data-done': isDone(id), 'data-next': id === next?.id }, [
      html('a', { href: lessonUrl(id), title, 'aria-current': id === lesson.id && 'page' }, [
        isDone(id)
          ? html('span', { class: 'mark-correct', role: 'img', 'aria-label': t('completion.done') })
          : html('span', { class: 'mark-open', text: String(number) }),
        html('span', { class: 'truncate', text: title }),
      ]),
    ]),
  );
  return html('nav', { class: 'completion-chapter stack', 'aria-label': chapter.title }, [
    html('p', { class: 'eyebrow', text: t('completion.chapter', { title: chapter.title, done, of: lessons.length }) }),
    html('ol', { class: 'completion-lessons' }, items),
  ]);
}

/**
 * @param {string} label
 * @param {{title: string, summary: string}} item
 * @param {HTMLElement} action
 * @param {Element|null} [more]
 */
const card = (label, { title, summary }, action, more = null) =>
  html('section', { class: 'completion-card completion-offer', 'aria-label': label }, [
    html('p', { class: 'eyebrow', text: label }),
    html('h3', { text: title }),
    html('p', { text: summary }),
    more,
    action,
  ]);

/** @param {CourseItem} next */
function nextCard(next) {
  const minutes = next.minutes ? [t('lesson.minutes', { count: next.minutes })] : [];
  const label = [t('completion.next', { number: next.number ?? '' }), ...minutes].join(' · ');
  const start = html('a', { class: 'button primary multiline lesson-onward', href: lessonUrl(next.id) }, [
    t('completion.start', { title: next.title }),
    icon('right'),
  ]);
  return card(label, next, start);
}

/** Creates the card that takes the place of the next lesson after the last one. */
function lastCard() {
  const home = html('a', { class: 'button primary lesson-onward', href: urlOf('/'), text: t('completion.course') });
  return card(t('site.course'), { title: t('completion.last'), summary: t('completion.last.about') }, home);
}

/** @param {CourseItem} challenge */
function challengeCard(challenge) {
  const href = urlOf(`/challenge/${encodeURIComponent(challenge.id)}`);
  const open = html('a', { class: 'button lesson-challenge', href, text: t('completion.challenge') });
  return card(t('challenge.title'), challenge, open);
}

/** Creates the card for the first kind of question that is not mastered, or else the first. @param {LessonLink[]} kinds */
function practiceCard(kinds) {
  const mastery = createMastery();
  const { id, title } = kinds.find((kind) => !mastery.of(kind.id).mastered) ?? kinds[0];
  const action = html('div', { class: 'completion-practice wrap-row' }, [
    html('a', { class: 'button', href: urlOf(`/practice/${id}`), text: t('practice.start') }),
    masteryStatus(mastery.of(id)),
  ]);
  return card(t('site.practice'), { title, summary: t('practice.offer') }, action);
}

/** Creates the card for a later chapter. @param {LessonLink & {summary: string}} chapter */
function previewCard(chapter) {
  const href = `${urlOf('/')}#chapter-${chapter.id}`;
  const open = html('a', { class: 'button', href, text: t('completion.preview.open') });
  return card(t('completion.preview'), chapter, open);
}

/**
 * Creates the card for the first of some further lessons, with links to the others.
 * @param {string} label
 * @param {Array<LessonLink & {summary?: string}>} lessons
 */
function furtherCard(label, [{ id, title, summary = '' }, ...others]) {
  const reason = `completion.why.${id}`;
  const open = html('a', { class: 'button', href: lessonUrl(id), text: t('completion.open') });
  const links = others.map((each) => html('a', { href: lessonUrl(each.id), text: each.title }));
  const more = links.length > 0 ? html('p', { class: 'wrap-row' }, [t('completion.also'), ...links]) : null;
  const element = card(label, { title, summary: hasTranslation(reason) ? t(reason) : summary }, open, more);
  element.classList.toggle('completion-note', hasTranslation(reason));
  return element;
}

/**
 * Creates the cards that offer what to do next. A card with nothing to offer is left out.
 * @param {LessonInfo} lesson
 * @param {CoursePosition} course
 */
export function createOffers(lesson, { next, challenges, deeper, practice, previews }) {
  const solved = readResults();
  const challenge = challenges.find(({ id }) => !solved.has(id));
  const leads = (lesson.leads ?? []).filter(({ id }) => id !== next?.id);
  // Practice takes the place of the suggested lessons, which the course reaches anyway.
  const further = deeper.length > 0 || practice.length > 0 ? deeper : leads;
  return html('div', { class: 'completion-offers' }, [
    next ? nextCard(next) : lastCard(),
    challenge ? challengeCard(challenge) : null,
    practice.length > 0 ? practiceCard(practice) : null,
    further.length > 0 ? furtherCard(t(further === deeper ? 'course.deeper' : 'lesson.leads'), further) : null,
    ...previews.map(previewCard),
  ]);
}
