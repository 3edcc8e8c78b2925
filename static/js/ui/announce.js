/** Announces a run's moments and the user's steps to screen readers. Announcements are throttled. */

import { branchName } from '../queries/words/format.js';
import { stepCount, stepNumber } from '../lib/excerpt.js';
import { t } from '../lib/i18n.js';
import { describeCrossing } from '../queries/run/idle_stretch.js';
import { latestMoment, momentsAt, momentText } from '../queries/run/moments.js';
import { shownStep } from '../queries/lesson/shown_step.js';
import { offers } from '../queries/screen/offers.js';

/** @import { Model, StoryMoment } from '../types.js' */
/** @typedef {(model: Model) => {text: string, seq: number}|null} StepNarrator Narrates the step at the cursor. */

/** The minimum interval between announcements, ms. */
export const MIN_INTERVAL = 1500;

/** The maximum number of lines that wait for an announcement. Only a jump or fast playback passes more moments. */
export const MAX_LINES = 5;

/** @typedef {{text: string, priority: number}} Line Priority 1 is kept before priority 0. */

/** @param {Model} model @param {StoryMoment} moment @returns {Line} */
const momentLine = (model, { say, kind, loss }) => ({
  text: momentText(model, say),
  priority: Number(Boolean(loss) || kind === 'violation'),
});

/**
 * Returns the most important lines, in their original order. Of equally important ones, the latest are kept.
 * @param {Line[]} lines
 */
function mostImportant(lines) {
  const distinct = lines.filter(({ text }, i) => lines.findLastIndex((each) => each.text === text) === i);
  const kept = [...distinct].sort((a, b) => a.priority - b.priority).slice(-MAX_LINES);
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
      step: stepNumber(model.step),
      of: stepCount(model.lesson),
      title: shownStep(model)?.title ?? '',
    });
  }
  return null;
}

/**
 * Narrates the event or the step at which the cursor has come to rest. A lesson's steps and a challenge have their own
 * words.
 * @param {Model} model
 * @param {Model} previous
 * @param {StepNarrator} stepText
 * @returns {ReturnType<StepNarrator>}
 */
function restingText(model, previous, stepText) {
  const { seq } = model;
  // Pausing a live run is not a step.
  if (model.playing || (seq === previous.seq && !previous.playing) || (previous.live && seq >= previous.seq))
    return null;
  // Someone who steps through the events hears each of them.
  const event = Math.abs(seq - previous.seq) === 1 ? model.event(seq) : undefined;
  const text = event && model.explain(event)?.text;
  if (text) return { text, seq };
  const step = !model.lesson && !offers(model, 'moves') ? stepText(model) : null;
  // A command is announced by its effects, in words that suit speech.
  return step && model.event(step.seq)?.kind !== 'command' ? step : null;
}

/**
 * Narrates the moments that the cursor has passed, and then where it rests, unless a moment tells that.
 * @param {Model} model
 * @param {Model} previous
 * @param {StepNarrator} stepText
 * @returns {Line[]}
 */
function runLines(model, previous, stepText) {
  if (model.seq === previous.seq && model.playing === previous.playing) return [];
  const rest = restingText(model, previous, stepText);
  if (rest && model.stopEvent) return [{ text: rest.text, priority: 1 }];
  const from = rest?.seq ?? model.seq;
  const after = model.seq < previous.seq ? from - 1 : previous.seq;
  const latest = latestMoment(model)?.seq ?? 0;
  const moments = latest > after ? momentsAt(model).filter(({ seq }) => seq > after) : [];
  const crossing = rest ? describeCrossing(model) : null;
  const lines = [
    ...(crossing ? [{ text: crossing.text, priority: 1 }] : []),
    ...moments.map((each) => momentLine(model, each)),
  ];
  return rest && latest < from && !crossing?.endsInside ? [...lines, { text: rest.text, priority: 1 }] : lines;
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
 * @param {() => string} [readSituation] Returns the current situation, which is read only where the story has no
 *   sentence of its own.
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
  /** Whether the latest moment describes the whole cluster, as the situation would. */
  let isTold = false;

  function speak() {
    // Only the current situation is read, so one that passes between two announcements is never heard.
    const situation = readSituation() || lastSituation;
    if (situation !== lastSituation && !isTold) pending.push({ text: situation, priority: 1 });
    lastSituation = situation;
    const suggestion = readSuggestion();
    if (suggestion && suggestion !== lastSuggestion) pending.push({ text: suggestion, priority: 1 });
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
      if (message) pending = [{ text: message, priority: 1 }];
      else pending = mostImportant([...pending, ...runLines(model, previous, stepText)]);
      isTold = (latestMoment(model)?.kind ?? 'event') !== 'event';
      if (!waiting) speak();
    },
  };
}
