/** Finds the lesson that follows this one in a presentation without a class. */

/** @returns {{plan: string[], next?: string}|null} The URL's `lessons` and the next one, if they include this page's. */
export function plannedLessons() {
  const plan = [...new Set(new URLSearchParams(location.search).get('lessons')?.match(/[^\s,]+/g))];
  const index = plan.indexOf(document.body.dataset.lesson ?? '');
  return index < 0 ? null : { plan, next: plan[index + 1] };
}
