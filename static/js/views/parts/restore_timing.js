/** The button that lets a run continue after it has stopped at the limit of messages in flight. */

import { createButton, firstClickOnly, hide } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { commandModel } from './quick_commands.js';

/** @import { Dispatch, Model } from '../../types.js' */

/** Returns whether the error on screen is that stop, and the user may end it. @param {Model} model */
const canRecover = ({ error, refusal, may }) =>
  refusal?.message === error && refusal.kind === 'flight.limit' && ['option', 'network', 'drop'].every(may);

/**
 * Creates the button, which is hidden for any other error.
 * @param {Dispatch} dispatch
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createRestoreTiming(dispatch) {
  /** @type {Model} */
  let latest;
  async function recover() {
    const { recoveryCommands } = await import('./restore_defaults.js');
    dispatch({ type: 'move', commands: recoveryCommands(commandModel(latest)) });
  }
  const root = createButton(t('banner.restore'), firstClickOnly(recover), { class: 'primary', hidden: true });
  return {
    root,
    update(model) {
      latest = model;
      hide(root, !canRecover(model));
    },
  };
}
