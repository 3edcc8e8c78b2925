/**
 * Buttons that jump to the next or previous notable moment, and a menu that filters the kinds of moment. On phones, the
 * menu also holds overflow buttons.
 *
 * @module views/parts/moment_buttons
 */

import { html } from '../../lib/dom.js';
import { ALL_MOMENTS } from '../../lib/moment_kinds.js';
import { t } from '../../lib/i18n.js';
import { icon } from './icons.js';

/** @typedef {import('../../types.js').Moment} Moment */

/**
 * Creates the buttons that jump to the next or previous notable event, and the menu that filters them by kind.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {{
 *   element: HTMLElement,
 *   previous: HTMLElement,
 *   summary: HTMLElement,
 *   more: HTMLElement,
 *   update: (chosen: readonly Moment[], offered: readonly Moment[]) => void,
 * }}
 *   `summary` opens the menu, and `more` holds the overflow buttons. `offered` lists the kinds that the protocol
 *   supports.
 */
export function createMomentButtons(dispatch) {
  /**
   * @param {string} name
   * @param {string} iconName
   * @param {1|-1} direction
   * @param {string} key
   */
  const button = (name, iconName, direction, key) =>
    html(
      'button',
      {
        class: 'soft icon',
        type: 'button',
        'aria-label': name,
        title: `${name} (${key})`,
        onclick: () => dispatch({ type: 'moment', direction }),
      },
      [icon(iconName)],
    );
  const boxes = ALL_MOMENTS.map((moment) => {
    const box = html('input', { type: 'checkbox', value: moment, checked: true });
    box.addEventListener('change', choose);
    return box;
  });
  function choose() {
    dispatch({ type: 'moments', moments: ALL_MOMENTS.filter((_, i) => boxes[i].checked && !labels[i].hidden) });
  }
  const labels = boxes.map((box, i) => html('label', {}, [box, t(`moment.${ALL_MOMENTS[i]}`)]));
  const summary = html(
    'summary',
    { class: 'button soft icon', 'aria-label': t('moment.choose'), title: t('moment.choose') },
    [icon('choose')],
  );
  const more = html('div', { class: 'moment-more' });
  const kinds = html('div', { class: 'moment-kinds', role: 'group', 'aria-label': t('moment.choose') }, labels);
  const chooser = html('details', { class: 'moment-choose' }, [
    summary,
    html('div', { class: 'moment-menu' }, [more, kinds]),
  ]);
  more.addEventListener('click', (event) => {
    if (!(event.target instanceof Element && event.target.closest('button'))) return;
    chooser.open = false; // The open menu would hide the button's effect.
    summary.focus();
  });
  chooser.addEventListener('focusout', (event) => {
    if (event.relatedTarget instanceof Node && !chooser.contains(event.relatedTarget)) chooser.open = false;
  });
  chooser.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !chooser.open) return;
    event.stopPropagation();
    chooser.open = false;
    summary.focus();
  });
  document.addEventListener('pointerdown', (event) => {
    if (event.target instanceof Node && !chooser.contains(event.target)) chooser.open = false;
  });
  const previous = button(t('moment.previous'), 'momentBack', -1, 'Shift N');
  const element = html('div', { class: 'moments', role: 'group', 'aria-label': t('moment.title') }, [
    previous,
    button(t('moment.next'), 'moment', 1, 'N'),
    chooser,
  ]);
  return {
    element,
    previous,
    summary,
    more,
    update(chosen, offered) {
      ALL_MOMENTS.forEach((moment, i) => {
        boxes[i].checked = chosen.includes(moment);
        labels[i].hidden = !offered.includes(moment);
      });
    },
  };
}
