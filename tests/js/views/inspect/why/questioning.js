// Asks a room every question that the page offers, and describes each answer.

import { setLanguage } from '../../../../../static/js/lib/i18n.js';
import { hasLog } from '../../../../../static/js/queries/cluster/protocol.js';
import { whyTopic } from '../../../../../static/js/queries/run/why_topic.js';
import { createPhrases } from '../../../../../static/js/queries/words/phrases.js';
import { consequenceQuestion } from '../../../../../static/js/store/consequence.js';
import { questionOf } from '../../../../../static/js/store/question.js';
import { waitsFor } from '../../../../../static/js/store/waits.js';
import { composeAnswer } from '../../../../../static/js/views/inspect/why/compose_answer.js';
import { reasonsOf } from '../../../../../static/js/views/inspect/why/waiting.js';
import { PHRASES, useEnglish } from '../../../english.js';
import { request } from '../../../room_page.js';

/** Lists the topics that the cards, the menus and the tables offer at the cursor. */
function topicsAtCursor({ view, nodes, protocol }) {
  const keys = new Set(nodes.flatMap((id) => Object.keys(view.nodes[id].stateMachine)));
  const fields = [
    ...protocol.line.map(({ name }) => name),
    ...(hasLog(protocol) ? ['lastApplied', 'acceptedEpoch'] : []),
  ];
  const aboutNode = (id) => [
    ...fields.filter((name) => name in view.nodes[id]).map((name) => whyTopic('field', id, name)),
    ...(view.nodes[id].log ?? []).map(({ index }) => whyTopic('entry', id, index)),
    ...[...keys].map((key) => whyTopic('pair', id, key)),
    ...nodes.filter((peer) => peer !== id).map((peer) => whyTopic('link', `${id}>${peer}`)),
  ];
  return [
    whyTopic('all'),
    ...nodes.flatMap(aboutNode),
    ...Object.keys(view.clients).map((id) => whyTopic('client', id)),
  ];
}

/** Lists the events at which a lecturer would stop: before each command, or after each step of a lesson. */
function stopsOf({ events, lesson, last }) {
  if (lesson) return [...new Set(lesson.steps.map(({ end }) => end))];
  return [...events.filter(({ kind, seq }) => kind === 'command' && seq > 1).map(({ seq }) => seq - 1), last];
}

/** Composes an answer with each sentence's catalog key in place of its text. */
function composeKeys(model, ...rest) {
  const explain = ({ say }) => (say ? { text: reasonsOf(say)[0][0], sources: [] } : null);
  setLanguage('en', { 'why.dated': '{sentence}' });
  try {
    return composeAnswer({ ...model, explain }, ...rest);
  } finally {
    useEnglish();
  }
}

/**
 * Returns a function that asks a question at the cursor, with the server's diagnoses, as `why_actions.js` does.
 * Its result has the answer in English, and in `keys` the same answer as catalog keys.
 */
export function createAsker(room) {
  const diagnoses = new Map();
  const { branch, protocol, event, moments, viewAt } = room.model();
  const explain = createPhrases(PHRASES.en, () => protocol.citedPrefix);

  async function diagnose(question) {
    const seq = question.at;
    if (!diagnoses.has(seq)) diagnoses.set(seq, (await request({ branch, seq, brief: false })).waits);
    return waitsFor(question, diagnoses.get(seq), viewAt(seq), hasLog(protocol));
  }

  return async (question, cursorModel = room.model()) => {
    const model = { ...cursorModel, explain };
    const diagnosed = question.kind === 'event' ? consequenceQuestion(event, moments, question.seq) : question;
    const waits = diagnosed ? await diagnose(diagnosed) : [];
    const inputs = [question, waits, diagnosed?.at ?? question.seq];
    return { question, model, waits, ...composeAnswer(model, ...inputs), keys: composeKeys(model, ...inputs) };
  };
}

/** Yields the answer to every question about the state, at each of the events `stops`. */
export async function* iterStateAnswers(room, stops) {
  const ask = createAsker(room);
  for (const seq of stops) {
    await room.seekSeq(seq);
    const model = room.model();
    for (const topic of topicsAtCursor(model)) yield ask(questionOf(topic, room.store.journal(), seq), model);
  }
}

/**
 * Yields the answers about the state at each stop, and then about every event that has a sentence.
 * `chooseEvents` may reduce those events to a sample.
 */
export async function* iterAnswers(room, chooseEvents = (events) => events) {
  yield* iterStateAnswers(room, stopsOf(room.model()));
  const [ask, model] = [createAsker(room), room.model()];
  for (const { seq } of chooseEvents(model.events.filter(({ say }) => say))) yield ask({ kind: 'event', seq }, model);
}
