/** Presents the pages of a deck (features/deck/deck_file.js). A page is a picture, so it needs no frame. */

import { html } from '../../lib/dom.js';
import { isBlankKey } from '../../ui/blank_screen.js';
import { openNotesWindow } from '../../ui/notes_window.js';
import { neighborOf } from './items.js';

/** @import { Item } from './items.js' */

/** The keys that turn a page, with their directions. @type {Record<string, 1|-1>} */
const TURNING_KEYS = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, ' ': 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

/** Returns a copy of a page's picture and links. @param {Item} item */
function copyOf({ element }) {
  const figure = /** @type {HTMLElement} */ (element.firstElementChild?.cloneNode(true));
  const picture = /** @type {HTMLImageElement} */ (figure.firstElementChild);
  picture.loading = 'eager';
  figure.style.setProperty('--ratio', `${picture.getAttribute('width')} / ${picture.getAttribute('height')}`);
  return { figure, picture };
}

/** Copies a page, and starts to decode its picture. @param {Item} item */
function prepare(item) {
  const { figure, picture } = copyOf(item);
  return { item, figure, decoded: picture.decode().catch(() => {}) };
}

/**
 * Creates the presenter window's view of a page: its name, and what comes next. A lesson takes over the same window.
 * @param {(event: KeyboardEvent) => void} onKeyDown
 */
function createNotes(onKeyDown) {
  /** The window, while it shows a page. @type {Window|null} */
  let other = null;

  function release() {
    if (other && !other.closed) other.document.removeEventListener('keydown', onKeyDown);
    other = null;
  }

  return {
    release,
    wasClosed: () => Boolean(other?.closed),
    /** @param {Item} item */
    show(item) {
      other ??= openNotesWindow();
      if (!other) return;
      const next = neighborOf(item, 1);
      other.document.title = item.title;
      other.document.body.className = 'offline-notes';
      other.document.body.replaceChildren(
        html('h1', { text: item.title }),
        html('p', { text: item.element.dataset.next ?? '' }),
        next?.isPage ? copyOf(next).picture : '',
      );
      other.document.addEventListener('keydown', onKeyDown);
    },
    close() {
      other?.close();
      release();
    },
  };
}

/**
 * Creates the view that fills the screen with a page, and handles a clicker's keys there.
 * @param {object} actions
 * @param {(direction: 1|-1) => void} actions.turn
 * @param {(direction: 1|-1) => boolean} actions.pressEarly Handles a press if a run is loading, and returns whether one is.
 * @param {() => void} actions.leave Ends the presentation.
 * @param {(isOpen: boolean) => void} actions.onNotes Reports that the user has opened or closed the presenter window.
 */
export function createPages({ turn, pressEarly, leave, onNotes }) {
  const root = html('div', { class: 'offline-shown offline-page', tabindex: -1 });
  const notes = createNotes(onKeyDown);
  /** The page that the keys act on. @type {{item: Item, showsNotes: boolean}|null} */
  let current = null;
  /** The next page, which is decoded in advance so that it appears at the press. @type {ReturnType<typeof prepare>|null} */
  let upcoming = null;

  /** Uncovers a blank screen, and returns whether it was blank. As in other slide shows, that uses up the key or click. */
  const wake = () => root.hasAttribute('data-blank') && !root.toggleAttribute('data-blank');

  function toggleNotes() {
    if (!current) return;
    current.showsNotes = !current.showsNotes || notes.wasClosed();
    notes.close();
    if (current.showsNotes) notes.show(current.item);
    onNotes(current.showsNotes);
  }

  /** @param {KeyboardEvent} event */
  function onKeyDown(event) {
    const { key, repeat } = event;
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    if (!current) {
      if (key in TURNING_KEYS && !repeat && pressEarly(TURNING_KEYS[key])) event.preventDefault();
      return;
    }
    if (key === 'Shift' || (repeat && !(key in TURNING_KEYS))) return;
    if (wake()) event.stopImmediatePropagation();
    else if (key in TURNING_KEYS) turn(TURNING_KEYS[key]);
    else if (isBlankKey(event)) root.toggleAttribute('data-blank', true);
    else if (key === 'Escape') leave();
    else if (key.toLowerCase() === 'v') toggleNotes();
    else if (key.toLowerCase() === 'f' && document.fullscreenElement) document.exitFullscreen().catch(() => {});
    else if (key.toLowerCase() === 'f' || key === 'F5') document.documentElement.requestFullscreen?.().catch(() => {});
    else return;
    event.preventDefault();
  }

  addEventListener('keydown', onKeyDown);
  addEventListener('pagehide', notes.close);
  root.addEventListener('click', ({ target, clientX }) => {
    if (!current || wake() || target instanceof HTMLAnchorElement) return;
    turn(clientX < innerWidth / 4 ? -1 : 1); // A tablet has no keys with which to go back.
  });

  return {
    /**
     * Shows a page once its picture is ready, so that the screen never flashes.
     * @param {Item} item
     * @param {boolean} showsNotes
     * @returns {Promise<boolean>} False if the user has moved on in the meantime.
     */
    async open(item, showsNotes) {
      const own = (current = { item, showsNotes });
      if (notes.wasClosed()) {
        notes.release();
        onNotes((own.showsNotes = false));
      }
      if (own.showsNotes) notes.show(item);
      const { figure, decoded } = upcoming?.item === item ? upcoming : prepare(item);
      await decoded;
      if (current !== own) return false;
      root.replaceChildren(figure);
      document.body.append(root);
      root.focus();
      const next = neighborOf(item, 1);
      upcoming = next?.isPage ? prepare(next) : null;
      return true;
    },
    /** Hands the keys and the presenter window to a lesson. The page covers it until `close` is called. */
    release() {
      if (notes.wasClosed()) onNotes(false);
      current = null;
    },
    close() {
      if (current) notes.close();
      else notes.release(); // The lesson has taken over the window.
      current = null;
      root.removeAttribute('data-blank');
      root.remove();
    },
  };
}
