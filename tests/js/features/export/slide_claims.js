// What each mark of a slide claims about its run, and which events must have a mark. This reads the events and the
// states by itself, and shares only the notation of entries and requests with the slide.

import assert from 'node:assert/strict';
import { cellsOf } from '../../../../static/js/features/export/slide_cells.js';
import { MAX_ABBREVIATION, entryLabel, value, writeText } from '../../../../static/js/queries/words/format.js';
import { requestText } from '../../../../static/js/queries/words/request_text.js';

/** Returns whether a mark's words are a text, or its start and an ellipsis. */
const says = (words, text) => words === text || (words.endsWith('…') && text.startsWith(words.slice(0, -1)));

/** Returns whether a mark's words name exactly these entries, or count them. */
function namesEntries(words, entries, { protocol }) {
  if (words === `${entries.length} entries`) return true;
  let rest = `${words}, `;
  for (const entry of entries) {
    const labels = [entryLabel(entry), entryLabel(entry, MAX_ABBREVIATION)];
    if (protocol.oneDecision && entry.set) labels.push(value(Object.values(entry.set)[0]));
    const ends = [...rest.matchAll(/, /g)].map(({ index }) => index);
    const end = ends.find((at) => labels.some((label) => says(rest.slice(0, at), label)));
    if (end === undefined) return false;
    rest = rest.slice(end + 2);
  }
  return entries.length > 0 && rest === '';
}

