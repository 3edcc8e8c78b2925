/** Defines the questions of "why?" in one table, and finds the event that answers a question. */

import { entryLabel, isBareValue, milliseconds, value as printed } from '../words/format.js';
import { t } from '../../lib/i18n.js';
import { entryAt, snapshotIndex } from '../cluster/log.js';
import { fieldLabel, hasLog, isAsking, kindOf } from '../cluster/protocol.js';
import { requestText } from '../words/request_text.js';
import { commandBehind, latestEvent } from './run_facts.js';
import { isCut } from '../cluster/links.js';

/** @import { Model, Question, WireEvent } from '../../types.js' */
/** @import { TranslationKey } from '../../lib/i18n.js' */
/** @import { Run } from './answers.js' */

/** @typedef {(run: Run, event: WireEvent, question: any) => boolean} Fact Whether an event changed what is asked about. */
/** @typedef {Record<string, string|number>} Params */
/** @typedef {(model: Model, source: WireEvent, params: Params) => string|undefined} Lead */

/**
 * @typedef {object} Row
 * @property {TranslationKey} wording
 * @property {Fact} fact The latest event that changed it is the answer.
 * @property {TranslationKey} unchanged The answer if no event did.
 * @property {Lead} [lead] Returns the first sentence, where the event's usual explanation would miss the question.
 */

/**
 * Returns whether an event gave a part of the view another value. An event that replaces a whole store, for example,
 * changes only the keys that differ.
 * @param {Run} run
 * @param {WireEvent} event
 * @param {string[]} path
 */
function changesValue(run, { seq, changes }, ...path) {
  const overlaps = changes.some(([changed]) => path.every((part, i) => i >= changed.length || changed[i] === part));
  const valueAt = (/** @type {number} */ at) =>
    JSON.stringify(path.reduce((parent, part) => parent?.[part], /** @type {any} */ (run.viewAt(at))));
  return overlaps && valueAt(seq - 1) !== valueAt(seq);
}

/** @param {string[]} fields @returns {Fact} */
const nodeFields =
  (...fields) =>
  (run, event, { node }) =>
    fields.some((field) => changesValue(run, event, 'nodes', node, field));

/** @type {Fact} */
const askedField = (run, event, { node, field }) => changesValue(run, event, 'nodes', node, field);

/** @type {Fact} */
const storedValue = (run, event, { node, key }) => changesValue(run, event, 'nodes', node, 'stateMachine', key);

/** @type {Fact} */
const logEntry = (_, { changes }, { node, index }) =>
  changes.some(
    ([path, value]) =>
      path[0] === 'nodes' && path[1] === node && path[2] === 'log' && path.length === 4 && value?.index === index,
  );

/** @type {Fact} */
const linkSettings = (run, event, { id }) => changesValue(run, event, 'links', id);

/** @type {Fact} */
const linkCut = (run, event, { id }) => changesValue(run, event, 'links', id, 'cut');

/** @type {Fact} */
const latestRequest = (run, event, { id }) => changesValue(run, event, 'clients', id);

/** @type {Fact} */
const askedEvent = (_, event, { seq }) => event.seq === seq;

const crash = nodeFields('crashed');

/** A restart assigns a node its role again, even if it had the same one before. */
const role = nodeFields('state', 'crashed');

/**
 * A candidate that campaigns again keeps its role, so only the new term shows it.
 * @type {Fact}
 */
function campaign(run, event, { node }) {
  const stateAt = (/** @type {number} */ seq) => run.viewAt(seq).nodes[node]?.state;
  if (role(run, event, { node })) return true;
  return changesValue(run, event, 'nodes', node, 'term') && stateAt(event.step - 1) === stateAt(event.seq);
}

/**
 * A node that votes for the same candidate in a new term or round has cast a new vote, although the field looks the same.
 * @type {Fact}
 */
function latestVote(run, event, question) {
  const isCast = event.kind === 'vote_changed' || (event.kind === 'voted' && event.data.why === 'self');
  return (isCast && event.node === question.node) || askedField(run, event, question);
}

/** @type {Lead} */
const ownSentence = (model, source) => model.explain(source)?.text;

/**
 * Tells a cut in the past tense. The command's own sentence is about other links too, which may have changed since.
 * @type {Lead}
 */
function cutSentence(model, source) {
  const { command = {} } = commandBehind(model, source).data;
  if (command.isolate) return t('why.link.isolated', { node: command.isolate });
  if (command.partition || command.split) return t('why.link.partitioned');
  return t('why.link.severed', { time: milliseconds(source.time) });
}

/** @type {Lead} */
function healedSentence({ viewAt }, { seq, time }, { from, to }) {
  const wasCut = isCut(viewAt(seq - 1).links, String(from), String(to));
  return wasCut ? t('why.link.healed', { time: milliseconds(time) }) : undefined;
}

