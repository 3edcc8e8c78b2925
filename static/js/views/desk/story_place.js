/** Chooses between the story panel and the strip. A prerendered page does so before its first paint. */

import { attr } from '../../lib/dom.js';
import { isProjectorMode } from '../../ui/projector_mode.js';

/**
 * Creates the function that shows the story panel, unless it is `hidden` or the window has no room for it. The panel
 * takes over the strip's caption and suggestion, which leaves only the legend under the stage.
 * @param {HTMLElement} desk
 * @returns {(sharesLessonPane?: boolean) => void} The argument says whether Inspect may open in a lesson's pane.
 */
export function createStoryPlacer(desk) {
  const wide = matchMedia('(width > 1180px) and (height > 500px)');
  const tall = matchMedia('(height > 899px)');
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (desk.querySelector(selector));
  const panel = find('#story');
  let isShared = false;

  function place() {
    const hasColumn = wide.matches && !isProjectorMode();
    const fits = hasColumn && !panel.hidden;
    // A tall window has room for Inspect below a step.
    attr(desk, 'data-column', hasColumn && isShared && (tall.matches && !fits ? 'split' : 'whole'));
    const mode = fits ? desk.dataset.mode : undefined;
    if (mode === desk.dataset.story) return;
    attr(desk, 'data-story', mode);
    if (mode === 'lesson') find('#lesson').append(panel);
    else if (panel.parentElement !== desk) find('#cluster').after(panel);
    const shared = [find('#caption'), find('#suggestion')];
    if (fits) panel.append(...shared);
    else find('.stage-foot').prepend(...shared);
  }

  wide.onchange = place;
  tall.onchange = place;
  new window.MutationObserver(place).observe(document.documentElement, { attributeFilter: ['data-projector'] });
  return (sharesLessonPane = false) => {
    isShared = sharesLessonPane;
    place();
  };
}
