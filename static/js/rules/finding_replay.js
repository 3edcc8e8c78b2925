/** Guides the replay of a failure. It stops at the first decision that differs from Raft's, and then at the harm. */

import { claimDetour, clusterAddress } from '../lib/detour.js';
import { attr, createButton, firstClickOnly, hide, html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { UNCHANGED_RAFT } from './finding_link.js';

/** @import { Model } from '../types.js' */
/** @import { FailedVerdict, Failure } from './finding_search.js' */

/** The id of the branch that holds the failure. The user's own commands in its past start other branches. */
const BRANCH = 'main';

/** Returns the sentence that describes a failure. @param {Model} model @param {Failure['harm']} harm */
export const harmText = (model, harm) => model.explain(/** @type {any} */ ({ say: harm, kind: '' }))?.text ?? '';

/**
 * Creates the guide for the failure that this page has opened.
 * @param {Pick<import('./finding.js').FindingContext, 'uiState'|'dispatch'>} context
 * @param {FailedVerdict} verdict
 * @returns {{root: HTMLElement, watch: () => void, compare: () => void, update: (model: Model) => void}}
 */
export function createReplay({ uiState, dispatch }, { kind, failure: { harm, difference, event } }) {
  const stops = difference === null ? [event] : [difference, event];
  uiState.stops = { branch: BRANCH, events: stops };
  const [decision, position] = [html('span'), html('span')];
  const told = html('p', { role: 'status', tabindex: -1 }, [decision, ' ', position]);
  // One button both skips and continues, so that it keeps the focus at a stop.
  const proceed = createButton('', firstClickOnly(advance));
  const root = html('div', { class: 'finding-replay' }, [told, proceed]);
  /** The action that waits for the failure's branch to be shown. @type {(() => void)|null} */
  let pending = null;
  let isSwitching = false;
  /** The number of stops that the cursor has reached. */
  let reached = 0;
  let isPlaying = false;

  function advance() {
    dispatch(isPlaying ? { type: 'seekSeq', seq: stops[reached] ?? event } : { type: 'play' });
  }

  function watch() {
    pending = () => {
      dispatch({ type: 'seekSeq', seq: 1 });
      dispatch({ type: 'play' });
      proceed.focus();
    };
  }

  function compare() {
    pending = () => {
      dispatch({ type: 'seekSeq', seq: event });
      dispatch({ type: 'compare', target: UNCHANGED_RAFT });
    };
  }

  // After a reload, the page returns to its position instead.
  const { detour } = uiState.classroom;
  if (detour ? claimDetour(detour) : !history.state?.replayed) {
    history.replaceState({ ...history.state, replayed: true }, '');
    (new URLSearchParams(clusterAddress({ detour }).search).has('compare') ? compare : watch)();
  }

  /** @param {Model} model */
  function describe(model) {
    const used = difference !== null && model.seq >= difference ? model.event(difference) : null;
    const sentence = used && model.explain(used)?.text;
    text(decision, sentence ? t('finding.difference', { decision: sentence }) : '');
    if (model.seq >= event) text(position, t(`finding.reached.${kind}`, { harm: harmText(model, harm) }));
    else text(position, used ? '' : t(difference === null ? 'finding.until.harm' : 'finding.until'));
    const before = reached;
    reached = stops.filter((seq) => seq <= model.seq).length;
    if (reached > before) root.scrollIntoView({ block: 'nearest' });
  }

  /** Runs the pending action, or first asks for the failure's branch. @param {boolean} isShown */
  function startPending(isShown) {
    const action = pending;
    if (action && isShown) {
      pending = null;
      action();
    } else if (action && !isSwitching) {
      dispatch({ type: 'branch', id: BRANCH });
    }
    isSwitching = pending !== null;
  }

  return {
    root,
    watch,
    compare,
    update(model) {
      const isShown = model.branch === BRANCH;
      const isOver = model.seq >= event;
      if (isOver && document.activeElement === proceed) told.focus();
      isPlaying = model.playing;
      text(proceed, t(isPlaying ? 'finding.skip' : 'finding.continue'));
      attr(proceed, 'class', !isPlaying && 'primary');
      hide(root, !isShown);
      hide(proceed, isOver && !pending);
      if (isShown) describe(model);
      startPending(isShown);
    },
  };
}
