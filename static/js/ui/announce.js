/** Announces events to screen readers. Announcements are throttled, and only the most important events are read. */

import { differsFromRaft } from '../lib/changed_rules.js';
import { branchName } from '../lib/format.js';
import { isDecided } from '../lib/log.js';
import { t } from '../lib/i18n.js';
import { shownStep } from '../lib/shown_step.js';
import { isLeading } from '../lib/protocol.js';

/** @import { Model, WireEvent } from '../types.js' */
/** @typedef {(model: Model) => {text: string, seq: number}|null} StepNarrator Narrates the step at the cursor. */

/** The minimum interval between announcements, ms. */
export const MIN_INTERVAL = 1500;

/** The maximum number of skipped events to search for an important one. */
const LOOK_BACK = 200;

/** The maximum number of sentences in one announcement. */
export const MAX_SENTENCES = 3;

/** The priority of a message from the page, which outranks every event. */
const PAGE_PRIORITY = 6;

/** @typedef {{text: string, priority: number}} Line */

/** The kinds of event that are always worth announcing, from priority 1 to priority 5. */
const KINDS_BY_PRIORITY = [
  ['snapshot_taken', 'lease_changed', 'voted', 'pre_voted', 'vote_cleared', 'ballot_replaced'],
  ['snapshot_installed', 'clock_changed', 'disk_copied', 'paused', 'resumed'],
  ['client_request', 'learner_changed', 'transfer_changed', 'log_truncated'],
  [
    'client_reply',
    'client_gave_up',
    'link_changed',
    'crashed',
    'disk_restored',
    'restarted',
    'cluster_forced',
    'node_added',
    'checked',
  ],
  ['invariant_violated'],
];

/**
 * Returns an event's priority for screen-reader announcements. Higher is more important, and 0 means that it is not
 * announced.
 * @param {WireEvent} event
 * @returns {number}
 */
function priorityOf(event) {
  const { kind, data } = event;
  if (differsFromRaft(event)) return 2;
  if (kind === 'role_changed') return isLeading(data.to) || isLeading(data.from) ? 4 : 2;
  if (kind === 'index_changed') return isDecided(data) ? 3 : 0;
  if (kind === 'configuration_changed') return data.why === 'appended' || data.why === 'truncated' ? 3 : 0;
  return KINDS_BY_PRIORITY.findIndex((kinds) => kinds.includes(kind)) + 1;
}

/**
 * Returns the most important lines, in their original order. Of equally important ones, the latest are kept.
 * @param {Line[]} lines
 */
function mostImportant(lines) {
  const distinct = lines.filter(({ text }, i) => lines.findLastIndex((each) => each.text === text) === i);
  const kept = [...distinct].sort((a, b) => a.priority - b.priority).slice(-MAX_SENTENCES);
  return distinct.filter((line) => kept.includes(line));
}

/**
 * Returns what the page itself has to say about a change, such as a new step; null if there is nothing. Errors and
 * notices are left out, because the banner or form that shows them is an alert, which screen readers already read.
 * @param {Model} model
 * @param {Model} previous
 * @returns {string|null}
 */
function pageMessage(model, previous) {
  if (previous.branch && model.branch !== previous.branch) {
    return t('announce.branch', {
      name: branchName(model.branches.find(({ id }) => id === model.branch)?.name ?? model.branch),
    });
  }
  if (model.lesson && model.step !== previous.step && model.step >= 0) {
    return t('announce.step', {
      step: model.step + 1,
      of: model.lesson.steps.length,
      title: shownStep(model)?.title ?? '',
    });
  }
  // Someone who steps through the events hears each of them.
  const event = !model.playing && Math.abs(model.seq - previous.seq) === 1 ? model.event(model.seq) : undefined;
  return (event && model.explain(event)?.text) ?? null;
}

/**
 * Narrates the important events that the cursor has passed, oldest first.
 * @param {Model} model
 * @param {Model} previous
 * @returns {Line[]}
 */
function eventLines(model, previous) {
  const lines = [];
  for (let seq = Math.max(previous.seq + 1, model.seq - LOOK_BACK); seq <= model.seq; seq += 1) {
    const event = model.event(seq);
    const priority = event ? priorityOf(event) : 0;
    if (!event || priority === 0) continue;
    // A partition changes many links. Its command names the sides, as the caption does.
    const cause = event.kind === 'link_changed' ? model.event(event.cause ?? 0) : undefined;
    const text = model.explain(cause?.kind === 'command' && cause.say ? cause : event)?.text;
    if (text) lines.push({ text, priority });
  }
  return lines;
}

/**
 * Narrates the step at which the cursor has come to rest. A lesson's steps and a challenge have their own words.
 * @param {Model} model
 * @param {Model} previous
 * @param {StepNarrator} stepText
 * @returns {Line[]}
 */
function stepLines(model, previous, stepText) {
  const hasStopped = !model.playing && (previous.playing || model.seq !== previous.seq);
  const step = hasStopped && !model.lesson && !model.session.challenge ? stepText(model) : null;
  const event = step && model.event(step.seq);
  // A command is announced by its effects, in words that suit speech.
  return step && event?.kind !== 'command' ? [{ text: step.text, priority: PAGE_PRIORITY }] : [];
}

/** Returns the words of "Now"; '' if there are none. */
export const shownSituation = () => document.querySelector('.caption-now')?.getAttribute('title') ?? '';

/** Returns what the visible suggestion has to say; '' if there is none. */
export const shownSuggestion = () =>
  document.querySelector('#suggestion:not([hidden])')?.getAttribute('data-announce') ?? '';

/**
 * Creates a view that writes throttled screen-reader announcements to a live region.
 * @param {Element} region The ARIA live region.
 * @param {(callback: () => void, ms: number) => void} [schedule]
 * @param {() => string} [readSuggestion] Returns the current suggestion, which is read after the pending lines.
 * @param {() => string} [readSituation] Returns the current situation, which is read before the suggestion.
 * @param {StepNarrator} [stepText]
 * @returns {{update: (model: Model, previous: Model|null) => void}}
 */
export function createAnnouncer(
  region,
  schedule = (callback, ms) => void setTimeout(callback, ms),
  readSuggestion = () => '',
  readSituation = () => '',
  stepText = () => null,
) {
  /** @type {Line[]} */
  let pending = [];
  let waiting = false;
  let lastSuggestion = '';
  let lastSituation = '';

  function speak() {
    // Only the current situation is read, so one that passes between two announcements is never heard.
    const situation = readSituation() || lastSituation;
    if (situation !== lastSituation) pending.push({ text: situation, priority: PAGE_PRIORITY });
    lastSituation = situation;
    const suggestion = readSuggestion();
    if (suggestion && suggestion !== lastSuggestion) pending.push({ text: suggestion, priority: PAGE_PRIORITY });
    lastSuggestion = suggestion;
    waiting = pending.length > 0;
    if (!waiting) return;
    region.textContent = pending.map(({ text }) => text).join('\n');
    pending = [];
    schedule(speak, MIN_INTERVAL);
  }

  return {
    update(model, previous) {
      if (!previous) return;
      const message = pageMessage(model, previous);
      // The user has acted since the pending lines, so a message replaces them.
      if (message) pending = [{ text: message, priority: PAGE_PRIORITY }];
      else {
        const lines = [...eventLines(model, previous), ...stepLines(model, previous, stepText)];
        if (lines.length > 0) pending = mostImportant([...pending, ...lines]);
      }
      if (!waiting) speak();
    },
  };
}
