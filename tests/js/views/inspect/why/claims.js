// Checks what an answer to "why?" claims against the replayed run.
//
// An answer often quotes an event's sentence long after the event. An action ("node1 crashes") stays true, but a
// condition ("node1 is down") must hold at the cursor, unless the answer says at what time it held.

import { isDeepStrictEqual } from 'node:util';

import { entryAt } from '../../../../../static/js/queries/cluster/log.js';
import { kindOf } from '../../../../../static/js/queries/cluster/protocol.js';
import { findStep } from '../../../../../static/js/queries/run/steps.js';
import { entryLabel, milliseconds, value } from '../../../../../static/js/queries/words/format.js';

/** Returns the part of a view that a question is about, or undefined if its node does not exist yet. */
function subjectIn({ nodes, links, clients }, { kind, id, node: name, field, key, index }) {
  if (kind === 'client') return clients[id];
  if (kind === 'link') {
    if (!id.split('>').every((end) => nodes[end])) return undefined;
    // The question about a cut link is not about its other settings.
    return links[id]?.cut ? 'cut' : (links[id] ?? null);
  }
  const node = nodes[name];
  if (!node) return undefined;
  if (kind === 'pair') return node.stateMachine[key] ?? null;
  if (kind === 'entry') return entryLabel(entryAt(node, index) ?? {});
  return field === 'log' ? [node.log, node.snapshot] : (node[field] ?? null);
}

const viewAfterStep = (model, seq) => model.viewAt(Math.min(findStep(model, seq, -1).end, model.seq));

/** Returns the view after each command up to the cursor, from the one that started the cluster. */
const earlierViews = (model) =>
  model.events
    .filter(({ kind, seq }) => kind === 'command' && seq <= model.seq)
    .map(({ seq }) => viewAfterStep(model, seq));

const historyOf = ({ model, question }) => earlierViews(model).map((view) => subjectIn(view, question));
const isCurrent = ({ view, question }, subject) => isDeepStrictEqual(subject, subjectIn(view, question));
const isUnchanged = (facts) => historyOf(facts).every((each) => each === undefined || isCurrent(facts, each));
const isInitial = (facts) => historyOf(facts).every((each) => isCurrent(facts, each));
const isCut = ({ links }, from, to) => Boolean(links[`${from}>${to}`]?.cut);
const leads = ({ nodes }, id) => !nodes[id].crashed && kindOf(nodes[id].state) === 'leading';
const namesIn = (list) => list.split(/, | and /);
/** A field may give a node by its number. */
const isSameNode = (field, id) => field === id || `node${field}` === id;
const othersThan = ({ nodes }, id) => Object.keys(nodes).filter((each) => each !== id);
const lastIndexOf = (node) => node.log.at(-1)?.index ?? node.snapshot?.index ?? 0;

/** Returns whether all links between the sides of a partition are cut. */
function isPartitioned({ view }, text) {
  const sides = text.split('; ').map((side) => namesIn(side.replace(/ on .*/, '')));
  const sideOf = (id) => sides.findIndex((side) => side.includes(id));
  return sides.flat().every((a) => othersThan(view, a).every((b) => isCut(view, a, b) || sideOf(a) === sideOf(b)));
}

/** Returns whether the slots from `first` to `last` that a node holds were all in its ballot when it learned of them. */
function isInOneBallot({ model, origin }, first, last) {
  const { log, term } = model.viewAt(origin.seq).nodes[origin.node];
  return log.every((entry) => entry.index < first || entry.index > last || entry.term === term);
}

/** Returns whether a node's commitIndex rose on a message from a peer, and neither holds another entry there. */
function hasLearnedFrom({ model, origin }, id, peer, label) {
  const input = model.events.findLast(({ kind, seq }) => kind === 'message_delivered' && seq < origin.seq);
  const index = origin.data.entry?.index ?? origin.data.to;
  const isTold = input.node === id && input.data.from === peer;
  const { nodes } = model.viewAt(origin.seq);
  const held = [id, peer].flatMap((each) => entryAt(nodes[each], index) ?? []);
  return isTold && held.every((entry) => entryLabel(entry) === label);
}

/** Returns whether a node's state machine holds exactly the listed pairs, such as "x: 1, y: 2". */
function holdsPairs({ node }, list) {
  const pairs = Object.entries(node.stateMachine).map(([key, each]) => `${key}: ${value(each)}`);
  return isDeepStrictEqual(new Set(pairs), new Set(list.match(/[^, ][^,]*/g)));
}

