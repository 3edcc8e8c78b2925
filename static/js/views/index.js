/**
 * The view registry: maps element ids in templates/room.html to the factories that fill them. Views are independent of
 * each other.
 *
 * @module views/index
 */

import { createWhenIdle } from '../lib/idle.js';
import { createBackToNow } from './back_to_now.js';
import { createBranches } from './branches.js';
import { createHeader } from './header.js';
import { createLesson } from './lesson.js';
import { createLogs } from './logs.js';
import { createMistakeNotice } from './bug_notice.js';
import { createObserverBanner } from './observer.js';
import { createScrub } from './scrub.js';
import { createSpacetime } from './spacetime.js';
import { createStage } from './stage/stage.js';
import { createState } from './state.js';
import { createStatus } from './status.js';
import { createTabs } from './tabs.js';
import { createToolbar } from './toolbar.js';
import { createTransport } from './transport.js';
import { createTrouble } from './faults.js';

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
const hiddenAtFirst =
  (load, needed = (_, root) => !root.hidden) =>
  (root, dispatch) =>
    createWhenIdle(
      async () => {
        const part = (await load())(root, dispatch);
        let fresh = true;
        return {
          update(/** @type {Model} */ model, /** @type {Model|null} */ previous) {
            part.update(model, fresh ? null : previous);
            fresh = false;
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
  ['stage-tools', createToolbar],
  ['stage-notes', createMistakeNotice],
  ['stage-observer', createObserverBanner],
  ['trouble', createTrouble],
  ['lesson', createLesson],
  ['tabs', createTabs],
  ['panel-logs', createLogs],
  ['panel-keyvalue', hiddenAtFirst(() => import('./key_values.js').then((made) => made.createKeyValue))],
  ['panel-events', hiddenAtFirst(() => import('./events.js').then((made) => made.createEvents))],
  ['panel-safety', hiddenAtFirst(() => import('./safety.js').then((made) => made.createSafety))],
  ['panel-why', hiddenAtFirst(() => import('./why.js').then((made) => made.createWhy))],
  ['state', createState],
  ['transport', createTransport],
  ['branches', createBranches],
  ['spacetime', createSpacetime],
  [
    'overview',
    hiddenAtFirst(
      () => import('./overview.js').then((made) => made.createOverview),
      (model) => model.partial,
    ),
  ],
  ['scrub', createScrub],
  ['behind', createBackToNow],
]);

/** Views that can show either of two compared runs. */
const OF_EITHER = new Set(['panel-logs', 'panel-keyvalue', 'state']);

/**
 * @param {import('../types.js').ViewPart} part
 * @returns {import('../types.js').ViewPart}
 */
const ofEither = (part) => ({ update: (model, previous) => part.update(model.beside?.(model) ?? model, previous) });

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
    return [OF_EITHER.has(id) ? ofEither(part) : part];
  });
}
