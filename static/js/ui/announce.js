/**
 * Announces events to screen readers. Announcements are throttled, and only the latest important event is read.
 *
 * @module ui/announce
 */

import { branchName } from '../lib/format.js';
import { isDecided } from '../lib/log.js';
import { t } from '../lib/i18n.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').WireEvent} WireEvent */

/** The minimum interval between announcements, ms. */
export const MIN_INTERVAL = 1500;

/** The maximum number of skipped events to search for an important one. */
const LOOK_BACK = 200;

/**
 * Returns an event's priority for screen-reader announcements. Higher is more important, and 0 means that it is not
 * announced.
 * @param {WireEvent} event
 * @returns {number}
 */
function priorityOf(event) {
  switch (event.kind) {
    case 'invariant_violated':
      return 5;
    case 'role_changed':
      return event.data.to === 'leader' ? 4 : 3;
    case 'crashed':
    case 'disk_restored':
    case 'restarted':
      return 4;
    case 'index_changed':
      return isDecided(event.data) ? 3 : 0;
    case 'client_reply':
      return 3;
    case 'cluster_forced':
    case 'node_added':
    case 'checked':
      return 4;
    case 'client_gave_up':
    case 'learner_changed':
      return 3;
    case 'configuration_changed':
      return event.data.why === 'appended' || event.data.why === 'truncated' ? 3 : 0;
    case 'snapshot_installed':
    case 'clock_changed':
    case 'disk_copied':
    case 'paused':
    case 'resumed':
    case 'link_changed':
      return 2;
    case 'snapshot_taken':
    case 'lease_changed':
      return 1;
    case 'log_truncated':
      return 2;
    case 'transfer_changed':
      return 3;
    case 'voted':
    case 'pre_voted':
      return 1;
    default:
      return 0;
  }
}

/**
 * Returns the screen-reader announcement for what changed between two page states; null if there is nothing to
 * announce.
 * @param {Model} model
 * @param {Model} previous
 * @returns {string|null}
 */
export function announcementFor(model, previous) {
  if (model.error && model.error !== previous.error) return model.error;
  if (model.notice && model.notice !== previous.notice) return model.notice;
  if (previous.branch && model.branch !== previous.branch) {
    return t('announce.branch', {
      name: branchName(model.branches.find(({ id }) => id === model.branch)?.name ?? model.branch),
    });
  }
  if (model.lesson && model.step !== previous.step && model.step >= 0) {
    return t('announce.step', {
      step: model.step + 1,
      of: model.lesson.steps.length,
      title: model.lesson.steps[model.step].title,
    });
  }
  if (model.seq === previous.seq) return null;
  if (!model.playing && Math.abs(model.seq - previous.seq) === 1) {
    const event = model.event(model.seq);
    return event ? (model.explain(event)?.text ?? null) : null;
  }
  /** @type {WireEvent|null} */
  let best = null;
  const from = Math.max(previous.seq + 1, model.seq - LOOK_BACK);
  for (let seq = model.seq; seq >= from; seq -= 1) {
    const event = model.event(seq);
    if (event && priorityOf(event) > (best ? priorityOf(best) : 0)) best = event;
  }
  return best ? (model.explain(best)?.text ?? null) : null;
}

/**
 * Creates a view that writes throttled screen-reader announcements to a live region.
 * @param {Element} region The ARIA live region.
 * @param {(callback: () => void, ms: number) => void} [schedule]
 * @returns {{update: (model: Model, previous: Model|null) => void}}
 */
export function createAnnouncer(region, schedule = (callback, ms) => void setTimeout(callback, ms)) {
  /** @type {string|null} */
  let next = null;
  let waiting = false;

  function speak() {
    waiting = next !== null;
    if (next === null) return;
    region.textContent = next;
    next = null;
    schedule(speak, MIN_INTERVAL);
  }

  return {
    update(model, previous) {
      const line = previous && announcementFor(model, previous);
      if (!line) return;
      next = line;
      if (!waiting) speak();
    },
  };
}
