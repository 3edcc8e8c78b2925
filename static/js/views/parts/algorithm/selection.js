/** Chooses the node steps whose handlers Why? shows, and the one with which it starts. */

import { toldMoments } from '../../../lib/moments.js';
import { eventsOfPress, findStep } from '../../../lib/steps.js';

/** @import { NodeStep } from '../../../algorithm/types.js' */
/** @import { Model, WireEvent } from '../../../types.js' */
/** @typedef {typeof import('../../../algorithm/index.js')} Algorithm */
/** @typedef {{steps: NodeStep[], index: number}} StepChoice */

/** The most steps that the pager offers. A lesson's step can span minutes of heartbeats. */
const MAX_STEPS = 99;

/** The kinds of event that even an idle heartbeat causes. */
const ROUTINE = ['timer_set', 'message_sent'];

/** Returns whether marks would neither give away an answer nor guess at a program's code. @param {Model} model */
export const mayMark = ({ session, screen, isQuestionOpen, observer }) =>
  !(session.program || session.challenge || isQuestionOpen || observer || screen.hidden.includes('verdicts'));

/** Returns whether the cursor moves too fast for its steps to be read. @param {Model} model */
export const isMoving = ({ playing, hold, waiting, lesson, steppedFrom }) =>
  playing && !hold && !waiting && (lesson !== null || steppedFrom === null);

/** Returns the moment that narrated playback last gave time to read. @param {Model} model */
export const narratedMoment = (model) =>
  model.narrated && !model.lesson ? toldMoments(model).findLast(({ reading }) => reading) : undefined;

/**
 * Starts at the most relevant step: by cited lines, then a change of state, then a marked node, then the latest.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @param {NodeStep[]} all
 * @param {string[]} [sources]
 * @returns {StepChoice}
 */
function byRelevance({ citedLines, trace }, model, all, sources = []) {
  const steps = all.slice(-MAX_STEPS);
  const cited = citedLines(sources);
  const ranks = steps.map((step, index) => {
    const { rows } = trace(model, step);
    const reached = rows.filter(({ line, state }) => state === 'ran' && cited.includes(line));
    const criteria = [
      rows.some(({ bug }) => bug),
      new Set(reached.flatMap(({ line }) => line.cites)).size,
      reached.some(({ acted }) => acted),
      step.events.some(({ kind }) => !ROUTINE.includes(kind)),
      step.handler !== null,
      model.screen.marked.some((each) => each.split(' ')[0] === step.input.node),
      index,
    ];
    return criteria.map(Number);
  });
  ranks.sort((a, b) => a.map((value, i) => b[i] - value).find(Boolean) ?? 0);
  return { steps, index: ranks[0]?.at(-1) ?? 0 };
}

/**
 * Chooses the steps that contain some events, and starts at that of the first event which has one.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @param {number[]} seqs
 * @returns {StepChoice}
 */
function stepsWith({ stepOf }, model, seqs) {
  const found = seqs.flatMap((seq) => stepOf(model, seq, model.seq) ?? []);
  const steps = [...new Map(found.map((step) => [step.input.seq, step])).values()];
  const [first] = steps;
  steps.sort((a, b) => a.input.seq - b.input.seq);
  return { steps, index: Math.max(0, steps.indexOf(first)) };
}

/** Lists the event that delivered a message, if it has arrived. @param {Model} model @param {number} id */
function deliveryOf(model, id) {
  const { end, endSeq } = model.arrow(id) ?? {};
  return end === 'delivered' && endSeq ? [endSeq] : [];
}

/** Lists a moment's own events, and those of its messages. @param {Model} model @param {Model['moments'][0]} moment */
const eventsOfMoment = (model, { about, seq, messages = [] }) => [
  about,
  seq,
  ...messages.flatMap((id) => [...deliveryOf(model, id), model.arrow(id)?.sentSeq ?? about]),
];

/**
 * Chooses the steps behind an answer. A request, such as a trail's, starts at its receiver once it has arrived.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @param {WireEvent[]} events The event in question, and any others that the answer discusses.
 * @returns {StepChoice}
 */
export function stepsOfAnswer(algorithm, model, events) {
  const [{ kind, data, seq }] = events;
  const moment = model.moments.findLast(({ about }) => about === seq);
  const isRequest = kind === 'message_sent' && !data.reply && !moment;
  const seqs = [
    ...(isRequest ? deliveryOf(model, data.message) : []),
    ...events.map((event) => event.seq),
    ...(kind === 'message_dropped' ? [model.arrow(data.message)?.sentSeq ?? seq] : []),
    ...(moment ? eventsOfMoment(model, moment) : []),
  ];
  return stepsWith(algorithm, model, seqs);
}

/** @param {{start: number, end: number}} step @param {number|null} seq */
const isWithin = ({ start, end }, seq) => seq !== null && start <= seq && seq < end;

/**
 * Chooses the steps of what the page tells at the cursor: a bug's stop, a lesson's step, a moment or a single step.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @returns {StepChoice}
 */
export function stepsAtCursor(algorithm, model) {
  const { seq, stopEvent, steppedFrom } = model;
  const ofMoment = (/** @type {Model['moments'][0]|undefined} */ moment) =>
    stepsWith(algorithm, model, moment ? eventsOfMoment(model, moment) : []);
  /** @param {number} from @param {string[]} [sources] */
  const since = (from, sources) => byRelevance(algorithm, model, algorithm.stepsBetween(model, from, seq), sources);

  if (isMoving(model)) return ofMoment(narratedMoment(model));
  if (stopEvent) return stepsWith(algorithm, model, [stopEvent]);
  const lessonStep = model.lesson?.steps[model.step];
  if (lessonStep && !model.aside && !model.partway && !isWithin(lessonStep, steppedFrom))
    return since(lessonStep.start, lessonStep.sources);
  const step = findStep(model, seq, -1);
  if (!step) return since(seq);
  if (steppedFrom !== null) return since(eventsOfPress(model, step)[0].seq);
  const moment = model.hold ?? toldMoments(model).at(-1);
  return moment && moment.seq >= step.start ? ofMoment(moment) : since(step.start);
}
