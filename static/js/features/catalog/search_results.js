/** Lists the results of a search. Loaded on first use. */

import { html } from '../../lib/dom.js';
import { fetchResource } from '../../lib/fetching.js';
import { t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { createSearch } from './search_index.js';

/** @import { Query } from './search.js' */
/** @import { SearchDocument, SearchResult } from './search_index.js' */

const MAX_RESULTS = 8;

/**
 * @param {string} collection
 * @returns {Promise<SearchDocument[]>} Rejects if the documents are unavailable.
 */
async function fetchDocuments(collection) {
  const response = await fetchResource(urlOf(`/api/search/${collection}.json`));
  if (!response.ok) throw new Error(`The search request failed with status ${response.status}.`);
  return (await response.json()).documents;
}

/** @param {SearchResult} result */
function resultItem({ path, title, summary, place, answer }) {
  const { quote, step } = answer?.() ?? {};
  return html('li', {}, [
    html('a', { class: 'course-link', href: urlOf(path), text: title }),
    html('span', { class: 'hint', text: place }),
    html('p', { text: quote || summary }),
    step
      ? html('a', {
          class: 'course-step',
          href: urlOf(`${path}?step=${step.number}&lookup=yes`),
          text: t('catalogue.step', { step: step.number, title: step.title }),
        })
      : null,
  ]);
}

/**
 * Fetches the documents and creates a function that finds a query's results. A query without words finds its whole level.
 * @param {string} collection The name of the documents' file in /api/search.
 * @returns {Promise<(query: Query) => Promise<HTMLElement[]>>} The function returns a list item for each result.
 */
export async function loadSearchResults(collection) {
  const [{ default: MiniSearch }, documents] = await Promise.all([import('minisearch'), fetchDocuments(collection)]);
  const search = createSearch(MiniSearch, documents);
  // Start on the index for the page's language while the visitor types.
  void search(documents[0].title);
  return async ({ q, level }) => {
    /** @param {SearchDocument} each */
    const hasLevel = (each) => level === '' || each.level === level;
    const found = q.trim() ? (await search(q)).filter(hasLevel).slice(0, MAX_RESULTS) : documents.filter(hasLevel);
    return found.map(resultItem);
  };
}