/**
 * Dates a request's failure, because its reason may have ended: a node that "is not the leader" can be elected.
 * @type {Lead}
 */
function replySentence(model, source, params) {
  const sentence = ownSentence(model, source, params);
  if (!sentence || source.data.outcome === 'ok') return sentence;
  return t('why.dated', { time: milliseconds(source.time), sentence });
}

/**
 * A wipe's own sentence is only about the disk, because it also explains values long after the restart.
 * @type {Lead}
 */
const wipeSentence = (_, { data }, params) => (data.wiped ? t('why.down.wiped', params) : undefined);

/** @type {Lead} */
const restartSentence = (_, { kind }, params) => (kind === 'restarted' ? t('why.role.restarted', params) : undefined);

/**
 * Explains what a node has applied, if an event replaced all of it at once. That event's own sentence is about other
 * things, such as what the crash left on disk.
 * @type {Lead}
 */
function resetSentence({ protocol, viewAt }, { seq, kind, data }, { node, field = 'stateMachine' }) {
  if (data.why === 'given') return t('why.start');
  if (kind === 'store_copied') return t('why.reset.copied', { node, primary: data.primary });
  if (kind !== 'crashed' || data.wiped || protocol.program || !hasLog(protocol)) return undefined;
  const index = snapshotIndex(viewAt(seq).nodes[node]);
  return t(index > 0 ? 'why.reset.snapshot' : 'why.reset', { node, field, index });
}

/** @type {Lead} */
const restartOrOwnSentence = (...args) => restartSentence(...args) ?? ownSentence(...args);

/** @satisfies {Record<string, Row>} */
const QUESTIONS = {
  down: { wording: 'why.down', fact: crash, unchanged: 'why.start', lead: wipeSentence },
  role: { wording: 'why.role', fact: role, unchanged: 'why.role.start', lead: restartSentence },
  candidate: { wording: 'why.role', fact: campaign, unchanged: 'why.role.start', lead: restartSentence },
  acceptor: { wording: 'why.role', fact: role, unchanged: 'why.role.start', lead: restartOrOwnSentence },
  lostField: { wording: 'why.field.down', fact: crash, unchanged: 'why.start', lead: wipeSentence },
  volatileField: { wording: 'why.field', fact: askedField, unchanged: 'why.start', lead: resetSentence },
  store: { wording: 'why.whole', fact: askedField, unchanged: 'why.start', lead: resetSentence },
  vote: { wording: 'why.field', fact: latestVote, unchanged: 'why.start' },
  scalarField: { wording: 'why.field', fact: askedField, unchanged: 'why.start' },
  log: { wording: 'why.whole', fact: nodeFields('log', 'snapshot'), unchanged: 'why.start' },
  otherField: { wording: 'why.whole', fact: askedField, unchanged: 'why.start' },
  entry: { wording: 'why.entry', fact: logEntry, unchanged: 'why.start' },
  gap: { wording: 'why.gap', fact: () => false, unchanged: 'why.gap.start' },
  pair: { wording: 'why.pair', fact: storedValue, unchanged: 'why.start', lead: resetSentence },
  bareValue: { wording: 'why.pair.bare', fact: storedValue, unchanged: 'why.start', lead: resetSentence },
  missingKey: { wording: 'why.pair.none', fact: storedValue, unchanged: 'why.pair.none.start', lead: resetSentence },
  cutLink: { wording: 'why.link.cut', fact: linkCut, unchanged: 'why.start', lead: cutSentence },
  link: { wording: 'why.link', fact: linkSettings, unchanged: 'why.link.start', lead: healedSentence },
  waitingClient: { wording: 'why.waiting', fact: latestRequest, unchanged: 'why.before' },
  answeredClient: { wording: 'why.client', fact: latestRequest, unchanged: 'why.before', lead: replySentence },
  newClient: { wording: 'why.client.none', fact: () => false, unchanged: 'why.client.start' },
  win: { wording: 'why.won', fact: askedEvent, unchanged: 'why.before' },
  event: { wording: 'why.event', fact: askedEvent, unchanged: 'why.before' },
};

/** Node fields that hold a scalar value. */
const SCALAR_FIELDS = new Set(['term', 'votedFor', 'vote', 'acceptedEpoch', 'commitIndex', 'lastApplied', 'leader']);

/** The fields for which a crashed node's card shows a dash. */
const VOLATILE_FIELDS = new Set(['commitIndex', 'lastApplied']);

/** @typedef {[row: Row, params: Params]} Lookup */

/**
 * Selects the row of a question about a node's field.
 * @param {Run} run
 * @param {Question & {kind: 'field'}} question
 * @returns {Lookup}
 */
