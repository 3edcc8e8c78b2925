/** Words what concerns the whole cluster on a slide: the network, the options and the violated properties. */

import { hasTranslation, t } from '../../lib/i18n.js';
import { changedSettings } from '../../queries/cluster/changed_settings.js';
import { activeOptions, describeNodeOverrides } from '../../queries/cluster/options.js';
import { protocolText } from '../../queries/cluster/protocol.js';
import { connectedGroups } from '../../queries/cluster/sides.js';
import { TIMING, linkEnds, sharedValue } from '../../queries/cluster/timing.js';
import { stepMove } from '../../queries/lesson/step_move.js';
import { eventsInStep } from '../../queries/run/steps.js';
import { bugNoticeText } from '../../views/banners/bug_notice.js';
import { isCut, isCutBothWays } from '../../queries/cluster/links.js';

/** @import { Model, View, WireEvent } from '../../types.js' */
/** @import { Journal } from '../../store/journal.js' */

/**
 * @typedef {object} Label The text of a dashed rule across all lines.
 * @property {'cuts'|'action'|'violation'} kind
 * @property {number} seq
 * @property {string} text
 * @property {string[][]} [sides] The sides of the network from here on, if the kind is 'cuts'.
 */

const CUT_COMMANDS = ['partition', 'split', 'isolate', 'cut', 'heal'];

/**
 * One bug violates many properties in turn, so only this many are named until the options change.
 * With fewer, a forgotten promise would show its symptoms, but not the violation of Agreement.
 */
const MAX_VIOLATIONS = 4;

/** @param {Array<string|false|undefined>} items */
const list = (items) => items.filter(Boolean).join(t('comma.list'));

/** Groups the nodes so that no message passes between two groups, in either direction. @param {View} view */
export function sidesOf(view) {
  const ids = Object.keys(view.nodes);
  const severed = linkEnds(ids).filter(({ from, to }) => isCutBothWays(view.links, from, to));
  return connectedGroups(ids, Object.fromEntries(severed.map(({ from, to }) => [`${from}>${to}`, { cut: true }])));
}

/** Names the cuts within the sides, which no shade shows. @param {View} view @returns {string} */
export function cutsText(view) {
  const cuts = sidesOf(view)
    .flatMap(linkEnds)
    .filter(({ from, to }) => isCut(view.links, from, to));
  const twoWay = cuts
    .filter(({ from, to }) => isCut(view.links, to, from) && from < to)
    .map(({ from, to }) => `${from}–${to}`);
  const oneWay = cuts.filter(({ from, to }) => !isCut(view.links, to, from)).map(({ from, to }) => `${from} → ${to}`);
  return [
    twoWay.length > 0 && t('slide.cut', { links: list(twoWay) }),
    oneWay.length > 0 && t('slide.cut.oneway', { links: list(oneWay) }),
  ]
    .filter(Boolean)
    .join(t('comma.part'));
}

/** Words the change of one option. @param {WireEvent} event */
function optionText({ node, data: { name, value } }) {
  const bugs = name === 'bugs' && (value ?? []).map((/** @type {string} */ bug) => ({ name: bug }));
  const key = `rule.${name}`;
  const rule = hasTranslation(key) ? t(key) : name;
  const isSet = value !== null && (typeof value !== 'object' || Object.keys(value).length > 0);
  const other = () => (isSet && activeOptions({ [name]: value })[0]) || t('slide.option.default', { rule });
  const onOff = () => t(value ? 'rule.own.on' : 'rule.own.off', { rule });
  const rules = bugs ? bugNoticeText(bugs, []) || t('slide.no_bugs') : typeof value === 'boolean' ? onOff() : other();
  return node ? t('rule.own', { node, rules }) : rules;
}

/** Words the settings of a link or of the network. @param {Record<string, any>} settings */
const qualityText = ({ latency, loss, duplicate }) =>
  list([
    latency === 'usual' && t('slide.latency.usual'),
    Array.isArray(latency) && t('slide.latency', { range: [...new Set(latency)].join('–') }),
    loss !== undefined && t('slide.loss', { percent: Math.round(loss * 100) }),
    duplicate !== undefined && t('slide.duplication', { percent: Math.round(duplicate * 100) }),
  ]);

