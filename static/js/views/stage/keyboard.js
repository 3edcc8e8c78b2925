/**
 * Makes the stage usable with the keyboard. Tab moves between nodes, links, clients and messages, and the arrow keys
 * move within each kind. Enter, the context menu key, a right click and a long press open a menu. Messages take the
 * focus only while the run is paused, because they vanish during playback.
 */

import { pairsOf, routePath } from '../../stage/geometry/routes.js';
import { attr, svg } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { linkState } from '../../stage/link_state.js';

/** @import { Model, Selection } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */

/** Long-press duration, ms, and movement tolerance, px. */
const LONG_PRESS = Object.freeze({ after: 550, tolerance: 9 });

/** @type {ReadonlyArray<'node'|'link'|'message'|'client'>} */
const KINDS = ['node', 'link', 'message', 'client'];

/**
 * @param {EventTarget|null} target
 * @returns {{selection: Selection, element: Element}|null} The node, link, message or client that contains the event
 *   target, if any.
 */
function selectionAt(target) {
  for (const kind of KINDS) {
    const element = target instanceof Element ? target.closest(`[data-${kind}]`) : null;
    const id = element?.getAttribute(`data-${kind}`);
    if (element && id) return { selection: { kind, id }, element };
  }
  return null;
}

/**
 * Sets up keyboard navigation and context menu shortcuts for the cluster view.
 * @param {HTMLElement} root The stage element.
 * @param {SVGSVGElement} svgRoot
 * @param {SVGGElement} clients
 * @param {HTMLElement} messageLayer The layer of the messages.
 * @param {(selection: Selection) => void} open
 * @returns {{update: (model: Model, layout: Layout) => void}}
 */
export function createStageKeyboard(root, svgRoot, clients, messageLayer, open) {
  const stops = svg('g', { class: 'link-stops' });
  // Added after the nodes, so that Tab reaches the nodes first.
  svgRoot.insertBefore(stops, clients);
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {Model['view']['links']|null} */
  let links = null;
  /** @type {Element|null} */
  let focusedMessage = null;

  /**
   * @param {Element} parent
   * @param {Element} [wanted] The child to make the tab stop; defaults to the current one, or the first.
   */
  function setTabStop(parent, wanted) {
    const all = [...parent.children];
    const now = wanted ?? all.find((each) => each.getAttribute('tabindex') === '0') ?? all[0];
    for (const each of all) attr(each, 'tabindex', each === now ? 0 : -1);
  }

  root.addEventListener('focusin', (event) => {
    focusedMessage =
      event.target instanceof Element && event.target.parentElement === messageLayer ? event.target : null;
  });

  root.addEventListener('keydown', (event) => {
    const hit = selectionAt(event.target);
    if (!hit || hit.element !== event.target) return;
    const { element, selection } = hit;
    const parent = /** @type {Element} */ (element.parentElement);
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    const menu = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
    if (menu || ((event.key === 'Enter' || event.key === ' ') && selection.kind !== 'node')) open(selection);
    else if (step && selection.kind !== 'node') {
      const all = [...parent.children];
      const next = all[(all.indexOf(element) + step + all.length) % all.length];
      setTabStop(parent, next);
      if (next instanceof SVGElement || next instanceof HTMLElement) next.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  });

  root.addEventListener('contextmenu', (event) => {
    const hit = selectionAt(event.target);
    // A card's values and log entries have their own menu.
    if (!hit || (event.target instanceof Element && event.target.closest('.ask, .card-cell[data-ask]'))) return;
    event.preventDefault();
    open(hit.selection);
  });

  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let pressTimer;
  let from = { x: 0, y: 0 };
  let pressed = false;
  root.addEventListener('pointerdown', (event) => {
    clearTimeout(pressTimer);
    pressed = false;
    const hit = event.pointerType === 'touch' && event.isPrimary ? selectionAt(event.target) : null;
    if (!hit) return;
    from = { x: event.clientX, y: event.clientY };
    pressTimer = setTimeout(() => {
      pressed = true;
      open(hit.selection);
    }, LONG_PRESS.after);
  });
  root.addEventListener('pointermove', (event) => {
    if (Math.hypot(event.clientX - from.x, event.clientY - from.y) > LONG_PRESS.tolerance) clearTimeout(pressTimer);
  });
  for (const end of ['pointerup', 'pointercancel']) root.addEventListener(end, () => clearTimeout(pressTimer));
  // Suppress the click that ends a long press.
  root.addEventListener(
    'click',
    (event) => {
      if (pressed && selectionAt(event.target)) event.stopPropagation();
      pressed = false;
    },
    true,
  );

  /** @param {Model} model @param {Layout} layout */
  function drawStops(model, layout) {
    if (!lastLayout || lastLayout.ids !== layout.ids) {
      const pairs = pairsOf(layout.ids).map((pair) => pair.join('>'));
      stops.replaceChildren(
        ...pairs.map((id) =>
          svg('path', { class: 'link-stop', role: 'button', 'data-link': id, 'aria-haspopup': 'dialog' }),
        ),
      );
      setTabStop(stops);
    }
    for (const stop of stops.children) {
      const [a, b] = (stop.getAttribute('data-link') ?? '').split('>');
      attr(stop, 'd', routePath(layout.link(a, b)));
      attr(stop, 'aria-label', t('link.says', { a, b, state: linkState(model, a, b) }));
    }
  }

  return {
    update(model, layout) {
      if (layout !== lastLayout || model.view.links !== links) drawStops(model, layout);
      lastLayout = layout;
      links = model.view.links;
      // A message's `title` is its accessible name, and starts with the name on its envelope.
      for (const each of [...messageLayer.children, ...clients.children]) {
        attr(each, 'role', 'button');
        attr(each, 'aria-haspopup', 'dialog');
      }
      if (model.playing) for (const each of messageLayer.children) attr(each, 'tabindex', -1);
      else setTabStop(messageLayer);
      setTabStop(clients);
      if (!focusedMessage || (focusedMessage.isConnected && !model.playing)) return;
      const hasFocus = [document.body, focusedMessage].some((each) => each === document.activeElement);
      focusedMessage = null;
      if (!hasFocus) return;
      // The focused message has left the stage, or is about to.
      const message = model.playing ? null : messageLayer.firstElementChild;
      const next = message ?? svgRoot.querySelector('[data-node][tabindex="0"]');
      if (next instanceof HTMLElement || next instanceof SVGElement) next.focus();
    },
  };
}
