/**
 * The view registry: maps element ids in templates/room.html to the factories that fill them. Views are independent of
 * each other.
 *
 * @module views/index
 */

import { createWhenIdle } from '../lib/idle.js';
import { createBackToNow } from './back_to_now.js';
import { createBranches } from './branches.js';
import { createCaption } from './caption.js';
import { createHeader } from './header.js';
import { createLegend } from './legend.js';
import { createLesson } from './lesson.js';
import { createLogs } from './logs.js';
import { createBugNotice } from './bug_notice.js';
import { createObserverBanner } from './observer.js';
import { createScrub } from './scrub.js';
import { createSpacetime } from './spacetime.js';
import { createStage } from './stage/stage.js';
import { createState } from './state.js';
import { createStatus } from './status.js';
import { createTabs } from './tabs.js';
import { createToolbar } from './toolbar.js';
import { createTransport } from './transport.js';
import { createViolation } from './violation.js';

/** @typedef {import('../types.js').Model} Model */

/**
 * @typedef {(root: HTMLElement, dispatch: import('../types.js').Dispatch) => import('../types.js').ViewPart}
 *   ViewFactory
 */

/**
 * @param {() => Promise<ViewFactory>} load
 * @param {(model: Model, root: HTMLElement) => boolean} [needed]
 * @returns {ViewFactory} A factory that loads an initially hidden view when the browser is idle or the view is first
 *   needed.
 */
const lazyView =
  (load, needed = (_, root) => !root.hidden) =>
  (root, dispatch) =>
    createWhenIdle(
      async () => {
        const part = (await load())(root, dispatch);
        let isFirstUpdate = true;
        return {
          update(/** @type {Model} */ model, /** @type {Model|null} */ previous) {
            part.update(model, isFirstUpdate ? null : previous);
            isFirstUpdate = false;
          },
        };
      },
      (model) => needed(model, root),
    );

/** @type {ReadonlyArray<[id: string, create: ViewFactory]>} */
const VIEWS = Object.freeze([
  ['header', createHeader],
  ['status', createStatus],
  ['stage', createStage],
  ['legend', createLegend],
  ['stage-tools', createToolbar],
  ['stage-notes', createBugNotice],
  ['stage-observer', createObserverBanner],
  ['violation', createViolation],
  ['caption', createCaption],
  ['lesson', createLesson],
  ['tabs', createTabs],
  ['panel-logs', createLogs],
  ['panel-keyvalue', lazyView(() => import('./key_values.js').then((module) => module.createKeyValue))],
  ['panel-events', lazyView(() => import('./events.js').then((module) => module.createEvents))],
  ['panel-safety', lazyView(() => import('./safety.js').then((module) => module.createSafety))],
  ['panel-why', lazyView(() => import('./why.js').then((module) => module.createWhy))],
  ['state', createState],
  ['transport', createTransport],
  ['branches', createBranches],
  ['spacetime', createSpacetime],
  [
    'overview',
    lazyView(
      () => import('./overview.js').then((module) => module.createOverview),
      (model) => model.partial,
    ),
  ],
  ['scrub', createScrub],
  ['behind', createBackToNow],
]);

/** Views that can show either of two compared runs. */
const COMPARABLE_VIEWS = new Set(['panel-logs', 'panel-keyvalue', 'state']);

/**
 * @param {import('../types.js').ViewPart} part
 * @returns {import('../types.js').ViewPart}
 */
const withSelectedRun = (part) => ({
  update: (model, previous) => part.update(model.toOtherModel?.(model) ?? model, previous),
});

/**
 * Creates every view whose element is on the page.
 * @param {import('../types.js').Dispatch} dispatch
 * @param {(id: string) => HTMLElement|null} [find]
 * @returns {import('../types.js').ViewPart[]}
 */
export function createViews(dispatch, find = (id) => document.getElementById(id)) {
  return VIEWS.flatMap(([id, create]) => {
    const root = find(id);
    if (!root) return [];
    const part = create(root, dispatch);
    return [COMPARABLE_VIEWS.has(id) ? withSelectedRun(part) : part];
  });
}