function lookUpField({ viewAt, protocol }, { node: id, field, at }) {
  const node = /** @type {Record<string, any>|undefined} */ (viewAt(at).nodes[id]);
  if (field === 'state') {
    const params = {
      node: id,
      role: node ? t(`role.${/** @type {import('../../types.js').Role} */ (node.state)}`) : '',
    };
    if (node?.crashed) return [QUESTIONS.down, params];
    // A looking ZAB node does not campaign for its epoch.
    if (isAsking(node?.state) && protocol.term !== 'epoch') return [QUESTIONS.candidate, params];
    return [protocol.oneDecision ? QUESTIONS.acceptor : QUESTIONS.role, params];
  }
  const params = { node: id, field: fieldLabel(protocol, field) };
  if (node?.crashed && VOLATILE_FIELDS.has(field)) return [QUESTIONS.lostField, params];
  if (field === 'log') return [QUESTIONS.log, params];
  if (!SCALAR_FIELDS.has(field)) return [field === 'stateMachine' ? QUESTIONS.store : QUESTIONS.otherField, params];
  const withValue = { ...params, value: node?.[field] ?? 'null' };
  if (field === 'vote' || field === 'votedFor') return [QUESTIONS.vote, withValue];
  return [VOLATILE_FIELDS.has(field) ? QUESTIONS.volatileField : QUESTIONS.scalarField, withValue];
}

/**
 * Selects the row of a question, and the values for its sentences.
 * @param {Run} run
 * @param {Exclude<Question, {kind: 'all'}>} question
 * @returns {Lookup}
 */
function lookUp(run, question) {
  if (question.kind === 'event') {
    const event = run.event(question.seq);
    const isWin = event?.kind === 'role_changed' && kindOf(event.data.to) === 'leading';
    return isWin ? [QUESTIONS.win, { node: String(event.node) }] : [QUESTIONS.event, {}];
  }
  const { nodes, links, clients } = run.viewAt(question.at);
  switch (question.kind) {
    case 'field':
      return lookUpField(run, question);
    case 'entry': {
      const { node, index } = question;
      const entry = nodes[node] && entryAt(nodes[node], index);
      const params = { node, index, entry: entry ? entryLabel(entry) : t('why.entry.some') };
      return [entry?.gap ? QUESTIONS.gap : QUESTIONS.entry, params];
    }
    case 'pair': {
      const { node, key } = question;
      const store = nodes[node]?.stateMachine ?? {};
      if (!Object.hasOwn(store, key)) return [QUESTIONS.missingKey, { node, key }];
      return [
        isBareValue(key, store[key]) ? QUESTIONS.bareValue : QUESTIONS.pair,
        { node, key, value: printed(store[key]) },
      ];
    }
    case 'link': {
      const [from, to] = question.id.split('>');
      return [links[question.id]?.cut ? QUESTIONS.cutLink : QUESTIONS.link, { from, to }];
    }
    case 'client': {
      const client = clients[question.id];
      if (!client) return [QUESTIONS.newClient, { client: question.id }];
      const row = client.outcome === 'waiting' ? QUESTIONS.waitingClient : QUESTIONS.answeredClient;
      return [row, { client: question.id, request: requestText(client) }];
    }
  }
}

/**
 * Returns whether a question is about the role of a node that is campaigning.
 * @param {Run} run
 * @param {Question & {kind: 'field'}} question
 */
export const isAboutCampaign = (run, question) => lookUpField(run, question)[0] === QUESTIONS.candidate;

/**
 * Puts a question into words.
 * @param {Run} run
 * @param {Question} question
 * @returns {string}
 */
export function questionText(run, question) {
  if (question.kind === 'all') return t('why.all');
  const [{ wording }, params] = lookUp(run, question);
  return t(wording, params);
}

/**
 * Finds the latest event that changed what a question asks about, up to the question's time.
 * @param {Run} run
 * @param {Question} question
 * @returns {WireEvent|null} Null if no stored event did.
 */
export function sourceEvent(run, question) {
  if (question.kind === 'all') return null;
  const [{ fact }] = lookUp(run, question);
  return latestEvent(run, 'at' in question ? question.at : question.seq, (event) => fact(run, event, question));
}

/**
 * Finds the event that answers a question, and the sentence that the question's row gives, if any.
 * @param {Model} model
 * @param {Question} question
 * @returns {{origin: WireEvent|null, lead: string|undefined}} Without an event, `lead` is the whole answer.
 */
export function traceQuestion(model, question) {
  if (question.kind === 'all') return { origin: null, lead: '' };
  const [{ unchanged, lead }, params] = lookUp(model, question);
  const source = sourceEvent(model, question);
  if (!source && model.first > 1 && 'at' in question) return { origin: null, lead: t('why.unloaded') };
  if (source?.kind === 'node_added' && unchanged === 'why.start')
    return { origin: source, lead: t('why.added', params) };
  const createsNode = source && 'node' in question && !model.viewAt(source.seq - 1).nodes[question.node];
  if (!source || createsNode) return { origin: null, lead: t(unchanged, params) };
  return { origin: source, lead: lead?.(model, source, params) };
}
