/** Moves between the list of an offline file and its items. The address says what is on screen. */

import { createTheme } from '../../ui/theme.js';
import { addressOf, currentTarget } from './addresses.js';
import { createFrames } from './frames.js';
import { items, neighborOf } from './items.js';
import { createList } from './list.js';

/** @import { FrameMessage } from '../../lib/lecture_frame.js' */
/** @import { Target } from './addresses.js' */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

function exitFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
}

/** Returns the id of the current history entry. It survives a reload, which then restores the lesson's answers. */
function currentVisit() {
  if (!history.state) history.replaceState({ visit: crypto.getRandomValues(new Uint32Array(2)).join('-') }, '');
  return history.state.visit;
}

/** Shows what the address names, and follows the user from there. */
export function startLecture() {
  /** Null on the list. @type {Target|null} */
  let shown = null;
  let showsNotes = false;
  const frames = createFrames(byId('lecture'), onMessage);
  const list = createList(byId('lecture'), { visit, present });

  function show() {
    const left = shown?.item;
    shown = currentTarget();
    byId('loading').hidden = !shown;
    if (shown) {
      const { item, step = '', isPresenting = false } = shown;
      const next = neighborOf(item, 1)?.title;
      list.hide();
      void frames.open(item, { visit: currentVisit(), step: String(step), isPresenting, showsNotes, next });
    } else {
      showsNotes = false;
      frames.close();
      exitFullScreen();
      list.show(left);
    }
  }

  /** Adds an address to the history, and shows it. A sandboxed file may not follow a link to itself. @param {Target|null} target */
  function visit(target) {
    history.pushState(null, '', addressOf(target));
    show();
  }

  /** Moves to the next item's start or the previous one's end, without adding to the history. @param {1|-1} direction */
  function turn(direction) {
    const item = shown && neighborOf(shown.item, direction);
    if (!item) return;
    const step = direction > 0 ? 1 : item.steps;
    history.replaceState(null, '', addressOf({ item, step, isPresenting: shown?.isPresenting }));
    show();
  }

  function present() {
    document.documentElement.requestFullscreen?.().catch(() => {}); // If it is denied, the lesson fills the window.
    visit({ item: items[0], step: 1, isPresenting: true });
  }

  /** @param {Extract<FrameMessage, {type: 'drawn'}>} message */
  function onDrawn({ step, isPresenting, theme }) {
    if (!shown) return;
    if (shown.isPresenting && !isPresenting) exitFullScreen();
    shown = { ...shown, step, isPresenting };
    document.documentElement.dataset.theme = theme;
    byId('loading').hidden = true;
    frames.reveal();
    history.replaceState(history.state, '', addressOf(shown));
  }

  /** @param {FrameMessage} message */
  function onMessage(message) {
    if (message.type === 'next') turn(1);
    else if (message.type === 'previous') turn(-1);
    else if (message.type === 'list') visit(null);
    else if (message.type === 'notes') showsNotes = message.isOpen;
    else if (message.type === 'drawn') onDrawn(message);
  }

  createTheme(() => {});
  addEventListener('hashchange', show);
  show();
}
