/**
 * A form for sending any command to the cluster. It shows validation errors and server rejections inline.
 *
 * @module views/parts/command_form
 */

import { html, text } from '../../lib/dom.js';
import { hasLeaders } from '../../lib/protocol.js';
import { t } from '../../lib/i18n.js';
import { COMMANDS, isKnown, membersOf } from './command_fields.js';
import { field } from './forms.js';

/** @typedef {import('../../lib/protocol.js').Protocol} Protocol */
/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').Model} Model */

/**
 * @param {Protocol} protocol
 * @returns {HTMLElement[]} Option groups for the commands that the protocol supports.
 */
function choices(protocol) {
  const known = COMMANDS.filter(([act]) => isKnown(protocol, act));
  return [...new Set(known.map(([, group]) => group))].map((name) =>
    html(
      'optgroup',
      { label: t(`act.group.${name}`) },
      known
        .filter(([, group]) => group === name)
        .map(([value]) =>
          html('option', {
            value,
            text: t(value === 'timeout' && !hasLeaders(protocol) ? 'act.timeout.ballot' : `act.${value}`),
          }),
        ),
    ),
  );
}

/** @typedef {{root: HTMLElement, update: (model: Model) => void, choose: (act: string) => void}} CommandForm */

/** @param {Dispatch} dispatch @returns {CommandForm} */
export function createCommandForm(dispatch) {
  const what = html('select');
  /** @type {Protocol|null} */
  let protocol = null;
  /** The last selected command, which may be set before the options exist. */
  let wanted = '';
  const fields = html('div', { class: 'act-fields' });
  const root = html('div', { class: 'act-form' }, [field(t('act.what'), what), fields]);
  /** @type {Model|null} */
  let latest = null;
  let built = '';
  /** @type {HTMLElement} */
  let complaint = html('p');
  let sentError = /** @type {string|null} */ (null);
  what.addEventListener('change', () => {
    wanted = what.value;
    build(true);
  });

  function newComplaint() {
    complaint = html('p', { class: 'complaint', role: 'alert' });
    return complaint;
  }

  /**
   * @param {() => Record<string, any>|string} make Returns a command or an error message.
   * @param {string} label
   */
  function submit(make, label) {
    const said = newComplaint();
    const button = html('button', {
      class: 'primary',
      type: 'button',
      text: label,
      onclick: () => {
        const made = make();
        text(said, typeof made === 'string' ? made : '');
        if (typeof made !== 'string') dispatch({ type: 'command', command: made });
      },
    });
    return [button, said];
  }

  /** Returns a cache key for the fields' choices. The fields are rebuilt when it changes. @param {Model} model */
  const offered = (model) =>
    JSON.stringify([
      model.nodes,
      membersOf(model),
      model.view.options,
      model.nodes.map((id) => model.view.nodes[id].options),
      // The consequences of forcing a new cluster depend on which nodes are running.
      what.value === 'force' && model.nodes.map((id) => model.view.nodes[id].crashed),
    ]);

  /** @param {boolean} again */
  function build(again) {
    if (!latest) return;
    const now = offered(latest);
    if (!again && built === now) return;
    built = now;
    const act = COMMANDS.find(([id]) => id === what.value);
    const model = latest;
    const made =
      act?.[2]({ model, nodes: model.nodes, members: membersOf(model), submit, dispatch, complaint: newComplaint }) ??
      [];
    fields.replaceChildren(...made.filter((each) => each !== null));
  }

  return {
    root,
    update(model) {
      latest = model;
      if (model.protocol !== protocol) {
        protocol = model.protocol;
        what.replaceChildren(...choices(protocol));
        if (wanted && isKnown(protocol, wanted)) what.value = wanted;
      }
      build(false);
      if (model.error !== sentError) {
        sentError = model.error;
        text(complaint, model.error ?? '');
      }
    },
    choose(act) {
      wanted = act;
      what.value = act;
      build(true);
    },
  };
}
