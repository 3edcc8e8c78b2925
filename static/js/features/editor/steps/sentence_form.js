/** A shorthand step as a sentence, whose nodes are buttons and whose values are fields. */

import { hide, html, text } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { createField, createSwitch, createToggles, labeled, toggled } from './fields.js';
import { detailsOf } from './grammar.js';
import { listOf, readNodes } from './lesson_source.js';
import { renameStepKeys, setStepKeys, typedValue, typedValues } from './shorthand_edits.js';
import { LEADER, suggestedValue } from './suggestions.js';

/** @import { Toggle, Writer } from './fields.js' */
/** @import { Verb } from './grammar.js' */
/** @import { ClusterOutline, Outline, StepOutline } from './lesson_source.js' */
/** @import { Data } from './yaml_nodes.js' */

/**
 * @typedef {object} Sentence A shorthand step as it is now, and the way to change it.
 * @property {Verb} verb
 * @property {Record<string, any>} data
 * @property {ClusterOutline} cluster
 * @property {StepOutline[]} earlier The steps before it.
 * @property {(changes: Record<string, Data|null>) => void} set Sets keys, and removes those that are null.
 */

/** Splits a sentence's template into text and the names of its slots, alternately. @param {Verb} verb */
const templateOf = (verb) => t(`edit.steps.sentence.${verb}`).split(/\{(\w+)\}/);

/** Returns whether a shorthand is a client's request. @param {string} verb */
const isRequest = (verb) => verb === 'write' || verb === 'read';

/** @param {Verb} verb @returns {string} The key that names the node that acts. */
const actorKey = (verb) => (isRequest(verb) ? 'to' : verb);

/** @param {Verb} verb @returns {string} The key that lists the nodes that it reaches. */
const othersKey = (verb) => (verb === 'elect' ? 'by' : 'reaches');

/** @param {Verb} verb @returns The key that has the step's value. */
const valueKey = (verb) => (isRequest(verb) ? verb : 'value');

/** Lists the nodes with a role, which by default all have. @param {ClusterOutline} cluster @param {string} role */
const nodesWith = ({ nodes, options }, role) => (Array.isArray(options[role]) ? listOf(options[role]) : nodes);

/** Adds the names that a step has but the cluster lacks, such as a node that joins. @param {string[]} nodes @param {string[]} named */
const withNamed = (nodes, named) => [...new Set([...nodes, ...named])];

/**
 * Returns the change that takes a node out of a key's list, if it is there. No node is both reached and delayed.
 * @param {Sentence} sentence
 * @param {'reaches'|'delayed'} key
 * @param {string} node
 * @returns {Record<string, Data|null>}
 */
function without({ data, cluster }, key, node) {
  const listed = readNodes(data[key], cluster.nodes) ?? [];
  if (!listed.includes(node)) return {};
  if (listed.length > 1) return { [key]: toggled(listed, node) };
  return { [key]: key === 'reaches' ? 'none' : null };
}

/**
 * Returns whether a step heals all links.
 * @param {string} written
 * @param {string[]} nodes
 */
const healsAll = (written, nodes) => /^(true|yes|on|all)?$/i.test(written) && !nodes.includes(written);

/** Returns whether a fault is a partition in two, or concerns whole nodes, as the form's sentences do. @param {StepOutline} step */
function fitsSentence({ verb, data }) {
  if (verb === 'partition') return Array.isArray(data.partition) && data.partition.length === 2;
  return verb !== 'heal' || typeof data.heal === 'string';
}

/** @param {Sentence} sentence @returns {Toggle[]} The buttons for the node that acts. */
function actorToggles(sentence) {
  const { verb, data, cluster, set } = sentence;
  const key = actorKey(verb);
  const actor = listOf(data[key])[0] ?? LEADER;
  const candidates = [
    ...(isRequest(verb) || verb === 'replicate' ? [LEADER] : []),
    ...(verb === 'read' ? cluster.nodes : nodesWith(cluster, 'proposers')),
  ];
  return withNamed(candidates, [actor]).map((node) => ({
    label: node === LEADER ? t('edit.steps.leader') : node,
    isPressed: node === actor,
    press: () => set({ [key]: key === 'to' && node === LEADER ? null : node, ...without(sentence, 'delayed', node) }),
  }));
}

