/** The edits of the Cluster row. Each takes a lesson's YAML source, and returns the new source. */

import { isScalar, isSeq, parseDocument } from 'yaml';
import { protocolNamed } from '../../../queries/cluster/protocol.js';
import { grammarOf, optionsOf, verbOf } from './grammar.js';
import { editLesson, keysOf, listOf, readCluster } from './lesson_source.js';
import { renameNodes } from './renaming.js';
import { mapAt, removeKey, setData, setKey, textNode } from './yaml_nodes.js';

/** @import { Node, YAMLMap } from 'yaml' */
/** @import { LessonTree } from './lesson_source.js' */
/** @import { Data } from './yaml_nodes.js' */

const PAXOS_NODES = ['P1', 'P2', 'A1', 'A2', 'A3'];
const ROLES = ['proposers', 'acceptors'];

export const QUORUM_OPTIONS = /** @type {const} */ (['election_quorum', 'commit_quorum']);

/** The keys of a starting state that take a list. */
export const LIST_KEYS = ['log', 'accepted'];

/** A ballot and its value as textbooks write them: (6, x). It starts a list item, unlike the (5) in add(5). */
const TEXTBOOK_PAIR = /(?<=(?:^|[,[])\s*)[(（]\s*(\d[^()（）]*)[)）]/g;

/** @param {number} count */
const numberedNames = (count) => Array.from({ length: count }, (_, index) => `S${index + 1}`);

/** Reads typed names. A digit stands for that many nodes. @param {string} text */
export const typedNames = (text) =>
  /^[1-9]$/.test(text.trim()) ? numberedNames(Number(text)) : text.split(/[\s,，、]+/).filter(Boolean);

/**
 * Changes the mapping at a path, which is added if needed. Mappings that end up empty are removed.
 * @param {YAMLMap} map
 * @param {string[]} path
 * @param {(inner: YAMLMap) => void} change
 */
function changeMap(map, [key, ...rest], change) {
  const inner = mapAt(map, key);
  if (rest.length > 0) changeMap(inner, rest, change);
  else change(inner);
  if (inner.items.length === 0) removeKey(map, key);
}

/** @param {YAMLMap} root @param {string} name @param {Data|null} value */
const putOption = (root, name, value) =>
  changeMap(root, ['cluster', 'options'], (options) => setData(options, name, value));

/** Sets an option, or removes it if the value is null. @param {string} source @param {string} name @param {Data|null} value */
export const setOption = (source, name, value) => editLesson(source, ({ root }) => putOption(root, name, value));

/**
 * Restores the protocol's rules and quorum sizes, and then injects a bug.
 * @param {string} source
 * @param {string|null} bug Null for none.
 */
export const setBrokenRule = (source, bug) =>
  editLesson(source, ({ root }) => {
    putOption(root, 'bugs', bug ? [bug] : null);
    for (const name of ['rules', ...QUORUM_OPTIONS]) putOption(root, name, null);
  });

/**
 * Removes the bugs, changed rules and quorum sizes that a protocol lacks.
 * @param {LessonTree} tree
 * @param {import('../../../queries/cluster/protocol.js').Protocol} protocol
 */
function removeOtherBrokenRules(tree, { options, mistakes }) {
  const bugs = listOf(readCluster(tree).options.bugs);
  const kept = bugs.filter((bug) => bug in mistakes);
  if (kept.length < bugs.length) putOption(tree.root, 'bugs', kept.length > 0 ? kept : null);
  for (const name of /** @type {const} */ (['rules', ...QUORUM_OPTIONS])) {
    if (!options.includes(name)) putOption(tree.root, name, null);
  }
}

/**
 * Gives each node a role. One that has none proposes if it is named like P1, and otherwise accepts. If that leaves a
 * role empty, every node has both.
 * @param {LessonTree} tree
 */
function completeRoles(tree) {
  const { nodes, options } = readCluster(tree);
  const written = ROLES.map((role) => listOf(options[role]));
  const defaultRole = (/** @type {string} */ node) => (/^P\d*$/.test(node) ? 'proposers' : 'acceptors');
  const isNew = (/** @type {string} */ node) => !written.flat().includes(node);
  const lists = ROLES.map((role, index) =>
    nodes.filter((node) => (isNew(node) ? defaultRole(node) === role : written[index].includes(node))),
  );
  const isComplete = lists.every((list) => list.length > 0);
  ROLES.forEach((role, index) => putOption(tree.root, role, isComplete ? lists[index] : null));
}

/**
 * Returns whether a lesson has starting states or actions, which refer to its nodes.
 * @param {LessonTree} tree
 */
const usesNodes = ({ root, steps }) =>
  root.has('given') || steps.some((step) => step.has('do') || verbOf(keysOf(step)));

/** Sets the nodes. A new name in the place of one that is gone renames that node. @param {LessonTree} tree @param {string[]} names */
function putNames(tree, names) {
  const { nodes, options } = readCluster(tree);
  if (String(nodes) === String(names)) return;
  const renamed = new Map(
    nodes
      .map((node, index) => /** @type {[string, string]} */ ([node, names[index]]))
      .filter(([node, name]) => name && !names.includes(node) && !nodes.includes(name)),
  );
  // All-new names describe another cluster, whose roles are derived again, unless they rename every node of a story.
  // Otherwise, replacing P1, P2, A1, A2 and A3 with S1, S2 and S3 would leave one acceptor.
  const renamesStory = usesNodes(tree) && names.length >= nodes.length;
  const keepsRoles = nodes.some((node) => names.includes(node)) || renamesStory;
  renameNodes(tree, renamed, keepsRoles ? [] : ROLES);
  setData(mapAt(tree.root, 'cluster'), 'nodes', names);
  if (ROLES.some((role) => role in options)) completeRoles(tree);
}

/**
 * Sets the nodes of a lesson.
 * @param {string} source
 * @param {string[]} names
 * @throws {Error} With a user-facing message, if a node cannot be renamed safely.
 */
export const setNames = (source, names) => editLesson(source, (tree) => putNames(tree, names));

/**
 * Sets the protocol, and removes the options and roles that it lacks. Names that the author chose stay.
 * @param {string} source
 * @param {string} protocol
 */
export const setProtocol = (source, protocol) =>
  editLesson(source, (tree) => {
    const old = readCluster(tree);
    const offered = (/** @type {string} */ name) => [
      ...optionsOf(name).map((option) => option.name),
      ...grammarOf(name).roles,
    ];
    setData(mapAt(tree.root, 'cluster'), 'protocol', protocol);
    for (const name of offered(old.protocol)) {
      if (!offered(protocol).includes(name)) putOption(tree.root, name, null);
    }
    removeOtherBrokenRules(tree, protocolNamed(protocol));
    const hasDefaultNames = [numberedNames(3), PAXOS_NODES].some((names) => String(names) === String(old.nodes));
    const isPaxos = protocolNamed(protocol).name === 'paxos';
    if (hasDefaultNames && !usesNodes(tree)) putNames(tree, isPaxos ? PAXOS_NODES : numberedNames(3));
    if (isPaxos) completeRoles(tree);
  });

/**
 * Reads a typed part of a starting state. Text that is not valid YAML is kept as a string, which the server explains.
 * @param {string} key
 * @param {string} text
 * @returns {Node}
 */
function givenNode(key, text) {
  const typed = text
    .trim()
    .replace(/[，、]/g, ',')
    .replace(TEXTBOOK_PAIR, '[$1]');
  const items = /[[{(]/.test(typed)
    ? typed
    : typed
        .split(/[\s,]+/)
        .filter(Boolean)
        .join(', ');
  const isList = LIST_KEYS.includes(key) && !(key === 'accepted' && /^(none|\{.*\})$/.test(typed));
  const { contents, errors } = parseDocument(isList ? `[${items}]` : typed, { schema: 'failsafe', logLevel: 'error' });
  // Anchors, tags and comments would reach beyond this value.
  if (errors.length > 0 || !contents || /[&*!#]/.test(typed)) return textNode(text);
  if (isScalar(contents)) return contents;
  // The author may have typed the list's own brackets. But in a log, [11, A] is one entry.
  const only = isList && isSeq(contents) && contents.items.length === 1 ? contents.items[0] : null;
  const isEntry = key === 'log' && /^\[[^,[\]]+,\s*(?!gap\b)\p{L}[^,]*\]$/u.test(typed);
  return Object.assign(isSeq(only) && !isEntry ? only : contents, { flow: true });
}

/**
 * Sets a key of a node's starting state, or removes it if the text is blank.
 * @param {string} source
 * @param {string} node
 * @param {string} key
 * @param {string} text
 */
export const setGiven = (source, node, key, text) =>
  editLesson(source, ({ root }) =>
    changeMap(root, ['given', node], (state) => {
      if (state.items.length === 0) state.flow = true;
      if (text.trim()) setKey(state, key, givenNode(key, text));
      else removeKey(state, key);
    }),
  );
