/** Brings a question's verdict and its correct choice into view, with as much of the question and the reason as fits. */

/** The height of the start of a reason, which is about two lines, px. */
export const REASON_START = 44;

/** The space kept between the answer and the edges of the text, px. */
const MARGIN = 4;

/**
 * Measures the answer, in px from the top of the scrolling text.
 * @param {HTMLElement} body
 * @returns {Record<'whole'|'essential', {top: number, bottom: number}>|null} null if no answer is shown.
 */
function measureAnswer(body) {
  const question = body.querySelector('.question');
  const right = question?.querySelector('.choice[data-mark="right"]')?.parentElement;
  if (!question || !right) return null;
  const mistake = body.querySelector('.feedback[data-right="false"]');
  const origin = body.getBoundingClientRect().top - body.scrollTop;
  const topOf = (/** @type {Element} */ element) => element.getBoundingClientRect().top - origin;
  const bottomOf = (/** @type {Element} */ element) => topOf(element) + element.clientHeight;
  if (mistake && right.matches('.choices > li')) {
    // The correct choice has stayed among the others, between the question and the verdict.
    return {
      whole: { top: topOf(question) - MARGIN, bottom: bottomOf(mistake.parentElement ?? question) + MARGIN },
      essential: { top: topOf(mistake), bottom: bottomOf(mistake) },
    };
  }
  const reason = right.querySelector(':is(.feedback, .reason):not(:empty)');
  const bottom = bottomOf(right) + MARGIN;
  return {
    whole: { top: topOf(mistake?.parentElement ?? right) - MARGIN, bottom },
    essential: { top: topOf(mistake ?? right), bottom: reason ? topOf(reason) + REASON_START : bottom },
  };
}

/** Returns the height that the text needs for the essential part of its answer, px. @param {HTMLElement} body */
export function answerHeight(body) {
  const essential = measureAnswer(body)?.essential;
  return essential ? Math.ceil(essential.bottom - essential.top) : 0;
}

/** Returns whether everything from the title to the end of an answer fits. @param {HTMLElement} body */
export const answerFits = (body) => (measureAnswer(body)?.whole.bottom ?? Infinity) <= body.clientHeight;

/** Scrolls to the whole answer if it fits, and otherwise to its essential part. @param {HTMLElement} body */
export function scrollToAnswer(body) {
  const answer = measureAnswer(body);
  if (!answer) return;
  for (const { top, bottom } of [answer.whole, answer.essential])
    body.scrollTop = Math.min(top, Math.max(body.scrollTop, bottom - body.clientHeight));
}
