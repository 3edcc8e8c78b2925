/** Moves between the list of an offline file and its items. The address says what is on screen. */

import { newVisit } from '../../lib/lecture_frame.js';
import { createTheme } from '../../ui/theme.js';
import { createWakeLock } from '../../ui/wake_lock.js';
import { addressOf, currentTarget, targetOfLink } from './addresses.js';
import { showEnd } from './end.js';
import { createFileEngine } from './engine.js';
import { createFrames } from './frames.js';
import { findItem, items, linkableLessons, neighborOf, sandbox } from './items.js';
import { createList } from './list.js';
import { createPages } from './pages.js';
import { savedStep } from './places.js';

/** @import { EngineProblem, FrameMessage } from '../../lib/lecture_frame.js' */
/** @import { Target } from './addresses.js' */
/** @import { Item } from './items.js' */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

function exitFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
}

/** Returns the id of the current history entry. It survives a reload, which then restores the lesson's answers. */
function currentVisit() {
  if (!history.state) history.replaceState({ visit: newVisit() }, '');
  return history.state.visit;
}

/** Returns whether a URL is shown by the sandbox's page, as a bug's run is too. @param {string} [url] */
const needsSandbox = (url) => /^\/(sandbox|run)\b/.test(url ?? '');

/**
 * Returns the settings that say which of a lesson's steps to show. An address counts the steps of an excerpt from 1.
 * @param {Item} item
 * @param {number} [step]
 * @returns {Pick<import('../../lib/lecture_frame.js').FrameSettings, 'step'|'excerpt'>}
 */
function stepsToShow({ first, steps }, step) {
  if (!first) return { step: String(step ?? '') };
  return { step: String(first + Math.min(step || 1, steps) - 1), excerpt: [first, first + steps - 1] };
}

/** Returns which kind of lecture the file holds, unless it holds a single lesson. */
function lectureKind() {
  if (byId('lecture').hasAttribute('data-own')) return 'own';
  return items.length > 1 ? 'course' : undefined;
}

/** Makes a file's only lesson the address, unless the user has already chosen another or the list. */
function skipList() {
  if (location.href.includes('#')) return;
  const [item] = items;
  history.replaceState(null, '', addressOf({ item, step: Number(item.element.dataset.step) || savedStep(item) }));
}

/**
 * Shows what the address names, and follows the user from there.
 * @param {boolean} opensOnList Whether an address without a fragment shows the list, instead of the first item.
 */
