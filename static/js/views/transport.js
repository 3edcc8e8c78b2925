/**
 * Playback controls: jump to start or end, step back, play, step forward, next election or commit, and speed.
 *
 * @module views/transport
 */

import { attr, html, text } from '../lib/dom.js';
import { RATES, snapRate, speedText } from '../lib/format.js';
import { supportsAction } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { icon } from './parts/icons.js';
import { createMomentButtons } from './parts/moment_buttons.js';
import { describeNodeOverrides, activeRules, describeRules } from './parts/rules.js';

/** @typedef {import('../types.js').Action} Action */
/** @typedef {import('../types.js').Model} Model */

/** Step size of the speed slider, on a log10 scale. */
const SPEED_STEP = 0.05;

/**
 * Creates the playback controls, such as play, step and speed.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createTransport(root, dispatch) {
  /**
   * @param {string} name
   * @param {string} iconName
   * @param {string|null} label
   * @param {Action} action
   * @param {string} [extra]
   */
  const button = (name, iconName, label, action, extra = '') =>
    html(
      'button',
      {
        class: `soft ${label ? '' : 'icon'} ${extra}`,
        type: 'button',
        'aria-label': name,
        title: name,
        onclick: () => dispatch(action),
      },
      [icon(iconName), label ? html('span', { text: label }) : null],
    );
  const start = button(t('keys.toStart'), 'start', null, { type: 'toStart' });
  const back = button(t('transport.back'), 'back', t('transport.step'), { type: 'stepBack' }, 'step-button');
  const playing = html('span', { text: t('transport.play') });
  const paths = { play: icon('play'), pause: icon('pause') };
  const play = html(
    'button',
    {
      class: 'primary play',
      type: 'button',
      'aria-label': t('transport.play.name'),
      onclick: () => dispatch({ type: latest?.playing ? 'pause' : 'play' }),
    },
    [paths.play, paths.pause, playing],
  );
  const step = html(
    'button',
    {
      class: 'soft step-button',
      type: 'button',
      'aria-label': t('transport.forward'),
      title: t('transport.forward'),
      onclick: () => dispatch({ type: 'step' }),
    },
    [html('span', { text: t('transport.step') }), icon('step')],
  );
  const end = button(t('keys.toEnd'), 'end', null, { type: 'toEnd' });
  const election = html('button', {
    class: 'soft',
    type: 'button',
    text: t('transport.election'),
    onclick: () => dispatch({ type: 'nextElection' }),
  });
  const commit = html('button', {
    class: 'soft',
    type: 'button',
    text: t('transport.commit'),
    onclick: () => dispatch({ type: 'nextCommit' }),
  });
  const slider = html('input', {
    type: 'range',
    min: Math.log10(RATES[0]),
    max: Math.log10(RATES[RATES.length - 1]),
    step: SPEED_STEP,
    'aria-label': t('transport.speed.name'),
    class: 'speed-slider',
  });
  slider.addEventListener('input', () => dispatch({ type: 'rate', value: snapRate(10 ** Number(slider.value)) }));
  const rate = html('output', { class: 'speed-value' });
  const rules = html('span', { class: 'rules' });
  const moments = createMomentButtons(dispatch);
  const compare = html(
    'button',
    {
      class: 'soft compare-button',
      type: 'button',
      id: 'compare-button',
      'aria-haspopup': 'dialog',
      'aria-label': t('transport.compare'),
      title: t('transport.compare.hint'),
      onclick: () => dispatch({ type: 'compare' }),
    },
    [icon('compare'), html('span', { text: t('transport.compare') })],
  );
  const speed = html('label', { class: 'speed' }, [
    html('span', { class: 'speed-name', text: t('transport.speed') }),
    slider,
    rate,
  ]);
  const buttons = html('div', { class: 'transport-buttons', role: 'group', 'aria-label': t('transport.title') }, [
    back,
    play,
    step,
  ]);
  // The branches are a separate view between these two groups.
  root.prepend(buttons, moments.element);
  root.append(rules, compare);

  const narrow = matchMedia('(width <= 760px)');
  const low = matchMedia('(height <= 500px)');
  /** Whether the room has several branches. On phones, the branch button then replaces the speed control. */
  let hasBranches = false;

  /**
   * Arranges the controls for the screen size. Phones show the most used ones and move the rest to the moments menu.
   */
  function arrange() {
    if (narrow.matches) {
      moments.more.append(start, end, moments.previous);
    } else {
      buttons.prepend(start);
      step.after(end);
      moments.element.prepend(moments.previous);
    }
    const phone = narrow.matches || low.matches;
    (phone ? moments.more : buttons).append(commit, election);
    const name = t(phone ? 'transport.more' : 'moment.choose');
    attr(moments.summary, 'aria-label', name);
    attr(moments.summary, 'title', name);
    arrangeSpeed();
  }
  function arrangeSpeed() {
    if (narrow.matches && hasBranches) moments.more.append(speed);
    else moments.element.after(speed);
  }
  for (const each of [narrow, low]) each.addEventListener('change', arrange);
  arrange();

  /** @type {Model|null} */
  let latest = null;
  let overridesKey = '';

  return {
    update(model) {
      const previous = latest;
      latest = model;
      if (previous?.playing !== model.playing) {
        attr(play, 'aria-label', t(model.playing ? 'transport.pause.name' : 'transport.play.name'));
        attr(play, 'title', t(model.playing ? 'transport.pause.hint' : 'transport.play.hint'));
        text(playing, t(model.playing ? 'transport.pause' : 'transport.play'));
        attr(paths.play, 'hidden', model.playing);
        attr(paths.pause, 'hidden', !model.playing);
      }
      if (previous?.reached !== model.reached) {
        attr(rate, 'data-slowed', model.reached !== null);
        attr(rate, 'title', model.reached && t('transport.slowed', { rate: speedText(model.reached) }));
      }
      if (previous?.rate !== model.rate || previous.reached !== model.reached) {
        slider.value = String(Math.log10(model.rate));
        attr(slider, 'aria-valuetext', t('transport.rate', { rate: speedText(model.rate) }));
        text(rate, speedText(model.reached ?? model.rate));
      }
      if (hasBranches !== model.branches.length > 1) {
        hasBranches = !hasBranches;
        arrangeSpeed();
      }
      if (previous?.moments !== model.moments || previous.protocol !== model.protocol) {
        moments.update(model.moments, model.protocol.moments);
        election.hidden = !supportsAction(model.protocol, 'nextElection');
      }
      if (previous?.compare !== model.compare) attr(compare, 'aria-pressed', model.compare ? 'true' : 'false');
      const atStart = model.p <= model.span[0];
      start.disabled = atStart;
      back.disabled = atStart;
      const overrides = describeNodeOverrides(model.view);
      if (
        previous?.session !== model.session ||
        previous?.view.options !== model.view.options ||
        overrides.join() !== overridesKey
      ) {
        overridesKey = overrides.join();
        const on = [...activeRules(model.view.options), ...overrides];
        text(rules, describeRules(model.protocol, model.view.options, overrides));
        attr(rules, 'title', [t('transport.options'), ...on].join('\n'));
      }
    },
  };
}