/** @param {Sentence} sentence @returns {Toggle[]} The buttons for the nodes that the actor reaches. */
function othersToggles(sentence) {
  const { verb, data, cluster, set } = sentence;
  const key = othersKey(verb);
  const chosen = readNodes(data[key], cluster.nodes);
  const isPaxosPhase = verb === 'prepare' || verb === 'accept';
  const peers = (isPaxosPhase ? nodesWith(cluster, 'acceptors') : cluster.nodes).filter(
    (node) => node !== data[actorKey(verb)],
  );
  return [
    { key: 'all', label: t('edit.steps.all'), isPressed: !chosen, press: () => set({ [key]: null }) },
    { key: 'none', label: t('edit.steps.none'), isPressed: chosen?.length === 0, press: () => set({ [key]: 'none' }) },
    ...withNamed(peers, chosen ?? []).map((node) => ({
      label: node,
      isPressed: Boolean(chosen?.includes(node)),
      isCheckbox: true,
      press() {
        const nodes = toggled(chosen ?? [], node);
        set({ [key]: nodes.length > 0 ? nodes : 'none', ...without(sentence, 'delayed', node) });
      },
    })),
  ];
}

/** @param {Sentence} sentence @returns {Toggle[]} The buttons for the nodes whose message stays in flight. */
function delayedToggles(sentence) {
  const { verb, data, cluster, set } = sentence;
  const peers = nodesWith(cluster, 'acceptors').filter((node) => node !== data[verb]);
  const reached = readNodes(data.reaches, cluster.nodes) ?? [];
  const chosen = readNodes(data.delayed ?? 'none', cluster.nodes) ?? peers.filter((node) => !reached.includes(node));
  return withNamed(peers, chosen).map((node) => {
    const nodes = toggled(chosen, node);
    return {
      label: node,
      isPressed: chosen.includes(node),
      isCheckbox: true,
      press: () => set({ delayed: nodes.length > 0 ? nodes : null, ...without(sentence, 'reaches', node) }),
    };
  });
}

/** @param {Sentence} sentence @returns {Toggle[]} The buttons for healing all links, or those of one node. */
function healToggles({ data, cluster, set }) {
  const isAll = healsAll(data.heal, cluster.nodes);
  return [
    { key: 'all', label: t('edit.steps.all'), isPressed: isAll, press: () => set({ heal: true }) },
    ...withNamed(cluster.nodes, isAll ? [] : [data.heal]).map((node) => ({
      label: node,
      isPressed: node === data.heal,
      press: () => set({ heal: node }),
    })),
  ];
}

/** @param {Sentence} sentence @returns {Toggle[]} The buttons for the nodes that crash, restart or are cut off. */
function faultToggles({ verb, data, cluster, set }) {
  const chosen = listOf(verb === 'partition' ? data.partition[0] : data[verb]);

  /** @param {string[]} nodes */
  function choose(nodes) {
    if (verb === 'partition') set({ partition: [nodes, cluster.nodes.filter((node) => !nodes.includes(node))] });
    else set({ [verb]: nodes.length === 1 ? nodes[0] : nodes });
  }

  return withNamed(cluster.nodes, chosen).map((node) => ({
    label: node,
    isPressed: chosen.includes(node),
    isCheckbox: true,
    press: () => choose(toggled(chosen, node)),
  }));
}

/**
 * Returns the advice for a fault that lacks nodes, as it does between clearing one node and choosing another.
 * @param {StepOutline} step
 * @returns {string|null} Null if the step lacks none.
 */
export function missingNodesAdvice({ verb, data }) {
  const isEmpty = (/** @type {unknown} */ nodes) => Array.isArray(nodes) && nodes.length === 0;
  if (verb === 'partition') return [data.partition].flat().some(isEmpty) ? t('edit.steps.missing.side') : null;
  return verb && ['crash', 'wipe', 'restart'].includes(verb) && isEmpty(data[verb])
    ? t('edit.steps.missing.node')
    : null;
}

/**
 * Returns the button with which a Paxos proposer accepts its own proposal. There is none if the proposer is not an
 * acceptor, or if the step only delivers what the same ballot's previous Accept step has delayed.
 * @param {Sentence} sentence
 * @returns {Toggle[]}
 */
function ownAcceptanceToggles({ data, cluster, earlier, set }) {
  const node = data.accept;
  const isDeclined = /^false$/i.test(data.accepts_own);
  const previous = earlier.findLast((step) => [step.data.prepare, step.data.accept].includes(node));
  const continuesBallot = previous?.verb === 'accept' && [undefined, previous.data.ballot].includes(data.ballot);
  if (!isDeclined && (continuesBallot || !nodesWith(cluster, 'acceptors').includes(node))) return [];
  const press = () => set({ accepts_own: isDeclined ? null : false });
  return [{ label: t('edit.steps.itself', { node }), isPressed: !isDeclined, isCheckbox: true, press }];
}

