/** The setting that makes a run's timers expire by themselves, or only when the user fires them. */

import { t } from '../../../lib/i18n.js';
import { playStartsTimers, timersRun } from '../../../queries/cluster/timers.js';
import { createSelect, field } from '../../../commands/forms.js';

/** An experiment starts as `pending`. That differs from choosing `manual`, after which Play starts no timer. */
const MODES = /** @type {const} */ (['pending', 'auto', 'manual']);

/** @param {import('../../../types.js').Model} model */
function modeOf(model) {
  if (playStartsTimers(model)) return 'pending';
  return timersRun(model) ? 'auto' : 'manual';
}

/** @returns {import('./settings_panel.js').Setting} */
export function timerModeSetting() {
  const select = createSelect(MODES.map((mode) => [mode, t(`settings.timers.${mode}`)]));
  Object.assign(select.options[0], { disabled: true, hidden: true });
  return {
    root: field(t('settings.timers'), select),
    command: 'option',
    values: (model) => [modeOf(model)],
    show: (_, mode) => void (select.value = mode),
    read: () => ({ option: { timers: select.value } }),
  };
}
