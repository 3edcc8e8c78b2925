/** Blanks the screen during a presentation. */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** @type {HTMLElement|null} */
let cover = null;

/** Returns whether a key blanks the screen. Some clickers send a period, and others B. @param {{key: string}} event */
export const isBlankKey = ({ key }) => ['.', 'b', 'B'].includes(key);

/** Covers or uncovers the page. @param {boolean} [on] Toggles if omitted. */
export function blankScreen(on = cover === null) {
  cover?.remove();
  cover = on ? html('div', { class: 'talk-blank', role: 'img', 'aria-label': t('talk.blank') }) : null;
  if (cover) document.body.append(cover);
}
