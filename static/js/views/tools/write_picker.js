/** The form for a client's request, behind the arrow of Write. It leaves the nodes visible (see bottom_form.css). */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { hasLeaders, protocolText, supportsCommand, usablePart } from '../../queries/cluster/protocol.js';
import { latestKey } from '../../commands/node_menu_items.js';
import {
  createSelect,
  field,
  numberInput,
  readInteger,
  renderBottomForm,
  textInput,
  validateField,
} from '../../commands/forms.js';
import { idleClient, MAX_TRIES, nextWrite, writeCommand, writeCommands } from '../../commands/quick_commands.js';

/** @import { Model } from '../../types.js' */
/** @import { Command } from '../../commands/quick_commands.js' */
/** @typedef {'write'|'read'|'delete'|'cas'|'sync'|'retry'|'client'} Kind A command. `client` only sets the retries. */

/** The arguments of each kind of request, apart from its node and its client. @type {Record<Kind, string[]>} */
const ARGUMENTS = {
  write: ['key', 'value'],
  read: ['key', 'mode'],
  delete: ['key'],
  cas: ['key', 'expected', 'value'],
  sync: [],
  retry: [],
  client: [],
};

/** The label of each read mode. @type {Record<string, import('../../lib/i18n.js').TranslationKey>} */
const READ_MODE_LABELS = {
  linearizable: 'form.mode.linearizable',
  lease: 'rule.read_mode.lease',
  follower: 'rule.read_mode.follower',
  local: 'form.mode.local',
};

/** Parses a value. The Write button sends numbers, so the same digits must be a number here. @param {string} typed */
const parseValue = (typed) => (/^(0|-?[1-9]\d{0,14})$/.test(typed) ? Number(typed) : typed);

/**
 * Returns the client for a request that names none. A retry repeats the latest request.
 * @param {Model} model
 * @param {Kind} kind
 */
function defaultClient(model, kind) {
  if (kind === 'client' || !model.may('client')) return 'client';
  if (kind !== 'retry') return idleClient(model);
  const byAge = Object.values(model.view.clients).sort((a, b) => a.sent - b.sent);
  return byAge.at(-1)?.id ?? 'client';
}

/**
 * Builds the commands for a request. By default, it is routed like the Write button's. With a chosen node or client,
 * retries are turned on only on request, so that the node's own answer stays visible.
 * @param {Model} model
 * @param {number} count The number of earlier requests.
 * @param {{kind: Kind, body?: object, to?: string, client?: string, retries?: object}} request
 * @returns {Command[]|string} The commands, or the reason that there are none.
 */
export function requestCommands(model, count, { kind, body, to, client, retries }) {
  const isNew = kind !== 'retry' && kind !== 'client';
  const sender = client || defaultClient(model, kind);
  const setup = retries ? [{ client: { client: sender, ...retries } }] : [];
  if (kind === 'client') return setup;
  if (kind === 'retry' && !model.view.clients[sender]) return t('not.asked');

  const usual = writeCommands(model, count);
  const route = to ? { to } : usual.at(-1)?.write;
  if (!route) return t('tool.write.nobody');
  /** @param {string} [from] */
  const request = (from = 'client') => ({
    [kind]: { ...body, ...(route.to && { to: route.to }), ...(from !== 'client' && { client: from }) },
  });
  const isUsual = isNew && !to && !client && !retries;
  return isUsual ? [...usual.slice(0, -1), request(route.client)] : [...setup, request(sender)];
}

/** Returns a key that no node stores or has in its log. @param {Model} model */
function unusedKey({ view }) {
  const used = Object.values(view.nodes).flatMap(({ stateMachine, log }) => [
    ...Object.keys(stateMachine ?? {}),
    ...(log ?? []).flatMap(({ set = {}, cas }) => (cas ? [cas.key] : Object.keys(set))),
  ]);
  let key = 'lock';
  for (let number = 2; used.includes(key); number += 1) key = `lock${number}`;
  return key;
}

/**
 * Creates the fields for a request's arguments. Until the key is edited, a read suggests the one that was used last.
 * A compare-and-set suggests an unused one, because it starts out expecting no value.
 * @param {Model} model
 * @param {{key: string, value: number}} next The write that the button would send.
 */