/** Lists the indexes in a text such as "#1–2, #4". */
const indexesIn = (text = '') =>
  [...text.matchAll(/#(\d+)(?:–(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, i) => Number(first) + i),
  );

const isLeader = (node) => node.state === 'leader';

/** Gathers what the claims need to know about an event. `turn` has its node's events in its cell. */
function factsOf(journal, { protocol }, event, turn, note) {
  const { seq, node, data } = event;
  const stateAt = (at) => journal.viewAt(at).nodes[node];
  const indexes = () => (protocol.oneDecision ? [1] : indexesIn(note));
  const isSent = (each) =>
    each.kind === 'client_request' && each.data.client === data.client && each.data.serial === data.serial;
  return {
    ...event,
    note,
    turn,
    stateAt,
    /** The request with the event's client and serial number. */
    request: () => journal.events.find(isSent).data.request,
    /** Returns whether some words name what the node's log has after an event, at the note's or the given indexes. */
    holds(words, at = seq, wanted = indexes()) {
      // With the bug `store-after-gap`, an entry's own index is not its place in the log. A commit counts places.
      const { log, snapshot } = stateAt(at);
      const entries = wanted.map((index) =>
        event.kind === 'index_changed'
          ? log[index - 1 - (snapshot?.index ?? 0)]
          : log.findLast((each) => each.index === index),
      );
      return entries.every(Boolean) && namesEntries(words, entries, { protocol });
    },
    /** Returns whether some words name the entries of the turn's events of this kind. */
    carries(words) {
      const entries = turn.filter(({ kind }) => kind === event.kind).map((each) => each.data.entry);
      return namesEntries(words, entries, { protocol });
    },
  };
}

const namesRequest = (words, { request }) => says(words, requestText({ request: request() }));

const hasOutcome = (outcome) => (facts, words) => facts.data.outcome === outcome && namesRequest(words, facts);

function isReadResult({ data, request }, words) {
  const { op, key } = request();
  const result = data.value === null ? `no ${key}` : writeText(key, data.value);
  return data.outcome === 'ok' && op === 'read' && says(words, result);
}

function isCommit({ seq, turn, stateAt, note, holds }, words) {
  const [before, after] = [stateAt(turn[0].seq - 1), stateAt(seq)];
  const committed = indexesIn(`#${before.commitIndex + 1}–${after.commitIndex}`);
  const named = String(indexesIn(note || words)) === String(committed);
  return isLeader(after) && committed.length > 0 && named && (!note || holds(words));
}

function isElection({ data, note, seq, stateAt }, term = data.term) {
  const voters = note ? note.replace('by ', '').split(', ') : [];
  return isLeader(stateAt(seq)) && data.term === Number(term) && voters.length === new Set(voters).size;
}

const isDeletion = ({ turn, holds }, words) => holds(words, turn[0].seq - 1);

function isReplacement(facts, words) {
  return isDeletion(facts, words) && !facts.holds(words, facts.turn.at(-1).seq);
}

/** The reply to InstallSnapshot has no flag, so it refuses only by its newer term. */
const refuses = (reply) => Object.values(reply).includes(false) || reply.term > reply.requestTerm;

const isRefusal = ({ turn }) => turn.some(({ kind, data }) => kind === 'message_sent' && data.reply && refuses(data));

const isCampaign = ({ turn, data: sent }, type, term = sent.term) =>
  turn.some(({ kind, data }) => kind === 'message_sent' && data.type === type && data.term === Number(term));

const always = () => true;

/** For each kind of event, the marks that it can have: a mark's kind, its words, and what must hold of the run. */
const CLAIMS = {
  role_changed: [
    ['outcome', /^leader(?: [te]?(\d+))?$/, isElection],
    ['plain', /^steps down$/, ({ seq, stateAt }) => isLeader(stateAt(seq - 1)) && !isLeader(stateAt(seq))],
  ],
  voted: [['vote', /^votes (\S+)$/, ({ data }, node) => data.granted && data.for === node]],
  pre_voted: [['vote', /^pre-vote$/, ({ data }) => data.granted]],
  vote_changed: [['vote', /^(?:votes|follows) (\S+)$/, ({ data }, node) => data.to === node]],
  epoch_accepted: [['vote', /^accepts e(\d+)$/, ({ data }, epoch) => data.to === Number(epoch)]],
  phase_changed: [['plain', /^(\w+)$/, ({ data, node }, phase) => data.to === phase && data.leader === node]],
  transfer_changed: [['plain', /^transfers to (\S+)$|^transfer ends$/, ({ data }, node = null) => data.to === node]],
  promised: [['promise', /^promise (\d+)$/, ({ data }, ballot) => data.to === Number(ballot)]],
  proposed: [
    ['ask', /^Accept \((\d+), (.+)\)$/, (facts, ballot, words) => facts.data.term === +ballot && facts.carries(words)],
  ],
  accepted: [
    ['accept', /^accept \((\d+), (.+)\)$/, (facts, ballot, words) => facts.data.term === +ballot && facts.holds(words)],
    ['deleted', /^(.+)$/, isReplacement],
  ],
  learned: [
    ['plain', /^learns (.+)$/, ({ carries }, words) => carries(words)],
    ['deleted', /^(.+)$/, isReplacement],
  ],
  chosen: [['outcome', /^learns (.+)$/, ({ holds, turn }, words) => holds(words, turn.at(-1).seq)]],
  log_appended: [['entry', /^(.+)$/, ({ holds }, words) => holds(words)]],
  log_truncated: [['deleted', /^(.+)$/, isDeletion]],
  index_changed: [
    ['outcome', /^commits (.+)$/, isCommit],
    ['plain', /^learns (.+)$/, ({ holds, seq, stateAt }, words) => stateAt(seq).commitIndex === 1 && holds(words)],
  ],
  applied: [['plain', /^skips /, ({ data }) => data.duplicate]],
  snapshot_taken: [['plain', /^snapshot$/i, ({ data, note }) => indexesIn(note).at(-1) === data.index]],
  snapshot_installed: [['entry', /^snapshot$/i, ({ data, note }) => indexesIn(note).at(-1) === data.index]],
  client_request: [['client', /^(read .+)$/, (facts, words) => namesRequest(words, facts)]],
  client_reply: [
    ['client', /^(.+) fails$/, hasOutcome('failed')],
    ['client', /^(.+): result unknown$/, hasOutcome('unknown')],
    ['client', /^reads (.+)$/, isReadResult],
  ],
  client_timed_out: [['client', /^(.+) times out$/, (facts, words) => namesRequest(words, facts)]],
  crashed: [['fault', /^crash$/, ({ data, note }) => Boolean(data.wiped) === (note === 'disk wiped')]],
  restarted: [['plain', /^restart$/, always]],
  paused: [['fault', /^(paused|disk stalls)$/, ({ data }, words) => Boolean(data.disk) === (words !== 'paused')]],
  resumed: [['plain', /^resumes$/, always]],
  disk_copied: [['plain', /^backup$/, always]],
  disk_restored: [['fault', /^backup restored$/, always]],
  clock_changed: [['fault', /^clock (.+)×$/, ({ data }, rate) => data.rate === Number(rate)]],
  cluster_forced: [['fault', /^forced to run alone$/, always]],
  node_added: [['plain', /^starts$/, always]],
  message_sent: [
    ['refusal', /^(denies|rejects)/, isRefusal],
    ['ask', /^(\w+)(?: t?(\d+))?$/, isCampaign],
    ['plain', /^ignores snapshot$/, ({ data, turn }) => data.type === 'InstallSnapshot' && !turn.some(isInstallation)],
  ],
  message_delivered: [['dot', /^$/, ({ note }) => /^(delayed|duplicated) /.test(note)]],
  message_dropped: [['lost', /^$/, always]],
};

function isInstallation({ kind }) {
  return kind === 'snapshot_installed';
}

/** Lists the events of a cell: those of its node, up to the next message or the end of the step. */
function turnOf(journal, { seq, node }, seen) {
  const turn = [journal.event(seq)];
  for (let at = seq + 1; at <= seen && journal.event(at).step === turn[0].step; at += 1) {
    const event = journal.event(at);
    if (['message_delivered', 'message_dropped'].includes(event.kind) || (event.node ?? node) !== node) break;
    turn.push(event);
  }
  return turn;
}

/** Checks every mark of a run, before a long run folds or omits any. A mark without a claim fails. */
export function assertMarksAreTrue({ model, journal, seen }, name) {
  for (const cell of cellsOf(model, journal, seen)) {
    const turn = turnOf(journal, cell, seen);
    for (const { kind, text, note, seq } of cell.marks) {
      const event = journal.event(seq);
      const where = `${name}: ${cell.node} "${text}" (${note}) at event ${seq}, ${event.kind}`;
      const [, words, holds] = CLAIMS[event.kind]?.find((each) => each[0] === kind && each[1].test(text)) ?? [];
      assert.ok(holds, `${where} has no claim`);
      assert.ok(holds(factsOf(journal, model, event, turn, note), ...words.exec(text).slice(1)), `${where} is false`);
    }
  }
}

/** Returns whether an event is one in which a leader or a proposer finds entries to be committed or chosen. */
function isCommitEvent({ kind, data, seq, node }, journal) {
  if (kind === 'chosen') return data.why !== 'given';
  const isOwn =
    kind === 'index_changed' && data.what === 'commitIndex' && ['majority', 'new_leader'].includes(data.why);
  return isOwn && data.to > data.from && isLeader(journal.viewAt(seq).nodes[node]);
}

/** Checks that every commit, learner, step-down and answered read has a mark, unless a mark says that it counts more replies. */
export function assertNothingIsMissing({ model, journal, seen }, name) {
  const cells = cellsOf(model, journal, seen);
  for (const event of journal.events.filter(({ seq }) => seq <= seen)) {
    const { kind, data, seq, step, node } = event;
    const cell = cells.findLast((each) => each.seq <= seq && each.seq >= step && each.node === node);
    const marks = cell?.marks ?? [];
    const where = `${name}: ${kind} at event ${seq} has no mark`;
    if (isCommitEvent(event, journal)) {
      const index = data.index ?? data.to;
      const isAbout = ({ text, note }) => model.protocol.oneDecision || indexesIn(note || text).includes(index);
      assert.ok(marks.filter((mark) => mark.kind === 'outcome').some(isAbout), where);
    }
    const learns = model.protocol.oneDecision && kind === 'index_changed' && data.what === 'commitIndex';
    if (learns && data.to > data.from && data.why !== 'given')
      assert.ok(
        marks.some(({ text }) => text.startsWith('learns')),
        where,
      );
    if (kind === 'role_changed' && data.from === 'leader' && !model.protocol.oneDecision)
      assert.ok(
        marks.some(({ text }) => text === 'steps down'),
        where,
      );
    if (kind === 'client_reply' && data.outcome === 'ok' && factsOf(journal, model, event).request().op === 'read')
      assert.ok(
        marks.some((mark) => mark.seq === seq || (mark.seq < seq && /and \d+ more$/.test(mark.note))),
        where,
      );
  }
}
