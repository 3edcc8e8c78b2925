/** Lists the results of a search. Loaded on first use. */

import { html } from '../../lib/dom.js';
import { fetchResource } from '../../lib/fetching.js';
import { t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { hasWholePhrase } from './search.js';
import { createSearch } from './search_index.js';
import { createQuestionMatcher } from './similar_questions.js';
import { createWordCheck } from './unknown_words.js';

/** @import { Query } from './search.js' */
/** @import { SearchDocument, SearchResult } from './search_index.js' */

/** @typedef {{name: string, phrases: string[], lesson: {path: string, title: string}|null}} AbsentTopic */
/** @typedef {{documents: SearchDocument[], answers?: SearchDocument[], absent?: AbsentTopic[]}} Collection */
/**
 * @typedef {object} Results
 * @property {HTMLElement[]} items
 * @property {HTMLElement} [heading] Stands above the items if they begin with common questions.
 * @property {HTMLElement|null} notice Says that the course lacks a topic, a phrase or a word, or that nothing was found.
 */

const MAX_RESULTS = 8;
const MAX_QUESTIONS = 5;

/**
 * @param {string} name
 * @returns {Promise<Collection>} Rejects if the documents are unavailable.
 */
async function fetchCollection(name) {
  const response = await fetchResource(urlOf(`/api/search/${name}.json`));
  if (!response.ok) throw new Error(`The search request failed with status ${response.status}.`);
  return response.json();
}

/** Returns the link to the step that shows a result's answer, if there is one. @param {string} path @param {string} text */
const stepLink = (path, text) => html('a', { class: 'course-step', href: urlOf(path), text });

/** @param {SearchResult} result */
function resultItem({ path, title, summary, place, answer, breaks_rule: breaksRule }) {
  const { quote, step } = answer?.() ?? {};
  const stepText = step && t('catalogue.step', { step: step.number, title: step.title });
  return html('li', {}, [
    html('a', { class: 'course-link', href: urlOf(path), text: title }),
    html('span', { class: 'hint', text: place }),
    breaksRule ? html('p', { class: 'course-broken', text: t('catalogue.broken') }) : null,
    html('p', { text: quote || summary }),
    stepText ? stepLink(`${path}?step=${step.number}&lookup=yes`, stepText) : null,
  ]);
}

/**
 * Lists a common question by its title. No ranker can tell when it is right, so only the student opens an answer.
 * @param {SearchDocument} question
 */
function foldedItem({ title, summary, show }) {
  const answer = [html('p', { text: summary }), show ? stepLink(show, t('faq.show')) : null];
  return html('li', { class: 'course-folded' }, [html('details', {}, [html('summary', { text: title }), ...answer])]);
}

const allQuestionsLink = () => html('a', { href: urlOf('/faq'), text: t('faq.browse') });

const questionsHeading = () =>
  html('li', { class: 'course-heading' }, [html('h3', { text: t('faq.similar') }), allQuestionsLink()]);

/** @param {string} first @param {string|HTMLElement} rest */
const createNotice = (first, rest) => html('strong', { class: 'course-absent' }, [`${first} `, rest]);

/** @param {string[]} unknown The words of a search, or its phrase, that the course never uses. */
function unknownWordsText(unknown) {
  const words = unknown.map((word) => t('catalogue.unknown.word', { word })).join(t('comma.list'));
  return t('catalogue.unknown', { words });
}

/** @param {AbsentTopic} topic */
function absenceNotice({ name, lesson }) {
  const nearest = lesson ? [` ${t('faq.nearest')} `, html('a', { href: urlOf(lesson.path), text: lesson.title })] : [];
  return html('strong', { class: 'course-absent' }, [t('faq.absent', { name }), ...nearest]);
}

/**
 * Fetches the documents and creates a function that finds a query's results. A query without words finds its whole level.
 * @param {string} collection The name of the documents' file in /api/search.
 * @returns {Promise<(query: Query) => Promise<Results>>}
 */
export async function loadSearchResults(collection) {
  const [{ default: MiniSearch }, fetched] = await Promise.all([import('minisearch'), fetchCollection(collection)]);
  const { documents, answers = [], absent = [] } = fetched;
  const search = createSearch(MiniSearch, documents);
  const nearestQuestions = createQuestionMatcher(answers);
  /** Created on first use. @type {ReturnType<typeof createWordCheck>|undefined} */
  let checkWords;
  // Start on the indexes for the page's language while the visitor types.
  void search(documents[0].title).then(() => nearestQuestions(documents[0].title));
  return async ({ q, level }) => {
    /** @param {SearchDocument} each */
    const hasLevel = (each) => level === '' || each.level === level;
    if (!q.trim()) return { items: documents.filter(hasLevel).map(resultItem), notice: null };
    const topic = absent.find(({ phrases }) => phrases.some((phrase) => hasWholePhrase(q, phrase)));
    const found = (await search(q)).filter(hasLevel).slice(0, MAX_RESULTS);
    const items = found.map(resultItem);
    // An answer about Raft must not pass for one about a topic that the course lacks.
    if (topic) return { items, notice: absenceNotice(topic) };
    // The manual has no common questions, and they belong to no level.
    if (answers.length === 0 || level) return { items, notice: null };
    const { unknown, hasKnown } = (checkWords ??= createWordCheck(MiniSearch, [...documents, ...answers]))(q);
    if (unknown.length > 0 && !hasKnown) {
      // Both rankers find near misses, even for "pizza". Only those of the lessons are listed, since they catch typos.
      const rest = items.length > 0 ? t('catalogue.unknown.near') : allQuestionsLink();
      return { items, notice: createNotice(unknownWordsText(unknown), rest) };
    }
    // A search without a meaningful word, such as a number, resembles a question only by chance.
    const questions = hasKnown || items.length > 0 ? nearestQuestions(q).slice(0, MAX_QUESTIONS).map(foldedItem) : [];
    if (questions.length + items.length === 0) {
      return { items, notice: createNotice(t('catalogue.nothing', { q: q.trim() }), allQuestionsLink()) };
    }
    const notice = unknown.length > 0 ? createNotice(unknownWordsText(unknown), t('catalogue.unknown.rest')) : null;
    return { heading: questions.length > 0 ? questionsHeading() : undefined, items: [...questions, ...items], notice };
  };
}
