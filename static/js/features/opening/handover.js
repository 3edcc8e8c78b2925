/**
 * Hands a prerendered page over to the room page's views, without losing what the user did in the meantime.
 *
 * The two sides run in different bundles, so they share the record through the `#skeleton` element.
 */

/**
 * @typedef {object} Input What the user has done on the prerendered page.
 * @property {Array<KeyboardEvent|string>} presses Key events, and the names of clicked buttons.
 * @property {Promise<unknown>|null} release Resolves once the latest pointer press has ended.
 */

/** @typedef {HTMLTemplateElement & {input?: Input}} Skeleton The room page's empty containers. */

const CONTROLS = 'button, [role=button], a[href]';

/** How long a tap may take to become a click, ms. */
const CLICK_DELAY = 50;

const findSkeleton = () => /** @type {Skeleton|null} */ (document.getElementById('skeleton'));

/** @param {Element} control */
const nameOf = (control) =>
  control.getAttribute('data-name') ??
  control.getAttribute('data-ask') ??
  control.getAttribute('aria-label') ??
  control.textContent ??
  '';

/** @param {string} name @returns {HTMLElement|undefined} The visible control with this name. */
const findControl = (name) =>
  [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(CONTROLS))].find(
    (each) => nameOf(each) === name && each.getClientRects().length > 0,
  );

/** Records clicks and key presses until the prerendered content is replaced. */
export function recordInput() {
  const skeleton = /** @type {Skeleton} */ (findSkeleton());
  /** @type {Input} */
  const input = (skeleton.input = { presses: [], release: null });
  const recording = new AbortController();
  const { signal } = recording;
  skeleton.addEventListener('replaced', () => recording.abort());
  const controlAt = (/** @type {Event} */ { target }) => /** @type {Element} */ (target).closest(CONTROLS);

  /** @param {MouseEvent} event */
  function onClick(event) {
    const control = controlAt(event);
    if (control && !control.matches('a')) input.presses.push(nameOf(control));
  }
  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const becomesClick = controlAt(event)?.matches('button, a') && (event.key === 'Enter' || event.key === ' ');
    if (!becomesClick) input.presses.push(event);
  }
  function onPress() {
    input.release = new Promise((resolve) => {
      for (const end of ['pointerup', 'pointercancel', 'contextmenu', 'blur']) {
        addEventListener(end, () => setTimeout(resolve, CLICK_DELAY), { signal, once: true });
      }
    });
  }
  document.addEventListener('click', onClick, { signal });
  document.addEventListener('keydown', onKey, { signal });
  document.addEventListener('pointerdown', onPress, { signal });
}

/** Replaces the prerendered content, if there is any, with empty containers. */
export function showSkeleton() {
  const skeleton = findSkeleton();
  if (!skeleton) return;
  skeleton.dispatchEvent(new Event('replaced'));
  document.body.replaceChildren(skeleton.content);
}

/**
 * Clears the page for the views. The caller must draw them at once, or the page would flash.
 * @returns {Promise<(draw: () => void) => void>} A function that draws the page, then restores the focus and the scroll
 *   position and replays the user's input.
 */
export async function takeOver() {
  const input = findSkeleton()?.input;
  // A button that is replaced while it is pressed gets no click.
  for (let awaited = null; input && awaited !== input.release;) await (awaited = input.release);
  const focused = document.activeElement?.matches(CONTROLS) ? nameOf(document.activeElement) : null;
  const scrollTop = document.querySelector('.lesson-body')?.scrollTop ?? 0;
  showSkeleton();
  return (draw) => {
    draw();
    if (scrollTop) document.querySelector('.lesson-body')?.scrollTo(0, scrollTop);
    if (focused) findControl(focused)?.focus();
    for (const press of input?.presses ?? []) {
      if (typeof press === 'string')
        findControl(press)?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
      else document.body.dispatchEvent(new KeyboardEvent('keydown', press));
      draw();
    }
  };
}
