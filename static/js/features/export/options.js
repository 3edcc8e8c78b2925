/** The export dialog's options: the content, the file format, and the settings of each format. */

import { html, text } from '../../lib/dom.js';
import { speedText } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { offers } from '../../queries/screen/offers.js';
import { webmMimeType } from './video_recorder.js';
import { VIDEO_RATES } from './video_speed.js';

/** @typedef {[value: string, name: string]} Option */

/** The duration of a video that starts at the cursor, in seconds. */
export const CLIP_SECONDS = 2;

/** The available scale factors for images and videos. */
const SCALES = Object.freeze({ png: ['1', '2', '3'], video: ['0.75', '1', '1.5'] });

/** The selected options, which are retained when the dialog is reopened. */
export const chosen = {
  what: 'both',
  as: 'svg',
  theme: 'screen',
  legend: true,
  layout: 'ring',
  png: '2',
  videoScale: '1',
  span: 'screen',
  extent: 'whole',
  take: 'step',
  speed: 'follow',
};

/** @typedef {keyof typeof chosen} Choice */

/** @returns {boolean} Whether a video format is selected. */
export const isVideo = () => chosen.as === 'gif' || chosen.as === 'webm';

/** @returns {boolean} Whether an image or video format is selected, rather than a text file. */
export const isFigure = () => chosen.as !== 'session' && chosen.as !== 'lesson';

/** @returns {boolean} Whether one of the run's slides is selected. */
export const isSlide = () => chosen.what === 'slide' && isFigure();

/** @param {HTMLInputElement} radio */
const choiceOf = (radio) => /** @type {Choice} */ (radio.name.replace('takeaway-', ''));

/**
 * Creates a row of radio buttons.
 * @param {string} name
 * @param {string} title
 * @param {Option[]} options
 * @param {(value: string) => void} choose
 */
export function radioGroup(name, title, options, choose) {
  const labels = options.map(([value, label]) => {
    const input = html('input', { type: 'radio', name, value, onchange: () => choose(value) });
    return html('label', {}, [input, html('span', { text: label })]);
  });
  return html('fieldset', { class: 'choices' }, [
    html('legend', { text: title }),
    html('div', { class: 'segments' }, labels),
  ]);
}

/** @returns {Option[]} */
export const layoutOptions = () => [
  ['ring', t('arrange.ring')],
  ['rows', t('arrange.rows')],
];

/**
 * Creates the export dialog's controls for content, file format and format settings.
 * @param {() => void} changed Called when the user changes an option.
 */