/**
 * Writes a step's sentence as plain text, for a row that the server has not titled.
 * @param {StepOutline} step
 * @param {string[]} nodes
 */
export function sentenceText(step, nodes) {
  const { data } = step;
  const verb = /** @type {Verb} */ (step.verb);
  if (!fitsSentence(step) || missingNodesAdvice(step)) return t(`edit.steps.add.${verb}`);
  const join = (/** @type {string[]} */ names) => names.join(t('comma.list'));
  const others = readNodes(data[othersKey(verb)], nodes);
  const actor = join(listOf(verb === 'partition' ? data.partition[0] : data[actorKey(verb)])) || LEADER;
  const subject = actor === LEADER ? t('edit.steps.leader') : actor;
  return t(`edit.steps.sentence.${verb}`, {
    node: verb === 'heal' && healsAll(data.heal, nodes) ? t('edit.steps.all') : subject,
    others: others ? join(others) || t('edit.steps.none') : t('edit.steps.all'),
    ballot: listOf(data.ballot)[0] ?? t('edit.steps.automatic'),
    value: join(listOf(data[valueKey(verb)])) || t('edit.steps.value.same'),
  });
}

/** Reads typed text, of which a blank one removes its key. @param {string} text */
const optionalValue = (text) => (text.trim() ? typedValue(text) : null);

/**
 * Returns the label and the placeholder of the field for a key, and the way to read its text.
 * @param {'write'|'read'|'value'|'client'|'term'|'ballot'} key
 * @returns {{label: string, placeholder: string, read: (text: string) => Data|null}}
 */
function keyFieldOf(key) {
  switch (key) {
    case 'write':
      return { label: t('edit.steps.value'), placeholder: 'C1, C2', read: typedValues };
    case 'read':
      return { label: t('edit.steps.read'), placeholder: 'x', read: typedValue };
    case 'value':
      return { label: t('edit.steps.value'), placeholder: t('edit.steps.value.same'), read: optionalValue };
    case 'client':
      return { label: t('edit.steps.key-client'), placeholder: '', read: (text) => text.trim() || null };
    default:
      return { label: t(`edit.steps.key-${key}`), placeholder: t('edit.steps.automatic'), read: optionalValue };
  }
}

/**
 * Creates the field for a key of a step.
 * @param {Writer} writer
 * @param {number} index
 * @param {Parameters<typeof keyFieldOf>[0]} key
 * @param {unknown} written
 */
function createKeyField(writer, index, key, written) {
  const { label, placeholder, read } = keyFieldOf(key);
  return createField(writer, {
    label,
    value: listOf(written).join(', '),
    placeholder,
    edit: (source, text) => setStepKeys(source, index, { [key]: read(text) }),
  });
}

/**
 * Explains how a Prepare step can deliver what its proposer's previous one has delayed.
 * @param {StepOutline[]} steps
 * @param {number} index
 * @returns {string} Empty if nothing was delayed, or if the step has its ballot.
 */
function delayedPrepareHint(steps, index) {
  const { prepare: node, ballot } = steps[index].data;
  const previous = steps.slice(0, index).findLastIndex(({ data }) => data.prepare === node);
  const delayed = readNodes(steps[previous]?.data.delayed ?? 'none', []);
  if (ballot !== undefined || delayed?.length === 0) return '';
  return t('edit.steps.prepare.delayed', { node, number: previous + 1 });
}

/**
 * Creates the sentence of a shorthand step, with its rarer keys under More.
 * @param {Writer} writer
 * @param {() => Outline} outline Returns the current lesson.
 * @param {number} index
 * @param {boolean} isNew Whether the step was just inserted.
 * @returns Null if the step has no shorthand that a sentence can show.
 */
