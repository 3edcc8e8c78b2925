/**
 * The inline script of a prerendered page. It applies the user's settings and draws the cluster before the page is
 * first painted, and only then requests the room page's scripts.
 */

import { nextFrame } from '../lib/frame_loop.js';
import { fitLessonText } from '../ui/fit_text.js';
import { setLanguage } from '../lib/i18n.js';
import { readPosition } from '../lib/page_query.js';
import { NO_SUGGESTIONS_KEY, SHOW_EVERYTHING_KEY } from '../saved/preference_keys.js';
import { restoreProjectorMode } from '../ui/projector_mode.js';
import { readStored, tabStorage } from '../lib/storage.js';
import { createReloadStorage, roomPageKey } from '../saved/reload_memory.js';
import { loadAssets } from '../features/opening/assets.js';
import { recordInput, showSkeleton } from '../features/opening/handover.js';
import { createPicture } from '../features/opening/picture.js';
import { startsElsewhere } from '../features/opening/start.js';
import { dateNow } from '../store/clock.js';
import { createTheme } from '../ui/theme.js';
import { createStoryPlacer } from '../views/desk/story_place.js';
import { stageSize } from '../ui/when_visible.js';

const page = document.body.dataset;

/** @param {string} selector */
const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** Returns whether the URL names a later position. A static site sends this page whatever the query. */
function namesPosition() {
  const query = new URLSearchParams(location.search);
  readPosition(page, query);
  return Number(page.step || 1) !== 1 || ['event', 'branch', 'compare', 'review'].some((name) => query.has(name));
}

/** Returns whether this browser opens the page in another layout or at another position than the prerendered one. */
const opensDifferently = () =>
  namesPosition() ||
  startsElsewhere() ||
  readStored(SHOW_EVERYTHING_KEY) === 'yes' ||
  (page.kind === 'sandbox' && readStored(NO_SUGGESTIONS_KEY, tabStorage) !== null) ||
  createReloadStorage(roomPageKey(page, dateNow())).load() !== null;

function draw() {
  const { words, still } = JSON.parse(find('#skeleton').dataset.opening ?? '');
  setLanguage(document.documentElement.lang, words);
  createStoryPlacer(find('#desk'))();
  const [stage, text] = [find('#stage'), find('.lesson-body')];
  const drawPicture = createPicture(stage, still);
  function fit() {
    if (stage.clientWidth === 0) return; // It is hidden, or has been replaced.
    if (page.kind === 'lesson') fitLessonText(text);
    drawPicture(stageSize(stage, stage.clientWidth, stage.clientHeight));
  }
  fit();
  new ResizeObserver(fit).observe(stage);
  void document.fonts.ready.then(fit);
}

const assets = /** @type {HTMLTemplateElement} */ (find('#assets'));
assets.dataset.claimed = '';
createTheme(() => {});
restoreProjectorMode();
if (opensDifferently()) {
  showSkeleton();
  loadAssets();
} else {
  if (document.hidden) loadAssets();
  else nextFrame(() => setTimeout(loadAssets)); // After that frame is painted.
  recordInput();
  draw();
}