/**
 * Returns the label of a command. The other commands show as marks on the nodes' lines.
 * @param {Journal} journal
 * @param {number} seq
 * @param {number} seen
 * @returns {Label[]}
 */
function commandLabels(journal, seq, seen) {
  const command = /** @type {WireEvent} */ (journal.event(seq));
  const [[name, argument] = ['', null]] = Object.entries(command.data.command ?? {});
  const effects = eventsInStep(journal, command).filter((each) => each.cause === seq && each.seq <= seen);
  /** @param {string} text @returns {Label[]} */
  const action = (text) => (text ? [{ kind: 'action', seq, text }] : []);
  if (CUT_COMMANDS.includes(name) && effects.length > 0) {
    const view = journal.viewAt(effects[effects.length - 1].seq);
    const sides = sidesOf(view);
    const left = list([sides.length > 1 && t('slide.partition'), cutsText(view)]);
    const text = name === 'heal' && left ? t('slide.heal.partly', { left }) : left || t('slide.heal');
    return [{ kind: 'cuts', seq, text, sides }];
  }
  if (name === 'option') return action(list(effects.filter(({ kind }) => kind === 'option_changed').map(optionText)));
  if (name === 'link') return action(`${argument.from} → ${argument.to} ${qualityText(argument)}`);
  if (name === 'network') return action(qualityText(argument));
  if (name === 'inject') return action(t('slide.inject', argument));
  if (name === 'delay') return action(t('slide.delay', { count: effects.length, by: argument.by }));
  const move =
    ['add_node', 'remove_node', 'reconfigure', 'retry'].includes(name) &&
    stepMove({ start: seq, end: seq }, journal.event);
  return move ? action(t(move.key, move.params)) : [];
}

/**
 * Lists the labels of a run up to an event, in order.
 * @param {Model} model
 * @param {Journal} journal
 * @param {number} seen
 * @returns {{labels: Label[], omitsViolations: boolean}}
 */
export function labelsOf({ screen }, journal, seen) {
  const actions = journal.story.actions.filter((seq) => seq >= journal.first && seq <= seen);
  const labels = actions.flatMap((seq) => commandLabels(journal, seq, seen));
  const changes = actions.filter((seq) => journal.event(seq)?.data.command?.option);
  const violations = journal.marks.filter(({ kind, from }) => kind === 'violation' && from <= seen);
  /** The properties that were violated after each change of the options. @type {Map<number|undefined, Set<string>>} */
  const violated = new Map();
  for (const { from, label: property } of screen.hidden.includes('verdicts') ? [] : violations) {
    const change = changes.findLast((seq) => seq < from);
    const named = violated.get(change) ?? new Set();
    if (!named.has(property) && named.size < MAX_VIOLATIONS)
      labels.push({ kind: 'violation', seq: from, text: t('takeaway.label.violation', { property }) });
    violated.set(change, named.add(property));
  }
  const omitsViolations = [...violated.values()].some(({ size }) => size > MAX_VIOLATIONS);
  return { labels: labels.sort((a, b) => a.seq - b.seq), omitsViolations };
}

/**
 * Names the protocol, and the options and the timing that are not the default.
 * @param {Model} model
 * @param {View} view
 * @returns {string}
 */
export function settingsText(model, view) {
  const shown = { ...model, view };
  const timing = changedSettings(shown).timing.map((name) => {
    const value = sharedValue(TIMING[name], shown);
    const title = protocolText(model.protocol, `settings.${name}`);
    return t('settings.value', { title, value: value ? [...new Set(value)].join('–') : t('settings.varies') });
  });
  // The changed rules are named with the bugs.
  const options = activeOptions({ ...view.options, rules: undefined });
  return [t(`protocol.${model.protocol.name}`), ...options, ...describeNodeOverrides(view), ...timing].join(' · ');
}
