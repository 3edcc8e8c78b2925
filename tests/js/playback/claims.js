// Finds the page's sentences in a text, and checks them against plain facts of the cluster's state, without any
// diagnosis. The sandboxes here have majority quorums, and no faults but crashes and two-way partitions.

import assert from 'node:assert/strict';

import { PHRASES, WORDS } from '../english.js';

const NODE = /node\d/g;
const NODE_LIST = 'node\\d(?:(?:, | and )node\\d)*';
const NODE_PLACEHOLDERS = ['node', 'nodes', 'peers', 'leader'];

/** Wraps a function so that it runs once for each argument. */
const memoized = (compute, results) => (argument) => {
  if (!results.has(argument)) results.set(argument, compute(argument));
  return results.get(argument);
};

/** @param {import('../../../static/js/types.js').View} view */
function readFacts({ nodes, links }) {
  const ids = Object.keys(nodes);
  const isUp = (id) => !nodes[id].crashed;
  const isLinked = (a, b) => !links[`${a}>${b}`]?.cut && !links[`${b}>${a}`]?.cut;
  const sideOf = (id) => ids.filter((other) => isLinked(id, other));
  const isMajority = (list) => 2 * list.length > ids.length;
  const hasQuorum = (id) => isUp(id) && isMajority(sideOf(id).filter(isUp));
  const leads = (id) => isUp(id) && nodes[id].state === 'leader';
  const isQuorum = (list) => isMajority(list) && list.every((id) => isUp(id) && isLinked(list[0], id));
  const sides = ids.filter((id) => sideOf(id)[0] === id).map(sideOf);
  return { ids, isUp, isLinked, sideOf, isMajority, hasQuorum, leads, isQuorum, sides };
}

const factsOf = memoized(readFacts, new WeakMap());

const leads = (facts, { node: [node] }) => facts.leads(node);
const leadsQuorum = (facts, { node: [node] }) => facts.leads(node) && facts.hasQuorum(node);
const leadsMinority = (facts, { node: [node] }) => facts.leads(node) && !facts.hasQuorum(node);
const isDown = (facts, { node: [node] }) => !facts.isUp(node);
const areDown = ({ isUp }, { peers }) => !peers.some(isUp);
const canElect = (facts) => facts.ids.some(facts.hasQuorum);
const cannotElect = (facts) => !canElect(facts);
const lacksLeader = (facts) => !facts.ids.some((id) => facts.leads(id) && facts.hasQuorum(id));
const areCutOff = ({ ids, isLinked }, { peers }) =>
  peers.every((peer) => ids.every((id) => peers.includes(id) || !isLinked(peer, id)));

/** What each sentence claims, by its key without a protocol's prefix. A placeholder's value is a list of nodes. */
const CLAIMS = {
  'waits.cluster.commits': (facts, params) => leadsQuorum(facts, params) && facts.isQuorum(params.nodes),
  'waits.cluster.no_quorum': cannotElect,
  'waits.cluster.writing': leads,
  'waits.cluster.leads': leads,
  'waits.cluster.leads.cut': leadsQuorum,
  'waits.cluster.leads.rejected': leadsQuorum,
  'waits.cluster.stale': leads,
  'waits.cluster.stale.write': leads,
  'waits.cluster.leaderless': (facts, { nodes }) => facts.isQuorum(nodes),
  'waits.cluster.electors': (facts, { nodes }) => facts.isQuorum(nodes),
  'waits.cluster.cut.off.one': areCutOff,
  'waits.cluster.cut.off.many': areCutOff,
  'waits.leader': lacksLeader,
  'waits.cluster.vacant': lacksLeader,
  'waits.cluster.stale.several': ({ leads }, { nodes }) => nodes.every(leads),
  'peer.down.one': areDown,
  'peer.down.many': areDown,
  'waits.cluster.cut.sides': ({ sides }, params) => params.sides.join() === sides.flat().join(),
  'waits.idle': leadsQuorum,
  'waits.down': isDown,
  'waits.client.down': isDown,
  'waits.leader.idle': leads,
  'waits.leader.alone': leadsMinority,
  'waits.leader.superseded': leads,
  'waits.leader.timer': (facts, { node }) => !node || facts.hasQuorum(node[0]),
  'suggest.answer.lacks': leads,
  'suggest.answer.in_flight': isDown,
  'suggest.crash': leads,
  'suggest.quorum': leadsQuorum,
  'suggest.restart': isDown,
  'suggest.stranded': leads,
  'suggest.watch.election': canElect,
  'suggest.watch.repair': leads,
};

/** Returns a pattern that matches a catalog's text, with a named group for each placeholder. */
function patternOf(template) {
  const named = new Set();
  const parts = template.split(/\{(.*?)\}/).map((part, index) => {
    if (index % 2 === 0) return part.replace(/[.?*+()[\]|]/g, '\\$&');
    if (part.includes('|')) return `(?:${part.split('|').slice(1).join('|')})`;
    if (named.has(part)) return `\\k<${part}>`;
    named.add(part);
    return `(?<${part}>${NODE_PLACEHOLDERS.includes(part) ? NODE_LIST : '[^.\\n]+?'})`;
  });
  return new RegExp(parts.join(''), 'g');
}

const SENTENCES = Object.entries(CLAIMS).flatMap(([key, holds]) => {
  const templates = ['', 'paxos.', 'zab.'].map((prefix) => PHRASES.en[prefix + key]?.text ?? WORDS.en[prefix + key]);
  assert.ok(templates.some(Boolean), `no catalog has ${key}`);
  return [...new Set(templates.filter(Boolean))].map((template) => ({ pattern: patternOf(template), holds }));
});

/** Lists the known sentences in a text. */
export const claimsIn = memoized(
  (text) =>
    SENTENCES.flatMap(({ pattern, holds }) =>
      [...text.matchAll(pattern)].map(({ 0: sentence, groups = {} }) => {
        const params = Object.entries(groups).map(([name, value]) => [name, value.match(NODE) ?? []]);
        return { sentence, holds: (facts) => holds(facts, Object.fromEntries(params)) };
      }),
    ),
  new Map(),
);

/** Lists the sentences of a text that the state contradicts. */
export function falseSentences(text, view) {
  const facts = factsOf(view);
  return claimsIn(text)
    .filter(({ holds }) => !holds(facts))
    .map(({ sentence }) => sentence);
}

/** Lists the side labels that fit no side of the state. Each is a line, with a verdict and usually a count. */
export function falseLabels(text, view) {
  const { sides, isUp, isMajority } = factsOf(view);
  const running = sides.length > 1 ? sides.map((side) => side.filter(isUp)) : [];
  return text
    .split('\n')
    .filter(Boolean)
    .filter((label) => {
      const [count] = label.match(/\d/) ?? [];
      const hasQuorum = label.startsWith(WORDS.en['side.quorum']);
      return !running.some((side) => isMajority(side) === hasQuorum && side.length === Number(count ?? side.length));
    });
}

/** Returns a key that stays the same while only elections fail, or null if a leader has a quorum. */
export function deadlockKey(view) {
  const facts = factsOf(view);
  return lacksLeader(facts)
    ? JSON.stringify([facts.sides, facts.ids.filter(facts.isUp), facts.ids.filter(facts.leads)])
    : null;
}
