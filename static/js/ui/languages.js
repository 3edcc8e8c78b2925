/** Links to the current page in the other languages. */

import { html } from '../lib/dom.js';
import { language, t } from '../lib/i18n.js';
import { urlInLanguage } from '../lib/language_url.js';

/**
 * @param {string} [name] An extra CSS class for the group.
 * @returns {HTMLElement} A group with one link per other language.
 */
export function languageLinks(name = '') {
  const others = Object.entries(JSON.parse(document.body.dataset.languages ?? '{}')).filter(
    ([code]) => code !== language(),
  );
  return html(
    'span',
    { class: `languages ${name}`, role: 'group', 'aria-label': t('header.language') },
    others.map(([code, label]) => {
      const link = html('a', { class: 'button quiet', href: '', hreflang: code, lang: code, text: String(label) });
      const updateHref = () => link.setAttribute('href', urlInLanguage(code));
      updateHref();
      for (const event of ['pointerdown', 'focus', 'click']) link.addEventListener(event, updateHref);
      link.addEventListener('click', (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
        event.preventDefault();
        // Reload instead of navigating, so that the page restores its room and position.
        history.replaceState(history.state, '', link.href);
        location.reload();
      });
      return link;
    }),
  );
}
