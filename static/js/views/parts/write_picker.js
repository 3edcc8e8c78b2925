/** The form behind the arrow of Write. It covers neither the nodes nor the story (see bottom_form.css). */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { hasLeaders, protocolText } from '../../lib/protocol.js';
import { createSelect, field, renderBottomForm, textInput, validateWrite } from './forms.js';
import { roleText } from './partition_picker.js';
import { idleClient, nextWrite, writeCommand, writeCommands } from './quick_commands.js';

/** @import { Model } from '../../types.js' */
/** @import { Command } from './quick_commands.js' */

/**
 * Builds the commands for a chosen write. Without a node, they are those of the button. With one, the client does not
 * retry elsewhere, so that the node's own answer stays visible.
 * @param {Model} model
 * @param {number} count The number of earlier requests.
 * @param {{key: string, value: string|number}} write
 * @param {string} to The node, or '' for the leader.
 * @returns {Command[]|string} The commands, or the reason that there are none.
 */
export function chosenWriteCommands(model, count, write, to) {
  if (to) return [{ write: { ...write, to, ...(model.may('client') && { client: idleClient(model) }) } }];
  const commands = writeCommands(model, count);
  if (commands.length === 0) return t('tool.write.nobody');
  return commands.map((each) => (each.write ? { write: { ...each.write, ...write } } : each));
}

/**
 * Creates the form, as the content of a dropdown. It starts with the write that the button would send.
 * @param {() => Model} latest
 * @param {() => number} count Returns the number of earlier requests.
 * @param {(commands: Command[]) => void} send
 * @returns {HTMLElement}
 */
export function createWritePicker(latest, count, send) {
  const model = latest();
  const next = nextWrite(model, count());
  const [key, value] = [textInput(next.key), textInput(String(next.value))];
  key.addEventListener('focus', () => key.select());
  const nodes = model.nodes.map((id) => [id, t('tool.write.node', { node: id, role: roleText(model, id) })]);
  const target = hasLeaders(model.protocol)
    ? createSelect([['', protocolText(model.protocol, 'form.leader')], ...nodes])
    : createSelect(nodes, writeCommand(model, count())?.write.to);

  function read() {
    // The button sends numbers, so the same digits must be the same value here.
    const isNumber = /^(0|-?[1-9]\d{0,14})$/.test(value.value);
    const write = { key: key.value.trim(), value: isNumber ? Number(value.value) : value.value };
    return validateWrite(key, value) ?? chosenWriteCommands(latest(), count(), write, target.value);
  }

  const fields = [field(t('store.key'), key), field(t('form.value'), value), field(t('form.to'), target)];
  const group = html('div', { class: 'write-fields' }, fields);
  return renderBottomForm('write-picker', { fields: [group], label: t('form.send'), live: true, read }, send);
}