export function createSentenceForm(writer, outline, index, isNew) {
  const step = outline().steps[index];
  const { data } = step;
  // A wipe is a crash with a switch turned on.
  const verb = step.verb === 'wipe' ? 'crash' : step.verb;
  const details = verb && fitsSentence(step) && detailsOf(verb, outline().cluster.protocol);
  if (!verb || !details) return null;
  /** @type {(() => void)[]} */
  const updates = [];

  const valueField = createKeyField(writer, index, valueKey(verb), data[valueKey(verb)]);
  let hasSuggestedValue = isNew && verb === 'prepare';
  valueField.input.addEventListener('input', () => (hasSuggestedValue = false));

  /**
   * Shows and returns the value that is suggested for another proposer.
   * @param {string} proposer
   */
  function suggestValue(proposer) {
    const steps = outline().steps.filter((_, position) => position !== index);
    const value = suggestedValue({ ...outline(), steps }, index, proposer);
    valueField.setValue(value ?? '');
    return value;
  }

  /** @type {Sentence['set']} */
  function set(changes) {
    const followsProposer = hasSuggestedValue && 'prepare' in changes;
    const changed = followsProposer ? { ...changes, value: suggestValue(String(changes.prepare)) } : changes;
    writer.write((source) => setStepKeys(source, index, changed));
  }

  /** @param {string} label @param {(sentence: Sentence) => Toggle[]} togglesOf */
  const toggles = (label, togglesOf) => {
    const group = createToggles(label, () => {
      const { steps, cluster } = outline();
      const earlier = steps.slice(0, index);
      return togglesOf({ verb: steps[index].verb ?? verb, data: steps[index].data, cluster, earlier, set });
    });
    updates.push(group.update);
    return group.root;
  };

  /** @type {(sentence: Sentence) => Toggle[]} */
  const subjectToggles = (sentence) => {
    if (verb === 'heal') return healToggles(sentence);
    return details.length > 0 ? actorToggles(sentence) : faultToggles(sentence);
  };

  /** @type {Record<string, () => HTMLElement>} */
  const slots = {
    node: () => toggles(t('edit.steps.who'), subjectToggles),
    others: () => toggles(t(verb === 'elect' ? 'edit.steps.voters' : 'edit.steps.reached'), othersToggles),
    ballot: () => createKeyField(writer, index, 'ballot', data.ballot).root,
    value: () => valueField.root,
  };
  const words = templateOf(verb).flatMap((part, position) => {
    if (position % 2) return [slots[part]()];
    // A comma would float between the controls.
    const phrase = part.replace(/^[,，]/, '').trim();
    return phrase ? [html('span', { text: phrase })] : [];
  });

  if (verb === 'accept') words.push(toggles(t('edit.steps.own-acceptance'), ownAcceptanceToggles));

  if (verb === 'prepare') {
    const hint = html('p', { class: 'hint steps-advice' });
    const updateHint = () => {
      text(hint, delayedPrepareHint(outline().steps, index));
      hide(hint, !hint.textContent);
    };
    updateHint();
    updates.push(updateHint);
    words.push(hint);
  }

  const labeledField = (/** @type {'client'|'term'|'ballot'} */ key) =>
    labeled(t(`edit.steps.key-${key}`), createKeyField(writer, index, key, data[key]).root);
  /** @type {Record<string, () => HTMLElement>} */
  const extras = {
    client: () => labeledField('client'),
    term: () => labeledField('term'),
    ballot: () => labeledField('ballot'),
    wipe: () =>
      createSwitch(writer, t('edit.steps.add.wipe'), 'wipe' in data, (source, isOn) =>
        renameStepKeys(source, index, isOn ? { crash: 'wipe' } : { wipe: 'crash' }),
      ),
    delayed: () => labeled(t('edit.steps.delayed'), toggles(t('edit.steps.delayed'), delayedToggles)),
    replies: () =>
      createSwitch(writer, t('edit.steps.replies'), /^false$/i.test(data.replies), (source, isLost) =>
        setStepKeys(source, index, { replies: isLost ? false : null }),
      ),
  };
  const keys = verb === 'crash' ? ['wipe'] : details;
  const extraKeys = keys.filter((key) => key in extras && !templateOf(verb).includes(key));
  const more = html('details', { class: 'steps-more', open: extraKeys.some((key) => key in data) }, [
    html('summary', { text: t('edit.steps.more') }),
    html(
      'div',
      { class: 'wrap-row' },
      extraKeys.map((key) => extras[key]()),
    ),
  ]);
  const root = html('div', { class: 'steps-sentence wrap-row' }, [...words, extraKeys.length > 0 ? more : null]);

  return {
    root,
    keys: [verb, ...keys],
    update: () => updates.forEach((update) => update()),
    firstControl: () =>
      /** @type {HTMLElement} */ (
        root.querySelector(isRequest(verb) ? 'input' : '[aria-pressed=true]') ?? root.querySelector('button')
      ),
  };
}
