/** The bar that reports a stop at the limit of messages in flight, and lets the run continue. */

import { createButton, firstClickOnly, hide, html, text } from '../../lib/dom.js';
import { showsFlightLimit } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { protocolText } from '../../queries/cluster/protocol.js';
import { closeButton } from '../../ui/icons.js';
import { commandModel } from '../../commands/quick_commands.js';
import { TIMING, offeredTiming, valuesInEffect } from '../../queries/cluster/timing.js';

/** @import { Dispatch, Model } from '../../types.js' */

/** Describes the times in Settings at the end of the run, each as its range over all nodes or links. @param {Model} model */
function describeTiming(model) {
  const atEnd = { ...model, view: model.viewAt(model.last) };
  /** @type {Array<keyof typeof TIMING>} */
  const names = ['latency', 'election_timeout'];
  if (offeredTiming(atEnd).includes('heartbeat')) names.push('heartbeat');
  const parts = names.map((name) => {
    const values = valuesInEffect(TIMING[name], atEnd).flat();
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const title = protocolText(model.protocol, `settings.${name}`);
    return t('settings.value', { title, value: min === max ? `${min}` : `${min}–${max}` });
  });
  return parts.join(' · ');
}

/**
 * Creates the bar, which is hidden for any other error.
 * @param {Dispatch} dispatch
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createRestoreTiming(dispatch) {
  /** @type {Model} */
  let latest;
  async function recover() {
    const { recoveryCommands } = await import('../../commands/restore_defaults.js');
    dispatch({ type: 'move', commands: recoveryCommands(commandModel(latest)) });
  }
  const message = html('p');
  const timing = html('p');
  const button = createButton(t('banner.restore'), firstClickOnly(recover), { class: 'primary' });
  const root = html('div', { class: 'warning-bar row', hidden: true, role: 'alert' }, [
    html('div', { class: 'wrap-row' }, [html('div', {}, [message, timing]), button]),
    closeButton(() => dispatch({ type: 'dismissError' }), t('banner.dismiss')),
  ]);
  return {
    root,
    update(model) {
      const isOutdated = root.hidden || model.last !== latest.last;
      latest = model;
      hide(root, !showsFlightLimit(model));
      if (root.hidden) return;
      text(message, model.error ?? '');
      if (isOutdated) text(timing, describeTiming(model)); // Seeking to the end in every frame would be slow.
      hide(button, !['option', 'network', 'drop'].every(model.may));
    },
  };
}
