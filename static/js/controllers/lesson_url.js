/**
 * Keeps the URL in sync with the current lesson step, so that copied links and bookmarks open that step.
 *
 * @module controllers/lesson_url
 */

/** The debounce delay for URL updates, ms. Browsers reject overly frequent history changes. */
const STAYS = 250;

/**
 * @param {DOMStringMap} asked The page's URL parameters, which are updated along with the URL.
 * @param {() => void} moved Called after the URL changes.
 * @returns {import('../types.js').ViewPart}
 */
export function createLessonAddress(asked, moved) {
  /**
   * The step that the URL refers to. If the URL specifies an event, this is null until the event's step is known.
   * @type {number|null}
   */
  let named = asked.event ? null : Number(asked.step || 1);
  let wanted = named;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let waiting;

  function write() {
    if (wanted === named) return;
    named = wanted;
    const there = new URL(location.href);
    there.searchParams.set('step', String(named));
    there.searchParams.delete('event');
    // Replace the history entry, so that Back returns to the page before the lesson.
    history.replaceState(history.state, '', there);
    asked.step = String(named);
    delete asked.event;
    moved();
  }

  return {
    update({ lesson, step }) {
      if (!lesson || step < 0 || step + 1 === wanted) return;
      named ??= step + 1;
      wanted = step + 1;
      clearTimeout(waiting);
      waiting = setTimeout(write, STAYS);
    },
  };
}
