/** The form that an item of the toolbar's More menu opens. It shows validation errors and server rejections inline. */

import { html, text } from '../lib/dom.js';
import { COMMAND_FORMS, membersOf } from './command_fields.js';
import { renderForm } from './forms.js';
import { createNeededWrite } from './needed_write.js';
import { sendCommands } from './quick_commands.js';

/** @import { Dispatch, Model } from '../types.js' */

/** Returns a cache key for the fields' choices. The fields are rebuilt when it changes. @param {Model} model */
const choicesKey = (model) =>
  JSON.stringify([
    model.nodes,
    membersOf(model),
    model.view.options,
    model.nodes.map((id) => model.view.nodes[id].options),
  ]);

/**
 * Creates a command's form.
 * @param {import('./command_fields.js').FormName} name
 * @param {Dispatch} dispatch
 * @param {() => void} onSubmit
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createCommandForm(name, dispatch, onSubmit) {
  const fields = html('div', { class: 'act-fields' });
  const neededWrite = createNeededWrite((commands) => {
    fields.querySelector('button')?.focus(); // The next step is to submit again.
    sendCommands(dispatch, commands);
  });
  let builtKey = '';
  /** @type {HTMLElement} */
  let errorElement = html('p');
  /** @type {string|null} */
  let shownError = null;

  /** @param {Model} model */
  function build(model) {
    const key = choicesKey(model);
    if (builtKey === key) return;
    builtKey = key;
    const form = renderForm(COMMAND_FORMS[name](model), (commands) => {
      onSubmit();
      shownError = null; // Validation has cleared it.
      sendCommands(dispatch, commands);
    });
    ({ errorElement } = form);
    shownError = null;
    fields.replaceChildren(form.root);
  }

  return {
    root: html('div', { class: 'act-form' }, [fields, neededWrite.root]),
    update(model) {
      build(model);
      if (model.error !== shownError) text(errorElement, model.error ?? '');
      shownError = model.error;
      neededWrite.update(model);
    },
  };
}