export function createOptions(changed) {
  /** @param {Choice} name @param {string} value */
  function choose(name, value) {
    Object.assign(chosen, { [name]: value });
    changed();
  }

  /** @param {Choice} name @param {string} title @param {Option[]} options */
  const choices = (name, title, options) =>
    radioGroup(`takeaway-${name}`, title, options, (value) => choose(name, value));

  /** @param {string[]} scales @returns {Option[]} */
  const scaleOptions = (scales) => scales.map((each) => [each, `${each}×`]);

  const as = choices('as', t('takeaway.as'), [
    ['svg', 'SVG'],
    ['png', 'PNG'],
    ['gif', 'GIF'],
    ...(webmMimeType() ? [/** @type {Option} */ (['webm', 'WebM'])] : []),
    ['session', t('takeaway.as.session')],
    ['lesson', t('takeaway.as.lesson')],
  ]);
  const what = choices('what', t('takeaway.what'), [
    ['slide', t('slide.title')],
    ['stage', t('takeaway.what.stage')],
    ['diagram', t('takeaway.what.diagram')],
    ['both', t('takeaway.what.both')],
  ]);
  const layout = choices('layout', t('arrange.title'), layoutOptions());
  const span = choices('span', t('takeaway.span'), [
    ['screen', t('takeaway.span.screen')],
    ['step', t('takeaway.span.step')],
    ['whole', t('takeaway.span.whole')],
    ['between', t('takeaway.span.between')],
  ]);
  const extent = choices('extent', t('takeaway.extent'), [
    ['whole', t('takeaway.span.whole')],
    ['cursor', t('takeaway.extent.cursor')],
  ]);
  const take = choices('take', t('takeaway.take'), [
    ['step', t('takeaway.span.step')],
    ['action', t('takeaway.take.action')],
    ['here', t('takeaway.take.here', { count: CLIP_SECONDS })],
    ['between', t('takeaway.span.between')],
  ]);
  const pngScale = choices('png', t('takeaway.scale'), scaleOptions(SCALES.png));
  const videoScale = choices('videoScale', t('takeaway.scale'), scaleOptions(SCALES.video));
  const theme = choices('theme', t('takeaway.theme'), [
    ['screen', t('takeaway.theme.screen')],
    ['light', t('takeaway.theme.light')],
    ['dark', t('takeaway.theme.dark')],
  ]);

  const pageSpeed = html('option', { value: 'page' });
  const rate = html('select', { 'aria-describedby': 'takeaway-length', onchange: () => choose('speed', rate.value) }, [
    html('option', { value: 'follow', text: t('takeaway.speed.follow') }),
    pageSpeed,
    ...VIDEO_RATES.map((each) => html('option', { value: String(each), text: speedText(each) })),
  ]);
  const length = html('p', { class: 'takeaway-length', id: 'takeaway-length', 'aria-live': 'polite' });
  const pace = html('label', { class: 'takeaway-pace' }, [html('span', { text: t('takeaway.speed') }), rate]);

  /** @param {string} label */
  const timeField = (label) =>
    html('input', { type: 'number', min: 0, step: 'any', required: true, 'aria-label': label, oninput: changed });
  const from = timeField(t('takeaway.from'));
  const to = timeField(t('takeaway.to'));
  const between = html('div', { class: 'takeaway-between' }, [
    html('span', { text: t('takeaway.from') }),
    from,
    html('span', { text: t('takeaway.to') }),
    to,
    html('span', { text: 'ms' }),
  ]);

  const withLegend = html('input', {
    type: 'checkbox',
    onchange() {
      chosen.legend = withLegend.checked;
      changed();
    },
  });
  const legend = html('label', { class: 'tick' }, [withLegend, html('span', { text: t('takeaway.legend') })]);

  const settings = [what, layout, span, extent, take, between, pace, pngScale, videoScale, theme, legend];
  const radios = () =>
    /** @type {HTMLInputElement[]} */ (
      [as, ...settings].flatMap((each) => [...each.querySelectorAll('input[type=radio]')])
    );

  return {
    format: [as, length],
    settings,
    /**
     * Displays the selected options, and hides those that do not apply.
     * @param {import('../../types.js').Model} model
     * @param {boolean} hasStep Whether the model is at a lesson step that has events.
     * @param {boolean} hasSlides Whether the run can be drawn as slides.
     */
    update(model, hasStep, hasSlides) {
      const offersSlide = hasSlides && !isVideo();
      if (!offersSlide && chosen.what === 'slide') chosen.what = 'both';
      if (!hasStep && chosen.take === 'step') chosen.take = model.lesson ? 'here' : 'action';
      if (!hasStep && chosen.span === 'step') chosen.span = 'screen';
      for (const radio of radios()) {
        radio.disabled = radio.value === 'step' && !hasStep;
        if (radio.value === 'slide' && radio.parentElement) radio.parentElement.hidden = !offersSlide;
        if (radio.value === 'lesson' && radio.parentElement)
          radio.parentElement.hidden = Boolean(model.session.program) || !offers(model, 'server');
        if (choiceOf(radio) === 'take' && radio.parentElement)
          radio.parentElement.hidden = radio.value === (model.lesson ? 'action' : 'step');
        radio.checked = chosen[choiceOf(radio)] === radio.value;
      }
      withLegend.checked = chosen.legend;
      what.hidden = theme.hidden = legend.hidden = !isFigure();
      span.hidden = !isFigure() || isVideo() || chosen.what === 'stage' || isSlide();
      extent.hidden = !isSlide();
      layout.hidden = !isFigure() || chosen.what === 'diagram' || isSlide();
      take.hidden = !isVideo();
      between.hidden = !((!span.hidden && chosen.span === 'between') || (!take.hidden && chosen.take === 'between'));
      pngScale.hidden = chosen.as !== 'png';
      videoScale.hidden = pace.hidden = length.hidden = !isVideo();
      rate.value = chosen.speed;
      text(pageSpeed, t('takeaway.speed.page', { rate: speedText(model.rate) }));
    },
    /**
     * Prefills a range that ends at the current time, unless one is already entered.
     * @param {number} now Virtual time, ms.
     */
    suggestRange(now) {
      if (from.value !== '') return;
      from.value = String(Math.max(0, now - 100));
      to.value = String(Math.max(now, 1));
    },
    /** @returns {[from: number, to: number]|null} The entered range in ms of virtual time; null if it is invalid. */
    typedRange() {
      const low = from.valueAsNumber;
      const high = to.valueAsNumber;
      return low >= 0 && high > low ? [low, high] : null;
    },
    /** @param {string} message */
    showLength: (message) => text(length, message),
    /** @param {boolean} disabled */
    disable(disabled) {
      for (const each of [as, what, layout, span, extent, take, pngScale, videoScale, theme]) each.disabled = disabled;
      rate.disabled = disabled;
    },
    focus: () =>
      radios()
        .find((radio) => radio.checked)
        ?.focus(),
  };
}
