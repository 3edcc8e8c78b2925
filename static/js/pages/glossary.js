/** The entry point of /glossary. Its search field filters the terms by name or, if no name matches, by definition. */

import { matchingTerms, normalizeText, wordsOf } from '../features/catalog/search.js';

/** @param {string} selector */
const all = (selector) => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))];

const field = /** @type {HTMLInputElement} */ (document.getElementById('term-search'));
const terms = all('.glossary > div').map((element) => ({
  element,
  id: element.id,
  name: element.querySelector('dt')?.textContent ?? '',
  forms: [element.dataset.forms ?? ''],
  synonyms: element.dataset.synonyms ?? '',
  phrases: element.dataset.phrases?.split('|').filter(Boolean),
  text: normalizeText(element.textContent ?? ''),
}));

function show() {
  const named = matchingTerms(terms, field.value);
  const words = wordsOf(field.value);
  const found = named.length > 0 ? named : terms.filter(({ text }) => words.every((word) => text.includes(word)));
  for (const term of terms) term.element.hidden = !found.includes(term);
  for (const letter of all('.glossary-letter')) letter.hidden = !letter.querySelector('dl > :not([hidden])');
  all('.glossary-index')[0].hidden = words.length > 0;
  all('#no-terms')[0].hidden = found.length > 0;
}

field.addEventListener('input', show);
show();
