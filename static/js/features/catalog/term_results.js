/** Lists the glossary terms that match the home page's search. */

import { html } from '../../lib/dom.js';
import { fetchGlossary } from '../../lib/glossary.js';
import { urlOf } from '../../lib/urls.js';
import { matchingTerms } from './search.js';

const MAX_RESULTS = 4;

/**
 * Loads the glossary and creates a function that lists the terms for a search text.
 * @param {HTMLElement} root A section with an empty `<dl>`.
 * @returns {Promise<(typed: string) => void>}
 */
export async function loadTermResults(root) {
  const terms = await fetchGlossary();
  return (typed) => {
    const found = matchingTerms(terms, typed).slice(0, MAX_RESULTS);
    root.hidden = found.length === 0;
    root
      .querySelector('dl')
      ?.replaceChildren(
        ...found.map(({ id, name, definition }) =>
          html('div', {}, [
            html('dt', {}, [html('a', { href: urlOf(`/glossary#${id}`), text: name })]),
            html('dd', { text: definition }),
          ]),
        ),
      );
  };
}
