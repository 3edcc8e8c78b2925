/**
 * Keeps the address of a lesson at the step that is read, so that a copied address and a bookmark lead there.
 *
 * @module controllers/lesson_url
 */

/** How long a step has to stay before the address names it, ms. Browsers refuse to change an address too often. */
const STAYS = 250;

/**
 * @param {DOMStringMap} asked What the address asks for. It is changed with the address.
 * @param {() => void} moved Called after a change.
 * @returns {import('../types.js').ViewPart}
 */
export function createLessonAddress(asked, moved) {
  /** The step that the address stands for; one that names an event has it, too. @type {number|null} */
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
    // The history does not grow: "Back" leads to the page before the lesson.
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