export function startLecture(opensOnList) {
  /** Null on the list. @type {Target|null} */
  let shown = null;
  let showsNotes = false;
  const engine = createFileEngine();
  const wakeLock = createWakeLock();
  const loading = byId('loading');
  const frames = createFrames(byId('lecture'), onMessage, onCoveringMessage);
  const list = createList(byId('lecture'), { visit, present });
  const pages = createPages({ turn, pressEarly, leave: leavePage, onNotes: (isOpen) => (showsNotes = isOpen) });

  /** @param {Target} target */
  function openFrame({ item, step, isPresenting = false, url: movedTo }) {
    const problem = engine.problem();
    const url = problem ? undefined : (movedTo ?? item.url);
    pages.release();
    void frames.open(sandbox && needsSandbox(url) ? sandbox : item, {
      visit: currentVisit(),
      ...stepsToShow(item, step),
      isPresenting,
      showsNotes,
      next: neighborOf(item, 1)?.title,
      lecture: lectureKind(),
      url,
      turnsPages: Boolean(item.url) && item !== sandbox,
      lessons: linkableLessons.flatMap(({ lesson }) => lesson ?? []),
      problem,
      reportsProblem: !engine.isReported(),
    });
  }

  /** @param {Item} item */
  async function openPage(item) {
    if (!(await pages.open(item, showsNotes))) return;
    loading.hidden = true;
    frames.close();
  }

  function show() {
    const target = currentTarget();
    const isListed = target?.item.isPage && !target.isPresenting; // A reader scrolls through a deck's pages.
    const left = isListed ? target.item : shown?.item;
    shown = isListed ? null : target;
    loading.hidden = !shown;
    wakeLock.update({ classroom: { projecting: Boolean(shown?.item.isPage) } }); // A run's frame has its own.
    if (shown) {
      list.hide();
      if (shown.isPresenting) {
        engine.warmUp(); // The first what-if must not keep a room waiting.
        loading.focus({ preventScroll: true }); // Otherwise, the clicker's keys would go to the previous frame.
      }
      if (shown.item.isPage) void openPage(shown.item);
      else openFrame(shown);
    } else {
      showsNotes = false;
      frames.close();
      pages.close();
      exitFullScreen();
      list.show(left);
      engine.markReported();
    }
  }

  /** Adds an address to the history, and shows it. A sandboxed file may not follow a link to itself. @param {Target|null} target */
  function visit(target) {
    history.pushState(null, '', addressOf(target));
    show();
  }

  /** Shows an address without adding to the history. @param {Target|null} target */
  function replace(target) {
    history.replaceState(null, '', addressOf(target));
    show();
  }

  /** Moves to the next item's start or the previous one's end. @param {1|-1} direction */
  function turn(direction) {
    const item = shown && neighborOf(shown.item, direction);
    if (item) replace({ item, step: direction > 0 ? 1 : item.steps, isPresenting: shown?.isPresenting });
    else if (shown && !shown.isPresenting) visit(null);
    else if (shown && direction > 0) showEnd();
  }

  /**
   * Handles a clicker's press while the item is still loading, by opening the step or item to which the press leads.
   * @param {1|-1} direction
   * @returns {boolean} Whether an item is loading, so that the press is used up.
   */
  function pressEarly(direction) {
    if (!shown?.isPresenting || loading.hidden) return false;
    const step = (shown.step ?? 1) + direction;
    if (step >= 1 && step <= shown.item.steps) replace({ item: shown.item, step, isPresenting: true });
    else turn(direction);
    return true;
  }

  /** Returns from a presented page to its place in the list. */
  function leavePage() {
    replace(shown && { item: shown.item });
  }

  /** Opens the run that a page links to. @param {MouseEvent} event */
  function onClick(event) {
    const place = event.target instanceof HTMLElement ? event.target.dataset.run : undefined;
    if (!place || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const item = findItem(place);
    if (item) visit({ item, isPresenting: shown?.isPresenting });
  }

  /** @param {Item} item */
  function present(item) {
    document.documentElement.requestFullscreen?.().catch(() => {}); // If it is denied, the lesson fills the window.
    visit({ item, step: 1, isPresenting: true });
  }

  /** @param {Extract<FrameMessage, {type: 'drawn'}>} message */
  function onDrawn({ step = shown?.step, isPresenting, theme }) {
    if (!shown || shown.item.isPage) return;
    if (shown.isPresenting && !isPresenting) exitFullScreen();
    shown = { ...shown, step, isPresenting };
    document.documentElement.dataset.theme = theme;
    loading.hidden = true;
    pages.close();
    frames.reveal();
    engine.markReported();
    history.replaceState(history.state, '', addressOf(shown));
  }

  /** Keeps the page's new URL in the address. @param {Extract<FrameMessage, {type: 'moved'}>} message */
  function onMoved({ url, visit: id }) {
    if (!shown) return;
    shown = { ...shown, url };
    if (id) history.pushState({ visit: id }, '', addressOf(shown));
    else history.replaceState(history.state, '', addressOf(shown));
  }

  /** Shows the lesson again as a recording. A presentation skips a sandbox. @param {EngineProblem} problem */
  function onFailed(problem) {
    engine.giveUp(problem);
    if (shown?.isPresenting && shown.item.url && neighborOf(shown.item, 1)) turn(1);
    else show();
  }

  /** @param {FrameMessage} message @param {MessagePort} port */
  function onMessage(message, port) {
    if (message.type === 'next') turn(1);
    else if (message.type === 'previous') turn(-1);
    else if (message.type === 'list') visit(null);
    else if (message.type === 'back') history.back();
    else if (message.type === 'open') visit(shown && targetOfLink(message.url, shown));
    else if (message.type === 'moved') onMoved(message);
    else if (message.type === 'engine') engine.connect(port);
    else if (message.type === 'failed') onFailed(message.problem);
    else if (message.type === 'notes') showsNotes = message.isOpen;
    else if (message.type === 'drawn') onDrawn(message);
  }

  /** Handles a press that still went to the previous frame, as one in its presenter window does. @param {FrameMessage} message */
  function onCoveringMessage({ type }) {
    if (type === 'next' || type === 'previous') pressEarly(type === 'next' ? 1 : -1);
  }

  createTheme(() => {});
  addEventListener('popstate', show);
  addEventListener('click', onClick);
  if (!opensOnList) skipList();
  show();
}
