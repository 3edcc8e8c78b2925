/** The help dialog, with the keyboard shortcuts and the stage legend. */

import { createButton, html } from '../../lib/dom.js';
import { languageLinks } from '../languages.js';
import { protocolText, supportsAction } from '../../queries/cluster/protocol.js';
import { isSite, urlOf } from '../../lib/urls.js';
import { t } from '../../lib/i18n.js';
import { areCharacterKeysOn, setCharacterKeys } from '../character_keys.js';
import { BINDINGS } from '../keys.js';
import { createIconLegend } from './legend_help.js';

/**
 * Keys that individual widgets handle while they have the focus.
 * @type {ReadonlyArray<{shown: string, label: import('../../lib/i18n.js').TranslationKey}>}
 */
const WIDGET_KEYS = Object.freeze([
  { shown: 'Tab', label: 'keys.focus.tab' },
  { shown: '← ↑ ↓ →', label: 'keys.focus.arrows' },
  { shown: 'Enter', label: 'keys.focus.enter' },
  { shown: 'Shift F10', label: 'keys.focus.menu' },
]);

/** Actions that are unavailable in an exported page, because they need a server. */
const SERVER_ACTIONS = new Set(['compare', 'leaveCompare', 'otherSide', 'swapSides', 'undo', 'redo']);

/**
 * @param {() => void} tour
 * @returns {{show: (protocol: import('../../queries/cluster/protocol.js').Protocol) => void}} The help dialog.
 */
export function createHelp(tour) {
  /**
   * @param {ReadonlyArray<{shown: string, label: import('../../lib/i18n.js').TranslationKey}>} keys
   * @param {(label: import('../../lib/i18n.js').TranslationKey) => string} [translate]
   */
  const table = (keys, translate = t) =>
    html('table', {}, [
      html(
        'tbody',
        {},
        keys.map(({ shown, label }) =>
          html('tr', {}, [
            html('th', { scope: 'row' }, [html('kbd', { text: shown === 'Space' ? t('keys.space') : shown })]),
            html('td', { text: translate(label) }),
          ]),
        ),
      ),
    ]);
  /** An exported page has one language, and no runs under other rules. */
  const recorded = 'recorded' in document.body.dataset;
  const keys = BINDINGS.filter(
    ({ action }) => !(recorded && SERVER_ACTIONS.has(action.type)) && !(isSite() && action.type === 'followClass'),
  );
  const legend = html('div');
  const shortcuts = html('div');
  const characterKeys = html('input', { type: 'checkbox' });
  characterKeys.addEventListener('change', () => setCharacterKeys(characterKeys.checked));
  const close = createButton(t('keys.close'), () => dialog.close(), { class: 'button' });
  const tourButton = createButton(t('keys.tour'), () => {
    dialog.close();
    tour();
  });
  const dialog = html('dialog', { class: 'help overlay', 'aria-labelledby': 'help-title' }, [
    html('div', { class: 'help-columns' }, [
      html('section', {}, [
        html('h2', { id: 'help-title', text: t('header.keyboard') }),
        html('label', { class: 'tick' }, [characterKeys, t('keys.characters')]),
        shortcuts,
        html('h3', { text: t('keys.focus') }),
        table(WIDGET_KEYS),
      ]),
      html('section', {}, [html('h2', { text: t('sign.title') }), legend]),
    ]),
    html('div', { class: 'help-foot wrap-row' }, [
      recorded ? null : languageLinks(),
      html('span', { class: 'header-space' }),
      recorded
        ? null
        : html('a', { class: 'button', href: urlOf('/glossary'), target: '_blank', text: t('glossary.title') }),
      tourButton,
      close,
    ]),
  ]);
  dialog.addEventListener('click', (event) => {
    if (event.target === dialog) dialog.close();
  });
  document.body.append(dialog);
  return {
    show(protocol) {
      characterKeys.checked = areCharacterKeysOn();
      legend.replaceChildren(createIconLegend(protocol));
      const supported = keys.filter(({ action }) => supportsAction(protocol, action.type));
      shortcuts.replaceChildren(table(supported, (label) => protocolText(protocol, label)));
      if (!dialog.open) dialog.showModal();
      close.focus({ preventScroll: true });
      dialog.scrollTop = 0;
    },
  };
}