/**
 * The phrases that state a condition, each with a function that says whether it holds. The function gets the facts,
 * and then the phrase's groups.
 */
const CLAIMS = [
  [/part of the initial state|since the start/, isInitial],
  [/not changed|never left it|never been cut/, isUnchanged],
  [/(\w+) was added/, ({ model }, id) => !earlierViews(model)[0].nodes[id]],

  [/All links are healed/, ({ view }) => !Object.values(view.links).some(({ cut }) => cut)],
  [/(\w+) is isolated from all/, ({ view }, id) => othersThan(view, id).every((each) => isCut(view, id, each))],
  [/The network is partitioned: ([^.]+)/, isPartitioned],
  [/between (\w+) and (\w+) is cut in both/, ({ view }, a, b) => isCut(view, a, b) && isCut(view, b, a)],
  [/This link was healed/, (facts) => !isCurrent(facts, 'cut') && historyOf(facts).includes('cut')],
  [/This link was cut/, (facts) => isCurrent(facts, 'cut')],

  [/(\w*\d) is down\b/, ({ view }, id) => view.nodes[id].crashed],
  [/(\w*\d) is paused/, ({ view }, id) => view.nodes[id].paused],
  [/(\w+) cannot reach (\w+), so this attempt/, ({ view }, _, id) => view.nodes[id].crashed],
  [/(\w*\d) is (?:not the leader|no longer the leader|a backup)/, ({ view }, id) => !leads(view, id)],
  [/(\w*\d) [^.]* because it is (?:not|no longer) the leader/, ({ view }, id) => !leads(view, id)],
  [/(\w*\d) is the (?:leader|primary) (?:for|of)/, ({ view }, id) => leads(view, id)],
  [
    /(\w+) now follows (\w+)/,
    ({ view }, id, primary) => !view.nodes[id].crashed && isSameNode(view.nodes[id].follows, primary),
  ],
  [
    /(\w+) is (?:a follower|an observer) in epoch (\d+)/,
    ({ view }, id, epoch) => view.nodes[id].term === Number(epoch),
  ],
  [/is free to vote/, ({ node }) => !node.crashed && node.votedFor === null],
  [/is now uncertain/, ({ node }) => node.phase === 'uncertain'],
  [/still waits for/, ({ node }) => !node.crashed && !['committed', 'aborted'].includes(node.phase)],

  [/its log is empty/, ({ node }) => lastIndexOf(node) === 0],
  [/it has no later entry/, ({ node }) => lastIndexOf(node) <= node.commitIndex],
  [/takes a snapshot|with a snapshot of|fell back on its snapshot/, ({ node }) => node.snapshot?.index > 0],
  [/has not applied a write that sets (\w+)/, ({ node }, key) => !(key in node.stateMachine)],
  [/state machine is now \{(.*)\}/, holdsPairs],
  [
    /(?:^|so )(\w+) knows (?:that it is chosen|the chosen value)/,
    ({ view }, id) => !view.nodes[id].crashed && view.nodes[id].commitIndex > 0,
  ],
  [
    /through (\d+) are chosen\. [^.]*(?:their values|for them)[^.]* same ballot/,
    (facts, last) => isInOneBallot(facts, 1, last),
  ],
  [/newly chosen[^.]* same ballot/, (facts) => isInOneBallot(facts, facts.origin.data.from + 1, facts.origin.data.to)],
  [/(\w+) learned from (\w+) that (.+?) is (?:committed|chosen)/, hasLearnedFrom],
];

/**
 * Lists what is false in an answer about the state at the cursor. An event's answer is about the past, and
 * tests/explanations checks it.
 * @returns {string[]}
 */
export function falseClaims({ question, model, origin, sentence, detail }) {
  if (question.kind === 'event') return [];
  const isDated = origin && sentence.startsWith(`At ${milliseconds(origin.time)}`);
  const texts = [
    [sentence, isDated ? model.viewAt(origin.seq) : model.view],
    [detail ?? '', model.view],
  ];
  const faults = texts.flatMap(([text, view]) => {
    const facts = { question, model, origin, view, node: view.nodes[question.node] };
    return CLAIMS.flatMap(([phrase, holds]) => {
      const match = phrase.exec(text);
      return match && !holds(facts, ...match.slice(1)) ? match[0] : [];
    });
  });
  const isSuperseded =
    origin && !isCurrent({ view: model.view, question }, subjectIn(viewAfterStep(model, origin.seq), question));
  return isSuperseded ? [...faults, 'the subject has changed since the answering event'] : faults;
}
