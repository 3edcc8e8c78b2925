/** A timing setting's slider and number field. A range has two of each. */

import { html, style, text } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { protocolText } from '../../../queries/cluster/protocol.js';
import { withDefaults } from '../../../queries/cluster/changed_settings.js';
import { numberInput, readNumber } from '../../../commands/forms.js';
import { timeoutText } from '../../../queries/cluster/options.js';
import { TIMING, sharedValue } from '../../../queries/cluster/timing.js';

/**
 * @param {keyof typeof TIMING} name
 * @param {import('../../../types.js').Model} model
 * @returns {import('./settings_panel.js').Setting}
 */
export function timingSlider(name, model) {
  const setting = TIMING[name];
  const [min, max] = setting.limits;
  const initial = setting.initial(model);
  const title = protocolText(model.protocol, `settings.${name}`);
  const labels = initial.length > 1 ? [t('settings.min', { title }), t('settings.max', { title })] : [title];
  const numbers = labels.map((label) => numberInput(null, max, { min, step: 'any', 'aria-label': label }));
  const sliders = labels.map((label) => html('input', { type: 'range', ...setting.slider, 'aria-label': label }));
  const track = html('div', { class: 'timing-track' }, sliders);
  const defaultValue = sharedValue(setting, withDefaults(model));
  const defaultNote = html('span', { class: 'timing-default' });

  function fillTrack() {
    const { min: start, max: end } = setting.slider;
    const shares = sliders.map(({ value }) => (Number(value) - start) / (end - start));
    style(track, '--from', String(shares.length > 1 ? Math.min(...shares) : 0));
    style(track, '--to', String(Math.max(...shares)));
  }

  /** @param {number} i @param {number|null} value Null if it varies. */
  function show(i, value) {
    numbers[i].value = String(value ?? '');
    numbers[i].placeholder = value === null ? t('settings.varies') : String(initial[i]);
    sliders[i].value = String(value ?? initial[i]);
    fillTrack();
    const isChanged = defaultValue && String(numbers.map((input) => input.value)) !== String(defaultValue);
    text(defaultNote, isChanged ? t('settings.default', { value: timeoutText(defaultValue) }) : '');
  }
  sliders.forEach((slider, i) => slider.addEventListener('input', () => show(i, Number(slider.value))));

  return {
    root: html('div', { class: 'timing', 'data-setting': name }, [
      html('span', { class: 'field-name' }, [title, defaultNote]),
      html('span', { class: 'row' }, numbers.length > 1 ? [numbers[0], '–', numbers[1]] : numbers),
      track,
      name === 'latency' ? html('p', { class: 'tick-hint', text: t('form.sides.link') }) : null,
    ]),
    command: setting.option ? 'option' : 'network',
    values: (current) => sharedValue(setting, current) ?? initial.map(() => null),
    show,
    read({ nodes }, changed) {
      const typed = numbers.map((input, i) =>
        input.value || input.validity.badInput ? readNumber(input) : initial[i],
      );
      const value = typed.filter((each) => each !== null);
      if (value.length < typed.length) return t('settings.wrong', { least: min, most: max });
      // A typed end pushes the other one along. Thumbs swap instead, because one can hide the other.
      const end = numbers.findIndex((input) => input === changed);
      if (end >= 0 && value[0] > value[1]) value.fill(value[end]);
      value.sort((a, b) => a - b).forEach((each, i) => show(i, each));
      return setting.command(String(value) === String(initial) ? null : value, nodes);
    },
  };
}
