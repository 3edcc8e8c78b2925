/** The Inspect drawer's playback bar: event stepping, the virtual time, and a menu of places to jump to. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { milliseconds } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { jumpKindsOf } from '../../queries/run/jump_kinds.js';
import { protocolText, supportsAction } from '../../queries/cluster/protocol.js';
import { isInMotion } from '../../queries/run/between_events.js';
import { attachDropdown, dropdownGroup, dropdownItem } from '../../ui/dropdown.js';
import { icon } from '../../ui/icons.js';
import { createPlayButton, createSpeedButton } from '../playback/playback.js';

/** @import { Dispatch, Model } from '../../types.js' */

/** Frames between updates of the position during playback, so that it stays readable. */
const CLOCK_FRAMES = 6;

/**
 * Builds the Jump menu, including the filter for the kinds of key moment.
 * @param {Model} model
 * @param {Dispatch} dispatch
 */
function jumpMenu({ protocol, jumpKinds }, dispatch) {
  /** @param {string} label @param {import('../../types.js').Action} action @param {string} key */
  const item = (label, action, key) => dropdownItem(label, () => dispatch(action), key);
  const offered = jumpKindsOf(protocol);
  const boxes = offered.map((kind) =>
    html('input', {
      type: 'checkbox',
      value: kind,
      checked: jumpKinds.includes(kind),
      onchange: () => dispatch({ type: 'jumpKinds', kinds: offered.filter((_, i) => boxes[i].checked) }),
    }),
  );
  const labels = boxes.map((box, i) =>
    html('label', { class: 'tick' }, [box, protocolText(protocol, `moment.${offered[i]}`)]),
  );
  return [
    dropdownGroup([
      item(t('keys.toStart'), { type: 'toStart' }, 'Home'),
      item(t('keys.toEnd'), { type: 'toEnd' }, 'End'),
    ]),
    dropdownGroup([
      supportsAction(protocol, 'nextElection') &&
        item(protocolText(protocol, 'transport.election'), { type: 'nextElection' }, 'E'),
      supportsAction(protocol, 'nextCommit') && item(t('transport.commit'), { type: 'nextCommit' }, 'C'),
      item(t('moment.next'), { type: 'moment', direction: 1 }, 'N'),
      item(t('moment.previous'), { type: 'moment', direction: -1 }, 'Shift N'),
    ]),
    dropdownGroup([html('div', { class: 'moment-kinds stack' }, labels)], t('moment.choose')),
  ];
}

/**
 * Creates the drawer's playback bar.
 * @param {HTMLElement} root
 * @param {Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createInspectHead(root, dispatch) {
  /** @param {string} name @param {'step'|'stepBack'} type @param {Element[]} children */
  const stepButton = (name, type, children) =>
    createButton(children, () => dispatch({ type }), { 'aria-label': name, title: name });
  const word = () => html('span', { class: 'inspect-word', text: t('inspect.event') });
  const back = stepButton(t('inspect.previous'), 'stepBack', [icon('left'), word()]);
  const forward = stepButton(t('inspect.next'), 'step', [word(), icon('right')]);
  const [event, time] = [html('span'), html('span')];
  const play = createPlayButton(dispatch);
  const speed = createSpeedButton('inspect-speed', dispatch);
  const jump = html('button', { id: 'jump-button', class: 'plain', type: 'button' }, [t('inspect.jump'), icon('down')]);
  root.append(
    play.element,
    speed.element,
    back,
    html('p', { class: 'inspect-position' }, [event, ' ', time]),
    forward,
    jump,
  );

  /** @type {Model|null} */
  let latest = null;
  attachDropdown(jump, t('inspect.jump'), () => (latest ? jumpMenu(latest, dispatch) : []));

  let frames = 0;
  return {
    update(model) {
      latest = model;
      // Outside a lesson, the bottom bar has these controls.
      attr(root, 'data-playback', model.lesson !== null);
      for (const control of [play, speed]) {
        hide(control.element, !model.lesson);
        control.update(model);
      }
      attr(back, 'disabled', model.p <= model.span[0]);
      frames += 1;
      if (isInMotion(model) && frames % CLOCK_FRAMES !== 0) return;
      text(event, `#${model.seq}`);
      text(time, milliseconds(model.time));
    },
  };
}
