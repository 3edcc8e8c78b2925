/** The Actions form. It shows validation errors and server rejections inline. */

import { html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { protocolText } from '../../lib/protocol.js';
import { COMMANDS, isSupported, membersOf } from './command_fields.js';
import { field, renderForm } from './forms.js';
import { sendCommands } from './quick_commands.js';

/** @import { Protocol } from '../../lib/protocol.js' */
/** @import { Dispatch, Model } from '../../types.js' */

/**
 * @param {Model} model
 * @returns {HTMLElement[]} Option groups for the commands that the run supports.
 */
function commandOptions({ protocol, view }) {
  const known = COMMANDS.filter(([act]) => isSupported(protocol, act, view.options));
  return [...new Set(known.map(([, group]) => group))].map((name) =>
    html(
      'optgroup',
      { label: t(`act.group.${name}`) },
      known
        .filter(([, group]) => group === name)
        .map(([value]) => html('option', { value, text: protocolText(protocol, `act.${value}`) })),
    ),
  );
}

/** @typedef {{root: HTMLElement, update: (model: Model) => void, choose: (act: string) => void}} CommandForm */

/**
 * Creates the Actions form.
 * @param {Dispatch} dispatch
 * @returns {CommandForm}
 */
export function createCommandForm(dispatch) {
  const commandSelect = html('select');
  /** @type {Protocol|null} */
  let protocol = null;
  /** The last selected command, which may be set before the options exist. */
  let selectedCommand = '';
  const fields = html('div', { class: 'act-fields' });
  const root = html('div', { class: 'act-form' }, [field(t('act.what'), commandSelect), fields]);
  /** @type {Model|null} */
  let latest = null;
  let builtKey = '';
  /** @type {HTMLElement} */
  let errorElement = html('p');
  let sentError = /** @type {string|null} */ (null);
  commandSelect.addEventListener('change', () => {
    selectedCommand = commandSelect.value;
    build(true);
  });

  /** Returns a cache key for the fields' choices. The fields are rebuilt when it changes. @param {Model} model */
  const choicesKey = (model) =>
    JSON.stringify([
      model.nodes,
      membersOf(model),
      model.view.options,
      model.nodes.map((id) => model.view.nodes[id].options),
    ]);

  /** @param {boolean} force */
  function build(force) {
    if (!latest) return;
    const key = choicesKey(latest);
    if (!force && builtKey === key) return;
    builtKey = key;
    const describe = COMMANDS.find(([id]) => id === commandSelect.value)?.[2];
    const form = renderForm(describe?.(latest) ?? { fields: [] }, (commands) => sendCommands(dispatch, commands));
    ({ errorElement } = form);
    fields.replaceChildren(form.root);
  }

  return {
    root,
    update(model) {
      latest = model;
      if (model.protocol !== protocol) {
        protocol = model.protocol;
        commandSelect.replaceChildren(...commandOptions(model));
        if (selectedCommand && isSupported(protocol, selectedCommand, model.view.options))
          commandSelect.value = selectedCommand;
      }
      build(false);
      if (model.error !== sentError) {
        sentError = model.error;
        text(errorElement, model.error ?? '');
      }
    },
    choose(act) {
      selectedCommand = act;
      commandSelect.value = act;
      build(true);
    },
  };
}
