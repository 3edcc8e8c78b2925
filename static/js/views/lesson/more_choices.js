/** The hint at the bottom of the lesson's text that a question, or more of its choices, is below. */

import { hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** The share of a choice that must be in view for a reader to notice it. */
const VISIBLE_SHARE = 0.6;

/**
 * Creates the hint. Screen readers skip it, because they reach every choice anyway.
 * @returns {{root: HTMLElement, watch(body: HTMLElement): void}} Call `watch` with the scrolling text when it changes.
 */
export function createMoreChoices() {
  const root = html('p', { class: 'more-choices', 'aria-hidden': 'true', hidden: true });
  /** @type {IntersectionObserver|null} */
  let observer = null;
  let isQuestionBelow = false;

  /** @param {IntersectionObserverEntry[]} entries */
  function draw(entries) {
    for (const { target, intersectionRatio, boundingClientRect, rootBounds } of entries) {
      const isBelow = rootBounds !== null && boundingClientRect.bottom > rootBounds.bottom;
      const isMissed = isBelow && intersectionRatio < VISIBLE_SHARE;
      if (!target.previousElementSibling) isQuestionBelow = isMissed;
      if (!target.nextElementSibling) hide(root, !isMissed);
    }
    text(root, t(isQuestionBelow ? 'lesson.more.question' : 'lesson.more'));
  }

  return {
    root,
    watch(body) {
      observer?.disconnect();
      hide(root, true);
      const choices = body.querySelectorAll('.choices > .choice');
      if (choices.length === 0) return;
      root.onclick = () =>
        body.querySelector(isQuestionBelow ? '.question' : '.choice:last-child')?.scrollIntoView({ block: 'nearest' });
      observer = new IntersectionObserver(draw, { root: body, threshold: VISIBLE_SHARE });
      for (const choice of choices) observer.observe(choice);
    },
  };
}