function argumentFields(model, next) {
  const key = textInput(next.key, { 'data-autofocus': true, onfocus: () => key.select() });
  const value = textInput(String(next.value));
  const expected = textInput('', { placeholder: t('form.expected.none') });
  const modes = usablePart(model.protocol, model.view.options).reads.map((name) => [name, t(READ_MODE_LABELS[name])]);
  // ZooKeeper reads locally, and offers sync to a client that needs a newer value.
  const readsLocally = model.protocol.orders.includes('sync');
  const mode = readsLocally ? createSelect(modes, 'local') : createSelect([['', t('form.mode')], ...modes]);
  const fields = {
    key: field(t('store.key'), key),
    expected: field(t('form.expected'), expected),
    value: field(t('form.value'), value),
    mode: field(t('form.how'), mode),
  };
  /** @type {Partial<Record<Kind, string>>} */
  const suggestedKeys = { write: next.key, cas: unusedKey(model) };
  return {
    fields: Object.values(fields),
    /** @param {Kind} kind */
    show(kind) {
      for (const [name, each] of Object.entries(fields)) hide(each, !ARGUMENTS[kind].includes(name));
      attr(key, 'value', suggestedKeys[kind] ?? latestKey(model));
    },
    /** @param {Kind} kind @returns {object|string} The arguments, or an error message. */
    read(kind) {
      const errors = Object.entries({ key, expected, value }).map(([name, input]) => {
        const error = ARGUMENTS[kind].includes(name) && validateField(input === key ? 'key' : 'value', input.value);
        attr(input, 'aria-invalid', String(Boolean(error)));
        return error;
      });
      const values = Object.entries({
        key: key.value.trim(),
        value: parseValue(value.value),
        ...(expected.value && { expected: parseValue(expected.value) }),
        ...(mode.value && { mode: mode.value }),
      });
      return errors.find(Boolean) || Object.fromEntries(values.filter(([name]) => ARGUMENTS[kind].includes(name)));
    },
  };
}

/** Creates the fields for the client and its automatic retries. @param {string} name Empty for any idle client. */
function clientFields(name) {
  const client = textInput(name, { maxlength: 40, placeholder: t('form.mode') });
  const choices = /** @type {const} */ (['same', 'on', 'off']);
  const retries = createSelect(choices.map((each) => [each, t(`form.retries.${each}`)]));
  const timeout = numberInput(500, 60_000, { step: 50 });
  const attempts = numberInput(MAX_TRIES, MAX_TRIES, { min: 1 });
  const limits = [field(t('form.patience'), timeout), field(t('form.tries'), attempts)];
  attr(retries, 'title', t('form.retries.hint'));
  return {
    fields: [field(t('client.name'), client), field(t('form.retries'), retries), ...limits],
    /** @param {Kind} kind */
    show(kind) {
      retries.options[0].disabled = kind === 'client';
      if (kind === 'client' && retries.value === 'same') retries.value = 'on';
      for (const each of limits) hide(each, retries.value !== 'on');
    },
    /** @returns {{client: string, retries?: object}|string} The choices, or an error message. */
    read() {
      const sender = { client: client.value.trim() };
      if (retries.value === 'same') return sender;
      if (retries.value === 'off') return { ...sender, retries: { patience: 0 } };
      const [patience, tries] = [timeout, attempts].map(readInteger);
      if (patience === null) return t('form.patience.wrong');
      return tries === null ? t('form.tries.wrong') : { ...sender, retries: { patience, tries, rotate: true } };
    },
  };
}

/**
 * Creates the form, as the content of a dropdown. It starts with the write that the button would send.
 * @param {() => Model} latest
 * @param {() => number} count Returns the number of earlier requests.
 * @param {(commands: Command[]) => void} send
 * @param {import('../../ui/dropdown.js').Preset} preset
 * @returns {HTMLElement}
 */
export function createWritePicker(latest, count, send, { command = 'write', node, client = '' }) {
  const model = latest();
  const { protocol, nodes, view } = model;
  const kinds = /** @type {Kind[]} */ (Object.keys(ARGUMENTS))
    .filter((name) => name === command || (supportsCommand(protocol, name, view.options) && model.may(name)))
    .map((name) => [name, t(`form.${name}`)]);
  const kindSelect = createSelect(kinds, command);
  const kind = () => /** @type {Kind} */ (kindSelect.value);
  const target = hasLeaders(protocol)
    ? createSelect([['', protocolText(protocol, 'form.leader')], ...nodes], node)
    : createSelect(nodes, node ?? writeCommand(model, count())?.write.to);
  const targetField = field(t('form.to'), target);
  const args = argumentFields(model, nextWrite(model, count()));
  const sender = clientFields(client);
  const senderGroup = html('div', { class: 'client-fields', hidden: true }, sender.fields);
  const unfold = createButton(t('form.sender'), () => {
    showFields(true);
    senderGroup.querySelector('input')?.focus();
  });

  /** @param {boolean} withClient */
  function showFields(withClient) {
    for (const each of [args, sender]) each.show(kind());
    hide(targetField, kind() === 'client');
    if (withClient && model.may('client')) hide(senderGroup, false);
    hide(unfold, !senderGroup.hidden || !model.may('client'));
    const submit = /** @type {HTMLElement} */ (form.querySelector('[type=submit]'));
    text(submit, t(kind() === 'client' ? 'form.client.do' : 'form.send'));
  }

  function read() {
    const [body, from] = [args.read(kind()), sender.read()];
    if (typeof body === 'string') return body;
    if (typeof from === 'string') return from;
    return requestCommands(latest(), count(), { kind: kind(), body, to: target.value, ...from });
  }

  const fields = [
    html('div', { class: 'write-fields' }, [field(t('form.request'), kindSelect), ...args.fields]),
    targetField,
    unfold,
    senderGroup,
  ];
  const form = renderBottomForm('write-picker', { fields, label: t('form.send'), live: true, read }, send);
  form.addEventListener('change', () => showFields(kind() === 'client' || kind() === 'retry'));
  showFields(client !== '');
  return form;
}
