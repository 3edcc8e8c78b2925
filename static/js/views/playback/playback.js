/** The playback controls that the bottom bar and the drawer share: play or pause, and speed. */

import { attr, html, text } from '../../lib/dom.js';
import { NARRATED_RATE, RATES, snapRate, speedText } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { canNarrate } from '../../queries/cluster/protocol.js';
import { attachDropdown, dropdownGroup, dropdownItem } from '../../ui/dropdown.js';
import { icon, iconButton } from '../../ui/icons.js';

/** @import { Dispatch, Model } from '../../types.js' */
/** @typedef {{element: HTMLElement, update: (model: Model) => void}} Control */

/** Step size of the speed slider, on a log10 scale. */
const SPEED_STEP = 0.05;

/** The rates that have a name. */
const PRESETS = /** @type {const} */ ([
  [1 / 50, 'speed.slowest'],
  [1 / 20, 'speed.slow'],
  [1 / 5, 'speed.medium'],
  [1, 'speed.real'],
  [5, 'speed.fast'],
]);

/**
 * Creates the button that plays or pauses.
 * @param {Dispatch} dispatch
 * @returns {Control}
 */
export function createPlayButton(dispatch) {
  /** @type {boolean|null} */
  let playing = null;
  const element = iconButton(t('transport.play.name'), 'play', () => dispatch({ type: playing ? 'pause' : 'play' }));
  element.append(icon('pause'));
  return {
    element,
    update(model) {
      if (playing === model.running) return;
      playing = model.running;
      attr(element, 'aria-label', t(playing ? 'transport.pause.name' : 'transport.play.name'));
      attr(element, 'title', t(playing ? 'transport.pause.hint' : 'transport.play.hint'));
      attr(element.children[0], 'hidden', playing);
      attr(element.children[1], 'hidden', !playing);
    },
  };
}

/**
 * Creates the speed button. Its menu has named speeds and a slider for all others.
 * @param {string} id
 * @param {Dispatch} dispatch
 * @returns {Control}
 */
export function createSpeedButton(id, dispatch) {
  let rate = 0;
  let narrated = false;
  let offersNarrated = false;
  /** @type {number|null} */
  let reached = null;
  const label = html('span');
  const element = html('button', { id, class: 'plain speed', type: 'button' }, [label, icon('down')]);
  const slider = html('input', {
    type: 'range',
    min: Math.log10(RATES[0]),
    max: Math.log10(RATES[RATES.length - 1]),
    step: SPEED_STEP,
    'aria-label': t('transport.speed.name'),
    class: 'speed-slider',
    oninput: () => dispatch({ type: 'rate', value: snapRate(10 ** Number(slider.value)) }),
  });
  const output = html('output', { class: 'speed-value' });
  attachDropdown(element, t('transport.speed.name'), () => [
    dropdownGroup([
      offersNarrated &&
        dropdownItem(t('speed.narrated'), () => dispatch({ type: 'rate', value: NARRATED_RATE, narrated: true }), '', {
          'aria-current': narrated && 'true',
          title: t('speed.narrated.hint'),
        }),
      ...PRESETS.map(([value, name]) =>
        dropdownItem(t(name), () => dispatch({ type: 'rate', value }), speedText(value), {
          'aria-current': value === rate && !narrated && 'true',
        }),
      ),
    ]),
    dropdownGroup([html('div', { class: 'speed-custom' }, [slider, output])]),
  ]);
  return {
    element,
    update(model) {
      offersNarrated = !model.lesson && canNarrate(model.session);
      if (rate === model.rate && narrated === model.narrated && reached === model.reached) return;
      ({ rate, narrated, reached } = model);
      const shown = reached ?? rate;
      const preset = narrated ? 'speed.narrated' : PRESETS.find(([value]) => value === rate)?.[1];
      const name = reached ? 'speed.limited' : preset;
      const speed = name ? t(name) : speedText(rate);
      text(label, speed);
      text(output, speedText(shown));
      attr(element, 'aria-label', t('speed.button', { speed }));
      const hint = reached ? 'transport.slowed' : narrated ? 'speed.narrated.hint' : 'transport.rate';
      attr(element, 'title', t(hint, { rate: speedText(shown) }));
      slider.value = String(Math.log10(rate));
      attr(slider, 'aria-valuetext', t('transport.rate', { rate: speedText(rate) }));
    },
  };
}
